package status

import (
	"errors"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

func TestConflictIsPolledWhileItLasts(t *testing.T) {
	g, obj := NewWithT(t), settled()
	r, recorder := reporter(t, obj, interceptor.Funcs{})
	conflict := Conflict("Synced", "NameConflict", "Service it belongs to another owner").Because(errors.New("not owned"))
	isPoll := HaveField("RequeueAfter", BeNumerically("~", PollInterval, PollInterval/10))

	g.Expect(r.For(obj).Finish(t.Context(), conflict)).To(isPoll)
	g.Expect(obj.conditions()).To(ContainSubstring("Stalled=True/NameConflict"))

	version, events := obj.ResourceVersion, len(recorder.Events)
	g.Expect(r.For(obj).Finish(t.Context(), conflict)).To(isPoll)
	g.Expect(obj.ResourceVersion).To(Equal(version), "a poll does not write the status")
	g.Expect(recorder.Events).To(HaveLen(events))

	g.Expect(r.For(obj).Finish(t.Context(), nil)).To(HaveField("RequeueAfter", BeNumerically("~", r.Resync, r.Resync/10)))
}
