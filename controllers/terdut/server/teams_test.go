package server

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

func TestIsPending(t *testing.T) {
	recent, old := metav1.Now(), metav1.NewTime(time.Now().Add(-time.Hour))
	for name, c := range map[string]struct {
		created metav1.Time
		deleted *metav1.Time
		reason  string
		want    bool
	}{
		"new":              {recent, nil, "", true},
		"reconciled":       {recent, nil, v1alpha1.ReasonReady, false},
		"never reconciled": {old, nil, "", false},
		"deleted":          {old, &recent, v1alpha1.ReasonReady, true},
		"deletion fails":   {old, &recent, v1alpha1.ReasonServerUnreachable, false},
		"deleted long ago": {old, &old, v1alpha1.ReasonReady, false},
	} {
		team := &v1alpha1.TerdutTeam{ObjectMeta: metav1.ObjectMeta{
			CreationTimestamp: c.created, DeletionTimestamp: c.deleted, Finalizers: []string{v1alpha1.Finalizer},
		}}
		if c.reason != "" {
			team.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionReady, Reason: c.reason}}
		}
		NewWithT(t).Expect(isPending(team, recent.Add(-time.Minute))).To(Equal(c.want), name)
	}
}
