package render

import (
	"cmp"
	"fmt"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/intstr"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

const (
	cacheContainer      = "cache"
	cachePort           = 6379
	cacheUser           = 999
	cachePasswordLength = 26
)

// CacheUses returns what the pod of the cache reads.
func CacheUses(app *v1alpha1.Application) []Use {
	if s := Cache(app); s.Managed {
		return []Use{{Ref: Ref{Secret, s.Secret}, Key: "password", NonEmpty: true, field: "cache"}}
	}
	return nil
}

func (r *renderer) renderCacheClaims() (claims []Child) {
	for _, s := range cacheVolumes(r.app) {
		if s.Managed {
			claims = append(claims, r.dataClaim(s, r.app.Spec.Cache.Storage, nil))
		}
	}
	return claims
}

// renderCache returns the cache, and what leads to it.
func (r *renderer) renderCache() []Child {
	s := Cache(r.app)
	if !s.Managed {
		return nil
	}
	var server Child
	master, port := selector(s.Name), intstr.FromString("redis")
	if s.Kind == RedisFailover {
		server, master, port = r.renderFailover(), FailoverMaster(r.app), intstr.FromInt32(cachePort)
	} else {
		server = r.renderSingleCache()
	}
	if r.in.Keys[Ref{Secret, s.Secret}] == nil {
		server.SkipApply = status.Waiting("", v1alpha1.ReasonProgressing, "the password of the cache is being created")
	}
	server.SkipApply = cmp.Or(server.SkipApply, r.checkUses(CacheUses(r.app)))
	for _, claim := range r.renderCacheClaims() {
		server.Needs = append(server.Needs, claim.Ref)
	}
	return []Child{
		r.renderCacheSecret(s.Name),
		server,
		r.renderCachePolicy(),
		r.serviceFor(s.Ref, s.Name, master, servicePort("redis", cachePort, port)),
	}
}

func (r *renderer) renderSingleCache() Child {
	ref := Cache(r.app).Ref
	template, annotations := r.chooseTemplate(r.in.Cache, r.cachePod)
	object := r.baseDeployment(ref.Name, ref.Name, true, template, annotations).WithAnnotations(cacheImageRecord(r.singleCacheImage()))
	object.Spec.WithReplicas(1)
	if r.stopsData() {
		object.Spec.WithReplicas(0)
	}
	return Child{Ref: ref, Object: object, Stopped: r.stopsData()}
}

func (r *renderer) renderCacheSecret(name string) Child {
	host := name + "." + r.app.Namespace + ".svc"
	return Child{Ref: Ref{Secret, name}, Lifecycle: Once, RandomLength: cachePasswordLength, Object: corev1ac.Secret(name, r.app.Namespace).WithLabels(r.appLabels()).
		WithOwnerReferences(apply.ControllerRef(r.app, v1alpha1.SchemeGroupVersion.WithKind("Application"))).
		WithStringData(map[string]string{
			"password": Random, "host": host, "port": strconv.Itoa(cachePort),
			"uri": fmt.Sprintf("redis://default:%s@%s:%d", Random, host, cachePort), // valkey-cli needs the user
		})}
}

func (r *renderer) cachePod(d defaults) *podTemplate {
	s, block := Cache(r.app), r.app.Spec.Cache
	container := corev1ac.Container().WithName(cacheContainer).WithImage(r.singleCacheImage()).
		WithArgs("valkey-server", "--save", "", "--requirepass", "$(PASSWORD)").WithArgs(cacheOptions(block)...).
		WithEnv(secretEnv("PASSWORD", s.Secret, "password")).
		WithPorts(containerPort("redis", cachePort)).
		WithReadinessProbe(tcpProbe("redis")).
		WithResources(fixedResources(sizes[block.Size].memory))
	template := r.basePod(s.Name, container, profileRestricted, d)
	template.Spec.SecurityContext.WithRunAsUser(cacheUser)
	if block.Storage != "" {
		addClaim(template, s.Name, cacheUser)
		template.Spec.Containers[0].WithVolumeMounts(corev1ac.VolumeMount().WithName(dataVolume).WithMountPath("/data"))
	} else if d >= defaults04 { // it can start anywhere
		template.Spec.WithTolerations(pods.LeaveLostNode(nil)...)
	}
	return template
}

// cacheOptions returns the arguments of Valkey for memory and storage.
func cacheOptions(block *v1alpha1.Cache) []string {
	options := []string{"--maxmemory", fmt.Sprint(cacheCapacity(block)), "--maxmemory-policy", evictionPolicy(block)}
	if block.Storage != "" {
		options = append(options, "--dir", "/data", "--appendonly", "yes")
	}
	return options
}

// cacheCapacity returns the bytes that keys may take. The rest of the memory is for buffers, and for rewriting the log.
func cacheCapacity(block *v1alpha1.Cache) int64 {
	return quantityBytes(sizes[block.Size].memory) * 3 / 4
}

const noEviction = "noeviction"

func evictionPolicy(block *v1alpha1.Cache) string {
	if block.Storage != "" {
		return cmp.Or(block.EvictionPolicy, noEviction)
	}
	return cmp.Or(block.EvictionPolicy, "allkeys-lru")
}

func fixedResources(memory string) *corev1ac.ResourceRequirementsApplyConfiguration {
	return corev1ac.ResourceRequirements().
		WithRequests(corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("100m"), corev1.ResourceMemory: resource.MustParse(memory)}).
		WithLimits(corev1.ResourceList{corev1.ResourceMemory: resource.MustParse(memory)})
}
