package cache

import (
	"fmt"

	"k8s.io/apimachinery/pkg/labels"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// renderCachePolicy returns the NetworkPolicy of a managed cache. It exists with and without spec.network.
func renderCachePolicy(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) child.Child {
	s := spec.Cache(app)
	c := child.Child{Ref: spec.PolicyOf(app, s), Needs: []kinds.Ref{s.Ref}}
	clients := cacheClients(app, snap)
	if s.Kind != kinds.RedisFailover {
		c.Object = child.NetworkPolicy(app, snap, c.Name, s.Name, spec.Selector(s.Name), clients)
		return c
	}
	members := failoverLabels(app)
	clients.WithFrom(child.PodPeer(members))
	if keepsAnyOperator(snap, facts) {
		clients.WithFrom(child.PodPeer(labels.Set{spec.LabelName: "redis-operator"}).WithNamespaceSelector(metav1ac.LabelSelector()))
		c.Object = child.NetworkPolicy(app, snap, c.Name, s.Name, members, clients)
		c.Warnings = []string{cacheOperatorWarning("admits pods with the label of the Redis operator from every namespace")}
		return c
	}
	var operator *child.IngressRule
	switch {
	case snap.Network.Sandbox: // its class says who may enter
	case snap.Site.Peers.Has(site.RoleCacheOperator):
		const sentinelPort = 26379
		operator = child.Admit(child.SitePeers(snap, site.RoleCacheOperator), child.PortNumbers(spec.CachePort, sentinelPort)...)
	default:
		c.Warnings = []string{cacheOperatorWarning("does not admit the Redis operator, which chooses the master")}
	}
	c.Object = child.NetworkPolicy(app, snap, c.Name, s.Name, members, clients, operator).WithAnnotations(defaults.Latest.Annotations())
	return c
}

// keepsAnyOperator reports whether a highly available cache has the policy of release 0.3, which admits its operator from
// every namespace, and the site has not said where that runs. A sandbox never keeps it.
func keepsAnyOperator(snap *live.Snapshot, facts *Facts) bool {
	existing := facts.Policy
	isOld := facts.Failover != nil && existing != nil && existing.GetAnnotations()[v1alpha1.AnnotationDefaults] == ""
	return isOld && !snap.Network.Sandbox && !snap.Site.Peers.Has(site.RoleCacheOperator)
}

func cacheOperatorWarning(predicate string) string {
	return fmt.Sprintf("the NetworkPolicy of the cache %s: ask the platform team to set %s.%s", predicate, site.PeersValue, site.RoleCacheOperator)
}

// cacheClients returns the rule that admits the Applications that use the cache, to servers and Sentinels. One without
// workers and jobs has other pods than its workload too: those of one-off commands.
func cacheClients(app *v1alpha1.Application, snap *live.Snapshot) *child.IngressRule {
	others := snap.Network.Clients[spec.PolicyOf(app, spec.Cache(app)).Name]
	return child.AdmitAll(child.PodsOfApplications(append([]string{app.Name}, others...)...)...)
}
