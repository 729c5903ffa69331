package render

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

// Use is a value that pods read from a Secret or ConfigMap when they start.
type Use struct {
	kinds.Ref
	// Key is "" for all keys.
	Key string
	// NonEmpty is true if an empty value counts as a missing key.
	NonEmpty bool

	optional bool
	// field is the field of the spec that asks for it.
	field string
	// Generated is true if the Secret comes with a managed service.
	Generated bool
}

// Sources returns the Secrets and ConfigMaps that an Application refers to. There may be duplicates.
func Sources(app *v1alpha1.Application) (sources []kinds.Ref) {
	for _, s := range DataServices(app) {
		if s.Secret != "" {
			sources = append(sources, kinds.Secret.Named(s.Secret))
		}
	}
	for _, p := range Processes(app) {
		for _, use := range p.Uses() {
			sources = append(sources, use.Ref)
		}
	}
	return sources
}

// Uses returns the values whose change restarts the process.
func (p Process) Uses() []Use {
	uses := p.appendUses([]Use{{Ref: kinds.Secret.Named(p.application.Name), optional: true}})
	for _, s := range p.sidecars {
		uses = s.appendUses(uses)
	}
	return withoutOwnConfigMaps(p.application, uses)
}

// appendUses appends the values that one container names.
func (p Process) appendUses(uses []Use) []Use {
	app := p.application
	for _, s := range injectedServices(app) {
		field := s.Block
		if !s.Managed {
			field += ".secretRef"
		}
		for i, v := range s.variables {
			if p.injectedAs(v.name, defaults.Latest) != "" {
				uses = append(uses, Use{Ref: kinds.Secret.Named(s.Secret), Key: v.key, NonEmpty: i == 0, optional: i > 0, field: field, Generated: s.Managed})
			}
		}
	}
	for _, key := range p.workload.Generate {
		uses = append(uses, Use{Ref: keySecret(app, key), Key: key.Name, NonEmpty: true, optional: true})
	}
	for _, path := range slices.Sorted(maps.Keys(p.workload.SecretFiles)) {
		uses = append(uses, Use{Ref: kinds.Secret.Named(p.workload.SecretFiles[path]), field: p.fieldOf(!p.isSidecar) + ".secretFiles"})
	}
	return append(uses, declaredUses(p.field, p.workload.Env, p.workload.EnvFrom)...)
}

// withoutOwnConfigMaps removes the ConfigMaps that we render. One has team and tier, which restart nothing, and the files have
// their own hash.
func withoutOwnConfigMaps(app *v1alpha1.Application, uses []Use) []Use {
	return slices.DeleteFunc(uses, func(u Use) bool {
		if u.Kind != kinds.ConfigMap {
			return false
		}
		mayBeFiles := len(app.Spec.Workload.Files) > 0 && strings.HasPrefix(u.Name, UnversionedFiles(app).Name)
		return u.Name == app.Name || mayBeFiles && u.Ref == Files(app)
	})
}

// declaredUses returns what env and envFrom refer to.
func declaredUses(process string, env []corev1.EnvVar, envFrom []corev1.EnvFromSource) (uses []Use) {
	add := func(field string, ref kinds.Ref, key string, optional *bool) {
		uses = append(uses, Use{Ref: ref, Key: key, optional: ptr.Deref(optional, false), field: field})
	}
	for _, e := range env {
		from := ptr.Deref(e.ValueFrom, corev1.EnvVarSource{})
		if s := from.SecretKeyRef; s != nil {
			add(process+".env", kinds.Secret.Named(s.Name), s.Key, s.Optional)
		}
		if c := from.ConfigMapKeyRef; c != nil {
			add(process+".env", kinds.ConfigMap.Named(c.Name), c.Key, c.Optional)
		}
	}
	for _, from := range envFrom {
		if s := from.SecretRef; s != nil {
			add("workload.envFrom", kinds.Secret.Named(s.Name), "", s.Optional)
		}
		if c := from.ConfigMapRef; c != nil {
			add("workload.envFrom", kinds.ConfigMap.Named(c.Name), "", c.Optional)
		}
	}
	return uses
}

// checkUses returns why pods that read these values must not be started, or nil.
func checkUses(app *v1alpha1.Application, snap *Inputs, uses []Use) *status.Error {
	if problem := missingValue(app, snap, uses); problem != nil {
		return problem
	}
	// All processes read this Secret. One that keeps an old template also restarts when a key leaves or enters a source.
	if slices.ContainsFunc(uses, func(u Use) bool { return u.Ref == kinds.Secret.Named(app.Name) }) {
		return changedKey(app, snap)
	}
	return nil
}

// missingValue returns a problem for the first required value that does not exist, or nil.
func missingValue(app *v1alpha1.Application, snap *Inputs, uses []Use) *status.Error {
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
		case use.optional, exists && use.Key == "", keys.Has(use.Key):
		case use.Generated:
			return status.Waiting("", notFound, "the pods start when the credentials of the %s are in Secret %q, which its operator creates", use.field, use.Name)
		case !exists:
			return status.Waiting("", notFound, "spec.%s: %s %q does not exist: create it", use.field, use.Kind.Kind, use.Name)
		default:
			return status.Waiting("", keyMissing, "spec.%s: %s %q has no key %q: add it", use.field, use.Kind.Kind, use.Name, use.Key)
		}
	}
	return nil
}

// injectedServices returns the data services whose credentials the workload gets.
func injectedServices(app *v1alpha1.Application) []DataService {
	if w := app.Spec.Workload; w == nil || !ptr.Deref(w.InjectCredentials, true) {
		return nil
	}
	return slices.DeleteFunc(DataServices(app), func(s DataService) bool { return s.Secret == "" })
}

// aliasPrefix begins the name of a credential that the spec extends, as in REDIS_URL=$(REDIS_URL)/1.
// A container cannot be applied with two variables of one name.
const aliasPrefix = "STEWARD_"

func variableReference(name string) string { return "$(" + name + ")" }

func indexOfVariable(env []corev1.EnvVar, name string) int {
	return slices.IndexFunc(env, func(e corev1.EnvVar) bool { return e.Name == name })
}

// injectedAs returns the name under which a credential is injected, or "" if the spec replaces it or a sidecar does not name it.
func (p Process) injectedAs(name string, d defaults.Set) string {
	env := p.workload.Env
	switch i := indexOfVariable(env, name); {
	case p.isSidecar && !p.refersTo(name):
	case i < 0:
		return name
	case d.ExtendsCredentials() && strings.Contains(env[i].Value, variableReference(name)):
		return aliasPrefix + name
	}
	return ""
}

// containerEnv returns the credentials, and after them the variables of the spec, which may refer to them.
func containerEnv(app *v1alpha1.Application, snap *Inputs, p Process, d defaults.Set) (env []*corev1ac.EnvVarApplyConfiguration) {
	for _, s := range injectedServices(app) {
		env = slices.Concat(env, credentialVariables(snap, p, s, d), sentinelVariables(p, s, d))
	}
	credentials := env
	for _, e := range p.workload.Env {
		if slices.ContainsFunc(credentials, func(c *corev1ac.EnvVarApplyConfiguration) bool { return *c.Name == aliasPrefix+e.Name }) {
			e.Value = strings.ReplaceAll(e.Value, variableReference(e.Name), variableReference(aliasPrefix+e.Name))
		}
		env = append(env, apply.As[corev1ac.EnvVarApplyConfiguration](e))
	}
	return env
}

func credentialVariables(snap *Inputs, p Process, s DataService, d defaults.Set) (env []*corev1ac.EnvVarApplyConfiguration) {
	names := map[string]string{}
	for _, v := range s.variables {
		if name := p.injectedAs(v.name, d); name != "" && snap.Keys[kinds.Secret.Named(s.Secret)].Has(v.key) {
			env, names[v.key] = append(env, secretEnv(name, s.Secret, v.key)), name
		}
	}
	usesTLS := snap.Queue != nil && snap.Queue.Spec.TLS.SecretName != ""
	if s.Kind != kinds.RabbitmqCluster || !s.Managed || usesTLS || len(env) < len(s.variables) || !d.ComposesQueueURL() {
		return env
	}
	// The URL in the Secret ends in a slash, which the Java client takes for the virtual host "".
	url := fmt.Sprintf("amqp://$(%s):$(%s)@$(%s):$(%s)", names["username"], names["password"], names["host"], names["port"])
	return append(env[1:], corev1ac.EnvVar().WithName(*env[0].Name).WithValue(url))
}

func secretEnv(name, secret, key string) *corev1ac.EnvVarApplyConfiguration {
	return corev1ac.EnvVar().WithName(name).WithValueFrom(corev1ac.EnvVarSource().WithSecretKeyRef(corev1ac.SecretKeySelector().WithName(secret).WithKey(key)))
}

// missingCredentialWarnings returns a warning for each credential that the spec refers to and that its Secret lacks.
func missingCredentialWarnings(app *v1alpha1.Application, snap *Inputs, p Process) (warnings []string) {
	for _, s := range injectedServices(app) {
		keys, exists := snap.Keys[kinds.Secret.Named(s.Secret)]
		for _, v := range s.variables {
			used := slices.ContainsFunc(p.workload.Env, func(e corev1.EnvVar) bool { return strings.Contains(e.Value, variableReference(v.name)) })
			if used && exists && !keys.Has(v.key) && p.injectedAs(v.name, defaults.Latest) != "" {
				warnings = append(warnings, fmt.Sprintf("spec.%s.env refers to %s, but Secret %q has no key %q: add it", p.field, variableReference(v.name), s.Secret, v.key))
			}
		}
	}
	return warnings
}
