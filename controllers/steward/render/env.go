package render

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// checkUses returns why pods that read these values must not be started, or nil.
func checkUses(app *v1alpha1.Application, snap *live.Snapshot, uses []spec.Use) *status.Error {
	if problem := missingValue(app, snap, uses); problem != nil {
		return problem
	}
	// All processes read this Secret. One that keeps an old template also restarts when a key leaves or enters a source.
	if slices.ContainsFunc(uses, func(u spec.Use) bool { return u.Ref == kinds.Secret.Named(app.Name) }) {
		return changedKey(app, snap)
	}
	return nil
}

// missingValue returns a problem for the first required value that does not exist, or nil.
func missingValue(app *v1alpha1.Application, snap *live.Snapshot, uses []spec.Use) *status.Error {
	for _, use := range uses {
		notFound, keyMissing := v1alpha1.ReasonSecretNotFound, v1alpha1.ReasonSecretKeyMissing
		if use.Kind == kinds.ConfigMap {
			notFound, keyMissing = v1alpha1.ReasonConfigMissing, v1alpha1.ReasonConfigMissing
		}
		switch keys, exists := snap.Keys[use.Ref]; {
		case use.Ref == kinds.Secret.Named(app.Name) && awaitSavedSecret(app, snap, use.Ref) != nil:
			return awaitSavedSecret(app, snap, use.Ref)
		case use.Ref == kinds.Secret.Named(app.Name) && !exists && ownSecretIsFilled(app, snap):
			return status.Waiting("", notFound, "Secret %q had values for the pods, and is gone: put it back. "+
				"To run without them: kubectl -n %s create secret generic %[1]s", use.Name, app.Namespace)
		case use.Optional, exists && use.Key == "", keys.Has(use.Key):
		case use.Generated:
			return status.Waiting("", notFound, "the pods start when the credentials of the %s are in Secret %q, which its operator creates", use.Field, use.Name)
		case !exists:
			return status.Waiting("", notFound, "spec.%s: %s %q does not exist: create it", use.Field, use.Kind.Kind, use.Name)
		default:
			return status.Waiting("", keyMissing, "spec.%s: %s %q has no key %q: add it", use.Field, use.Kind.Kind, use.Name, use.Key)
		}
	}
	return nil
}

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
