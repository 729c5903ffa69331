// Package cnpg is a fake of the CloudNativePG operator. Its pure functions take a CloudNativePG object, and return the
// objects and the status that the real operator produces on success. No database runs. The package test/fake/neighbours
// uses these functions with a real API server, and test/sim/world uses them in memory.
//
// The types are deliberately not shared with terdut-operator's own CloudNativePG types, so that a misspelled field name
// in those types makes a test fail.
package cnpg

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// APIVersion is the API version of the CloudNativePG kinds.
	APIVersion = "postgresql.cnpg.io/v1"
	// DefaultImage is the PostgreSQL image of a Cluster that specifies neither an image nor an image catalog.
	DefaultImage = "ghcr.io/cloudnative-pg/postgresql:17.6-system-trixie"
	// AnnotationLoop is the annotation that stops CloudNativePG from reconciling a Cluster if its value is "disabled".
	// A test must set it before writing the Cluster's status itself.
	AnnotationLoop = "cnpg.io/reconciliationLoop"
	// AnnotationData is an annotation on a PersistentVolumeClaim that represents the data on the volume. Its value is
	// the UID of the Cluster that initialized the volume.
	AnnotationData = "example.com/data"

	claimStatus = "cnpg.io/pvcStatus"
	hibernation = "cnpg.io/hibernation"
)

// Cluster contains the fields of a CloudNativePG Cluster that this fake reads.
type Cluster struct {
	metav1.ObjectMeta `json:"metadata"`
	Spec              struct {
		Instances       int    `json:"instances"`
		ImageName       string `json:"imageName"`
		ImageCatalogRef *struct {
			Major int `json:"major"`
		} `json:"imageCatalogRef"`
		InheritedMetadata struct {
			Labels labels.Set `json:"labels"`
		} `json:"inheritedMetadata"`
		ServiceAccountName    string `json:"serviceAccountName"`
		EnableSuperuserAccess bool   `json:"enableSuperuserAccess"`
		Storage               struct {
			Size resource.Quantity `json:"size"`
		} `json:"storage"`
		Plugins          []Plugin `json:"plugins"`
		ExternalClusters []struct {
			Plugin Plugin `json:"plugin"`
		} `json:"externalClusters"`
		Bootstrap map[string]Login `json:"bootstrap"`
		Replica   struct {
			Enabled bool   `json:"enabled"`
			Source  string `json:"source"`
			Token   string `json:"promotionToken"`
		} `json:"replica"`
	} `json:"spec"`
}

// Login names the database, the owner and the external cluster of a bootstrap method.
type Login struct {
	Database string `json:"database"`
	Owner    string `json:"owner"`
	Source   string `json:"source"`
}

// Login returns the names in the Cluster's credentials Secret.
func (c *Cluster) Login() Login {
	bootstrap := c.Spec.Bootstrap
	login := cmp.Or(bootstrap["recovery"], bootstrap["pg_basebackup"], bootstrap["initdb"])
	login.Database = cmp.Or(login.Database, "app")
	login.Owner = cmp.Or(login.Owner, login.Database)
	return login
}

// Plugin is the configuration of a CloudNativePG plugin that writes to or reads from a backup archive.
type Plugin struct {
	Enabled       *bool `json:"enabled"`
	IsWALArchiver bool  `json:"isWALArchiver"`
	Parameters    struct {
		Store      string `json:"barmanObjectName"`
		ServerName string `json:"serverName"`
	} `json:"parameters"`
}

// Status is a subset of the status of a CloudNativePG Cluster.
type Status struct {
	Phase           string              `json:"phase"`
	Conditions      []metav1.Condition  `json:"conditions"`
	Instances       int                 `json:"instances"`
	ReadyInstances  int                 `json:"readyInstances,omitempty"`
	InstancesStatus map[string][]string `json:"instancesStatus,omitempty"`
	CurrentPrimary  string              `json:"currentPrimary"`
	TargetPrimary   string              `json:"targetPrimary"`
	Image           string              `json:"image"`
	Data            ImageInfo           `json:"pgDataImageInfo"`
	// DemotionToken is set for a replica that was not created as one, and LastPromotionToken for a promoted replica.
	DemotionToken      string `json:"demotionToken,omitempty"`
	LastPromotionToken string `json:"lastPromotionToken,omitempty"`
}

// ImageInfo identifies the PostgreSQL image that last ran on a Cluster's data directory.
type ImageInfo struct {
	Image        string `json:"image"`
	MajorVersion int    `json:"majorVersion"`
}

// IsIgnored reports whether CloudNativePG would skip the Cluster, because reconciliation is disabled or the Cluster is
// being deleted.
func (c *Cluster) IsIgnored() bool {
	return c.Annotations[AnnotationLoop] == "disabled" || c.DeletionTimestamp != nil
}

// Hibernates reports whether the Cluster has the hibernation annotation, which tells CloudNativePG to stop its pods.
func (c *Cluster) Hibernates() bool { return c.Annotations[hibernation] == "on" }

// Archive returns the folder in the object store to which the Cluster archives its WAL. It returns an empty string if
// archiving is not enabled.
func (c *Cluster) Archive() string {
	for _, plugin := range c.Spec.Plugins {
		if plugin.IsWALArchiver && ptr.Deref(plugin.Enabled, true) {
			return cmp.Or(plugin.Parameters.ServerName, c.Name)
		}
	}
	return ""
}

// Store returns the name of the ObjectStore to which the Cluster archives its WAL. It returns an empty string if the
// Cluster has no archiver plugin.
func (c *Cluster) Store() string {
	for _, plugin := range c.Spec.Plugins {
		if plugin.IsWALArchiver {
			return plugin.Parameters.Store
		}
	}
	return ""
}

// Source returns the folder in the object store from which the Cluster is restored. It returns an empty string if the
// Cluster is not restored from a backup.
func (c *Cluster) Source() string {
	if len(c.Spec.ExternalClusters) == 0 {
		return ""
	}
	return c.Spec.ExternalClusters[0].Plugin.Parameters.ServerName
}

// Healthy returns the status of a Cluster that is healthy and matches its spec.
//
// CloudNativePG counts PersistentVolumeClaims as instances, and pods as ready instances. A hibernated Cluster therefore
// reports its instances, but none of them as ready. Its Ready condition remains True.
func (c *Cluster) Healthy() *Status {
	data := c.image()
	status := &Status{
		Phase: "Cluster in healthy state", Instances: c.Spec.Instances,
		CurrentPrimary: c.instance(1), TargetPrimary: c.instance(1), Image: data.Image, Data: data,
	}
	status.LastPromotionToken = c.Spec.Replica.Token
	if c.Spec.Replica.Enabled && c.Spec.Replica.Source != c.Spec.Bootstrap["pg_basebackup"].Source {
		status.DemotionToken = "token-of-" + c.Name
	}
	setTrue := func(condition, reason string) {
		status.Conditions = append(status.Conditions, metav1.Condition{
			Type: condition, Status: metav1.ConditionTrue, Reason: reason, LastTransitionTime: c.CreationTimestamp,
		})
	}
	setTrue("Ready", "ClusterIsReady")
	if c.Archive() != "" {
		setTrue("ContinuousArchiving", "ContinuousArchivingSuccess")
		setTrue("LastBackupSucceeded", "LastBackupSucceeded")
	}
	if c.Hibernates() {
		setTrue(hibernation, "Hibernated")
		return status
	}
	var healthy []string
	for i := range c.Spec.Instances {
		healthy = append(healthy, c.instance(i+1))
	}
	status.ReadyInstances = len(healthy)
	status.InstancesStatus = map[string][]string{"healthy": healthy}
	return status
}

func (c *Cluster) instance(serial int) string { return fmt.Sprint(c.Name, "-", serial) }

var majorOfImage = regexp.MustCompile(`^[^@]*:(\d+)[^/]*$`)

// image returns the PostgreSQL image that the Cluster's spec selects. If the spec refers to an image catalog, it makes
// up an image name from the major version instead of reading the catalog.
func (c *Cluster) image() ImageInfo {
	image := cmp.Or(c.Spec.ImageName, DefaultImage)
	if catalog := c.Spec.ImageCatalogRef; catalog != nil {
		image = fmt.Sprint("example.com/postgresql:", catalog.Major)
	}
	// If the tag is not a version, the conversion fails and the major version is 0.
	major, _ := strconv.Atoi(majorOfImage.ReplaceAllString(image, "$1"))
	return ImageInfo{Image: image, MajorVersion: major}
}

// Children returns the objects that CloudNativePG creates for the Cluster: the credential Secrets, the ServiceAccount
// and the PersistentVolumeClaim of the first instance. Pass false for hasData to simulate a Cluster that fails to
// initialize that claim.
func (c *Cluster) Children(hasData bool) []client.Object {
	var children []client.Object
	if login := c.Login(); !c.Spec.Replica.Enabled {
		children = append(children, c.secret("-app", login.Owner, login.Database))
	}
	if c.Spec.EnableSuperuserAccess {
		children = append(children, c.secret("-superuser", "postgres", "*"))
	}
	if c.Spec.ServiceAccountName == "" {
		children = append(children, &corev1.ServiceAccount{ObjectMeta: c.childMeta(c.Name)})
	}
	claim := &corev1.PersistentVolumeClaim{ObjectMeta: c.childMeta(c.instance(1))}
	claim.Labels["cnpg.io/pvcRole"] = "PG_DATA"
	claim.Annotations = map[string]string{claimStatus: "initializing"}
	if hasData {
		claim.Annotations = map[string]string{claimStatus: "ready", AnnotationData: string(c.UID)}
	}
	claim.Spec.AccessModes = []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}
	claim.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: c.Spec.Storage.Size}
	return append(children, claim)
}

func (c *Cluster) secret(suffix, user, database string) *corev1.Secret {
	host := c.Name + "-rw"
	password := "canary-" + string(c.UID)
	return &corev1.Secret{ObjectMeta: c.childMeta(c.Name + suffix), StringData: map[string]string{
		"username": user, "password": password, "dbname": database, "host": host, "port": "5432",
		"uri": fmt.Sprintf("postgresql://%s:%s@%s.%s:5432/%s", user, password, host, c.Namespace, database),
	}}
}

func (c *Cluster) childMeta(name string) metav1.ObjectMeta {
	all := labels.Merge(c.Spec.InheritedMetadata.Labels, labels.Set{"cnpg.io/cluster": c.Name})
	return metav1.ObjectMeta{Namespace: c.Namespace, Name: name, Labels: all}
}

// DatabaseStatus is a subset of the status of a CloudNativePG Database.
type DatabaseStatus struct {
	Applied            bool  `json:"applied"`
	ObservedGeneration int64 `json:"observedGeneration"`
}

// Applied returns the status of a CloudNativePG Database that has been created successfully, including its extensions.
func Applied(database metav1.Object) *DatabaseStatus {
	return &DatabaseStatus{Applied: true, ObservedGeneration: database.GetGeneration()}
}
