package cache

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"k8s.io/apimachinery/pkg/util/intstr"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/volume"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Render returns the claims of the cache, its servers, and what leads to them.
func Render(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) []child.Child {
	return slices.Concat(
		renderCacheClaims(app, snap),
		renderCache(app, snap, facts),
	)
}

const (
	cacheContainer      = "cache"
	cacheUser           = 999
	cachePasswordLength = 26
)

func renderCacheClaims(app *v1alpha1.Application, snap *live.Snapshot) (claims []child.Child) {
	for _, s := range spec.CacheVolumes(app) {
		if s.Managed {
			claims = append(claims, volume.Claim(app, snap, s, app.Spec.Cache.Storage, nil))
		}
	}
	return claims
}

// renderCache returns the cache, and what leads to it.
func renderCache(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) []child.Child {
	s := spec.Cache(app)
	if !s.Managed {
		return nil
	}
	var server child.Child
	master, port := spec.Selector(s.Name), intstr.FromString("redis")
	if s.Kind == kinds.RedisFailover {
		server, master, port = renderFailover(app, snap, facts), masterLabels(app), intstr.FromInt32(spec.CachePort)
	} else {
		server = renderSingleCache(app, snap, facts)
	}
	if snap.Keys[kinds.Secret.Named(s.Secret)] == nil {
		server.SkipApply = status.Waiting("", v1alpha1.ReasonProgressing, "the password of the cache is being created")
	}
	server.SkipApply = cmp.Or(server.SkipApply, guard.CheckUses(app, snap, spec.CacheUses(app)))
	for _, claim := range renderCacheClaims(app, snap) {
		server.Needs = append(server.Needs, claim.Ref)
	}
	return []child.Child{
		renderCacheSecret(app, s.Name),
		server,
		renderCachePolicy(app, snap, facts),
		child.Service(app, s.Ref, s.Name, master, child.ServicePort("redis", spec.CachePort, port)),
	}
}

func renderSingleCache(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) child.Child {
	ref := spec.Cache(app).Ref
	template, annotations := child.ChooseTemplate(app, facts.Pods, func(d defaults.Set) *child.PodTemplate { return cachePod(app, snap, facts, d) })
	object := child.Deployment(app, ref.Name, ref.Name, true, template, annotations).WithAnnotations(cacheImageRecord(singleCacheImage(app, snap, facts)))
	object.Spec.WithReplicas(1)
	if snap.StopsData(app) {
		object.Spec.WithReplicas(0)
	}
	return child.Child{Ref: ref, Object: object, Stopped: snap.StopsData(app)}
}

func renderCacheSecret(app *v1alpha1.Application, name string) child.Child {
	host := name + "." + app.Namespace + ".svc"
	return child.Child{Ref: kinds.Secret.Named(name), Lifecycle: child.Once, RandomLength: cachePasswordLength, Object: corev1ac.Secret(name, app.Namespace).WithLabels(child.Labels(app)).
		WithOwnerReferences(apply.ControllerRef(app, v1alpha1.SchemeGroupVersion.WithKind("Application"))).
		WithStringData(map[string]string{
			"password": child.Random, "host": host, "port": strconv.Itoa(spec.CachePort),
			"uri": fmt.Sprintf("redis://default:%s@%s:%d", child.Random, host, spec.CachePort), // valkey-cli needs the user
		})}
}

func cachePod(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts, d defaults.Set) *child.PodTemplate {
	s, block := spec.Cache(app), app.Spec.Cache
	container := corev1ac.Container().WithName(cacheContainer).WithImage(singleCacheImage(app, snap, facts)).
		WithArgs("valkey-server", "--save", "", "--requirepass", "$(PASSWORD)").WithArgs(cacheOptions(block)...).
		WithEnv(child.SecretEnv("PASSWORD", s.Secret, "password")).
		WithPorts(child.ContainerPort("redis", spec.CachePort)).
		WithReadinessProbe(child.TCPProbe("redis")).
		WithResources(child.FixedResources(spec.Sizes[block.Size].Memory))
	template := child.Pod(app, snap, s.Name, container, child.ProfileRestricted, d)
	template.Spec.SecurityContext.WithRunAsUser(cacheUser)
	if block.Storage != "" {
		child.AddClaim(template, s.Name, cacheUser)
		template.Spec.Containers[0].WithVolumeMounts(corev1ac.VolumeMount().WithName(spec.DataVolume).WithMountPath("/data"))
	} else if d.LeavesLostNode() { // it can start anywhere
		template.Spec.WithTolerations(pods.LeaveLostNode(nil)...)
	}
	return template
}

// cacheOptions returns the arguments of Valkey for memory and storage.
func cacheOptions(block *v1alpha1.Cache) []string {
	options := []string{"--maxmemory", fmt.Sprint(Capacity(block)), "--maxmemory-policy", EvictionPolicy(block)}
	if block.Storage != "" {
		options = append(options, "--dir", "/data", "--appendonly", "yes")
	}
	return options
}

const NoEviction = "noeviction"

func EvictionPolicy(block *v1alpha1.Cache) string {
	if block.Storage != "" {
		return cmp.Or(block.EvictionPolicy, NoEviction)
	}
	return cmp.Or(block.EvictionPolicy, "allkeys-lru")
}

// Capacity returns the bytes that keys may take. The rest of the memory is for buffers, and for rewriting the log.
func Capacity(block *v1alpha1.Cache) int64 {
	return spec.QuantityBytes(spec.Sizes[block.Size].Memory) * 3 / 4
}
