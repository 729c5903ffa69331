package optional

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

var probe = schema.GroupVersionKind{Group: "monitoring.coreos.com", Version: "v1", Kind: "Probe"}

func TestWatchStartsOnceInstalledAndPermitted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		mapper := meta.NewDefaultRESTMapper(nil)
		var startErr error
		attempts := 0
		w := NewWatches(mapper, func(context.Context, schema.GroupVersionKind) error {
			attempts++
			return startErr
		})
		g.Expect(w.Ensure(t.Context(), probe)).To(BeFalse())
		g.Expect(attempts).To(BeZero(), "the kind is not installed")

		mapper.Add(probe, meta.RESTScopeNamespace)
		startErr = errors.New("connection refused")
		g.Expect(w.EnsureAll(t.Context(), probe)).To(MatchError("watch Probe: connection refused"))

		startErr = apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("no role"))
		g.Expect(w.EnsureAll(t.Context(), probe, probe)).To(Succeed())
		g.Expect(w.IsForbidden(probe)).To(BeTrue())
		g.Expect(attempts).To(Equal(2), "an error is retried at once, and a refusal is not")

		startErr = nil
		<-time.After(forbiddenRetryInterval + time.Second)
		g.Expect(w.Ensure(t.Context(), probe)).To(BeTrue())
		g.Expect(w.Ensure(t.Context(), probe)).To(BeTrue())
		g.Expect(attempts).To(Equal(3))
	})
}
