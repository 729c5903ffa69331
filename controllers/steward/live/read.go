package live

import (
	"context"
	"errors"
	"fmt"
	"strings"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	tendv1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Snapshot reads the basic cluster state of an Application, which the parts then complete with their own reads. If the
// Application is in a steady state, everything comes from the caches and no request is sent to the API server.
func (reader *Reader) Snapshot(ctx context.Context, app *v1alpha1.Application) (*Snapshot, error) {
	snap := NewSnapshot(reader.Site, reader.Now())
	snap.Retry = status.Forced(app, v1alpha1.Domain)
	if err := reader.readNamespace(ctx, app, snap); err != nil {
		return nil, err
	}
	if err := reader.readExisting(ctx, app, snap); err != nil {
		return nil, err
	}
	if err := reader.readChildren(ctx, app, snap); err != nil {
		return nil, err
	}
	if err := snap.decodeData(app); err != nil {
		return nil, err
	}
	if err := reader.readProcesses(ctx, app, snap); err != nil {
		return nil, err
	}
	if err := reader.readSources(ctx, app, snap); err != nil {
		return nil, err
	}
	if err := reader.ReadClaims(ctx, app, snap, spec.Claims(app)); err != nil {
		return nil, err
	}
	if err := reader.readProviders(ctx, app, snap); err != nil {
		return nil, err
	}
	return snap, nil
}

// readNamespace determines from the labels of the namespace whether it is a sandbox and whether it enforces the
// restricted Pod Security Standard. An operator that watches only some namespaces may not read these labels, so it
// recognizes a sandbox by the name of the namespace.
func (reader *Reader) readNamespace(ctx context.Context, app *v1alpha1.Application, snap *Snapshot) error {
	if !reader.ClusterWide {
		snap.Network.Sandbox = strings.HasPrefix(app.Namespace, tendv1alpha1.NamespaceName(""))
		return nil
	}
	namespace := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Namespace"}}
	if err := reader.Cached.Get(ctx, client.ObjectKey{Name: app.Namespace}, namespace); err != nil {
		return fmt.Errorf("read the namespace: %w", err)
	}
	snap.Restricted = namespace.Labels["pod-security.kubernetes.io/enforce"] == "restricted"
	snap.Network.Sandbox = namespace.Labels[tendv1alpha1.LabelEnvironment] == "sandbox"
	return nil
}

// readChildren loads the objects of the data services and processes in the spec. It also loads databases, queues and
// claims that have been removed from the spec but still exist.
func (reader *Reader) readChildren(ctx context.Context, app *v1alpha1.Application, snap *Snapshot) (errs error) {
	load := func(ref kinds.Ref, wanted bool) {
		errs = errors.Join(errs, reader.LoadChild(ctx, app, snap, ref, wanted))
	}
	for _, service := range spec.Persistent(app) {
		load(service.Ref, service.Managed)
	}
	cache := spec.Cache(app)
	load(cache.Ref, cache.Managed)
	for _, p := range spec.Processes(app) {
		load(p.Ref, true)
	}
	// A migration that was removed from the spec may still be running.
	if app.Spec.Migration == nil {
		wasReported := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionMigrationReady) != nil
		load(spec.MigrationJob(app), wasReported)
	}
	return errs
}

// decodeData converts the unstructured PersistentVolumeClaims, CloudNativePG Cluster and RabbitmqCluster in
// snap.Objects into the typed fields of the snapshot.
func (snap *Snapshot) decodeData(app *v1alpha1.Application) (errs error) {
	for ref := range snap.Objects {
		if ref.Kind == kinds.Claim && snap.Owned(ref) != nil {
			var claim *Claim
			errs = errors.Join(errs, Decode(snap.Owned(ref), &claim))
			snap.Claims[ref.Name] = claim
		}
	}
	return errors.Join(errs,
		Decode(snap.Owned(spec.Database(app).Ref), &snap.Database),
		Decode(snap.Owned(spec.Queue(app).Ref), &snap.Queue))
}

// readProcesses reads the state of every process in the spec, and of every Deployment or CronJob of a process that
// still exists although the spec no longer defines it.
func (reader *Reader) readProcesses(ctx context.Context, app *v1alpha1.Application, snap *Snapshot) error {
	refs := sets.New[kinds.Ref]()
	for _, p := range spec.Processes(app) {
		refs.Insert(p.Ref)
	}
	for ref := range snap.Existing {
		isJob := ref.Kind == kinds.CronJob && ref != spec.VolumeBackupCronJob(app)
		isWorkloadOrWorker := ref.Kind == kinds.Deployment && ref.Name != spec.Cache(app).Name
		if isJob || isWorkloadOrWorker {
			refs.Insert(ref)
		}
	}
	for ref := range refs {
		if err := reader.ReadProcess(ctx, app, snap, ref, reader.Cached); err != nil {
			return err
		}
	}
	return nil
}

// ReadProcess stores the state of a process in the snapshot. If its object has not been loaded yet, it is loaded from
// the first of the readers that has it.
func (reader *Reader) ReadProcess(
	ctx context.Context, app *v1alpha1.Application, snap *Snapshot, ref kinds.Ref, readers ...client.Reader,
) error {
	if _, loaded := snap.Objects[ref]; !loaded {
		if err := reader.Load(ctx, app, snap, ref, readers...); err != nil {
			return err
		}
	}
	var existing Pods
	existing.CronJob, _ = snap.Owned(ref).(*batchv1.CronJob)
	if ref.Kind == kinds.Deployment {
		if err := reader.readDeployment(ctx, app, snap, ref.Name, &existing); err != nil {
			return err
		}
	}
	snap.SetPods(app, ref, existing)
	return nil
}

// readDeployment stores the named Deployment, its Service and the autoscalers that target it in the given Pods value.
func (reader *Reader) readDeployment(
	ctx context.Context, app *v1alpha1.Application, snap *Snapshot, name string, existing *Pods,
) error {
	service := &corev1.Service{}
	autoscalers := &autoscalingv2.HorizontalPodAutoscalerList{}
	if err := errors.Join(
		client.IgnoreNotFound(reader.Cached.Get(ctx, Key(app, name), service)),
		reader.Cached.List(ctx, autoscalers, client.InNamespace(app.Namespace), client.MatchingFields{ByTarget: name}),
	); err != nil {
		return fmt.Errorf("read the Service and autoscalers of Deployment %s: %w", name, err)
	}
	existing.Deployment = snap.OwnedDeployment(name)
	if IsChild(app, service) {
		existing.Service = service
	}
	for i := range autoscalers.Items {
		hpa := &autoscalers.Items[i]
		if IsChild(app, hpa) {
			existing.HasOwnAutoscaler = true
		} else {
			// If there are several external autoscalers, pick the same one regardless of the order of the list.
			existing.Autoscaler = max(existing.Autoscaler, hpa.Name)
		}
		if existing.Autoscaler == "" || existing.Autoscaler == hpa.Name {
			existing.ScalingFault = ScalingFault(hpa)
		}
		if owner := metav1.GetControllerOfNoCopy(hpa); owner != nil && owner.Kind == kinds.ScaledObject.Kind {
			existing.ScaledObject = max(existing.ScaledObject, owner.Name)
		}
	}
	return nil
}

// readExisting adds all objects that the Application controls to the snapshot, whether or not the spec still needs
// them. It skips objects that are being deleted, and the kinds that store data, which have no owner reference.
func (reader *Reader) readExisting(ctx context.Context, app *v1alpha1.Application, snap *Snapshot) error {
	for _, kind := range kinds.Children {
		// The operator's role may have lacked the permission for this built-in kind at startup. Objects of the kind may
		// exist, so start the watch if the permission has been granted since.
		if kind.NeedsNewPermission && kind.Provider == "" {
			if _, err := reader.Watches.Ensure(ctx, kind); err != nil {
				return err
			}
		}
		if !reader.Watches.Has(kind) || kind.HoldsData {
			continue
		}
		list := NewList(kind)
		ofApp := client.MatchingFields{ByController: string(app.UID)}
		switch err := reader.Cached.List(ctx, list, client.InNamespace(app.Namespace), ofApp, client.UnsafeDisableDeepCopy); {
		case apply.NotServed(err):
			continue
		case err != nil:
			return fmt.Errorf("list the children of kind %s: %w", kind.Kind, err)
		}
		err := meta.EachListItem(list, func(item runtime.Object) error {
			if object := item.(client.Object); object.GetDeletionTimestamp() == nil {
				snap.AddChild(kind.Named(object.GetName()), object)
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// readProviders reads the other Applications whose database, cache or queue may be used by the migration or a scheduled
// job of app.
func (reader *Reader) readProviders(ctx context.Context, app *v1alpha1.Application, snap *Snapshot) error {
	for _, name := range spec.Providers(app) {
		provider := &v1alpha1.Application{}
		err := reader.Cached.Get(ctx, Key(app, name), provider)
		if apierrors.IsNotFound(err) {
			continue
		}
		if err != nil {
			return fmt.Errorf("read Application %s: %w", name, err)
		}
		snap.Providers = append(snap.Providers, provider)
	}
	return nil
}
