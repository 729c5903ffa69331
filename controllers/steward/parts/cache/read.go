package cache

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Facts holds the cluster state that only the cache needs.
type Facts struct {
	// Pods contains the Deployment of a cache that is not highly available, and the hash of the cache's password.
	Pods live.Pods
	// Failover is the existing RedisFailover of a highly available cache, or nil if there is none.
	Failover *ExistingFailover
	// Policy is the metadata of the cache's NetworkPolicy, or nil if the policy does not exist.
	Policy metav1.Object
}

// Read fills in the facts about the cache, and records in the snapshot which keys the cache's Secret contains.
func Read(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	service := spec.Cache(app)
	sums, err := reader.HashValues(ctx, app, snap, live.Hashed{Deployment: service.Name, Uses: spec.CacheUses(app)})
	if err != nil {
		return err
	}
	facts.Pods = live.Pods{Deployment: snap.OwnedDeployment(service.Name), Hash: sums[0]}
	facts.Policy = snap.Children[spec.NetworkPolicyOf(app, service)]
	return live.Decode(snap.Owned(kinds.RedisFailover.Named(service.Name)), &facts.Failover)
}
