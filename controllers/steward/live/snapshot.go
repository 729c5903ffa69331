package live

import (
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/retention"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Snapshot contains the cluster state that one reconcile of an Application has read and that several parts depend on.
// The zero value represents an empty cluster. Use [NewSnapshot] for a snapshot that will be filled.
//
// A Snapshot is built in stages. [Reader.Snapshot] reads the basic state, and application.Read then calls the read
// functions of the other packages, which complete it in a fixed order. These functions also change fields that are
// already set. For example, they fill in empty settings in Site, and migration.Read clears Retry if the requested
// attempt already exists.
//
// A Snapshot is not immutable after the read. The following steps of a reconcile modify it:
//   - history.Write may set Revisions.Warning or clear Retry if a ControllerRevision could not be written. It
//     patches the ControllerRevisions in Children in place, but does not update Revisions.History.
//   - guard.RewriteRestoredHosts removes a Secret from Keys if it has just corrected the Secret or has failed to do so,
//     so that no pod starts with the outdated credentials.
//   - backup.RecordPlaces replaces the Cluster or claim in Objects with the patched object, and copies the new
//     annotations to Database and Claims.
//   - Applying a child that is in Objects overwrites that object with the API server's response. So do the patches that
//     do not work on a copy, such as those of package retention, database.PatchStores and cutover.WakeForRollback.
//     Fields that point to the same object, such as Workload.Deployment, change with it. Database, Queue and Claims are
//     decoded copies and do not change.
//
// The first three steps run before rendering, and the last one runs after it. Children that the reconcile creates are
// not added to the snapshot, and children that it deletes are not removed.
//
// Package plan also modifies the snapshot. It fills in assumptions for state that the user may not read, and simulates
// the end of the rollout on a copy in which Settled is true.
type Snapshot struct {
	// Site contains the operator's site settings. If a setting is empty but existing backups or monitors still depend
	// on it, the parts fill it in from those objects while they read.
	Site site.Settings
	Kept Kept
	// Now is the time at which the snapshot was taken. It is used for timeouts, and becomes part of the name of a new
	// WAL archive.
	Now time.Time

	// Workload is the state of the main process. In Workload, Processes, Migration, Volume, Claims, Database and Queue,
	// an object is nil if it does not exist or does not belong to the Application.
	Workload Pods
	// Processes contains the state of the workers and scheduled jobs in the spec, and of those that still exist
	// although the spec no longer defines them.
	Processes map[kinds.Ref]Pods
	Migration Migration
	Volume    Volume
	Revisions Revisions
	// Retry is true if the `reconcile` annotation requests another attempt at failed operations, and that request has
	// not been handled yet. See retry.go.
	Retry bool
	// Existing contains references to the existing objects that the Application controls, and to its
	// ControllerRevisions. It does not include the kinds that store data.
	Existing sets.Set[kinds.Ref]
	// Claims contains the PersistentVolumeClaims of the volume and the cache, keyed by name.
	Claims   map[string]*Claim
	Database *cnpg.Cluster
	Queue    *Queue
	// Routes contains the paths of each existing Ingress or HTTPRoute, starting with the kind that the Application
	// should use. If the route object was deleted, it contains the paths that were recorded for it. It is empty if
	// spec.route is not set.
	Routes [][]route.Path
	// Foreign contains references to the loaded objects, such as Deployments and data services, that have a name that
	// the Application needs but do not belong to it.
	Foreign sets.Set[kinds.Ref]

	// Keys contains the names of the keys in each Secret and ConfigMap that was read, such as those in [spec.Sources].
	// An object that does not exist has no entry.
	Keys map[kinds.Ref]sets.Set[string]
	// UnusableClaims contains the claims from spec.workload.mounts that pods cannot mount, keyed by name.
	UnusableClaims map[string]UnusableClaim
	// Restricted is true if the namespace enforces the restricted Pod Security Standard.
	Restricted        bool
	Network           Network
	BackupStoreExists bool
	// ArchiveDigest is the [PlaceDigest] of the ObjectStore that the database writes its backups to. This may differ
	// from the ObjectStore in the site settings.
	ArchiveDigest string
	// Window is the recovery window of the database's WAL archive, as reported in the status of the ObjectStore and
	// supplemented by recently completed Backups.
	Window cnpg.RecoveryWindow
	Saved  Saved
	// Providers are the other Applications whose data services may be used by the migration or a scheduled job. It
	// contains those Applications from [spec.Providers] that exist.
	Providers []*v1alpha1.Application

	// Objects contains the objects whose spec or status the reconcile depends on, whether or not they belong to the
	// Application. The value is nil for an object that was looked up and does not exist. A write to one of these
	// objects fails with a conflict if the object has changed since it was read. A successful apply updates the entry
	// in place.
	Objects map[kinds.Ref]client.Object
	// Children contains the object for each reference in Existing. Except for the ControllerRevisions, these objects
	// are shared with the cache and must not be modified.
	Children map[kinds.Ref]client.Object
	// Versions contains the version and metadata of each Secret and ConfigMap that was read.
	Versions map[kinds.Ref]*SourceVersion

	// UncheckedDatabase is the name of a restored Cluster that the Application uses and whose data has not been checked
	// yet, or "" if there is none.
	UncheckedDatabase string
	// Settled is true if the snapshot simulates the final state for `kubectl terdut plan`, in which all rollouts are
	// assumed to be complete.
	Settled bool
	// UsesDatabaseWithoutBackups is true if the pods use a database that the operator has created for another
	// Application, and that has no backups although nobody has turned them off.
	UsesDatabaseWithoutBackups bool
}

// Kept records which backup settings were recovered from existing objects. These backups continue although their
// settings have been removed from the operator's configuration.
type Kept struct {
	// DatabaseStore is true if Site.BackupStore was taken from the existing CloudNativePG Cluster.
	DatabaseStore bool
	// VolumeStore is the name of the ObjectStore that the existing CronJob for volume backups writes to. It is empty if
	// the operator's configuration names an ObjectStore.
	VolumeStore string
	// VolumeSecret is true if Site.VolumeBackupSecret was taken from the existing CronJob for volume backups.
	VolumeSecret bool
}

// Network contains the cluster state that the Application's NetworkPolicies depend on.
type Network struct {
	// Sandbox is true if the namespace is the sandbox of an App.
	Sandbox bool
	// Clients maps the name of a data service's NetworkPolicy to the sorted names of the other Applications that use
	// the data service.
	Clients map[string][]string
}

// Saved contains the evidence that the namespace is being restored from a backup. The operator looks for this evidence
// only if data or Secrets may be missing.
type Saved struct {
	// Application is true if the Application object was itself restored from a backup, and some of its data or Secrets
	// may not have been restored yet.
	Application bool
	// Claims are the names of the database's PersistentVolumeClaims that exist without a CloudNativePG Cluster that
	// owns them.
	Claims []string
	// Credentials is true if the database's credentials Secret exists without a CloudNativePG Cluster that owns it.
	Credentials bool
}

// Revisions contains the state that was read from the Application's ControllerRevisions.
type Revisions struct {
	History revision.History
	// Content is the data of the earlier revision that may run instead of the revision in the spec, or that the status
	// may suggest as the target of a rollback. It is nil if no such revision is needed, or if its ControllerRevision is
	// missing or unreadable.
	Content *revision.Content
	// Applied is the data of the revision that the workload currently has. It is read only if the processes may be held
	// at an earlier revision and Content was read for a different one, such as the target of a rollback. It may be nil.
	Applied *revision.Content
	// Warning explains why the operator cannot store ControllerRevisions. It is empty if there is no such problem.
	Warning string
}

// NewSnapshot returns an empty Snapshot whose maps and sets are initialized.
func NewSnapshot(settings site.Settings, now time.Time) *Snapshot {
	return &Snapshot{
		Site:      settings,
		Now:       now,
		Objects:   map[kinds.Ref]client.Object{},
		Children:  map[kinds.Ref]client.Object{},
		Versions:  map[kinds.Ref]*SourceVersion{},
		Keys:      map[kinds.Ref]sets.Set[string]{},
		Foreign:   sets.New[kinds.Ref](),
		Existing:  sets.New[kinds.Ref](),
		Processes: map[kinds.Ref]Pods{},
		Claims:    map[string]*Claim{},

		UnusableClaims: map[string]UnusableClaim{},
	}
}

// IsChild reports whether an object belongs to the Application. This is the case if the Application controls the
// object, or may adopt it because its controller reference was lost. Objects that store data have no owner reference,
// and belong to the Application that their owner annotation names.
func IsChild(app *v1alpha1.Application, o client.Object) bool {
	return apply.Controls(app, o) || retention.Owns(app, o)
}

// Owned returns an object from snap.Objects. It returns nil if the object was not loaded, does not exist, or does not
// belong to the Application.
func (snap *Snapshot) Owned(ref kinds.Ref) client.Object {
	if snap.Foreign.Has(ref) {
		return nil
	}
	return snap.Objects[ref]
}

// OwnedDeployment returns the named Deployment from snap.Objects. It returns nil if the Deployment was not loaded, does
// not exist, or does not belong to the Application.
func (snap *Snapshot) OwnedDeployment(name string) *appsv1.Deployment {
	d, _ := snap.Owned(kinds.Deployment.Named(name)).(*appsv1.Deployment)
	return d
}

// AddChild adds an object that the Application controls to snap.Children and snap.Existing.
func (snap *Snapshot) AddChild(ref kinds.Ref, object client.Object) {
	snap.Children[ref] = object
	snap.Existing.Insert(ref)
}

// RemoveChild removes an object that no longer exists from snap.Children and snap.Existing.
func (snap *Snapshot) RemoveChild(ref kinds.Ref) {
	delete(snap.Children, ref)
	snap.Existing.Delete(ref)
}

// Isolates reports whether spec.network is set and takes effect. The field is ignored in a sandbox. NetworkPolicies are
// additive, so an additional policy could only weaken the isolation that the sandbox already has.
func (snap *Snapshot) Isolates(app *v1alpha1.Application) bool {
	return app.Spec.Network != nil && !snap.Network.Sandbox
}

// Processes returns references to the Deployments and CronJobs in revisions.Content. It returns nil if no content was
// read.
func (revisions *Revisions) Processes() (refs []kinds.Ref) {
	if revisions.Content == nil {
		return nil
	}
	for i := range revisions.Content.Processes {
		refs = append(refs, spec.RefOf(&revisions.Content.Processes[i]))
	}
	return refs
}
