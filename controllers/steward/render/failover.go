package render

import (
	corev1 "k8s.io/api/core/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// sentinelVariables returns the variables that lead a client to the Sentinels of a highly available cache. They are not in
// the Secret, which is never changed, and whose change would restart its readers.
func sentinelVariables(p spec.Process, s spec.DataService, d defaults.Set) (env []*corev1ac.EnvVarApplyConfiguration) {
	if s.Kind != kinds.RedisFailover || !s.Managed || !d.HasSentinelVariables() {
		return nil
	}
	for _, v := range []corev1.EnvVar{ // the Redis operator chooses these values
		{Name: "REDIS_SENTINEL_HOST", Value: "rfs-" + s.Name},
		{Name: "REDIS_SENTINEL_PORT", Value: "26379"},
		{Name: "REDIS_SENTINEL_MASTER", Value: "mymaster"},
	} {
		if name := p.InjectedAs(v.Name, d); name != "" {
			env = append(env, corev1ac.EnvVar().WithName(name).WithValue(v.Value))
		}
	}
	return env
}
