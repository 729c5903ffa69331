package cache

import (
	"fmt"
	"maps"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/volume"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

const (
	// failoverSize is the total number of pods in a highly available cache, counting both servers and Sentinels.
	failoverSize = 2 * spec.FailoverInstances
	sentinelPort = 26379
	// labelOperatorGroup is the label that selects which instance of the Redis operator manages a RedisFailover. A
	// RedisFailover without this label is ignored by all instances.
	labelOperatorGroup = "redis-failover.freshworks.com/operator-group"
)

// ExistingFailover is a RedisFailover as it is read from the cluster. This kind has no status.
type ExistingFailover = kinds.Object[ExistingFailoverSpec, struct{}]

// ExistingFailoverSpec contains the fields of a RedisFailover's spec that the operator reads.
type ExistingFailoverSpec struct {
	Redis struct {
		Image    string                              `json:"image"`
		Command  []string                            `json:"command"`
		Affinity corev1ac.AffinityApplyConfiguration `json:"affinity"`
	} `json:"redis"`
}

// failoverSpec contains the fields of a RedisFailover's spec that the operator sets.
type failoverSpec struct {
	Engine string `json:"engine"`
	// LabelWhitelist lists regular expressions for the labels that the Redis operator copies from the RedisFailover to
	// its pods. An empty list copies all labels.
	LabelWhitelist []string `json:"labelWhitelist"`
	Auth           struct {
		Secret string `json:"secretPath"`
	} `json:"auth"`
	Redis    failoverPods `json:"redis"`
	Sentinel failoverPods `json:"sentinel"`
}

// failoverPods configures either the server pods or the Sentinel pods of a RedisFailover.
type failoverPods struct {
	site.Placement  `json:",inline"`
	Image           string                                           `json:"image"`
	ImagePullPolicy corev1.PullPolicy                                `json:"imagePullPolicy"`
	Replicas        int32                                            `json:"replicas"`
	Resources       *corev1ac.ResourceRequirementsApplyConfiguration `json:"resources"`
	SecurityContext *corev1ac.PodSecurityContextApplyConfiguration   `json:"securityContext"`
	Affinity        *corev1ac.AffinityApplyConfiguration             `json:"affinity,omitempty"`
	Command         []string                                         `json:"command,omitempty"`
	GracePeriod     int64                                            `json:"terminationGracePeriod,omitempty"`
	Storage         struct {
		KeepAfterDeletion bool                                                      `json:"keepAfterDeletion"`
		Claim             *corev1ac.PersistentVolumeClaimTemplateApplyConfiguration `json:"persistentVolumeClaim"`
	} `json:"storage,omitzero"`
}

// renderFailover returns the RedisFailover for a highly available cache. The Redis operator can neither stop a
// RedisFailover nor change its password, so the object is deleted for a suspension and recreated for a new password.
// The PersistentVolumeClaims are managed by this operator and survive the deletion.
func renderFailover(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts, placement site.Placement) child.Child {
	image, replace := chooseFailoverImage(app, snap, facts)
	metadata := failoverMeta(app, snap, facts, image)
	maps.Copy(metadata.Annotations, placementAnnotations(placement))
	desired := newFailoverSpec(app, snap, facts, image, placement)
	desired.Redis.Affinity = serverAffinity(app, facts.Failover)
	failover := child.Custom(app, spec.Cache(app).Ref, metadata, desired)

	existing := facts.Failover
	passwordHash := facts.Pods.Hash
	hasOldPassword := existing != nil && passwordHash != "" && existing.Annotations[spec.AnnotationMadeFor] != passwordHash
	failover.Obsolete = replace || hasOldPassword
	if snap.StopsData(app) {
		failover.Obsolete = existing != nil
		failover.SkipApply = status.Waiting("", v1alpha1.ReasonSuspended, "the cache has no pods")
	}
	return failover
}

func newFailoverSpec(
	app *v1alpha1.Application, snap *live.Snapshot, facts *Facts, image string, placement site.Placement,
) failoverSpec {
	cache := app.Spec.Cache
	common := failoverPods{
		Placement:       placement,
		Image:           image,
		ImagePullPolicy: corev1.PullIfNotPresent,
		Replicas:        spec.FailoverInstances,
		SecurityContext: corev1ac.PodSecurityContext().
			WithRunAsNonRoot(true).
			WithRunAsUser(child.VolumeGroup).
			WithFSGroup(child.VolumeGroup).
			WithSeccompProfile(corev1ac.SeccompProfile().WithType(corev1.SeccompProfileTypeRuntimeDefault)),
	}
	desired := failoverSpec{Engine: "Valkey", LabelWhitelist: []string{"^$"}, Redis: common, Sentinel: common}
	desired.Auth.Secret = spec.Cache(app).Secret
	desired.Sentinel.Resources = child.FixedResources("64Mi")
	desired.Redis.Resources = child.FixedResources(spec.Sizes[cache.Size].Memory)
	// Pass the options on the command line. The Redis operator applies customConfig only after the server has started,
	// which is too late for loading the append-only file.
	desired.Redis.Command = append([]string{"valkey-server", "/redis/redis.conf"}, serverOptions(cache, facts)...)
	// A terminating master waits 31 seconds for a replica to take over, so it needs a longer grace period than the
	// default.
	desired.Redis.GracePeriod = 60
	if cache.Storage != "" {
		// Base the claim template on the claim of the first server.
		claim := volume.ClaimSpec(app, snap, spec.CacheVolumes(app)[1], cache.Storage)
		desired.Redis.Storage.KeepAfterDeletion = true
		desired.Redis.Storage.Claim = corev1ac.PersistentVolumeClaimTemplate().WithName(spec.DataVolume).WithSpec(claim)
	}
	return desired
}

func failoverMeta(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts, image string) metav1.ObjectMeta {
	metadata := metav1.ObjectMeta{Labels: child.Labels(app), Annotations: imageAnnotations(image)}
	metadata.Annotations[spec.AnnotationMadeFor] = facts.Pods.Hash
	if group := snap.Site.RedisOperatorGroup; group != "" {
		metadata.Labels[labelOperatorGroup] = group
	}
	return metadata
}

// masterLabels returns the labels that select the current master pod of a highly available cache.
func masterLabels(app *v1alpha1.Application) labels.Set {
	return labels.Merge(spec.FailoverPods(app), labels.Set{"redisfailovers-role": "master"})
}

// whyNoFailoverPods returns troubleshooting advice for a RedisFailover that has no pods at all.
func whyNoFailoverPods(settings site.Settings) string {
	const chartValue = "modules.steward.site.redisOperatorGroup"
	if settings.RedisOperatorGroup == "" {
		return fmt.Sprintf("the Redis operator ignores a RedisFailover without the label %s. Ask the platform team "+
			"to set %s",
			labelOperatorGroup, chartValue)
	}
	return fmt.Sprintf("if no pods appear, check the namespace's ResourceQuota, and ask the platform team whether "+
		"the Redis operator runs with OPERATOR_GROUP_ID=%s, as configured in %s", settings.RedisOperatorGroup, chartValue)
}
