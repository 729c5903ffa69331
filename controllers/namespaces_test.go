package controllers

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/metadata/fake"
	clienttesting "k8s.io/client-go/testing"
)

var (
	errForbidden = apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("no Role"))
	errDown      = apierrors.NewServiceUnavailable("down")
)

// newNamespaceCheck returns a NamespaceCheck for the given namespaces. failures maps a namespace to the error that list
// requests in that namespace return.
func newNamespaceCheck(failures map[string]error, namespaces ...string) *NamespaceCheck {
	c := fake.NewSimpleMetadataClient(fake.NewTestScheme())
	c.PrependReactor("list", "applications", func(action clienttesting.Action) (bool, runtime.Object, error) {
		if err := failures[action.GetNamespace()]; err != nil {
			return true, nil, err
		}
		return true, &metav1.List{}, nil
	})
	return &NamespaceCheck{Client: c, Modules: []string{"steward"}, Namespaces: namespaces}
}

func TestUnreadableNamespacesAreSkipped(t *testing.T) {
	g := NewWithT(t)
	failures := map[string]error{"lost": errForbidden, "down": errDown}
	watchErrors.Reset()

	readable, unreadable, err := newNamespaceCheck(failures, "a", "lost", "b").Split(t.Context())
	g.Expect(readable, err).To(ConsistOf("a", "b"))
	g.Expect(unreadable).To(ConsistOf("lost"))
	g.Expect(watchErrors.DeleteLabelValues("v1alpha1.Application")).To(BeTrue(), "the alert needs the metric")

	g.Expect(newNamespaceCheck(failures).Split(t.Context())).To(BeEmpty(), "the whole cluster")
	g.Expect(newNamespaceCheck(failures, "lost").Split(t.Context())).Error().To(MatchError(HavePrefix("none of the configured namespaces")))
	g.Expect(newNamespaceCheck(failures, "a", "down").Split(t.Context())).Error().To(MatchError(errDown))
}

func TestChangeOfNamespacesEndsTheOperator(t *testing.T) {
	for name, c := range map[string]struct {
		failures map[string]error
		want     OmegaMatcher
	}{
		"no change":              {map[string]error{"b": errForbidden}, Succeed()},
		"the API server is down": {map[string]error{"b": errDown}, Succeed()},
		"one returns":            {nil, MatchError(HaveSuffix("[b]. Unreadable namespaces now: []"))},
		"another is lost": {
			map[string]error{"a": errForbidden, "b": errForbidden}, MatchError(HaveSuffix("[b]. Unreadable namespaces now: [a b]")),
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), 3*namespacePoll)
			defer cancel()
			NewWithT(t).Expect(newNamespaceCheck(c.failures, "a", "b").AwaitChange(ctx, []string{"b"})).To(c.want, name)
		})
	}
}
