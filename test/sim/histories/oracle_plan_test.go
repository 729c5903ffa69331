package histories

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/plan"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// planFor previews a spec edit as `kubectl terdut plan` would, and returns the planned action for each child. It
// returns nil unless the step is an edit, the Application is Ready and idle, and the step's pause is long enough for
// the edit to finish.
func (r *run) planFor(s step) map[string]preview.Action {
	if s.verb != "edit" || s.pause < settleTime || r.app() == nil || !r.isAtRest() {
		return nil
	}
	next := withEdits(field[map[string]any](r.find("Application shop"), "spec"), s.args...)
	changes := r.preview(next)
	if changes == nil {
		return nil
	}
	plan := map[string]preview.Action{}
	for i := range changes {
		// Ignore changes that wait for a migration if the Application will be suspended, because the migration does not
		// start until it is resumed.
		if waitsForResume := changes[i].AfterMigration && next["suspended"] == true; !waitsForResume {
			plan[changes[i].Kind+" "+changes[i].Name] = changes[i].Action
		}
	}
	clear(r.oracle.written)
	clear(r.oracle.stopped)
	return plan
}

// preview returns the plan for replacing the Application's spec. It returns nil if the new spec is invalid or
// unchanged.
func (r *run) preview(spec map[string]any) []preview.Change {
	stored := r.find("Application shop")
	next := stored.DeepCopy()
	next.Object["spec"] = runtime.DeepCopyJSON(spec)
	next.SetGeneration(stored.GetGeneration() + 1)
	if admit(stored, next) != nil || world.Equal(stored.Object["spec"], next.Object["spec"]) {
		return nil
	}
	r.world.Default(next)
	desired := &steward.Application{}
	must(runtime.DefaultUnstructuredConverter.FromUnstructured(next.Object, desired))
	view := preview.NewCluster(r.user, r.user.Scheme(), []*unstructured.Unstructured{next})
	changes, err := plan.Preview(ctx, view, &plan.Settings{Site: settings}, r.app().DeepCopy(), desired)
	must(err)
	return changes
}

// isAtRest reports whether the Application is Ready, and neither the operator nor the simulated cluster has pending
// work.
func (r *run) isAtRest() bool {
	busy := r.cluster.collectedRevision != r.world.Revision || !r.cluster.nextSync.IsZero() || !r.operator.due.IsZero()
	return r.isReady() && !busy && r.crashIn == 0
}

// recordWrite records that the operator created or deleted a child or changed a pod template, for later comparison with
// the plan. It ignores writes that plans do not cover: backups, drills, ControllerRevisions, the database's check Jobs,
// and deletions of Jobs and finished pods.
func (o *oracle) recordWrite(before, after *unstructured.Unstructured) {
	child := cmp.Or(after, before)
	name := child.GetKind() + " " + child.GetName()
	switch kind := child.GetKind(); {
	case kind == "Backup", kind == "ControllerRevision", name == "Job shop-db-image", name == "Job shop.backup-now",
		name == "Job shop.keys", name == "Job shop-db.check", isDrillObject(child):
	case kind == "Job" && before == nil:
		o.written[name] = preview.Run
	case kind == "Job":
	case kind == "Pod" && slices.Contains([]string{"Succeeded", "Failed"}, field[string](child, "status", "phase")):
	case before == nil && o.written[name] == preview.Deleted:
		o.written[name] = preview.Replaced
	case before == nil:
		o.written[name] = preview.Created
	case after == nil && kind == "NetworkPolicy" && o.written[name] == preview.Created:
		// This NetworkPolicy existed only to isolate a data service until that service was deleted.
		delete(o.written, name)
	case after == nil, after.GetDeletionTimestamp() != nil:
		o.written[name] = preview.Deleted
	case kind == "Deployment":
		o.recordPods(name, before, after)
	}
}

// recordPods records whether a Deployment update starts or restarts its pods. A stop followed by a start counts as a
// restart.
func (o *oracle) recordPods(name string, before, after *unstructured.Unstructured) {
	wasStopped := runsNoPods(before)
	isNowStopped := runsNoPods(after)
	switch {
	case wasStopped && isNowStopped:
	case isNowStopped:
		o.stopped.Insert(name)
	case wasStopped && !o.stopped.Has(name):
		o.written[name] = cmp.Or(o.written[name], preview.Started)
	case wasStopped, !equality.Semantic.DeepEqual(templateBeforePolicy(before), templateBeforePolicy(after)):
		o.written[name] = cmp.Or(o.written[name], preview.Restarted)
	}
}

// templateBeforePolicy returns a Deployment's pod template without the tolerations that the admission policy appended.
// A plan cannot predict the restarts that this policy causes.
func templateBeforePolicy(deployment *unstructured.Unstructured) *corev1.PodTemplateSpec {
	template := &corev1.PodTemplateSpec{}
	must(runtime.DefaultUnstructuredConverter.FromUnstructured(field[map[string]any](deployment, "spec", "template"), template))
	template.Spec.Tolerations = slices.DeleteFunc(template.Spec.Tolerations, func(t corev1.Toleration) bool {
		return t.Key == policyToleration
	})
	return template
}

// runsNoPods reports whether a Deployment is scaled to zero, or has a scheduling gate that prevents its pods from
// running.
func runsNoPods(deployment *unstructured.Unstructured) bool {
	return isStopped(deployment) || len(field[[]any](deployment, "spec", "template", "spec", "schedulingGates")) > 0
}

// checkPlan checks that the operator's writes match the plan that was computed before the edit (invariant 7). A plan
// assumes that the change succeeds, so the check is skipped unless the Application is Ready and idle. plan may be nil.
func (o *oracle) checkPlan(plan map[string]preview.Action) {
	if plan == nil || !o.isAtRest() {
		return
	}
	compared := []preview.Action{preview.Created, preview.Deleted, preview.Replaced, preview.Run, preview.Restarted, preview.Started}
	all := maps.Clone(plan)
	maps.Copy(all, o.written)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		kind, _, _ := strings.Cut(name, " ")
		planned := plan[name]
		affectsPods := planned == preview.Restarted || planned == preview.Started
		if !slices.Contains(compared, planned) || affectsPods && kind != "Deployment" {
			planned = ""
		}
		if planned != o.written[name] {
			o.violate("7 the plan of a "+kind+" is wrong", "%s: the plan says %q, and the writes say %q", name, plan[name], o.written[name])
		}
	}
}
