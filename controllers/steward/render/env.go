package render

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// containerEnv returns the credentials, and after them the variables of the spec, which may refer to them.
func containerEnv(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process, d defaults.Set) (env []*corev1ac.EnvVarApplyConfiguration) {
	for _, s := range spec.InjectedServices(app) {
		env = slices.Concat(env, credentialVariables(snap, p, s, d), sentinelVariables(p, s, d))
	}
	credentials := env
	for _, e := range p.Workload.Env {
		if slices.ContainsFunc(credentials, func(c *corev1ac.EnvVarApplyConfiguration) bool { return *c.Name == spec.AliasPrefix+e.Name }) {
			e.Value = strings.ReplaceAll(e.Value, spec.VariableReference(e.Name), spec.VariableReference(spec.AliasPrefix+e.Name))
		}
		env = append(env, apply.As[corev1ac.EnvVarApplyConfiguration](e))
	}
	return env
}

func credentialVariables(snap *live.Snapshot, p spec.Process, s spec.DataService, d defaults.Set) (env []*corev1ac.EnvVarApplyConfiguration) {
	names := map[string]string{}
	for _, v := range s.Variables {
		if name := p.InjectedAs(v.Name, d); name != "" && snap.Keys[kinds.Secret.Named(s.Secret)].Has(v.Key) {
			env, names[v.Key] = append(env, child.SecretEnv(name, s.Secret, v.Key)), name
		}
	}
	usesTLS := snap.Queue != nil && snap.Queue.Spec.TLS.SecretName != ""
	if s.Kind != kinds.RabbitmqCluster || !s.Managed || usesTLS || len(env) < len(s.Variables) || !d.ComposesQueueURL() {
		return env
	}
	// The URL in the Secret ends in a slash, which the Java client takes for the virtual host "".
	url := fmt.Sprintf("amqp://$(%s):$(%s)@$(%s):$(%s)", names["username"], names["password"], names["host"], names["port"])
	return append(env[1:], corev1ac.EnvVar().WithName(*env[0].Name).WithValue(url))
}

// missingCredentialWarnings returns a warning for each credential that the spec refers to and that its Secret lacks.
func missingCredentialWarnings(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) (warnings []string) {
	for _, s := range spec.InjectedServices(app) {
		keys, exists := snap.Keys[kinds.Secret.Named(s.Secret)]
		for _, v := range s.Variables {
			used := slices.ContainsFunc(p.Workload.Env, func(e corev1.EnvVar) bool { return strings.Contains(e.Value, spec.VariableReference(v.Name)) })
			if used && exists && !keys.Has(v.Key) && p.InjectedAs(v.Name, defaults.Latest) != "" {
				warnings = append(warnings, fmt.Sprintf("spec.%s.env refers to %s, but Secret %q has no key %q: add it", p.Field, spec.VariableReference(v.Name), s.Secret, v.Key))
			}
		}
	}
	return warnings
}
