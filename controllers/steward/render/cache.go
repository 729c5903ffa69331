package render

import (
	"cmp"
	"fmt"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/intstr"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	networkingv1ac "k8s.io/client-go/applyconfigurations/networking/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

const (
	// Password stands for a random password in the values of a Secret. It is replaced when the Secret is created.
	Password = "<password>"

	cacheImage = "docker.io/valkey/valkey:8.1"
	cachePort  = 6379
)

// CacheUses returns what the pod of the cache reads.
func CacheUses(app *v1alpha1.Application) []Use {
	if s := Cache(app); s.Managed {
		return []Use{{Ref: Ref{Secret, s.Secret}, Key: "password", NonEmpty: true, field: "cache"}}
	}
	return nil
}

// cache returns one Valkey pod without a volume, and what leads to it.
func (r *renderer) cache() []Child {
	s := Cache(r.app)
	if !s.Managed {
		return nil
	}
	spec := appsv1ac.DeploymentSpec().WithReplicas(1).WithStrategy(appsv1ac.DeploymentStrategy().WithType(appsv1.RecreateDeploymentStrategyType))
	if r.app.Spec.Suspended {
		spec.WithReplicas(0)
	}
	deployment := r.deployment(s.Name, spec, r.in.Cache, r.cachePod)
	deployment.Blocked = r.checkUses(CacheUses(r.app))
	if r.in.Keys[Ref{Secret, s.Secret}] == nil {
		deployment.Blocked = status.Waiting("", v1alpha1.ReasonProgressing, "the password of the cache is being created")
	}
	clients := networkingv1ac.NetworkPolicyIngressRule()
	for _, app := range append([]string{r.app.Name}, r.in.CacheClients...) {
		clients.WithFrom(networkingv1ac.NetworkPolicyPeer().WithPodSelector(metav1ac.LabelSelector().WithMatchLabels(selector(app))))
	}
	policy := networkingv1ac.NetworkPolicy(s.Name, r.app.Namespace).WithLabels(r.labelsOf(s.Name)).WithSpec(networkingv1ac.NetworkPolicySpec().
		WithPodSelector(metav1ac.LabelSelector().WithMatchLabels(selector(s.Name))).WithPolicyTypes("Ingress").WithIngress(clients))
	return []Child{
		r.cacheSecret(s.Name),
		deployment,
		{Ref: Ref{NetworkPolicy, s.Name}, Object: policy, Needs: []Ref{s.Ref}},
		r.serviceOf(s.Name, servicePort("redis", cachePort, intstr.FromString("redis"))),
	}
}

func (r *renderer) cacheSecret(name string) Child {
	host := name + "." + r.app.Namespace + ".svc"
	return Child{Ref: Ref{Secret, name}, Lifecycle: Once, Object: corev1ac.Secret(name, r.app.Namespace).WithLabels(r.labels()).
		WithOwnerReferences(apply.ControllerRef(r.app, v1alpha1.SchemeGroupVersion.WithKind("Application"))).
		WithStringData(map[string]string{
			"password": Password, "host": host, "port": strconv.Itoa(cachePort),
			"uri": fmt.Sprintf("redis://default:%s@%s:%d", Password, host, cachePort), // valkey-cli needs the user
		})}
}

func (r *renderer) cachePod(d defaults) *podTemplate {
	s, spec := Cache(r.app), r.app.Spec.Cache
	memory := resource.MustParse(sizes[spec.Size].memory)
	container := corev1ac.Container().WithName("cache").WithImage(cacheImage).
		WithArgs("valkey-server", "--save", "", "--requirepass", "$(PASSWORD)",
			"--maxmemory", fmt.Sprint(memory.Value()*3/4), "--maxmemory-policy", cmp.Or(spec.EvictionPolicy, "allkeys-lru")).
		WithEnv(fromSecret("PASSWORD", s.Secret, "password")).
		WithPorts(containerPort("redis", cachePort)).
		WithReadinessProbe(tcpProbe("redis")).
		WithResources(corev1ac.ResourceRequirements().
			WithRequests(corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("100m"), corev1.ResourceMemory: memory}).
			WithLimits(corev1.ResourceList{corev1.ResourceMemory: memory}))
	template := r.pod(s.Name, container, profileRestricted, d)
	template.Spec.SecurityContext.WithRunAsUser(999)
	return template
}
