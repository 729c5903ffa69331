package controllers

import (
	"errors"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilcache "k8s.io/apimachinery/pkg/util/cache"
	clocktesting "k8s.io/utils/clock/testing"
)

// countingMapper always gives one answer, and counts the questions.
type countingMapper struct {
	meta.RESTMapper
	answer
	questions int
}

func (m *countingMapper) RESTMapping(schema.GroupKind, ...string) (*meta.RESTMapping, error) {
	m.questions++
	return m.mapping, m.err
}

func TestMapperRemembersAnswersForAnInterval(t *testing.T) {
	kind := schema.GroupKind{Group: "postgresql.cnpg.io", Kind: "Cluster"}
	for name, tc := range map[string]struct {
		answer    answer
		questions int
	}{
		"installed":        {answer{mapping: &meta.RESTMapping{GroupVersionKind: kind.WithVersion("v1")}}, 2},
		"not installed":    {answer{err: &meta.NoKindMatchError{GroupKind: kind}}, 2},
		"failed discovery": {answer{err: errors.New("connection refused")}, 3},
	} {
		t.Run(name, func(t *testing.T) {
			clock := clocktesting.NewFakeClock(time.Now())
			discovery := &countingMapper{answer: tc.answer}
			m := &mapper{RESTMapper: discovery, interval: time.Minute, answers: utilcache.NewExpiringWithClock(clock)}
			for range 3 { // after 40, 80 and 120 seconds
				clock.Step(40 * time.Second)
				mapping, err := m.RESTMapping(kind, "v1")
				if mapping != tc.answer.mapping || !errors.Is(err, tc.answer.err) {
					t.Fatalf("got %v and %v, want %v", mapping, err, tc.answer)
				}
			}
			if discovery.questions != tc.questions {
				t.Errorf("discovery was asked %d times, want %d", discovery.questions, tc.questions)
			}
		})
	}
}
