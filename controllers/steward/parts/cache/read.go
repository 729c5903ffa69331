package cache

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Facts holds what is read only for the cache.
type Facts struct {
	// Pods has the Deployment of a single cache, and the hash of the password.
	Pods live.Pods
	// Failover is the highly available cache, or nil.
	Failover *ExistingFailover
	// Policy has the metadata of the NetworkPolicy, or is nil if there is none.
	Policy metav1.Object
}

// Read fills in the facts, and adds the keys of the cache's Secret to the snapshot.
func Read(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	service := spec.Cache(app)
	hash, err := reader.HashValues(ctx, app, snap, spec.CacheUses(app), service.Name)
	if err != nil {
		return err
	}
	facts.Pods = live.Pods{Deployment: snap.OwnedDeployment(service.Name), Hash: hash}
	facts.Policy = snap.Children[spec.NetworkPolicyOf(app, service)]
	return live.Decode(snap.Owned(kinds.RedisFailover.Named(service.Name)), &facts.Failover)
}
