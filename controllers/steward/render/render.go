// Package render turns an Application into its children. It is pure: it has no client and no
// clock, and never sees the value of a Secret.
package render

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// Render returns the children of an Application. Each comes after those that it needs.
func Render(app *v1alpha1.Application, in Inputs) []Child {
	r := &renderer{app: app, in: in, effective: Effective(&app.Spec)}
	return slices.Concat(
		part(v1alpha1.ConditionDatabaseReady, r.database()),
		part(v1alpha1.ConditionBackupReady, r.backup()),
		part(v1alpha1.ConditionQueueReady, r.queue()),
		part(v1alpha1.ConditionCacheReady, r.cache()),
		part(v1alpha1.ConditionWorkloadReady, r.workload(), r.service(), r.scaling()),
		part(v1alpha1.ConditionRouteReady, r.route()),
		part(v1alpha1.ConditionMonitoringReady, r.rules(), r.serviceMonitor(), r.databaseMonitor()),
		part(v1alpha1.ConditionOnCallReady, r.onCall()),
	)
}

// Child is an object that an Application should have.
type Child struct {
	Ref
	Object runtime.ApplyConfiguration
	// Condition is the part of the Application that it belongs to.
	Condition string
	Lifecycle Lifecycle
	// Needs are the children that it names or selects. It is applied only if they exist and are ours.
	Needs []Ref
	// After are the children that must also be up to date, such as the files of new pods.
	After []Ref
	// Blocked is why it must not be applied now, or nil. What exists stays as it is.
	Blocked *status.Error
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
	// Once is for Secrets, which are created and never changed.
	Once
)

// Site are the settings of a cluster. All are optional.
type Site struct {
	// Gateway is "namespace/name" of the Gateway for routes that name none.
	Gateway string
	// GatewayListener is the listener of that Gateway for routes that name none.
	GatewayListener string
	// ImageCatalog is the ClusterImageCatalog for PostgreSQL.
	ImageCatalog string
	// BackupStore is the name of the barman-cloud plugin's ObjectStore in each namespace.
	BackupStore string
	// StorageClass is for new databases and queues.
	StorageClass string
	// MonitoringLabels are the labels by which Prometheus and Alertmanager select their configuration.
	MonitoringLabels map[string]string
}

// Inputs are the facts about the cluster that rendering depends on. The zero value is an empty cluster.
type Inputs struct {
	Site Site
	// Now becomes part of the name of a new WAL archive.
	Now time.Time

	// The live children. Those that are missing or not ours are nil.
	Workload, Cache Pods
	Service         *corev1.Service
	Database        *LiveData[ClusterSpec]
	Queue           *LiveData[RabbitmqSpec]
	// Foreign has the Deployments and data services whose names are taken by objects of others.
	Foreign sets.Set[Ref]

	// Keys has the keys of each of the [Sources] that exists.
	Keys map[Ref]sets.Set[string]
	// PullSecrets are those of the ServiceAccount "default".
	PullSecrets []corev1.LocalObjectReference
	// Autoscaler is the name of an external HorizontalPodAutoscaler for the workload, or "".
	Autoscaler string
	// CacheClients are the other Applications that use the cache.
	CacheClients      []string
	BackupStoreExists bool
}

// Pods are the facts about one Deployment.
type Pods struct {
	Live *appsv1.Deployment
	// Hash covers the values that the pods read from Secrets and ConfigMaps.
	Hash string
	// Hash02 is the hash as release 0.2 computed it. See [SecretsOfFormat02].
	Hash02 string
}

// renderer holds the arguments of Render. Its methods change nothing.
type renderer struct {
	app       *v1alpha1.Application
	in        Inputs
	effective *v1alpha1.Effective
}

// part assigns children to a condition.
func part(condition string, groups ...[]Child) []Child {
	children := slices.Concat(groups...)
	for i := range children {
		children[i].Condition = condition
	}
	return children
}

// ref returns the child of a kind that has the name of the Application.
func (r *renderer) ref(kind *Kind) Ref { return Ref{kind, r.app.Name} }

// custom returns a child of a kind that another operator defines.
func (r *renderer) custom(ref Ref, meta metav1.ObjectMeta, spec any, needs ...Ref) Child {
	meta.Namespace, meta.Name = r.app.Namespace, ref.Name
	return Child{Ref: ref, Object: apply.Custom(ref.Kind.GroupVersionKind, meta, spec), Needs: needs}
}

const (
	labelName     = "app.kubernetes.io/name"
	labelInstance = "app.kubernetes.io/instance"
)

// selector returns the labels that select the pods of a Deployment. They can never change.
func selector(deployment string) map[string]string {
	return map[string]string{v1alpha1.LabelApplication: deployment}
}

// podLabels returns the labels of the pods of a Deployment. They leave out team, owner and tier,
// whose change must restart nothing.
func (r *renderer) podLabels(deployment string) map[string]string {
	return map[string]string{
		labelName: r.app.Name, labelInstance: r.app.Name, "app.kubernetes.io/managed-by": apply.FieldManager,
		v1alpha1.LabelApplication: deployment,
	}
}

// labelsOf returns the labels of a Deployment and of the objects around it.
func (r *renderer) labelsOf(deployment string) map[string]string {
	labels := r.podLabels(deployment)
	labels[v1alpha1.LabelTeam] = apply.LabelValue(r.app.Spec.Team)
	labels[v1alpha1.LabelOwner] = apply.LabelValue(r.app.Spec.Owner)
	labels[v1alpha1.LabelTier] = string(r.app.Spec.Tier)
	return labels
}

func (r *renderer) labels() map[string]string { return r.labelsOf(r.app.Name) }

// dataLabels returns the labels of what outlives the Application. They leave out the instance, by which Argo CD prunes.
func (r *renderer) dataLabels() map[string]string {
	labels := r.labels()
	delete(labels, labelInstance)
	return labels
}

// digest returns a short hash of something that is no secret.
func digest(content []byte) string {
	sum := sha256.Sum256(content)
	return hex.EncodeToString(sum[:8])
}
