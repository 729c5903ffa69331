package rollout

import (
	"slices"

	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// orderKeySources sorts the envFrom list of a recorded process so that a rollback does not change a key. The last source
// wins, so the Secret of a generated key goes last, unless the user has overridden that key since the revision ran.
func orderKeySources(app *v1alpha1.Application, snap *live.Snapshot, sources []corev1ac.EnvFromSourceApplyConfiguration) {
	ranks := map[string]int{}
	for _, key := range app.Spec.Workload.Generate {
		name := spec.KeySecret(app, key).Name
		ranks[name] = 1
		if guard.IsOverridden(app, snap, key) {
			ranks[name] = -1
		}
	}
	rank := func(source corev1ac.EnvFromSourceApplyConfiguration) int {
		if source.SecretRef == nil || source.SecretRef.Name == nil {
			return 0
		}
		return ranks[*source.SecretRef.Name]
	}
	slices.SortStableFunc(sources, func(a, b corev1ac.EnvFromSourceApplyConfiguration) int { return rank(a) - rank(b) })
}
