package cnpg

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
)

const (
	// LabelCluster is the label that CloudNativePG sets on every object that it creates for a Cluster. Its value is the
	// name of the Cluster.
	LabelCluster = "cnpg.io/cluster"
	// LabelInstance is the label that names the instance on its pod.
	LabelInstance = "cnpg.io/instanceName"
	// LabelJobRole is the label on the pod of a Job that initializes, restores, clones or upgrades an instance.
	LabelJobRole = "cnpg.io/jobRole"
	// AnnotationHibernation is the annotation that hibernates a Cluster. While its value is "on", CloudNativePG keeps
	// the Cluster's pods stopped.
	AnnotationHibernation = "cnpg.io/hibernation"
	// AnnotationFenced is the annotation that lists the fenced instances of a Cluster. CloudNativePG keeps PostgreSQL
	// stopped in those instances.
	AnnotationFenced = "cnpg.io/fencedInstances"
	// AnnotationUnchecked marks a restored Cluster whose data has not been checked yet. Nothing may use such a Cluster.
	AnnotationUnchecked = v1alpha1.Domain + "/unchecked"
	// PostgresUser is the user ID that CloudNativePG's PostgreSQL images run as.
	PostgresUser = 26
)

// Required and Preferred are the values of the dataDurability and podAntiAffinityType fields of a Cluster.
const (
	Required  = "required"
	Preferred = "preferred"
)

// ImageTag matches a PostgreSQL image reference such as postgresql:17.6-202509090953-minimal-trixie@sha256:0123. Its
// named groups capture the repository ("postgresql"), the major version ("17") and the flavor ("-minimal-trixie").
var ImageTag = regexp.MustCompile(`^(?P<repository>[^@]+):(?P<major>\d+)[\w.]*(?:-\d+)?(?P<flavor>-[\w.-]+)?(?:@.*)?$`)

// Cluster is a CloudNativePG Cluster as read from the API server.
type Cluster = kinds.Object[ClusterSpec, ClusterStatus]

// ClusterSpec contains the fields of a CloudNativePG Cluster's spec that the operator sets.
type ClusterSpec struct {
	// Instances is the number of PostgreSQL servers, including the primary.
	Instances int32 `json:"instances"`
	// ImageName is the PostgreSQL image. It is empty if the Cluster uses an image catalog or CloudNativePG's default
	// image.
	ImageName       string                      `json:"imageName,omitempty"`
	ImageCatalogRef CatalogRef                  `json:"imageCatalogRef,omitzero"`
	Resources       corev1.ResourceRequirements `json:"resources"`
	Storage         struct {
		Size         string `json:"size"`
		StorageClass string `json:"storageClass,omitempty"`
	} `json:"storage"`
	PostgreSQL struct {
		Synchronous Synchronous `json:"synchronous,omitzero"`
		Parameters  struct {
			SharedBuffers   string `json:"shared_buffers,omitempty"`
			TrackStatements string `json:"pg_stat_statements.track,omitempty"`
			MaxConnections  string `json:"max_connections,omitempty"`
			LogLevel        string `json:"log_min_messages,omitempty"`
			MaxSlotWAL      string `json:"max_slot_wal_keep_size,omitempty"`
			ClientCheck     string `json:"client_connection_check_interval,omitempty"`
			LogLockWaits    string `json:"log_lock_waits,omitempty"`
			TempFileLimit   string `json:"temp_file_limit,omitempty"`
		} `json:"parameters,omitzero"`
		// Libraries and Extensions are set only by administrators.
		Libraries  []string         `json:"shared_preload_libraries,omitempty"`
		Extensions []imageExtension `json:"extensions,omitempty"`
	} `json:"postgresql,omitzero"`
	// EnablePDB makes CloudNativePG create PodDisruptionBudgets for the instances.
	EnablePDB bool `json:"enablePDB"`
	// PrimaryUpdateMethod selects whether a rolling update restarts the primary or switches over to a standby.
	PrimaryUpdateMethod string `json:"primaryUpdateMethod,omitempty"`
	// SmartShutdownTimeout is the number of seconds that a stopping instance waits for open connections to close.
	SmartShutdownTimeout int      `json:"smartShutdownTimeout,omitempty"`
	Affinity             Affinity `json:"affinity,omitzero"`
	Probes               struct {
		Startup struct {
			Type string `json:"type"`
		} `json:"startup,omitzero"`
		Readiness struct {
			Type       string `json:"type"`
			MaximumLag string `json:"maximumLag"`
		} `json:"readiness,omitzero"`
	} `json:"probes,omitzero"`
	Plugins []Plugin `json:"plugins,omitempty"`
	// Bootstrap specifies whether a new Cluster starts with an empty database, restores a backup or clones a Cluster.
	Bootstrap bootstrap `json:"bootstrap,omitzero"`
	Replica   Replica   `json:"replica,omitzero"`
	// ExternalClusters lists other databases that the Cluster refers to. The operator uses one entry to name the
	// archive that a restore reads, or the source of an import.
	ExternalClusters []externalCluster `json:"externalClusters,omitempty"`
	// ServiceAccountName is the ServiceAccount of the instances, and is immutable. If it is empty, CloudNativePG
	// creates a ServiceAccount with the same name as the Cluster.
	ServiceAccountName     string                  `json:"serviceAccountName,omitempty"`
	ServiceAccountTemplate *ServiceAccountTemplate `json:"serviceAccountTemplate,omitempty"`
	ReplicationSlots       struct {
		HighAvailability struct {
			// Enabled makes CloudNativePG create a replication slot for each standby. It defaults to true.
			Enabled *bool `json:"enabled"`
		} `json:"highAvailability"`
	} `json:"replicationSlots,omitzero"`
	// Inherited contains the labels that CloudNativePG copies to every object that it creates for the Cluster.
	Inherited struct {
		Labels map[string]string `json:"labels"`
	} `json:"inheritedMetadata,omitzero"`
}

// ServiceAccountTemplate contains the labels and annotations for the ServiceAccount that CloudNativePG creates, such as
// the annotation that assigns an IAM role.
type ServiceAccountTemplate struct {
	Metadata struct {
		Labels      map[string]string `json:"labels,omitempty"`
		Annotations map[string]string `json:"annotations,omitempty"`
	} `json:"metadata"`
}

// CatalogRef refers to a CloudNativePG image catalog, and selects the image for one PostgreSQL major version from it.
type CatalogRef struct {
	APIGroup string `json:"apiGroup"`
	Kind     string `json:"kind"`
	Name     string `json:"name"`
	Major    int    `json:"major"`
}

// imageExtension is an extension that CloudNativePG mounts from an image of its own.
type imageExtension struct {
	// Image has no reference if the image catalog supplies it.
	Image corev1.ImageVolumeSource `json:"image"`
}

// InitDB contains the settings with which CloudNativePG creates an empty database.
type InitDB struct {
	Login   `json:",inline"`
	Collate string `json:"localeCollate"`
	CType   string `json:"localeCType"`
}

// Synchronous configures synchronous replication from the primary to its standbys.
type Synchronous struct {
	Method string `json:"method"`
	// Number is the number of standbys that must confirm a commit.
	Number int `json:"number"`
	// DataDurability is [Required] if commits block while no standby is available, and [Preferred] if they proceed.
	DataDurability string `json:"dataDurability"`
	// FailoverQuorum allows a failover only if CloudNativePG can verify that the new primary has every acknowledged
	// commit.
	FailoverQuorum bool `json:"failoverQuorum,omitempty"`
}

// Affinity selects the nodes on which a Cluster's instances may run, and spreads the instances across nodes and zones.
type Affinity struct {
	site.Placement `json:",inline"`
	// Type specifies whether it is [Required] or only [Preferred] that the instances run on different nodes.
	Type string `json:"podAntiAffinityType,omitempty"`
	// Zones is an additional anti-affinity rule that spreads the instances across zones.
	Zones *corev1ac.PodAntiAffinityApplyConfiguration `json:"additionalPodAntiAffinity,omitempty"`
}

// Database is a CloudNativePG Database as read from the API server. It represents one logical database within a
// Cluster.
type Database = kinds.Object[DatabaseSpec, DatabaseStatus]

// ReclaimRetain is the reclaim policy under which a logical database survives the deletion of its Database object.
const ReclaimRetain = "retain"

// DatabaseSpec contains the fields that the operator reads from the spec of a Database.
type DatabaseSpec struct {
	ReclaimPolicy string `json:"databaseReclaimPolicy"`
}

// DatabaseStatus reports whether CloudNativePG has created a logical database and installed its extensions, and which
// generation of the Database object that result applies to.
type DatabaseStatus struct {
	Applied            bool  `json:"applied"`
	ObservedGeneration int64 `json:"observedGeneration"`
}

// NeedsOwnNodes reports whether the Cluster's anti-affinity requires each instance to run on a different node.
func (s *ClusterSpec) NeedsOwnNodes() bool { return s.Affinity.Type == Required }

// WaitsForStandby reports whether the primary acknowledges a commit only after a standby has received it, even if that
// blocks writes while no standby is available.
func (s *ClusterSpec) WaitsForStandby() bool {
	return s.PostgreSQL.Synchronous.DataDurability == Required
}

// KeepsAllWAL reports whether the Cluster retains an unlimited amount of WAL for a standby that is down. That is the
// case if it uses replication slots and max_slot_wal_keep_size sets no limit.
func (s *ClusterSpec) KeepsAllWAL() bool {
	limit := s.PostgreSQL.Parameters.MaxSlotWAL
	return ptr.Deref(s.ReplicationSlots.HighAvailability.Enabled, true) && (limit == "" || limit == "-1")
}

// MaxConnections returns the value of the max_connections parameter. It returns 0 if the parameter is not set.
func (s *ClusterSpec) MaxConnections() int32 {
	number, _ := strconv.ParseInt(s.PostgreSQL.Parameters.MaxConnections, 10, 32)
	return int32(number)
}

// SetMaxConnections sets the max_connections parameter. It does nothing if the given number is 0.
func (s *ClusterSpec) SetMaxConnections(number int32) {
	if number != 0 {
		s.PostgreSQL.Parameters.MaxConnections = strconv.Itoa(int(number))
	}
}

// Major returns the PostgreSQL major version from the image tag or the catalog reference. It returns 0 if neither
// specifies a version.
func (s *ClusterSpec) Major() int { return cmp.Or(MajorOf(s.ImageName), s.ImageCatalogRef.Major) }

// MajorOf returns the number at the start of an image's tag, which CloudNativePG takes as the PostgreSQL major version.
// It returns 0 if the tag does not begin with a number.
func MajorOf(image string) int {
	major, _ := strconv.Atoi(ImageTag.ReplaceAllString(image, "${major}"))
	return major
}

// WithMajor returns the image that has the repository and the flavor of the given image, and another major version.
// The flavor names the Linux distribution, on which the collations depend.
func WithMajor(image string, major int) string {
	return ImageTag.ReplaceAllString(image, fmt.Sprintf("${repository}:%d${flavor}", major))
}

// NeedsCatalogExtensions reports whether the image catalog supplies the image of one of the Cluster's extensions.
func (s *ClusterSpec) NeedsCatalogExtensions() bool {
	return slices.ContainsFunc(s.PostgreSQL.Extensions, func(e imageExtension) bool { return e.Image.Reference == "" })
}

// PreloadedLibraries returns the libraries that PostgreSQL loads when it starts. CloudNativePG adds pg_stat_statements
// if one of its parameters is set.
func (s *ClusterSpec) PreloadedLibraries() []string {
	if s.PostgreSQL.Parameters.TrackStatements == "" {
		return s.PostgreSQL.Libraries
	}
	return append(slices.Clone(s.PostgreSQL.Libraries), "pg_stat_statements")
}
