package cache

import (
	"encoding/json"
	"reflect"

	corev1 "k8s.io/api/core/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// annotationPlacement records a cache's node selector and tolerations as JSON. The values in the live spec are not
// reliable, because a user or an admission webhook may have changed them. The annotation is also set on the cache's
// PersistentVolumeClaims, because they outlive the cache, for example during a suspension.
const annotationPlacement = v1alpha1.Domain + "/placement"

// choosePlacement returns the node selector and tolerations for a cache. The placement recorded on its
// PersistentVolumeClaims takes precedence, because their disks may be bound to specific nodes. Next comes the placement
// recorded on the existing RedisFailover or Deployment. Only an entirely new cache uses the site settings.
func choosePlacement(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) site.Placement {
	if app.Spec.Cache.Storage != "" {
		for _, storage := range spec.CacheVolumes(app) {
			if claim := snap.Claims[storage.Name]; storage.Managed && claim != nil {
				return recordedPlacement(claim.Annotations)
			}
		}
	}
	switch {
	case facts.Failover != nil:
		return recordedPlacement(facts.Failover.Annotations)
	case facts.Pods.Deployment != nil:
		return recordedPlacement(facts.Pods.Deployment.Annotations)
	}
	return snap.DataNodes()
}

// recordedPlacement returns the placement that is recorded in the annotations of a cache or of its
// PersistentVolumeClaim. It returns an empty placement if the annotation is missing or malformed.
func recordedPlacement(annotations map[string]string) site.Placement {
	record := annotations[annotationPlacement]
	if record == "" {
		return site.Placement{}
	}
	var placement site.Placement
	if json.Unmarshal([]byte(record), &placement) != nil {
		return site.Placement{}
	}
	return placement
}

// placementAnnotations returns the annotation that records a placement. It returns nil for an empty placement.
func placementAnnotations(placement site.Placement) map[string]string {
	if placement.IsEmpty() {
		return nil
	}
	// A Placement contains only strings and numbers, so marshaling cannot fail.
	record, _ := json.Marshal(placement)
	return map[string]string{annotationPlacement: string(record)}
}

// serverAffinity returns the anti-affinity that spreads all servers of a highly available cache across nodes. The Redis
// operator's default is not sufficient, because it does not keep a replica away from the master's node. The result is
// nil for an existing cache that lacks this rule, because adding the rule would restart its pods.
func serverAffinity(app *v1alpha1.Application, existing *ExistingFailover) *corev1ac.AffinityApplyConfiguration {
	servers := spec.FailoverPods(app)
	servers["app.kubernetes.io/component"] = "redis"
	apart := child.PreferApart(child.ApartBy(corev1.LabelHostname, servers))
	if existing != nil && !reflect.DeepEqual(existing.Spec.Redis.Affinity.PodAntiAffinity, apart) {
		return nil
	}
	return corev1ac.Affinity().WithPodAntiAffinity(apart)
}
