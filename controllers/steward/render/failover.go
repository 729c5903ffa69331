package render

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	networkingv1ac "k8s.io/client-go/applyconfigurations/networking/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// failoverInstances is the number of servers of a highly available cache, and that of its Sentinels.
const failoverInstances = 3

// FailoverSize is the number of pods of a highly available cache.
const FailoverSize = 2 * failoverInstances

// failoverSpec is the part of a RedisFailover that is rendered.
type failoverSpec struct {
	Engine string `json:"engine"`
	// LabelWhitelist matches the labels that are copied to the pods. If it is empty, all are.
	LabelWhitelist []string `json:"labelWhitelist"`
	Auth           struct {
		Secret string `json:"secretPath"`
	} `json:"auth"`
	Redis    failoverPods `json:"redis"`
	Sentinel failoverPods `json:"sentinel"`
}

type failoverPods struct {
	Image           string                                           `json:"image"`
	ImagePullPolicy corev1.PullPolicy                                `json:"imagePullPolicy"`
	Replicas        int32                                            `json:"replicas"`
	Resources       *corev1ac.ResourceRequirementsApplyConfiguration `json:"resources"`
	SecurityContext *corev1ac.PodSecurityContextApplyConfiguration   `json:"securityContext"`
	Command         []string                                         `json:"command,omitempty"`
	GracePeriod     int64                                            `json:"terminationGracePeriod,omitempty"`
	Storage         struct {
		KeepAfterDeletion bool                                                      `json:"keepAfterDeletion"`
		Claim             *corev1ac.PersistentVolumeClaimTemplateApplyConfiguration `json:"persistentVolumeClaim"`
	} `json:"storage,omitzero"`
}

// LabelFailover is on the servers and Sentinels of a RedisFailover, with its name.
const LabelFailover = "redisfailovers.databases.spotahome.com/name"

// FailoverPods returns the labels of the servers and Sentinels of a highly available cache.
func FailoverPods(app *v1alpha1.Application) labels.Set {
	return labels.Set{LabelFailover: v1alpha1.CacheName(app.Name)}
}

// FailoverMaster returns the labels of its current master.
func FailoverMaster(app *v1alpha1.Application) labels.Set {
	return labels.Merge(FailoverPods(app), labels.Set{"redisfailovers-role": "master"})
}

// failoverPeers returns who else connects to the pods: they themselves, and their operator in any namespace.
func failoverPeers(app *v1alpha1.Application) []*networkingv1ac.NetworkPolicyPeerApplyConfiguration {
	return []*networkingv1ac.NetworkPolicyPeerApplyConfiguration{
		peer(FailoverPods(app)), peer(labels.Set{labelName: "redis-operator"}).WithNamespaceSelector(metav1ac.LabelSelector()),
	}
}

// failover returns a highly available cache. Its operator can neither stop it nor change its
// password, so it is deleted for both. The claims are ours, and stay.
func (r *renderer) failover() Child {
	s, cache := Cache(r.app), r.app.Spec.Cache
	common := failoverPods{
		Image: cacheImage, ImagePullPolicy: corev1.PullIfNotPresent, Replicas: failoverInstances,
		SecurityContext: corev1ac.PodSecurityContext().WithRunAsNonRoot(true).WithRunAsUser(volumeGroup).WithFSGroup(volumeGroup).
			WithSeccompProfile(corev1ac.SeccompProfile().WithType(corev1.SeccompProfileTypeRuntimeDefault)),
	}
	spec := failoverSpec{Engine: "Valkey", LabelWhitelist: []string{"^$"}, Redis: common, Sentinel: common}
	spec.Auth.Secret = s.Secret
	spec.Redis.Resources, spec.Sentinel.Resources = cacheResources(sizes[cache.Size].memory), cacheResources("64Mi")
	// customConfig is set only after the start, which is too late to load the log.
	spec.Redis.Command = append([]string{"valkey-server", "/redis/redis.conf"}, cacheOptions(cache)...)
	spec.Redis.GracePeriod = 60 // a master waits 31 seconds for its successor
	if cache.Storage != "" {
		spec.Redis.Storage.KeepAfterDeletion = true
		spec.Redis.Storage.Claim = corev1ac.PersistentVolumeClaimTemplate().WithName(dataVolume).WithSpec(r.claimSpec(cacheVolumes(r.app)[1], cache.Storage))
	}
	failover := r.madeFor(r.in.Cache.Hash, r.in.Failover, s.Ref, spec)
	if r.stopsData() {
		failover.Obsolete, failover.Blocked = r.in.Failover != nil, status.Waiting("", v1alpha1.ReasonSuspended, "the cache has no pods")
	}
	return failover
}
