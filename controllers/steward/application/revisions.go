package application

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
)

// +kubebuilder:rbac:groups=apps,resources=controllerrevisions,verbs=get;list;watch;create;patch;delete

const (
	// maxRecordBytes is the size of the largest record. The API server stores little more.
	maxRecordBytes = 1 << 20

	noRights = "the operator has no rights for ControllerRevisions: ask the platform team to update its role"
)

// cannotRecord sets the warning that history and rollback do not work. Rollouts go on.
func (s *state) cannotRecord(why string) {
	s.inputs.Revisions.Warning = "this revision is not recorded, and no rollback can return to it, because " + why
}

// readRevisions reads the records from the cache.
func (r *Reconciler) readRevisions(ctx context.Context, s *state) error {
	watched, err := r.watches.ensure(ctx, render.Revision)
	if !watched {
		s.cannotRecord(noRights)
		return err
	}
	return s.listRecords(ctx, r.Client, client.MatchingFields{byApplication: s.app.Name})
}

// listRecords sets the history. A restored record has no owner, so they are found by their label.
func (s *state) listRecords(ctx context.Context, from client.Reader, selector client.ListOption) error {
	list := newList(render.Revision).(*metav1.PartialObjectMetadataList)
	if err := from.List(ctx, list, client.InNamespace(s.app.Namespace), selector); err != nil {
		return fmt.Errorf("list the revisions: %w", err)
	}
	for _, record := range s.inputs.Revisions.History {
		s.forget(s.recordRef(record.Number))
	}
	var records []revision.Record
	for i := range list.Items {
		object := &list.Items[i]
		object.SetGroupVersionKind(render.Revision.GroupVersionKind)
		if record := revision.RecordOf(object); s.isChild(object) && object.Name == s.recordRef(record.Number).Name {
			records = append(records, record)
			s.remember(s.recordRef(record.Number), object)
		}
	}
	s.inputs.Revisions.History = revision.NewHistory(records)
	return nil
}

func (s *state) recordRef(number int64) render.Ref {
	return render.Revision.Named(revision.Name(s.app.Name, number))
}

// refreshRevisions reads the records live if they decide what happens next. The cache may lack what the last reconcile has
// recorded, such as a failure that must not be repeated.
func (r *Reconciler) refreshRevisions(ctx context.Context, s *state) error {
	if s.app.Spec.Workload == nil || !r.watches.has(render.Revision) {
		return nil
	}
	s.records = render.Records(s.app, s.inputs)
	if s.isNew() || !s.needsFreshRecords() {
		return nil
	}
	switch err := s.listRecords(ctx, r.Live, client.MatchingLabels{v1alpha1.LabelApplication: s.app.Name}); {
	case apierrors.IsForbidden(err):
		s.cannotRecord(noRights)
	case err != nil:
		return err
	}
	s.records = render.Records(s.app, s.inputs)
	return nil
}

// needsFreshRecords reports whether an outdated record could change what runs. That the only revision serves needs no list,
// which is slow in a large namespace: its patch fails if the record is outdated.
func (s *state) needsFreshRecords() bool {
	wanted, applied := render.RevisionKeys(s.app, s.inputs)
	if applied != wanted && applied.Number != 0 || !render.Migrated(s.app, s.inputs) {
		return true
	}
	return slices.ContainsFunc(s.records, func(record render.Record) bool {
		return record.Content != nil || len(s.inputs.Revisions.History) > 1 || !record.HasServed()
	})
}

// isNew reports whether nothing shows that the Application was reconciled before.
func (s *state) isNew() bool {
	return len(s.app.Status.Conditions) == 0 && s.inputs.Workload.Deployment == nil && len(s.inputs.Revisions.History) == 0
}

// readContent reads the record of the revision that may run in place of the wanted one. One that is unreadable counts as missing.
func (r *Reconciler) readContent(ctx context.Context, s *state, number int64) error {
	if !s.inputs.Revisions.History.Has(number) {
		return nil
	}
	ref, object := s.recordRef(number), &appsv1.ControllerRevision{}
	switch err := r.Live.Get(ctx, s.keyOf(ref.Name), object); {
	case apierrors.IsNotFound(err), apierrors.IsForbidden(err):
		return nil
	case err != nil:
		return fmt.Errorf("read %s: %w", ref, err)
	}
	content, err := revision.Decode(s.app.Name, object.Data.Raw)
	if err != nil {
		logf.FromContext(ctx).Info("a revision cannot be read", "revision", number)
	}
	s.inputs.Revisions.Content = content
	return nil
}

// writeRecords writes the records before the children change. A refusal is a warning, and holds back nothing.
func (r *Reconciler) writeRecords(ctx context.Context, w *status.Writer, s *state, batch *apply.Batch) (errs error) {
	for i := range s.records {
		var err error
		if record := &s.records[i]; record.Content != nil {
			err = r.createRecord(ctx, w, s, batch, record)
		} else {
			err = r.patchRecord(ctx, s, s.existing[s.recordRef(record.Number)], record.Annotations())
		}
		switch {
		case apierrors.IsForbidden(err), apierrors.IsInvalid(err), apierrors.IsRequestEntityTooLargeError(err):
			s.cannotRecord("the API server refuses it: " + status.Shorten(err.Error()))
		case err != nil:
			errs = errors.Join(errs, err)
		}
	}
	if errs != nil && s.inputs.Retry { // the record may keep the failure, so the next reconcile makes the one attempt
		w.KeepForced()
		s.inputs.Retry = false
	}
	return errors.Join(errs, r.adoptRecords(ctx, s))
}

func (r *Reconciler) createRecord(ctx context.Context, w *status.Writer, s *state, batch *apply.Batch, record *render.Record) error {
	data, err := json.Marshal(record.Content)
	switch {
	case err != nil:
		return fmt.Errorf("encode revision %d: %w", record.Number, err)
	case len(data) > maxRecordBytes:
		s.cannotRecord("its processes take more than 1 MiB: move large values from env into files")
		return nil
	case !s.isNew():
		if err = w.CheckFresh(ctx); err != nil { // an old spec would get a new number
			return err
		}
	}
	ref := s.recordRef(record.Number)
	config := appsv1ac.ControllerRevision(ref.Name, s.app.Namespace).
		WithLabels(record.Labels).
		WithAnnotations(record.Annotations()).
		WithRevision(record.Number).
		WithData(runtime.RawExtension{Raw: data})
	if _, err = batch.ApplyExact(ctx, config, nil); !apierrors.IsConflict(err) {
		return err
	}
	other, readErr := r.getObject(ctx, s, ref, r.Live)
	if other != nil && (!s.isChild(other) || revision.KeyOf(other.GetAnnotations()).Number != record.Number) {
		s.cannotRecord(fmt.Sprintf("%s exists and is not ours: delete it", ref))
		return nil
	}
	return cmp.Or(readErr, err)
}

// adoptRecords gives restored records their owner.
func (r *Reconciler) adoptRecords(ctx context.Context, s *state) (errs error) {
	for _, record := range s.inputs.Revisions.History {
		if object := s.existing[s.recordRef(record.Number)]; !metav1.IsControlledBy(object, s.app) {
			if err := r.patchRecord(ctx, s, object, nil); !apierrors.IsForbidden(err) {
				errs = errors.Join(errs, err)
			}
		}
	}
	return errs
}

// patchRecord changes the metadata of the version that was read. An apply would have to repeat the data.
func (r *Reconciler) patchRecord(ctx context.Context, s *state, object client.Object, annotations map[string]string) error {
	patch := client.MergeFromWithOptions(object.DeepCopyObject().(client.Object), client.MergeFromWithOptimisticLock{})
	object.SetAnnotations(labels.Merge(object.GetAnnotations(), annotations))
	if !metav1.IsControlledBy(object, s.app) {
		owner := metav1.NewControllerRef(s.app, v1alpha1.SchemeGroupVersion.WithKind("Application"))
		object.SetOwnerReferences(append(object.GetOwnerReferences(), *owner))
	}
	switch err := r.Client.Patch(ctx, object, patch); {
	case apierrors.IsNotFound(err):
		return status.ErrStale
	case err != nil:
		return fmt.Errorf("patch ControllerRevision %s: %w", object.GetName(), err)
	}
	return nil
}
