package adoption

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// A selector cannot change, so a Deployment is adopted by deleting it without its ReplicaSet. The user has given the
// ReplicaSet the label that our Deployment selects, which finds it and replaces its pods as in any rollout. The label
// on the pods and in the selector of the Service is also the consent of somebody who may change these objects.

// Marks by which Argo CD and Flux find what they revert and prune.
const (
	annotationArgoCD = "argocd.argoproj.io/tracking-id"
	labelFlux        = "kustomize.toolkit.fluxcd.io/name"
)

// adoptee has the Deployment and the Service of another owner that have the name of the Application. Each may be nil.
type adoptee struct {
	Deployment *appsv1.Deployment
	Service    *corev1.Service
}

// cannotAdopt returns why an adoption could interrupt the service, or nil.
func cannotAdopt(app *v1alpha1.Application, snap *live.Snapshot, old adoptee) *status.Error {
	if old.Deployment != nil {
		if obstacle := cmp.Or(otherManager(old.Deployment.ObjectMeta), deploymentObstacle(app, old.Deployment)); obstacle != "" {
			return notAdopted(kinds.Deployment.Named(app.Name), obstacle)
		}
	}
	if old.Service != nil {
		if obstacle := cmp.Or(otherManager(old.Service.ObjectMeta), serviceObstacle(app, old)); obstacle != "" {
			return notAdopted(kinds.Service.Named(app.Name), obstacle)
		}
	}
	switch {
	case old.Deployment == nil, old.Deployment.DeletionTimestamp != nil:
		return nil
	case !pods.RolledOut(old.Deployment): // else pods without the label would stay for good
		return spec.Progressing("the rollout of %s to end, before it is adopted", kinds.Deployment.Named(app.Name))
	}
	return guard.CannotStart(app, snap, spec.WorkloadOf(app))
}

func notAdopted(ref kinds.Ref, obstacle string) *status.Error {
	return status.Conflict("", v1alpha1.ReasonNameConflict, "%s is not adopted, because %s", ref, obstacle)
}

// otherManager says who would fight for an object or delete it, or returns "".
func otherManager(metadata metav1.ObjectMeta) string {
	o := &metav1.PartialObjectMetadata{ObjectMeta: metadata}
	const release = "%s manages it: release it there, and then remove %s"
	switch owner := metav1.GetControllerOf(o); {
	case owner != nil:
		return fmt.Sprintf("%s %s controls it: choose another name for this Application", owner.Kind, owner.Name)
	case apply.HelmRelease(o) != "":
		return fmt.Sprintf(release, "Helm", "the annotation meta.helm.sh/release-name")
	case o.GetAnnotations()[annotationArgoCD] != "":
		return fmt.Sprintf(release, "Argo CD", "the annotation "+annotationArgoCD)
	case o.GetLabels()[labelFlux] != "":
		return fmt.Sprintf(release, "Flux", "the label "+labelFlux)
	}
	return ""
}

// deploymentObstacle says why our Deployment cannot take over the old pods, or returns "".
func deploymentObstacle(app *v1alpha1.Application, old *appsv1.Deployment) string {
	switch replicas := ptr.Deref(old.Spec.Replicas, 1); {
	case old.Spec.Template.Labels[v1alpha1.LabelApplication] != app.Name:
		return fmt.Sprintf("its pods lack the label %s=%s: add it to its pod template", v1alpha1.LabelApplication, app.Name)
	case replicas > spec.Effective(app).Replicas:
		return fmt.Sprintf("it has %s and would keep %d: raise spec.workload.replicas, or scale it down",
			status.Count(replicas, "pod", "pods"), spec.Effective(app).Replicas)
	}
	return ""
}

// serviceObstacle says why the Service would not reach both old and new pods, or returns "".
func serviceObstacle(app *v1alpha1.Application, old adoptee) string {
	for _, port := range old.Service.Spec.Ports {
		if obstacle := portObstacle(app, port, old.Deployment); obstacle != "" {
			return fmt.Sprintf("its port %d %s", port.Port, obstacle)
		}
	}
	if !maps.Equal(old.Service.Spec.Selector, spec.Selector(app.Name)) {
		return fmt.Sprintf("it does not select the new pods: make %s=%s its only selector", v1alpha1.LabelApplication, app.Name)
	}
	return ""
}

// portObstacle says why a port of the Service would not reach both old and new pods, or returns "". A port with a number
// of the spec becomes ours. Any other stays as it is, beside ours.
func portObstacle(app *v1alpha1.Application, port corev1.ServicePort, old *appsv1.Deployment) string {
	ours := app.Spec.Workload.AllPorts()
	target := slices.IndexFunc(ours, func(p v1alpha1.Port) bool {
		return port.TargetPort == intstr.FromString(p.Name) || port.TargetPort == intstr.FromInt32(p.ContainerPort)
	})
	same := slices.IndexFunc(ours, func(p v1alpha1.Port) bool { return p.ContainerPort == port.Port })
	switch {
	case cmp.Or(port.Protocol, corev1.ProtocolTCP) != corev1.ProtocolTCP:
		return "is not TCP: move it to another Service"
	case target < 0:
		return fmt.Sprintf("targets %s: add that to spec.workload.ports", port.TargetPort.String())
	case port.Name == "":
		return "has no name: give it one"
	case same < 0 && spec.HasPort(ours, port.Name):
		return fmt.Sprintf("has the name %q, as another port of the spec does: "+
			"let it target a number, and rename the port in the spec", port.Name)
	case same < 0:
		return ""
	case same != target:
		return "would reach another port of the pods: remove this number from spec.workload.ports"
	case port.Name != ours[same].Name:
		return fmt.Sprintf("has the name %q: use that in spec.workload.ports", port.Name)
	case old != nil && !hasContainerPort(old, port.Name):
		return fmt.Sprintf("would target the name %q, which the old pods lack: name that port in their template", port.Name)
	}
	return ""
}

func hasContainerPort(d *appsv1.Deployment, name string) bool {
	return slices.ContainsFunc(d.Spec.Template.Spec.Containers, func(c corev1.Container) bool {
		return slices.ContainsFunc(c.Ports, func(p corev1.ContainerPort) bool { return p.Name == name })
	})
}

// isRequested reports whether the annotation adopt is in force.
func isRequested(app *v1alpha1.Application) bool {
	return app.Spec.Workload != nil && app.Annotations[v1alpha1.AnnotationAdopt] == "true"
}

// workloadNeeds returns the children without which the workload gets no Deployment.
func workloadNeeds(app *v1alpha1.Application, snap *live.Snapshot) []kinds.Ref {
	workload := process.Child(app, snap, spec.WorkloadOf(app), nil)
	return slices.Concat(workload.Needs, workload.After)
}
