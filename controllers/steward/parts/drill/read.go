package drill

import (
	"context"
	"fmt"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// concernsDrills reports whether an Application has drills configured, or may still have objects left over from a
// drill. It reads only from the cache.
func concernsDrills(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) bool {
	if spec.HasDrill(app) || app.Status.Drill != nil {
		return true
	}
	if snap.Existing.HasAny(startJob(app), checkJob(app)) {
		return true
	}
	if !reader.Watches.Has(kinds.Cluster) {
		return false
	}
	// The error can be ignored, because a failing cache would already have aborted this reconcile.
	restored, _ := reader.Get(ctx, app, copyRef(app), reader.Cached)
	return restored != nil && restored.GetLabels()[v1alpha1.LabelDrillOf] == app.Name
}

// read loads the drill Jobs and the temporary Cluster into d.Facts. It reads them from the cache, and also queries the
// API server while a drill is due or running. If needsRemains returns true, it also loads the objects that an earlier
// temporary Cluster may have left behind.
func (d *driller) read(ctx context.Context) error {
	isRunning := d.app.Status.Drill != nil && d.app.Status.Drill.Running != nil
	readers := []client.Reader{d.reader.Cached}
	if isRunning || isActive(d.app, d.Facts) {
		// Fall back to the API server, because the cache lacks newly created objects and Jobs that the operator does
		// not manage.
		readers = append(readers, d.reader.API)
	}
	for _, ref := range []kinds.Ref{startJob(d.app), checkJob(d.app), copyRef(d.app)} {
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
	if !needsRemains(d.app, d.Facts) {
		return nil
	}
	return d.readRemains(ctx)
}

// describe converts the metadata of an existing object into an [Object]. It also saves the object in d.found, so that
// it can be deleted later.
func (d *driller) describe(ref kinds.Ref, existing client.Object) Object {
	d.found[ref] = existing
	return Object{
		Ref:      ref,
		Foreign:  existing.GetLabels()[v1alpha1.LabelDrillOf] != d.app.Name,
		Orphan:   len(existing.GetOwnerReferences()) == 0,
		Deleting: existing.GetDeletionTimestamp() != nil,
		Run:      existing.GetAnnotations()[annotationRun],
		Created:  existing.GetCreationTimestamp().Time,
	}
}

// readProgress fills in whether a drill Job or the temporary Cluster has succeeded or failed, and lists its pods.
func (d *driller) readProgress(ctx context.Context, existing client.Object, object *Object) (err error) {
	if job, isJob := existing.(*batchv1.Job); isJob {
		object.Done = live.JobCondition(job, batchv1.JobComplete) != nil
		object.Failed = live.JobCondition(job, batchv1.JobFailed) != nil
		object.Pods, err = d.reader.Attempts(ctx, d.app, job)
		return err
	}
	var restored *cnpg.Cluster
	if err = live.Decode(existing, &restored); err != nil {
		return err
	}
	object.Done = cnpg.IsComplete(restored)
	members, err := live.ListPods(ctx, d.app, d.reader.API, CopyLabels(d.app))
	object.Failed = cnpg.HasGivenUp(restored, members)
	object.Pods = cnpg.OwnPods(restored, members)
	return err
}

// readRemains reads the existing PVCs, Services, Secrets and ServiceAccount that CloudNativePG would reuse if the
// drill's temporary Cluster were created now. It queries the API server, because these objects are not cached.
func (d *driller) readRemains(ctx context.Context) error {
	claims := &corev1.PersistentVolumeClaimList{}
	err := d.reader.API.List(ctx, claims, client.InNamespace(d.app.Namespace), client.MatchingLabels(CopyLabels(d.app)))
	if err != nil {
		return fmt.Errorf("list the PersistentVolumeClaims of %s: %w", copyRef(d.app), err)
	}
	for i := range claims.Items {
		d.Remains = append(d.Remains, d.describe(kinds.Claim.Named(claims.Items[i].Name), &claims.Items[i]))
	}
	for _, ref := range copyNames(d.app) {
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
