package spec

import (
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

// AliasPrefix begins the name of a credential that the spec extends, as in REDIS_URL=$(REDIS_URL)/1.
// A container cannot be applied with two variables of one name.
const AliasPrefix = "STEWARD_"

// Use is a value that pods read from a Secret or ConfigMap when they start.
type Use struct {
	kinds.Ref
	// Key is "" for all keys.
	Key string
	// NonEmpty is true if an empty value counts as a missing key.
	NonEmpty bool
	// Optional is true if pods start without it.
	Optional bool
	// Field is the field of the spec that asks for it.
	Field string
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
	uses := p.appendUses([]Use{{Ref: kinds.Secret.Named(p.Application.Name), Optional: true}})
	for _, s := range p.Sidecars {
		uses = s.appendUses(uses)
	}
	return WithoutOwnConfigMaps(p.Application, uses)
}

// appendUses appends the values that one container names.
func (p Process) appendUses(uses []Use) []Use {
	app := p.Application
	for _, s := range InjectedServices(app) {
		field := s.Block
		if !s.Managed {
			field += ".secretRef"
		}
		for i, v := range s.Variables {
			if p.InjectedAs(v.Name, defaults.Latest) != "" {
				uses = append(uses, Use{
					Ref:       kinds.Secret.Named(s.Secret),
					Key:       v.Key,
					NonEmpty:  i == 0,
					Optional:  i > 0,
					Field:     field,
					Generated: s.Managed,
				})
			}
		}
	}
	for _, key := range p.Workload.Generate {
		uses = append(uses, Use{Ref: KeySecret(app, key), Key: key.Name, NonEmpty: true, Optional: true})
	}
	for _, path := range slices.Sorted(maps.Keys(p.Workload.SecretFiles)) {
		secret := kinds.Secret.Named(p.Workload.SecretFiles[path])
		uses = append(uses, Use{Ref: secret, Field: p.FieldOf(!p.IsSidecar) + ".secretFiles"})
	}
	return append(uses, DeclaredUses(p.Field, p.Workload.Env, p.Workload.EnvFrom)...)
}

// WithoutOwnConfigMaps removes the uses of the ConfigMaps that we render: team and tier restart nothing, and the files
// have their own hash.
func WithoutOwnConfigMaps(app *v1alpha1.Application, uses []Use) []Use {
	return slices.DeleteFunc(uses, func(u Use) bool {
		if u.Kind != kinds.ConfigMap {
			return false
		}
		mayBeFiles := len(app.Spec.Workload.Files) > 0 && strings.HasPrefix(u.Name, UnversionedFiles(app).Name)
		return u.Name == app.Name || mayBeFiles && u.Ref == filesConfigMap(app)
	})
}

// DeclaredUses returns what env and envFrom refer to.
func DeclaredUses(process string, env []corev1.EnvVar, envFrom []corev1.EnvFromSource) (uses []Use) {
	add := func(field string, ref kinds.Ref, key string, optional *bool) {
		uses = append(uses, Use{Ref: ref, Key: key, Optional: ptr.Deref(optional, false), Field: field})
	}
	for _, e := range env {
		source := ptr.Deref(e.ValueFrom, corev1.EnvVarSource{})
		if s := source.SecretKeyRef; s != nil {
			add(process+".env", kinds.Secret.Named(s.Name), s.Key, s.Optional)
		}
		if c := source.ConfigMapKeyRef; c != nil {
			add(process+".env", kinds.ConfigMap.Named(c.Name), c.Key, c.Optional)
		}
	}
	for _, source := range envFrom {
		if s := source.SecretRef; s != nil {
			add("workload.envFrom", kinds.Secret.Named(s.Name), "", s.Optional)
		}
		if c := source.ConfigMapRef; c != nil {
			add("workload.envFrom", kinds.ConfigMap.Named(c.Name), "", c.Optional)
		}
	}
	return uses
}

// InjectedServices returns the data services whose credentials the workload gets.
func InjectedServices(app *v1alpha1.Application) []DataService {
	if w := app.Spec.Workload; w == nil || !ptr.Deref(w.InjectCredentials, true) {
		return nil
	}
	return slices.DeleteFunc(DataServices(app), func(s DataService) bool { return s.Secret == "" })
}

// VariableReference returns $(name), which the kubelet replaces with the value of the variable.
func VariableReference(name string) string { return "$(" + name + ")" }

// IndexOfVariable returns the position of a variable in env, or -1.
func IndexOfVariable(env []corev1.EnvVar, name string) int {
	return slices.IndexFunc(env, func(e corev1.EnvVar) bool { return e.Name == name })
}

// InjectedAs returns the name under which a credential is injected, or "" if the spec replaces it or a sidecar does not
// name it.
func (p Process) InjectedAs(name string, d defaults.Set) string {
	env := p.Workload.Env
	switch i := IndexOfVariable(env, name); {
	case p.IsSidecar && !p.refersTo(name):
	case i < 0:
		return name
	case d.ExtendsCredentials() && strings.Contains(env[i].Value, VariableReference(name)):
		return AliasPrefix + name
	}
	return ""
}

// CacheUses returns what the pod of the cache reads.
func CacheUses(app *v1alpha1.Application) []Use {
	if s := Cache(app); s.Managed {
		return []Use{{Ref: kinds.Secret.Named(s.Secret), Key: "password", NonEmpty: true, Field: "cache"}}
	}
	return nil
}

// SecretsOfFormat02 returns what release 0.2 hashed for the workload: whole Secrets, sorted by name.
// That hash shows whether a value has changed during the upgrade. It returns nil unless 0.2 was the
// last to apply the Deployment.
func SecretsOfFormat02(app *v1alpha1.Application, deployment *appsv1.Deployment) []Use {
	if app.Spec.Workload == nil || deployment == nil {
		return nil
	}
	appliedSince := deployment.Annotations[defaults.AnnotationTemplateHash] != ""
	if appliedSince || !defaults.Of(deployment.Spec.Template.Annotations).HashesWholeSecrets() {
		return nil
	}
	names := sets.New[string]()
	for _, s := range InjectedServices(app) {
		names.Insert(s.Secret)
	}
	for _, use := range WorkloadOf(app).Uses() {
		if use.Kind == kinds.Secret {
			names.Insert(use.Name)
		}
	}
	var uses []Use
	for _, name := range sets.List(names) {
		uses = append(uses, Use{Ref: kinds.Secret.Named(name)})
	}
	return uses
}

// SourcesOfPod returns the Secrets and ConfigMaps that the containers of a pod read.
func SourcesOfPod(pod *corev1.PodSpec) (sources []kinds.Ref) {
	for i := range pod.Containers {
		for _, use := range ContainerUses(pod, &pod.Containers[i]) {
			sources = append(sources, use.Ref)
		}
	}
	for _, use := range SidecarUses(pod) {
		sources = append(sources, use.Ref)
	}
	return sources
}

// ContainerUses returns the values in the variables of a container, and in the Secret volumes of its pod.
func ContainerUses(pod *corev1.PodSpec, container *corev1.Container) []Use {
	uses := DeclaredUses("workload", container.Env, container.EnvFrom)
	for i := range pod.Volumes {
		if s := pod.Volumes[i].Secret; s != nil {
			secret := kinds.Secret.Named(s.SecretName)
			uses = append(uses, Use{Ref: secret, Optional: ptr.Deref(s.Optional, false), Field: "workload.secretFiles"})
		}
	}
	return uses
}

// SidecarUses returns the values in the variables of the sidecars of a pod.
func SidecarUses(pod *corev1.PodSpec) (uses []Use) {
	for i := range pod.InitContainers {
		if c := &pod.InitContainers[i]; c.RestartPolicy != nil {
			uses = append(uses, DeclaredUses("workload.sidecars["+c.Name+"]", c.Env, c.EnvFrom)...)
		}
	}
	return uses
}
