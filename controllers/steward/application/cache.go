package application

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	networkingv1ac "k8s.io/client-go/applyconfigurations/networking/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

const (
	cacheImage = "docker.io/valkey/valkey:8.1"
	cachePort  = 6379
)

// cache keeps one Valkey pod. It has no volume: a cache may be empty after a restart.
func (p *pass) cache(ctx context.Context) {
	c := p.app.Spec.Cache
	if c == nil || c.SecretRef != nil {
		p.drop(v1alpha1.ConditionCacheReady)
		return
	}
	if err := errors.Join(p.createPassword(ctx), p.apply(ctx, v1alpha1.ConditionCacheReady, p.cacheObjects()...)); err != nil {
		p.Add(err)
		return
	}
	p.observePods(ctx, v1alpha1.CacheName(p.app.Name), v1alpha1.ConditionCacheReady)
}

// createPassword makes the Secret with password and addresses once.
func (p *pass) createPassword(ctx context.Context) error {
	name := client.ObjectKey{Namespace: p.app.Namespace, Name: v1alpha1.CacheName(p.app.Name)}
	err := p.Client.Get(ctx, name, &corev1.Secret{})
	if !apierrors.IsNotFound(err) {
		return err
	}
	host, password := name.Name+"."+name.Namespace+".svc", rand.Text()
	secret := corev1ac.Secret(name.Name, name.Namespace).WithLabels(p.labels()).
		WithOwnerReferences(apply.ControllerRef(p.app, v1alpha1.SchemeGroupVersion.WithKind("Application"))).
		WithData(map[string][]byte{
			"password": []byte(password), "host": []byte(host), "port": fmt.Append(nil, cachePort), "uri": fmt.Appendf(nil, "redis://:%s@%s:%d", password, host, cachePort),
		})
	if err = p.Applier.CreateSecret(ctx, secret); err != nil {
		return status.Refused(err, v1alpha1.ConditionCacheReady, "the Secret of the cache")
	}
	return nil
}

func (p *pass) cacheObjects() []runtime.ApplyConfiguration {
	name, namespace, labels := v1alpha1.CacheName(p.app.Name), p.app.Namespace, p.labels()
	labels[v1alpha1.LabelApplication] = name // the selector of the application must not find the cache
	pods := map[string]string{v1alpha1.LabelApplication: name}
	replicas := int32(1)
	if p.app.Spec.Suspended {
		replicas = 0
	}
	memory := resource.MustParse(sizes[p.app.Spec.Cache.Size][1])
	container := corev1ac.Container().WithName("cache").WithImage(cacheImage).
		WithArgs("valkey-server", "--save", "", "--requirepass", "$(PASSWORD)", "--maxmemory", fmt.Sprint(memory.Value()*3/4), "--maxmemory-policy", "allkeys-lru").
		WithEnv(corev1ac.EnvVar().WithName("PASSWORD").WithValueFrom(corev1ac.EnvVarSource().
			WithSecretKeyRef(corev1ac.SecretKeySelector().WithName(name).WithKey("password")))).
		WithPorts(corev1ac.ContainerPort().WithName("redis").WithContainerPort(cachePort).WithProtocol(corev1.ProtocolTCP)).
		WithReadinessProbe(corev1ac.Probe().WithPeriodSeconds(5).WithTCPSocket(corev1ac.TCPSocketAction().WithPort(intstr.FromString("redis")))).
		WithResources(corev1ac.ResourceRequirements().
			WithRequests(corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("100m"), corev1.ResourceMemory: memory}).
			WithLimits(corev1.ResourceList{corev1.ResourceMemory: memory})).
		WithSecurityContext(corev1ac.SecurityContext().WithAllowPrivilegeEscalation(false).WithCapabilities(corev1ac.Capabilities().WithDrop("ALL")))
	pod := corev1ac.PodSpec().WithAutomountServiceAccountToken(false).WithEnableServiceLinks(false).WithContainers(container).
		WithSecurityContext(corev1ac.PodSecurityContext().WithRunAsNonRoot(true).WithRunAsUser(999).
			WithSeccompProfile(corev1ac.SeccompProfile().WithType(corev1.SeccompProfileTypeRuntimeDefault)))
	return []runtime.ApplyConfiguration{
		appsv1ac.Deployment(name, namespace).WithLabels(labels).WithSpec(appsv1ac.DeploymentSpec().
			WithReplicas(replicas).WithStrategy(appsv1ac.DeploymentStrategy().WithType(appsv1.RecreateDeploymentStrategyType)).
			WithSelector(metav1ac.LabelSelector().WithMatchLabels(pods)).
			WithTemplate(corev1ac.PodTemplateSpec().WithLabels(podLabels(labels)).WithSpec(pod))),
		corev1ac.Service(name, namespace).WithLabels(labels).WithSpec(corev1ac.ServiceSpec().WithSelector(pods).
			WithPorts(corev1ac.ServicePort().WithName("redis").WithPort(cachePort).WithTargetPort(intstr.FromString("redis")))),
		networkingv1ac.NetworkPolicy(name, namespace).WithLabels(labels).WithSpec(networkingv1ac.NetworkPolicySpec().
			WithPodSelector(metav1ac.LabelSelector().WithMatchLabels(pods)).WithPolicyTypes("Ingress").
			WithIngress(networkingv1ac.NetworkPolicyIngressRule().WithFrom(networkingv1ac.NetworkPolicyPeer().
				WithPodSelector(metav1ac.LabelSelector().WithMatchLabels(selector(p.app.Name)))))),
	}
}
