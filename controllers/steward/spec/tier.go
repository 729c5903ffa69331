package spec

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// tier contains the defaults that a tier provides for settings that the spec does not specify.
type tier struct {
	Replicas, Instances          int32
	backups                      bool
	scrapeInterval, availability string
}

// Tiers maps each tier to its defaults.
var Tiers = map[v1alpha1.Tier]tier{
	v1alpha1.TierDevelopment: {
		Replicas: 1, Instances: 1, scrapeInterval: "60s",
	},
	v1alpha1.TierStandard: {
		Replicas: 2, Instances: 1, backups: true, scrapeInterval: "30s", availability: "99.5",
	},
	v1alpha1.TierCritical: {
		Replicas: 3, Instances: 3, backups: true, scrapeInterval: "15s", availability: "99.9",
	},
}

// Sizes maps each size name to the CPU and memory of one instance of a data service.
var Sizes = map[v1alpha1.Size]struct{ cpu, Memory string }{
	"":       {"250m", "512Mi"},
	"small":  {"250m", "512Mi"},
	"medium": {"1", "2Gi"},
	"large":  {"4", "8Gi"},
	"xlarge": {"8", "16Gi"},
}

// Effective returns the settings that result from combining the spec of an Application with the defaults of its tier.
func Effective(app *v1alpha1.Application) *v1alpha1.Effective {
	manifest := &app.Spec
	byTier := Tiers[manifest.Tier]
	out := &v1alpha1.Effective{}
	if manifest.Workload != nil {
		out.ScrapeInterval = byTier.scrapeInterval
		out.Availability = byTier.availability
		if !manifest.Suspended {
			out.Replicas = WorkloadReplicas(manifest, byTier.Replicas)
		}
		if o := manifest.Observability; o != nil && o.Objectives != nil && o.Objectives.Availability != "" {
			out.Availability = o.Objectives.Availability
		}
	}
	if d := manifest.Database; d != nil && d.SecretRef == nil {
		out.DatabaseInstances = Instances(d.HighAvailability, byTier.Instances)
		out.BackupSchedule = BackupSchedule(app, false)
		out.DataDeletionPolicy = Database(app).Policy(nil)
	}
	return out
}

// WorkloadReplicas returns the number of pods for the workload, using byTier if the spec does not set one. With
// autoscaling, the number is clamped to the scaling range and is at least 1. Otherwise it is limited to 1 if the
// Application has a volume that only one node can attach.
func WorkloadReplicas(manifest *v1alpha1.ApplicationSpec, byTier int32) int32 {
	wanted := ptr.Deref(manifest.Workload.Replicas, byTier)
	switch {
	case manifest.Scaling != nil:
		return min(max(wanted, manifest.Scaling.MinReplicas, 1), manifest.Scaling.MaxReplicas)
	case IsPinned(manifest):
		return min(wanted, 1)
	}
	return wanted
}

// Instances returns the number of instances of a database or queue. If highAvailability is set, it overrides the tier's
// default, byTier.
func Instances(highAvailability *bool, byTier int32) int32 {
	switch {
	case highAvailability == nil:
		return byTier
	case *highAvailability:
		return 3
	}
	return 1
}

// BackupSchedule returns the cron schedule of the database backups, or "" if there are none. Backups that are already
// running continue in every tier, until the spec turns them off.
func BackupSchedule(app *v1alpha1.Application, isRunning bool) string {
	database := app.Spec.Database
	if database == nil || database.SecretRef != nil {
		return ""
	}
	backup := ptr.Deref(database.Backup, v1alpha1.Backup{})
	if !ptr.Deref(backup.Enabled, isRunning || TierHasBackups(app) || backup.Schedule != "") {
		return ""
	}
	return ExpandSchedule(cmp.Or(backup.Schedule, "0 3 * * *"))
}

// TierHasBackups reports whether the Application's tier turns backups on by default.
func TierHasBackups(app *v1alpha1.Application) bool { return Tiers[app.Spec.Tier].backups }

// ResourcesOf returns the resource requests and limits for an instance of a data service with the given size. There is
// no CPU limit, because it would throttle a database in the middle of a query.
func ResourcesOf(size v1alpha1.Size) corev1.ResourceRequirements {
	cpu := resource.MustParse(Sizes[size].cpu)
	memory := resource.MustParse(Sizes[size].Memory)
	return corev1.ResourceRequirements{
		Requests: corev1.ResourceList{corev1.ResourceCPU: cpu, corev1.ResourceMemory: memory},
		Limits:   corev1.ResourceList{corev1.ResourceMemory: memory},
	}
}

// VolumeBackupSchedule returns the cron schedule of the volume backups, or "" if there are none. The byDefault parameter
// decides for a volume without a backup block.
func VolumeBackupSchedule(app *v1alpha1.Application, byDefault bool) string {
	if app.Spec.Volume == nil {
		return ""
	}
	backup := ptr.Deref(app.Spec.Volume.Backup, v1alpha1.VolumeBackup{})
	if !ptr.Deref(backup.Enabled, byDefault || app.Spec.Volume.Backup != nil) {
		return ""
	}
	return SundayAsZero(ExpandSchedule(cmp.Or(backup.Schedule, "0 2 * * *")))
}

// IsPinned reports whether the spec has a volume that only one node can attach, which pins all pods that mount it to
// that node.
func IsPinned(manifest *v1alpha1.ApplicationSpec) bool {
	return manifest.Volume != nil && !manifest.Volume.Shared
}

// HasDrill reports whether the spec enables restore drills, which test the database backups by restoring them into a
// temporary database.
func HasDrill(app *v1alpha1.Application) bool {
	database := app.Spec.Database
	return database != nil && database.Backup != nil && database.Backup.Drill != nil
}
