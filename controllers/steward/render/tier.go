package render

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// tier is what the spec may leave open.
type tier struct {
	replicas, instances          int32
	backups                      bool
	scrapeInterval, availability string
	policy                       v1alpha1.RetentionPolicy
}

var tiers = map[v1alpha1.Tier]tier{
	v1alpha1.TierDevelopment: {replicas: 1, instances: 1, scrapeInterval: "60s", policy: v1alpha1.RetentionDelete},
	v1alpha1.TierStandard:    {replicas: 2, instances: 1, backups: true, scrapeInterval: "30s", availability: "99.5", policy: v1alpha1.RetentionRetain},
	v1alpha1.TierCritical:    {replicas: 3, instances: 3, backups: true, scrapeInterval: "15s", availability: "99.9", policy: v1alpha1.RetentionRetain},
}

// Effective returns what a spec and its tier result in.
func Effective(app *v1alpha1.Application) *v1alpha1.Effective {
	manifest := &app.Spec
	t := tiers[manifest.Tier]
	out := &v1alpha1.Effective{}
	if manifest.Workload != nil {
		out.ScrapeInterval = t.scrapeInterval
		out.Availability = t.availability
		if !manifest.Suspended {
			out.Replicas = workloadReplicas(manifest, t.replicas)
		}
		if o := manifest.Observability; o != nil && o.Objectives != nil && o.Objectives.Availability != "" {
			out.Availability = o.Objectives.Availability
		}
	}
	if d := manifest.Database; d != nil && d.SecretRef == nil {
		out.DatabaseInstances = instances(d.HighAvailability, t.instances)
		out.BackupSchedule = backupSchedule(d.Backup, t.backups)
		out.DataDeletionPolicy = t.policy
		if d.DeletionPolicy != "" {
			out.DataDeletionPolicy = d.DeletionPolicy
		}
	}
	return out
}

func workloadReplicas(manifest *v1alpha1.ApplicationSpec, byTier int32) int32 {
	wanted := ptr.Deref(manifest.Workload.Replicas, byTier)
	switch {
	case manifest.Scaling != nil:
		return min(max(wanted, manifest.Scaling.MinReplicas, 1), manifest.Scaling.MaxReplicas)
	case isPinned(manifest):
		return min(wanted, 1)
	}
	return wanted
}

func instances(highAvailability *bool, byTier int32) int32 {
	switch {
	case highAvailability == nil:
		return byTier
	case *highAvailability:
		return 3
	}
	return 1
}

// backupSchedule returns when the database is backed up, or "" without backups.
func backupSchedule(b *v1alpha1.Backup, byTier bool) string {
	if b == nil {
		b = &v1alpha1.Backup{}
	}
	switch {
	case !ptr.Deref(b.Enabled, byTier || b.Schedule != ""):
		return ""
	case b.Schedule != "":
		return fiveFields(b.Schedule)
	}
	return "0 3 * * *"
}

// sizes are the CPU and memory of one instance of a data service.
var sizes = map[v1alpha1.Size]struct{ cpu, memory string }{
	"": {"250m", "512Mi"}, "small": {"250m", "512Mi"}, "medium": {"1", "2Gi"}, "large": {"4", "8Gi"}, "xlarge": {"8", "16Gi"},
}

// resourcesOf returns the resources of a size. A CPU limit would throttle a database in the middle of a query.
func resourcesOf(size v1alpha1.Size) corev1.ResourceRequirements {
	cpu, memory := resource.MustParse(sizes[size].cpu), resource.MustParse(sizes[size].memory)
	return corev1.ResourceRequirements{
		Requests: corev1.ResourceList{corev1.ResourceCPU: cpu, corev1.ResourceMemory: memory},
		Limits:   corev1.ResourceList{corev1.ResourceMemory: memory},
	}
}
