package application

import (
	"context"
	"errors"
	"fmt"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/drill"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// driller reads and writes the objects of restore drills during one reconcile.
type driller struct {
	reader *live.Reader
	app    *v1alpha1.Application
	drill.Facts
	// found has the objects of the facts.
	found map[kinds.Ref]client.Object
}

// advanceDrill takes the next step of the restore drills. An error does not concern the rest of the Application: it is logged,
// and the step is tried again.
func advanceDrill(ctx context.Context, reader *live.Reader, w *status.Writer, batch *apply.Batch, app *v1alpha1.Application, snap *live.Snapshot) drill.Decision {
	if !concernsDrills(ctx, reader, app, snap) {
		return drill.Decision{}
	}
	d := &driller{reader: reader, app: app, found: map[kinds.Ref]client.Object{}}
	d.Facts = drill.Facts{DrillSource: render.SourceOfDrill(app, snap), Now: snap.Now, Retry: snap.Retry}
	decision, err := d.step(ctx, w, batch, snap)
	switch {
	case child.IsStale(err):
		w.RequeueAfter(0)
	case err != nil:
		logf.FromContext(ctx).Error(err, "take the next step of a restore drill")
		w.RequeueAfter(live.PollInterval)
	case decision.Busy:
		w.RequeueAfter(live.PollInterval)
	}

	if err != nil && decision.Status == nil {
		return decision // the status stays, and shows that something may be left to delete
	}
	app.Status.Drill = decision.Status
	if drills := decision.Status; drills != nil && drills.Due != nil && drills.Due.After(d.Now) {
		w.RequeueAfter(drills.Due.Sub(d.Now))
	}
	return decision
}

// concernsDrills reports whether an Application has drills, or something of one. It sends no request.
func concernsDrills(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) bool {
	if spec.HasDrill(app) || app.Status.Drill != nil {
		return true
	}
	if snap.Existing.HasAny(render.DrillStart(app), render.DrillCheck(app)) {
		return true
	}
	if !reader.Watches.Has(kinds.Cluster) {
		return false
	}
	restored, _ := reader.Get(ctx, app, render.DrillCopy(app), reader.Cached) // a cache that fails has ended the reconcile before
	return restored != nil && restored.GetLabels()[v1alpha1.LabelDrillOf] == app.Name
}

// step reads, decides and writes. The decision is valid also with an error.
func (d *driller) step(ctx context.Context, w *status.Writer, batch *apply.Batch, snap *live.Snapshot) (drill.Decision, error) {
	if err := d.readDrill(ctx); err != nil {
		return drill.Unchanged(d.app, d.Facts), err
	}
	decision := drill.Decide(d.app, d.Facts)
	if len(decision.Delete) == 0 && decision.Create == nil {
		return decision, nil
	}
	if err := w.CheckFresh(ctx); err != nil { // an old status would revive a drill, or end its successor
		return decision, err
	}
	for _, ref := range decision.Delete {
		if err := child.Delete(ctx, w.Client, d.found[ref], metav1.DeletePropagationBackground); err != nil {
			return decision, err
		}
	}
	if decision.Create == nil {
		return decision, nil
	}
	ref := *decision.Create
	_, err := batch.ApplyExact(ctx, render.ForDrill(d.app, snap, ref, drill.Name(decision.Status.Running)), nil)
	if refusal, refused := errors.AsType[*status.Error](status.Refused(err, "", ref.String())); refused {
		return drill.Refused(d.app, d.Facts, refusal), nil
	}
	return decision, err
}

// readDrill reads the Jobs and the copy. It sends requests only while a drill is due or runs.
func (d *driller) readDrill(ctx context.Context) error {
	isRunning := d.app.Status.Drill != nil && d.app.Status.Drill.Running != nil
	readers := []client.Reader{d.reader.Cached}
	if isRunning || drill.IsActive(d.app, d.Facts) {
		readers = append(readers, d.reader.API) // the cache lacks new objects, and Jobs of others
	}
	for _, ref := range []kinds.Ref{render.DrillStart(d.app), render.DrillCheck(d.app), render.DrillCopy(d.app)} {
		existing, err := d.reader.Get(ctx, d.app, ref, readers...)
		if err != nil {
			return err
		}
		if existing == nil {
			continue
		}
		object := d.describe(ref, existing)
		object.Foreign = object.Foreign || !apply.Controls(d.app, existing)
		if isRunning && !object.Foreign {
			if err = d.readProgress(ctx, existing, &object); err != nil {
				return err
			}
		}
		d.Objects = append(d.Objects, object)
	}
	if !drill.NeedsRemains(d.app, d.Facts) {
		return nil
	}
	return d.readDrillRemains(ctx)
}

// describe remembers an object, and returns what its metadata says.
func (d *driller) describe(ref kinds.Ref, existing client.Object) drill.Object {
	d.found[ref] = existing
	return drill.Object{
		Ref:      ref,
		Foreign:  existing.GetLabels()[v1alpha1.LabelDrillOf] != d.app.Name,
		Orphan:   len(existing.GetOwnerReferences()) == 0,
		Deleting: existing.GetDeletionTimestamp() != nil,
		Run:      existing.GetAnnotations()[render.AnnotationDrillRun],
		Created:  existing.GetCreationTimestamp().Time,
	}
}

// readProgress reads how far a Job or the copy is.
func (d *driller) readProgress(ctx context.Context, existing client.Object, object *drill.Object) (err error) {
	if job, isJob := existing.(*batchv1.Job); isJob {
		object.Done = live.JobCondition(job, batchv1.JobComplete) != nil
		object.Failed = live.JobCondition(job, batchv1.JobFailed) != nil
		object.Pods, err = live.ListPods(ctx, d.app, d.reader.API, map[string]string{batchv1.ControllerUidLabel: string(job.UID)})
		return err
	}
	var restored *cnpg.Cluster
	if err = live.Decode(existing, &restored); err != nil {
		return err
	}
	object.Done = cnpg.IsComplete(restored)
	object.Failed = cnpg.StalledPhases.Has(restored.Status.Phase)
	members, err := live.ListPods(ctx, d.app, d.reader.API, render.DrillCopyLabels(d.app))
	for i := range members {
		if !members[i].CreationTimestamp.Before(&restored.CreationTimestamp) { // else it is of an earlier copy
			object.Pods = append(object.Pods, members[i])
		}
	}
	return err
}

// readDrillRemains reads what CloudNativePG would take over for a new copy. No cache has it.
func (d *driller) readDrillRemains(ctx context.Context) error {
	claims := &corev1.PersistentVolumeClaimList{}
	err := d.reader.API.List(ctx, claims, client.InNamespace(d.app.Namespace), client.MatchingLabels(render.DrillCopyLabels(d.app)))
	if err != nil {
		return fmt.Errorf("list the claims of %s: %w", render.DrillCopy(d.app), err)
	}
	for i := range claims.Items {
		d.Remains = append(d.Remains, d.describe(kinds.Claim.Named(claims.Items[i].Name), &claims.Items[i]))
	}
	for _, ref := range render.DrillCopyNames(d.app) {
		existing := live.MetadataOf(ref.Kind)
		switch err = d.reader.API.Get(ctx, live.Key(d.app, ref.Name), existing); {
		case err == nil:
			d.Remains = append(d.Remains, d.describe(ref, existing))
		case client.IgnoreNotFound(err) != nil:
			return fmt.Errorf("read %s: %w", ref, err)
		}
	}
	return nil
}

// ownerOfDrill returns the Application whose drill has made an object, also if that has lost its owner reference.
func ownerOfDrill(_ context.Context, o client.Object) []reconcile.Request {
	if app := o.GetLabels()[v1alpha1.LabelDrillOf]; app != "" {
		return live.RequestsFor(o.GetNamespace(), app)
	}
	return nil
}

func restoreVerified(decision *drill.Decision) (string, error) {
	message, problem := decision.Condition()
	if problem != nil {
		return "", problem
	}
	return message, nil
}
