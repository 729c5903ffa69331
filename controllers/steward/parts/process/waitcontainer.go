package process

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	batchv1ac "k8s.io/client-go/applyconfigurations/batch/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Some network plugins admit a new pod only a moment after its program has started. A Deployment's pod restarts if its
// first connection fails, but a migration or a job has only one attempt.

// longestWait is how long such a pod waits to be admitted. It then starts all the same: it may not need what is down.
const longestWait = 30 * time.Second

// A one-off command has one attempt, as a job has, and needs the same init container. The plugin creates its pod with
// the rights of a team, and so can read neither the settings of the site nor Apps. It finds both on the ConfigMap of
// the Application.
const (
	annotationWaitImage = v1alpha1.Domain + "/wait-image"
	annotationSandbox   = v1alpha1.Domain + "/sandbox"
)

// waitMemory is the lowest limit with which the operator's program starts.
var waitMemory = resource.MustParse("64Mi")

// WithWaitContainer gives a Job an init container that ends when the services behind NetworkPolicies accept its
// connections. That depends on the site and on spec.network, so it is no part of a revision, and is set anew for an
// earlier one.
func WithWaitContainer(
	app *v1alpha1.Application, snap *live.Snapshot,
	choice *rollout.Choice, running []spec.Process, p spec.Process, job *batchv1ac.JobSpecApplyConfiguration,
) *batchv1ac.JobSpecApplyConfiguration {
	pod := job.Template.Spec
	pod.InitContainers = slices.DeleteFunc(pod.InitContainers, func(c corev1ac.ContainerApplyConfiguration) bool {
		return ptr.Deref(c.Name, "") == spec.WaitContainer
	})
	if snap.Site.WaitImage == "" {
		return job
	}
	addresses := guardedAddresses(app, running[0], p, snap.Providers, snap.Network.Sandbox)
	if len(addresses) == 0 || !snap.Isolates(app) && omitsWaitContainer(app, snap, choice, running) {
		return job
	}
	timeout := longestWait
	if deadline := job.ActiveDeadlineSeconds; deadline != nil {
		timeout = min(timeout, time.Duration(*deadline)*time.Second/4)
	}
	wait := waitInitContainer(snap.Site.WaitImage, addresses, timeout, pod.Containers[0].Resources)
	pod.InitContainers = slices.Insert(pod.InitContainers, 0, *wait) // a sidecar may connect to these services too
	return job
}

// waitInitContainer returns the init container that waits for the addresses. main are the resources of the main
// container.
func waitInitContainer(
	image string, addresses []string, timeout time.Duration, main *corev1ac.ResourceRequirementsApplyConfiguration,
) *corev1ac.ContainerApplyConfiguration {
	return corev1ac.Container().
		WithName(spec.WaitContainer).
		WithImage(image).
		WithArgs("wait", "--timeout="+timeout.String()).
		WithArgs(addresses...).
		WithResources(waitResources(main)).
		WithSecurityContext(corev1ac.SecurityContext().
			WithAllowPrivilegeEscalation(false).
			WithReadOnlyRootFilesystem(true).
			WithCapabilities(corev1ac.Capabilities().WithDrop("ALL")))
}

// omitsWaitContainer reports whether the workload still has the pods of an earlier release. Its jobs then stay as they
// are too.
func omitsWaitContainer(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process,
) bool {
	workload := running[0]
	if workload.Earlier != nil && choice.RollbackTo != 0 {
		return !defaults.Of(workload.Earlier.Template().Annotations).WaitsForPolicies()
	}
	template, _ := WantedTemplate(app, snap, workload)
	return !defaults.Of(template.Annotations).WaitsForPolicies()
}

// waitResources returns the resources of the main container. With them, the pod costs no more, and passes the same quotas.
func waitResources(main *corev1ac.ResourceRequirementsApplyConfiguration) *corev1ac.ResourceRequirementsApplyConfiguration {
	resources := apply.As[corev1ac.ResourceRequirementsApplyConfiguration](main)
	if limit, found := ptr.Deref(resources.Limits, nil)[corev1.ResourceMemory]; found && limit.Cmp(waitMemory) < 0 {
		(*resources.Limits)[corev1.ResourceMemory] = waitMemory
	}
	return resources
}

// guardedAddresses returns the addresses behind a NetworkPolicy that a process has credentials for. A job without any may
// still call the workload.
func guardedAddresses(
	app *v1alpha1.Application, workload, p spec.Process, providers []*v1alpha1.Application, inSandbox bool,
) (addresses []string) {
	address := func(service string, port int32) string {
		return fmt.Sprintf("%s.%s.svc:%d", service, app.Namespace, port)
	}
	isGuarded := func(a *v1alpha1.Application) bool { return a.Spec.Network != nil || inSandbox }
	secrets := p.Secrets()
	for _, provider := range append([]*v1alpha1.Application{app}, providers...) {
		for _, service := range spec.DataServices(provider) {
			switch {
			case !service.Managed, !secrets.Has(service.Secret):
			case service.Condition == v1alpha1.ConditionCacheReady:
				addresses = append(addresses, address(service.Host(), spec.CachePort))
			case !isGuarded(provider):
			case service.Kind == kinds.Cluster:
				addresses = append(addresses, address(service.Host(), spec.PostgresPort))
			default:
				addresses = append(addresses, address(service.Host(), spec.AMQPPort))
			}
		}
	}
	ports := spec.PortsOf(workload)
	if len(addresses) == 0 && p.Kind == kinds.CronJob && isGuarded(app) && len(ports) > 0 {
		return []string{address(app.Name, ports[0].ContainerPort)}
	}
	return addresses
}

// commandAnnotations returns the annotations for [CommandWait], or nil if a command cannot have anything to wait for.
func commandAnnotations(app *v1alpha1.Application, snap *live.Snapshot) map[string]string {
	isManaged := func(service spec.DataService) bool { return service.Managed }
	if snap.Site.WaitImage == "" || !slices.ContainsFunc(spec.DataServices(app), isManaged) {
		return nil
	}
	annotations := map[string]string{annotationWaitImage: snap.Site.WaitImage}
	if snap.Network.Sandbox {
		annotations[annotationSandbox] = "true"
	}
	return annotations
}

// CommandWait returns the init container with which a one-off command waits until the NetworkPolicies of its
// Application admit it, if it has to wait. shared is the ConfigMap with the name of the Application, and resources are
// the command's requests and limits.
func CommandWait(
	app *v1alpha1.Application, shared *corev1.ConfigMap, resources corev1.ResourceRequirements,
) []corev1.Container {
	image := shared.Annotations[annotationWaitImage]
	if image == "" || app.Spec.Workload == nil {
		return nil
	}
	workload := spec.WorkloadOf(app)
	inSandbox := shared.Annotations[annotationSandbox] == "true"
	addresses := guardedAddresses(app, workload, workload, nil, inSandbox)
	if len(addresses) == 0 {
		return nil
	}
	main := apply.As[corev1ac.ResourceRequirementsApplyConfiguration](resources)
	container := waitInitContainer(image, addresses, longestWait, main)
	return []corev1.Container{*apply.As[corev1.Container](container)}
}
