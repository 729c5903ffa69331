package rollout_test

import (
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

func TestRollbackIsRefused(t *testing.T) {
	for want, change := range map[string]func(*cluster){
		"the revision is not in the revision history":              func(f *cluster) { f.Snap.Revisions.History = f.Snap.Revisions.History[1:] },
		"there is no record that the revision was ever rolled out": func(f *cluster) { f.Snap.Revisions.History[0].Turn = 0 },
		"the stored ControllerRevision cannot be read":             func(f *cluster) { clear(f.contents) },
		"the queue that the revision used no longer exists":        func(f *cluster) { f.Snap.Queue = nil },

		"ConfigMap a, which contained the revision's files, no longer exists": func(f *cluster) { f.Snap.Revisions.History[0].Files = "a" },
		"the database that the revision used has been deleted or replaced":    func(f *cluster) { f.Snap.Database.UID = "second" },
		"the volume that the revision used has been deleted or replaced":      func(f *cluster) { f.Snap.Revisions.History[0].Volume = "a" },
	} {
		t.Run(want, func(t *testing.T) {
			f := serving(t, "queue: {}")
			f.Snap.Queue = &live.Queue{}
			f.Edit(newImage)
			f.deploy()
			f.requestRollback(1)
			f.Expect(f.image()).To(Equal("shop:1"))
			change(f)
			f.Expect(f.choose().Rejection).To(Equal(want))
			f.Expect(f.image()).To(Equal("shop:2"))
		})
	}
}

func TestFailedRolloutIsRolledBackByPolicy(t *testing.T) {
	f := serving(t, "")
	f.Edit(newImage)
	f.deploy()
	f.Snap.Workload.Deployment.Status.Conditions = []appsv1.DeploymentCondition{
		{Type: appsv1.DeploymentProgressing, Status: corev1.ConditionFalse, Reason: "ProgressDeadlineExceeded"},
	}
	f.record()
	f.Expect(f.image()).To(Equal("shop:2"))
	f.Expect(f.choose().HowToRollBack(f.App, f.Snap)).To(Equal(
		". To return to revision 1, run kubectl terdut rollback -n prod application/shop"))

	f.Edit("rollout: {onFailure: Rollback}")
	f.deploy()
	f.Expect(f.image()).To(Equal("shop:1"))
	f.Expect(f.choose().RollbackProblem(f.App)).To(
		MatchError(ContainSubstring("revision 1 runs instead of revision 2, whose rollout has failed")))
	f.RequestRetry()
	f.Expect(f.image()).To(Equal("shop:2"))
}
