package render

import (
	"fmt"

	"k8s.io/apimachinery/pkg/labels"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// renderCachePolicy returns the NetworkPolicy of a managed cache. It exists with and without spec.network.
func (r *renderer) renderCachePolicy() Child {
	s := Cache(r.app)
	c := Child{Ref: PolicyOf(r.app, s), Needs: []Ref{s.Ref}}
	clients := r.cacheClients()
	if s.Kind != RedisFailover {
		c.Object = r.networkPolicy(c.Name, s.Name, selector(s.Name), clients)
		return c
	}
	members := FailoverPods(r.app)
	clients.WithFrom(podPeer(members))
	if r.keepsAnyOperator() {
		clients.WithFrom(podPeer(labels.Set{labelName: "redis-operator"}).WithNamespaceSelector(metav1ac.LabelSelector()))
		c.Object = r.networkPolicy(c.Name, s.Name, members, clients)
		c.Warnings = []string{cacheOperatorWarning("admits pods with the label of the Redis operator from every namespace")}
		return c
	}
	var operator *ingressRule
	switch {
	case r.in.Network.Sandbox: // its class says who may enter
	case r.in.Site.Peers.has(RoleCacheOperator):
		const sentinelPort = 26379
		operator = admit(r.sitePeers(RoleCacheOperator), portNumbers(cachePort, sentinelPort)...)
	default:
		c.Warnings = []string{cacheOperatorWarning("does not admit the Redis operator, which chooses the master")}
	}
	c.Object = r.networkPolicy(c.Name, s.Name, members, clients, operator).WithAnnotations(latestDefaults.annotations())
	return c
}

// keepsAnyOperator reports whether a highly available cache has the policy of release 0.3, which admits its operator from
// every namespace, and the site has not said where that runs. A sandbox never keeps it.
func (r *renderer) keepsAnyOperator() bool {
	existing := r.in.Network.CachePolicy
	isOld := r.in.Failover != nil && existing != nil && existing.GetAnnotations()[v1alpha1.AnnotationDefaults] == ""
	return isOld && !r.in.Network.Sandbox && !r.in.Site.Peers.has(RoleCacheOperator)
}

func cacheOperatorWarning(predicate string) string {
	return fmt.Sprintf("the NetworkPolicy of the cache %s: ask the platform team to set %s.%s", predicate, peersValue, RoleCacheOperator)
}

// cacheClients returns the rule that admits the Applications that use the cache, to servers and Sentinels. One without
// workers and jobs has other pods than its workload too: those of one-off commands.
func (r *renderer) cacheClients() *ingressRule {
	others := r.in.Network.Clients[PolicyOf(r.app, Cache(r.app)).Name]
	return admitAll(podsOfApplications(append([]string{r.app.Name}, others...)...)...)
}
