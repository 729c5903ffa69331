package render

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

const (
	// AnnotationHibernation stops the pods of a Cluster while it is "on".
	AnnotationHibernation = "cnpg.io/hibernation"

	// catalogMajor is the version of a new database with an image catalog.
	catalogMajor = 18
	// postgresImage is the format of the image of a new database with a version.
	postgresImage = "ghcr.io/cloudnative-pg/postgresql:%d-standard-trixie"
)

// ClusterSpec is the part of a CloudNativePG Cluster that is rendered.
type ClusterSpec struct {
	Instances       int32                       `json:"instances"`
	ImageName       string                      `json:"imageName,omitempty"`
	ImageCatalogRef catalogRef                  `json:"imageCatalogRef,omitzero"`
	Resources       corev1.ResourceRequirements `json:"resources"`
	Storage         struct {
		Size         string `json:"size"`
		StorageClass string `json:"storageClass,omitempty"`
	} `json:"storage"`
	PostgreSQL struct {
		Synchronous synchronous `json:"synchronous,omitzero"`
		Parameters  struct {
			SharedBuffers   string `json:"shared_buffers,omitempty"`
			TrackStatements string `json:"pg_stat_statements.track,omitempty"`
		} `json:"parameters,omitzero"`
	} `json:"postgresql,omitzero"`
	EnablePDB           bool              `json:"enablePDB"`
	PrimaryUpdateMethod string            `json:"primaryUpdateMethod,omitempty"`
	Plugins             []plugin          `json:"plugins,omitempty"`
	Bootstrap           bootstrap         `json:"bootstrap,omitzero"`
	ExternalClusters    []externalCluster `json:"externalClusters,omitempty"`
}

type catalogRef struct {
	APIGroup string `json:"apiGroup"`
	Kind     string `json:"kind"`
	Name     string `json:"name"`
	Major    int    `json:"major"`
}

type synchronous struct {
	Method         string `json:"method"`
	Number         int    `json:"number"`
	DataDurability string `json:"dataDurability"`
}

// liveCluster returns the existing database, or an empty one.
func (r *renderer) liveCluster() *LiveData[ClusterSpec] {
	return cmp.Or(r.in.Database, &LiveData[ClusterSpec]{})
}

// HasStarted reports whether a Cluster has ever had a primary. It may be nil.
func HasStarted(cluster *LiveData[ClusterSpec]) bool {
	return cluster != nil && (cluster.Status.CurrentPrimary != "" || meta.IsStatusConditionTrue(cluster.Status.Conditions, "Ready"))
}

// clusterIsReady reports whether the database is ready and awake, with no major upgrade ahead.
func (r *renderer) clusterIsReady() bool {
	live := r.liveCluster()
	wanted, _ := strconv.Atoi(r.app.Spec.Database.Version) // 0 without a version
	upgrading := live.Status.Data.MajorVersion != 0 && live.Status.Data.MajorVersion < wanted
	return meta.IsStatusConditionTrue(live.Status.Conditions, "Ready") && !live.Status.IsDown() && !upgrading
}

func (r *renderer) clusterAsOwner() metav1.OwnerReference {
	return metav1.OwnerReference{APIVersion: Cluster.GroupVersion().String(), Kind: Cluster.Kind, Name: Database(r.app).Name, UID: r.liveCluster().UID}
}

func (r *renderer) database() []Child {
	service, live := Database(r.app), r.liveCluster()
	if !service.Managed {
		return nil
	}
	previous := live.previous()
	d := dataDefaults(live.ObjectMeta, previous.Resources, resourcesOf(r.app.Spec.Database.Size))
	metadata, spec := r.dataMeta(service, live.ObjectMeta, d), r.clusterSpec(&previous, d)
	maps.Copy(metadata.Annotations, r.keysRecord(live.Annotations))
	metadata.Annotations[AnnotationHibernation] = "off"
	if r.stopsData() {
		metadata.Annotations[AnnotationHibernation] = "on"
	}
	cluster := r.custom(service.Ref, metadata, spec)
	cluster.Lifecycle, cluster.Stopped = Retained, r.stopsData()
	cluster.Warnings = append(r.databaseWarnings(&previous, spec), r.restoreWarnings()...)
	cluster.Blocked = cmp.Or(r.lostDatabase(), r.checkRestore(spec.major()))
	// The version of the data counts, so that a failed upgrade can be taken back.
	if stored := cmp.Or(live.Status.Data.MajorVersion, live.Spec.major()); r.app.Spec.Database.Version != "" && spec.major() < stored {
		cluster.Blocked = status.Stalled("", v1alpha1.ReasonInvalid,
			"spec.database.version: %s has data of PostgreSQL %d, which cannot be downgraded: set it to \"%[2]d\", or remove it", service.Ref, stored)
	}
	return []Child{cluster}
}

func (r *renderer) clusterSpec(previous *ClusterSpec, d defaults) *ClusterSpec {
	live := &r.liveCluster().Spec
	spec := &ClusterSpec{Instances: r.effective.DatabaseInstances, Resources: resourcesOf(r.app.Spec.Database.Size)}
	spec.ImageName, spec.ImageCatalogRef = r.image(r.imageSource())
	spec.Plugins = r.plugins(previous, live.major(), spec.major())
	spec.PostgreSQL.Parameters.TrackStatements = r.trackStatements(previous)
	r.setRecovery(spec, previous)
	spec.Storage.Size, spec.Storage.StorageClass = r.storage(), r.in.Site.StorageClass
	if r.in.Database != nil {
		spec.Storage.StorageClass = previous.Storage.StorageClass
	}
	if bytesOf(live.Storage.Size) > bytesOf(spec.Storage.Size) {
		spec.Storage.Size = live.Storage.Size
	}
	if spec.Instances > 1 {
		// A budget for one instance would block every drain, and without a synchronous standby a failover loses commits.
		spec.EnablePDB, spec.PostgreSQL.Synchronous = true, synchronous{Method: "any", Number: 1, DataDurability: "preferred"}
	}
	if d < defaults03 {
		return spec
	}
	spec.PostgreSQL.Parameters.SharedBuffers = fmt.Sprintf("%dMB", spec.Resources.Limits.Memory().Value()/4>>20)
	if spec.Instances > 1 {
		spec.PrimaryUpdateMethod = "switchover"
		if r.in.Database != nil && spec.ImageName != live.ImageName {
			// With switchover, CloudNativePG refuses to change image and parameters at once. They follow in the next reconcile.
			spec.PostgreSQL.Parameters = previous.PostgreSQL.Parameters
		}
	}
	return spec
}

func (r *renderer) storage() string { return cmp.Or(r.app.Spec.Database.Storage, "10Gi") }

// bytesOf returns the value of a quantity, or 0 if it is none.
func bytesOf(size string) int64 {
	quantity, _ := resource.ParseQuantity(size)
	return quantity.Value()
}

// image returns the image or the catalog of the database, or neither for the default of CloudNativePG.
// An existing database keeps its source of images, and without a version in the spec, its version.
func (r *renderer) image(live *ClusterSpec) (string, catalogRef) {
	major, _ := strconv.Atoi(r.app.Spec.Database.Version) // 0 without a version
	major = cmp.Or(major, r.restoreMajor())
	catalog := live.ImageCatalogRef
	if name := r.in.Site.ImageCatalog; name != "" {
		catalog = catalogRef{APIGroup: Cluster.Group, Kind: "ClusterImageCatalog", Name: name}
	}
	switch {
	case live.ImageName != "" && (major == 0 || major == live.major()):
		return live.ImageName, catalogRef{}
	case live.ImageName != "": // the distribution stays, because collations depend on it
		return imageTag.ReplaceAllString(live.ImageName, fmt.Sprintf("${repository}:%d${flavor}", major)), catalogRef{}
	case catalog.Name != "":
		catalog.Major = cmp.Or(major, live.major(), catalogMajor)
		return "", catalog
	case major != 0:
		return fmt.Sprintf(postgresImage, major), catalogRef{}
	}
	return "", catalogRef{}
}

// imageTag matches images such as postgresql:17.6-202509090953-minimal-trixie@sha256:0123.
var imageTag = regexp.MustCompile(`^(?P<repository>[^@]+):(?P<major>\d+)[\w.]*(?:-\d+)?(?P<flavor>-[\w.-]+)?(?:@.*)?$`)

// major returns the major version of PostgreSQL, or 0 if it is not known.
func (s *ClusterSpec) major() int {
	major, _ := strconv.Atoi(imageTag.ReplaceAllString(s.ImageName, "${major}"))
	return cmp.Or(major, s.ImageCatalogRef.Major)
}

func (r *renderer) databaseWarnings(previous, spec *ClusterSpec) (warnings []string) {
	if spec.Storage.Size != r.storage() {
		warnings = append(warnings, fmt.Sprintf("the database keeps its %s, because volumes cannot shrink: set spec.database.storage to that", spec.Storage.Size))
	}
	if bytesOf(spec.Storage.Size) < 1<<30 {
		warnings = append(warnings, "spec.database.storage will fill up, because PostgreSQL keeps 512 MB of WAL: set at least 1Gi")
	}
	if spec.Instances == 1 && previous.EnablePDB {
		warnings = append(warnings, "the database loses its standbys: set spec.database.highAvailability to keep them")
	}
	switch before, after := previous.archiver(), spec.archiver(); {
	case before == nil:
	case after == nil:
		warnings = append(warnings, "the database is no longer backed up: see spec.database.backup.enabled")
	case before.Parameters.ServerName != after.Parameters.ServerName:
		warnings = append(warnings, "the new major version has a new archive, which can be restored once BackupReady is True again")
	}
	return warnings
}
