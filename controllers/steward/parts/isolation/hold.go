package isolation

import (
	"slices"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// HoldFirstPods makes the processes and the data of a new Application wait for its NetworkPolicies. It does not hold an
// Application that has run before or is being restored, because that would delay a rollback or a recovery.
func HoldFirstPods(app *v1alpha1.Application, snap *live.Snapshot, children []child.Child) {
	if !snap.Isolates(app) || !isNew(app, snap, children) {
		return
	}
	var policies []kinds.Ref
	for i := range children {
		switch c := &children[i]; {
		case c.Condition == v1alpha1.ConditionNetworkReady:
			policies = append(policies, c.Ref)
		case runsPodsOrHoldsData(c.Kind):
			c.After = slices.Concat(c.After, policies)
		}
	}
}

func isNew(app *v1alpha1.Application, snap *live.Snapshot, children []child.Child) bool {
	hasRun := ptr.Deref(app.Status.Revision, v1alpha1.RevisionStatus{}).Running != 0
	restoresDatabase := spec.Database(app).Managed && app.Spec.Database.Restore != nil
	restoresVolume := app.Spec.Volume != nil && app.Spec.Volume.Restore != nil
	exists := func(c child.Child) bool {
		return runsPodsOrHoldsData(c.Kind) && (snap.Owned(c.Ref) != nil || snap.Foreign.Has(c.Ref))
	}
	hasData := slices.ContainsFunc(spec.Persistent(app), func(s spec.DataService) bool { return snap.Owned(s.Ref) != nil })
	return !hasRun && !hasData && !restoresDatabase && !restoresVolume && !slices.ContainsFunc(children, exists)
}

func runsPodsOrHoldsData(kind *kinds.Kind) bool {
	return kind.HoldsData || slices.Contains([]*kinds.Kind{kinds.Deployment, kinds.CronJob, kinds.Job, kinds.RedisFailover}, kind)
}
