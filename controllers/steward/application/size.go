package application

import (
	"context"
	"encoding/json"
	"errors"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilcache "k8s.io/apimachinery/pkg/util/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// maxRenderedSize limits the total size of an Application's children as JSON, in bytes. The operator caches every
// child, and up to 33 processes each receive a copy of the workload's settings.
const maxRenderedSize = 2 << 20

// CheckSize returns a problem if the children of an Application would be too large. The result depends only on the
// name, the namespace and the spec, so the operator and the plugin agree on it with or without a cluster.
func CheckSize(app *v1alpha1.Application) *status.Error {
	if fits(app) {
		return nil
	}
	return status.Stalled(v1alpha1.ConditionReady, v1alpha1.ReasonInvalid,
		"the objects of this Application would exceed %d MiB in total, so the spec is not applied. Each worker and "+
			"job copies the workload's settings, such as env. Move large values into a ConfigMap or Secret, or split "+
			"the Application", maxRenderedSize>>20)
}

// fits reports whether the children of a new Application with the same spec are within maxRenderedSize.
func fits(original *v1alpha1.Application) bool {
	app := &v1alpha1.Application{
		ObjectMeta: metav1.ObjectMeta{Namespace: original.Namespace, Name: original.Name},
		Spec:       original.Spec,
	}
	app.Spec.Suspended = false
	empty := &live.Snapshot{}

	// Measure the pod templates one at a time first, because rendering all of them could itself exhaust the memory.
	var templates byteCount
	for _, p := range spec.Processes(app) {
		if templates.add(process.WantedTemplate(app, empty, p)) > maxRenderedSize {
			return false
		}
	}
	var total byteCount
	for _, c := range Render(app, empty, rollout.Choose(app, empty), &Facts{}) {
		total.add(c.Object)
	}
	return total <= maxRenderedSize
}

// byteCount is an io.Writer that counts and discards its input.
type byteCount int

// Write implements io.Writer.
func (n *byteCount) Write(data []byte) (int, error) {
	*n += byteCount(len(data))
	return len(data), nil
}

// add counts the JSON form of a rendered object, and returns the new total.
func (n *byteCount) add(object any) byteCount {
	// Encoding an apply configuration cannot fail.
	_ = json.NewEncoder(n).Encode(object)
	return *n
}

// fittingSpecs remembers the generation of each Application that has passed [CheckSize], because the check would
// otherwise double the cost of rendering in every reconcile.
type fittingSpecs struct{ *utilcache.Expiring }

func (f fittingSpecs) check(app *v1alpha1.Application) *status.Error {
	if generation, _ := f.Get(app.UID); generation == app.Generation {
		return nil
	}
	problem := CheckSize(app)
	if problem == nil {
		f.Set(app.UID, app.Generation, time.Hour)
	}
	return problem
}

// reject replaces converge for an Application that is too large to render. Its existing children stay unchanged,
// as during a pause, except that a suspension still stops the processes.
func (r *Reconciler) reject(ctx context.Context, w *status.Writer, app *v1alpha1.Application, problem *status.Error) error {
	w.KeepForced()
	app.Status.Phase = "Failed"
	if !app.Spec.Suspended {
		return problem
	}
	snap, err := r.reader.Snapshot(ctx, app)
	if err != nil {
		return errors.Join(problem, err)
	}
	var stopped child.Results
	for _, ref := range snap.ExistingProcesses(app) {
		stop := func(o client.Object) { snap.SetStopped(app, o) }
		err = errors.Join(err, apply.Patch(ctx, w.Client, snap.Owned(ref), stop))
		stopped = append(stopped, child.Result{Child: child.Child{Ref: ref, Stop: child.StopRequested}})
	}
	return errors.Join(problem, err, process.StopRuns(ctx, w, snap, stopped))
}
