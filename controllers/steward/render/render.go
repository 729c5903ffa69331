// Package render turns an Application into its children. It is pure: it has no client and no
// clock, and never sees the value of a Secret.
package render

import (
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Inputs are the facts about the cluster that rendering depends on. The zero value is an empty cluster.
type Inputs struct {
	Site site.Settings
	// Now becomes part of the name of a new WAL archive.
	Now time.Time

	// The live children. Those that are missing or not ours are nil.
	Workload Pods
	// Processes has the workers and jobs of the spec, and those that exist beside them.
	Processes map[kinds.Ref]Pods
	Migration LiveMigration
	Volume    LiveVolume
	Revisions Revisions
	// Retry is true if the annotation reconcile asks for another attempt at what has failed. See retry.go.
	Retry bool
	// Existing has the children that the Application controls.
	Existing sets.Set[kinds.Ref]
	// Claims has the claims of volume and cache by name.
	Claims   map[string]*LiveClaim
	Database *cnpg.Cluster
	Queue    *LiveQueue
	// Foreign has the Deployments and data services whose names are taken by objects of others.
	Foreign sets.Set[kinds.Ref]

	// Keys has the keys of each of the [Sources] that exists.
	Keys map[kinds.Ref]sets.Set[string]
	// Restricted is true if the namespace admits only restricted pods.
	Restricted        bool
	Network           Network
	BackupStoreExists bool
	// Window is what the store says about the archive of the database.
	Window cnpg.RecoveryWindow
	Saved  Saved
	// Providers are those of the [Providers] that exist.
	Providers []*v1alpha1.Application

	// Objects has the children whose spec or status matters, ours or not; nil for those that do not
	// exist. They are written only in the version that was read, and updated by a write.
	Objects map[kinds.Ref]client.Object
	// Children has the objects of Existing. All but revisions belong to the cache.
	Children map[kinds.Ref]client.Object
	// Versions has the Secrets and ConfigMaps that were read.
	Versions map[kinds.Ref]*SourceVersion

	// Settled is true for [Settled]: all rollouts count as complete.
	Settled bool
}

// Pods are the facts about one Deployment or CronJob.
type Pods struct {
	Deployment *appsv1.Deployment
	CronJob    *batchv1.CronJob
	Service    *corev1.Service
	// Autoscaler is the name of an external HorizontalPodAutoscaler for the Deployment, or "".
	Autoscaler string
	// IsScaledObject is true if Autoscaler names a ScaledObject of KEDA instead, and ScaledObjectsHidden if there is no right to see one.
	IsScaledObject, ScaledObjectsHidden bool
	// Run is the current run of the CronJob.
	Run LiveRun
	// HasOwnAutoscaler is true if that of its scaling exists.
	HasOwnAutoscaler bool
	// Hash covers the values that the pods read from Secrets and ConfigMaps.
	Hash string
	// EarlierHash is the same for an earlier revision. See [EarlierHashes].
	EarlierHash string
	// Hash02 is the hash as release 0.2 computed it. See [SecretsOfFormat02].
	Hash02 string
}

// object returns the Deployment or the CronJob, or nil.
func (p Pods) object() metav1.Object {
	switch {
	case p.Deployment != nil:
		return p.Deployment
	case p.CronJob != nil:
		return p.CronJob
	}
	return nil
}

// PodsOf returns the facts about a process of an Application.
func (snap *Inputs) PodsOf(app *v1alpha1.Application, process kinds.Ref) Pods {
	if process.Name == app.Name {
		return snap.Workload
	}
	return snap.Processes[process]
}

// SetPods sets the facts about a process of an Application.
func (snap *Inputs) SetPods(app *v1alpha1.Application, process kinds.Ref, existing Pods) {
	if process.Name == app.Name {
		snap.Workload = existing
	} else {
		snap.Processes[process] = existing
	}
}

// Child is an object that an Application should have.
type Child struct {
	kinds.Ref
	Object runtime.ApplyConfiguration
	// Fallback is applied instead where the installed definition of its kind lacks a field of Object. It is nil for most.
	Fallback runtime.ApplyConfiguration
	// Condition is the part of the Application that it belongs to. It is "" for a requested Backup, which status.backup reports.
	Condition string
	Lifecycle Lifecycle
	// Needs are the children that it names or selects. It is applied only if they exist and are ours.
	Needs []kinds.Ref
	// After are the children that must also be up to date, such as the files of new pods.
	After []kinds.Ref
	// SkipApply is why it must not be applied now, or nil. What exists stays as it is.
	SkipApply *status.Error
	// NotReady is why it is rendered from an earlier revision, if the cause is its own. It is applied all the same.
	NotReady *status.Error
	// Obsolete is true if what exists cannot be changed into it, and is deleted first.
	Obsolete bool
	// Stopped is true if it should have no pods. That holds also while it is blocked.
	Stopped bool
	// RandomLength is the length of the value that replaces [Random] in a Secret.
	RandomLength int
	// Warnings say where it differs from what the author of the spec may expect.
	Warnings []string
}

// Lifecycle says how a child is written and deleted.
type Lifecycle int

const (
	// Owned children are kept as rendered, and pruned.
	Owned Lifecycle = iota
	// Retained children hold data. Repairs on them stay, and only package retention deletes them.
	Retained
	// Once children are created and never changed.
	Once
)

// customResource returns a child of a kind that another operator defines.
func customResource(app *v1alpha1.Application, ref kinds.Ref, metadata metav1.ObjectMeta, desired any, needs ...kinds.Ref) Child {
	metadata.Namespace, metadata.Name = app.Namespace, ref.Name
	return Child{Ref: ref, Object: apply.Custom(ref.Kind.GroupVersionKind, metadata, desired), Needs: needs}
}

// oneShotResource is custom for a child that is replaced when its subject changes. annotations may be nil.
func oneShotResource[Status any](app *v1alpha1.Application, subject string, annotations map[string]string, existing *kinds.Object[struct{}, Status], ref kinds.Ref, desired any, needs ...kinds.Ref) Child {
	annotations = labels.Merge(annotations, labels.Set{spec.AnnotationMadeFor: subject})
	c := customResource(app, ref, metav1.ObjectMeta{Labels: appLabels(app), Annotations: annotations}, desired, needs...)
	c.Obsolete = existing != nil && subject != "" && existing.Annotations[spec.AnnotationMadeFor] != subject
	return c
}

// podLabelsOf returns the labels of the pods of a Deployment. They leave out team, owner and tier,
// whose change must restart nothing.
func podLabelsOf(app *v1alpha1.Application, deployment string) map[string]string {
	return map[string]string{
		spec.LabelName: app.Name, spec.LabelInstance: app.Name, "app.kubernetes.io/managed-by": apply.FieldManager,
		v1alpha1.LabelApplication: deployment,
	}
}

// labelsOf returns the labels of a Deployment and of the objects around it.
func labelsOf(app *v1alpha1.Application, deployment string) map[string]string {
	labels := podLabelsOf(app, deployment)
	labels[v1alpha1.LabelTeam] = apply.LabelValue(app.Spec.Team)
	labels[v1alpha1.LabelOwner] = apply.LabelValue(app.Spec.Owner)
	labels[v1alpha1.LabelTier] = string(app.Spec.Tier)
	return labels
}

func appLabels(app *v1alpha1.Application) map[string]string { return labelsOf(app, app.Name) }

// dataLabels returns the labels of what outlives the Application. They leave out the instance, by which Argo CD prunes.
func dataLabels(app *v1alpha1.Application) map[string]string {
	labels := appLabels(app)
	delete(labels, spec.LabelInstance)
	return labels
}
