package application

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
)

// readVolume reads the backups and the restore of the volume. Between two backups it sends no request.
func (r *Reconciler) readVolume(ctx context.Context, s *state) error {
	if s.app.Spec.Volume == nil {
		return nil
	}
	if err := r.confirmPendingRestore(ctx, s); err != nil {
		return err
	}
	in := &s.inputs
	backsUp := render.VolumeBackupTimes(s.app, r.Site) != ""
	restores := render.RestoresVolume(s.app, *in)
	if backsUp || restores {
		if err := r.readVolumeStore(ctx, s); err != nil {
			return err
		}
	}
	var errs error
	load := func(ref render.Ref, wanted bool) client.Object {
		switch {
		case wanted: // the cache lacks new objects
			errs = errors.Join(errs, r.loadObject(ctx, s, ref, r.Client, r.Live))
		case backsUp, in.Existing.Has(ref):
			errs = errors.Join(errs, r.loadObject(ctx, s, ref, r.Client))
		}
		return s.owned(ref)
	}
	hasStore := backsUp && in.Volume.Store != nil && in.Volume.HasPassword
	in.Volume.Schedule, _ = load(render.VolumeSchedule(s.app), hasStore).(*batchv1.CronJob)
	yields := in.Volume.Schedule != nil && isStopped(in.Volume.Schedule) && !s.app.Spec.Suspended
	in.Volume.Backup, _ = load(render.VolumeBackupJob(s.app), yields).(*batchv1.Job)
	in.Volume.Restore, _ = load(render.VolumeRestoreJob(s.app), restores).(*batchv1.Job)
	if errs == nil && render.NeedsVolumePods(s.app, *in) {
		in.Volume.Pods, errs = s.listPods(ctx, r.Live, map[string]string{v1alpha1.LabelVolume: render.Volume(s.app).Name})
	}
	return errs
}

// confirmPendingRestore reads a claim live that the cache shows as not filled. A stale one would be filled a second time.
func (r *Reconciler) confirmPendingRestore(ctx context.Context, s *state) error {
	ref := render.Volume(s.app).Ref
	cached := s.owned(ref)
	if cached == nil || !render.RestoresVolume(s.app, s.inputs) {
		return nil
	}
	existing, err := r.getObject(ctx, s, ref, r.Live)
	if err == nil && (existing == nil || existing.GetResourceVersion() != cached.GetResourceVersion()) {
		return status.ErrStale
	}
	return err
}

// readVolumeStore reads where the bucket is, and whether there is a password.
func (r *Reconciler) readVolumeStore(ctx context.Context, s *state) error {
	if r.Site.BackupStore == "" || r.Site.VolumeBackupSecret == "" {
		return nil
	}
	password, err := r.sources.get(ctx, render.Secret, s.keyOf(r.Site.VolumeBackupSecret))
	if err != nil {
		return fmt.Errorf("read Secret %s: %w", r.Site.VolumeBackupSecret, err)
	}
	existing := &s.inputs.Volume
	existing.HasPassword = password.filled[render.ResticPasswordKey]
	store, err := r.objectStore(ctx, s, r.Site.BackupStore)
	if store == nil {
		return err
	}
	configuration, _, _ := unstructured.NestedMap(store, "spec", "configuration")
	existing.Store = &render.StoreConfiguration{}
	if err = runtime.DefaultUnstructuredConverter.FromUnstructured(configuration, existing.Store); err != nil {
		return fmt.Errorf("decode ObjectStore %s: %w", r.Site.BackupStore, err)
	}
	return nil
}

func (o *observer) volumeCondition(context.Context) (string, error) {
	volume := render.Volume(o.app)
	if !volume.Managed {
		return "", nil
	}
	claim := cmp.Or(o.inputs.Claims[volume.Name], &render.LiveData[corev1.PersistentVolumeClaimSpec]{})
	switch unfilled := render.VolumeRestoreProblem(o.app, o.inputs); {
	case claim.DeletionTimestamp != nil:
		return "", render.VolumeInDeletion(o.app, o.inputs)
	case claim.Status.Phase == string(corev1.ClaimLost):
		return "", status.Stalled("", v1alpha1.ReasonDataLost, "%s has lost PersistentVolume %s: create that again, or delete the claim",
			volume.Ref, claim.Spec.VolumeName)
	case unfilled != nil && o.app.Spec.Suspended:
		return "", status.Waiting("", v1alpha1.ReasonSuspended, "%s is restored when the Application is resumed", volume.Ref)
	case unfilled != nil:
		return "", unfilled
	case claim.Status.Phase == string(corev1.ClaimBound) && render.VolumeBackupTimes(o.app, o.inputs.Site) == "":
		return volume.String() + " is bound; it is not backed up", o.claimGrowth(volume, o.app.Spec.Volume.Storage)
	case claim.Status.Phase == string(corev1.ClaimBound):
		return volume.String() + " is bound", o.claimGrowth(volume, o.app.Spec.Volume.Storage)
	case o.wantsStopped(render.Deployment.Named(o.app.Name)):
		return "", status.Waiting("", v1alpha1.ReasonSuspended, "%s may wait for its first pod", volume.Ref)
	}
	return "", status.Waiting("", o.unreadyReason(), "%s is not ready: it is not bound: see kubectl -n %s describe pvc %s%s",
		volume.Ref, o.app.Namespace, volume.Name, render.UnboundHint(o.app, o.inputs))
}

func (o *observer) volumeBackupCondition(context.Context) (string, error) {
	if render.VolumeBackupTimes(o.app, o.inputs.Site) == "" {
		return "", nil
	}
	if problem := render.VolumeBackupProblem(o.app, o.inputs); problem != nil {
		return "", problem
	}
	if schedule := o.inputs.Volume.Schedule; schedule != nil && !isStopped(schedule) && len(schedule.Status.Active) == 0 {
		if problem := awaitedRun(schedule, o.inputs.Now).Problem; problem != nil {
			return "", problem
		}
	}
	return "the last backup has succeeded", nil
}
