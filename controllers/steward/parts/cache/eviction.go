package cache

import (
	"cmp"
	"slices"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// evictAll is the policy that may evict any key.
const evictAll = "allkeys-lru"

// evictionPolicy returns the Valkey maxmemory-policy for a cache. Unless the spec sets a policy, a cache with storage
// never evicts keys, and a cache without storage evicts only keys with an expiry, which queued jobs do not have.
func evictionPolicy(cache *v1alpha1.Cache, facts *Facts) string {
	if keepsEvictingAll(cache, facts) {
		return evictAll
	}
	return DefaultedPolicy(cache)
}

// DefaultedPolicy returns the Valkey maxmemory-policy of a new cache.
func DefaultedPolicy(cache *v1alpha1.Cache) string {
	if cache.Storage != "" {
		return cmp.Or(cache.EvictionPolicy, NoEviction)
	}
	return cmp.Or(cache.EvictionPolicy, "volatile-lru")
}

// keepsEvictingAll reports whether a running cache evicts any key although its spec sets no policy. It keeps that
// policy, because another one would restart it, and could make it reject writes.
func keepsEvictingAll(cache *v1alpha1.Cache, facts *Facts) bool {
	var options []string
	if facts.Failover != nil {
		options = facts.Failover.Spec.Redis.Command
	} else if existing := facts.Pods.Deployment; existing != nil {
		for i := range existing.Spec.Template.Spec.Containers {
			options = append(options, existing.Spec.Template.Spec.Containers[i].Args...)
		}
	}
	return cache.EvictionPolicy == "" && cache.Storage == "" && slices.Contains(options, evictAll)
}
