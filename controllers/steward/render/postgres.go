package render

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	// AnnotationHibernation stops the pods of a Cluster while it is "on".
	AnnotationHibernation = "cnpg.io/hibernation"

	// defaultLocale knows the case of all letters, and is in every image. CloudNativePG's default, C, knows only ASCII.
	defaultLocale = "C.UTF-8"
	// smartShutdownSeconds replaces 180 seconds in which an instance refuses new connections, and pools keep theirs.
	smartShutdownSeconds = 15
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
			MaxConnections  string `json:"max_connections,omitempty"`
			LogLevel        string `json:"log_min_messages,omitempty"`
		} `json:"parameters,omitzero"`
	} `json:"postgresql,omitzero"`
	EnablePDB           bool   `json:"enablePDB"`
	PrimaryUpdateMethod string `json:"primaryUpdateMethod,omitempty"`
	// SmartShutdownTimeout is the seconds for which an instance that stops waits for open connections.
	SmartShutdownTimeout int             `json:"smartShutdownTimeout,omitempty"`
	Affinity             clusterAffinity `json:"affinity,omitzero"`
	Probes               struct {
		Startup struct {
			Type string `json:"type"`
		} `json:"startup"`
	} `json:"probes,omitzero"`
	Plugins          []plugin          `json:"plugins,omitempty"`
	Bootstrap        bootstrap         `json:"bootstrap,omitzero"`
	ExternalClusters []externalCluster `json:"externalClusters,omitempty"`
	// ServiceAccountName is only read, and passed on to the copy of a drill. Without it, the account has the name of the Cluster.
	ServiceAccountName string `json:"serviceAccountName,omitempty"`
}

type catalogRef struct {
	APIGroup string `json:"apiGroup"`
	Kind     string `json:"kind"`
	Name     string `json:"name"`
	Major    int    `json:"major"`
}

// liveCluster returns the existing database, or an empty one.
func (r *renderer) liveCluster() *LiveData[ClusterSpec] {
	return cmp.Or(r.in.Database, &LiveData[ClusterSpec]{})
}

func (r *renderer) clusterAsOwner() metav1.OwnerReference {
	return metav1.OwnerReference{APIVersion: Cluster.GroupVersion().String(), Kind: Cluster.Kind, Name: Database(r.app).Name, UID: r.liveCluster().UID}
}

func (r *renderer) renderCluster() []Child {
	service, existing := Database(r.app), r.liveCluster()
	if !service.Managed {
		return nil
	}
	previous := r.previousCluster()
	d := r.clusterDefaults(&previous)
	desired := r.desiredClusterSpec(&previous, d)
	metadata := r.dataMeta(service, existing.ObjectMeta, d)
	maps.Copy(metadata.Annotations, r.nextKeyAnnotations(existing.Annotations))
	maps.Copy(metadata.Annotations, r.databaseRequestRecord())
	metadata.Annotations[AnnotationHibernation] = "off"
	if r.stopsData() || r.stopsForUpgrade() {
		metadata.Annotations[AnnotationHibernation] = "on"
	}
	cluster := r.customResource(service.Ref, metadata, desired)
	cluster.Lifecycle = Retained
	cluster.Stopped = r.stopsData()
	cluster.Warnings = slices.Concat(
		r.standbyWarnings(desired, d), r.databaseWarnings(&previous, desired), r.localeWarnings(desired), r.connectionWarnings(desired),
		r.upgradeWarnings(), r.restoreWarnings(), r.archiveWarnings(), r.defaultsWarnings())
	downgrade := r.checkDowngrade(desired.major())
	cluster.SkipApply = cmp.Or(downgrade, r.lostDatabase(), r.awaitSavedData(service), r.checkRestore(desired.major()))
	r.retryDatabase(&cluster, downgrade != nil)
	return []Child{cluster}
}

// previousCluster returns the spec that was rendered last. Without a record of it, that is the live spec,
// which also has the values that CloudNativePG fills in. Those that no earlier release chose are left out.
func (r *renderer) previousCluster() ClusterSpec {
	cluster := r.liveCluster()
	previous := cluster.previous()
	if defaultsOf(cluster.Annotations) < defaults04 {
		previous.Affinity = clusterAffinity{}
		previous.Bootstrap.InitDB = initDB{}
	}
	return previous
}

// clusterDefaults returns the defaults of the database. Standbys and an explicit anti-affinity are
// changes of placement, which restart it as a new size does.
func (r *renderer) clusterDefaults(previous *ClusterSpec) defaults {
	if r.getsStandbys(previous) || r.hasStandbys() && r.app.Spec.Database.AntiAffinity != "" {
		return latestDefaults
	}
	return r.dataDefaults(r.liveCluster().ObjectMeta, previous.Resources, resourcesOf(r.app.Spec.Database.Size))
}

func (r *renderer) desiredClusterSpec(previous *ClusterSpec, d defaults) *ClusterSpec {
	existing := &r.liveCluster().Spec
	desired := &ClusterSpec{Instances: r.effective.DatabaseInstances, Resources: resourcesOf(r.app.Spec.Database.Size)}
	desired.ImageName, desired.ImageCatalogRef = r.chooseImage()
	desired.Plugins = r.backupPlugins(previous, existing.major(), desired.major())
	desired.PostgreSQL.Parameters.TrackStatements = r.trackStatements(previous)
	desired.setMaxConnections(r.maxConnections())
	r.setRecovery(desired, previous)
	desired.Bootstrap.InitDB = r.chooseLocale(previous)
	desired.Storage.Size, desired.Storage.StorageClass = r.storageSize(), r.in.Site.StorageClass
	if r.in.Database != nil {
		desired.Storage.StorageClass = previous.Storage.StorageClass
	}
	if quantityBytes(existing.Storage.Size) > quantityBytes(desired.Storage.Size) {
		desired.Storage.Size = existing.Storage.Size
	}
	r.setStandbys(desired, previous, d)
	if d >= defaults04 {
		desired.SmartShutdownTimeout = smartShutdownSeconds
	}
	if d < defaults03 {
		return desired
	}
	desired.PostgreSQL.Parameters.SharedBuffers = fmt.Sprintf("%dMB", desired.Resources.Limits.Memory().Value()/4>>20)
	if desired.Instances > 1 {
		desired.PrimaryUpdateMethod = "switchover"
		if r.in.Database != nil && desired.ImageName != existing.ImageName {
			// With switchover, CloudNativePG refuses to change image and parameters at once. They follow in the next reconcile.
			desired.PostgreSQL.Parameters = previous.PostgreSQL.Parameters
		}
	}
	return desired
}

// initDB is how an empty database is created.
type initDB struct {
	Collate string `json:"localeCollate"`
	CType   string `json:"localeCType"`
}

// chooseLocale returns the locale of a new database. An existing one keeps its own, and a restored one has that of its archive.
func (r *renderer) chooseLocale(previous *ClusterSpec) initDB {
	switch {
	case r.in.Database != nil:
		return previous.Bootstrap.InitDB
	case r.restoreSource() != nil:
		return initDB{}
	}
	locale := cmp.Or(r.app.Spec.Database.Locale, defaultLocale)
	return initDB{Collate: locale, CType: locale}
}

func (r *renderer) localeWarnings(desired *ClusterSpec) []string {
	locale := r.app.Spec.Database.Locale
	switch created := cmp.Or(desired.Bootstrap.InitDB.CType, r.liveCluster().Spec.Bootstrap.InitDB.CType, "C"); {
	case locale == "":
	case r.restoreSource() != nil:
		return []string{"spec.database.locale has no effect: a restored database has the locale of its archive"}
	case locale != created:
		return []string{fmt.Sprintf("the database keeps the locale %s that it was created with: "+
			"remove spec.database.locale, or move the data into a new database with pg_dump", created)}
	}
	return nil
}

func (r *renderer) storageSize() string { return cmp.Or(r.app.Spec.Database.Storage, "10Gi") }

// quantityBytes returns the value of a quantity, or 0 if it is none.
func quantityBytes(size string) int64 {
	quantity, _ := resource.ParseQuantity(size)
	return quantity.Value()
}

func (r *renderer) databaseWarnings(previous, desired *ClusterSpec) (warnings []string) {
	if desired.Storage.Size != r.storageSize() {
		warnings = append(warnings, fmt.Sprintf("the database keeps its %s, because volumes cannot shrink: set spec.database.storage to that", desired.Storage.Size))
	}
	if quantityBytes(desired.Storage.Size) < 1<<30 {
		warnings = append(warnings, "spec.database.storage will fill up, because PostgreSQL keeps 512 MB of WAL: set at least 1Gi")
	}
	if desired.Instances == 1 && previous.EnablePDB {
		warnings = append(warnings, "the database loses its standbys: set spec.database.highAvailability to keep them")
	}
	switch before, after := previous.archiver(), desired.archiver(); {
	case before == nil:
	case after == nil:
		warnings = append(warnings, "the database is no longer backed up: see spec.database.backup.enabled")
	case r.isArchiveOfOriginal(before):
		warnings = append(warnings, fmt.Sprintf("the database is a copy, and leaves the archive %s to its original: "+
			"it has a new one, which can be restored once BackupReady is True", before.Parameters.ServerName))
	case before.Parameters.ServerName != after.Parameters.ServerName:
		warnings = append(warnings, "the new major version has a new archive, which can be restored once BackupReady is True again")
	}
	return warnings
}
