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
	"git.ryuvia.com/niklas/terdut-operator/controllers/plural"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// A Deployment's selector is immutable, so the operator cannot adopt a Deployment in place. Instead, the user first
// adds the label that the operator's Deployment selects to the old pod template. The operator then deletes the old
// Deployment and orphans its ReplicaSets. The new Deployment finds the labeled ReplicaSet and replaces its pods in a
// normal rollout.
//
// The label on the pods and in the Service's selector also proves that a user who may modify these objects has agreed
// to the adoption. A ServiceAccount needs the adopt annotation as that proof, because the new pods gain its permissions.

// Argo CD and Flux use this annotation and this label to track the objects that they revert and prune.
const (
	annotationArgoCD = "argocd.argoproj.io/tracking-id"
	labelFlux        = "kustomize.toolkit.fluxcd.io/name"
)

// adoptee holds the objects that have the Application's name but do not belong to it yet. Each may be nil.
type adoptee struct {
	Deployment *appsv1.Deployment
	Service    *corev1.Service
	Account    *metav1.PartialObjectMetadata
	// Selectors lists the other objects that select pods by label. It is read only while the old Deployment exists.
	Selectors []podSelector
}

// cannotAdopt returns a problem if adopting the old objects now could interrupt the service. It returns nil if the
// adoption is safe.
func cannotAdopt(app *v1alpha1.Application, snap *live.Snapshot, old adoptee) *status.Error {
	if old.Deployment != nil {
		if obstacle := cmp.Or(otherManager(old.Deployment.ObjectMeta), deploymentObstacle(app, old.Deployment)); obstacle != "" {
			return notAdopted(kinds.Deployment.Named(app.Name), obstacle)
		}
	}
	if old.Service != nil {
		if obstacle := cmp.Or(otherManager(old.Service.ObjectMeta), serviceObstacle(app, old.Service)); obstacle != "" {
			return notAdopted(kinds.Service.Named(app.Name), obstacle)
		}
	}
	if old.Account != nil {
		if obstacle := cmp.Or(otherManager(old.Account.ObjectMeta), accountObstacle(app, old.Account)); obstacle != "" {
			return notAdopted(kinds.ServiceAccount.Named(app.Name), obstacle)
		}
	}
	if old.Deployment == nil || old.Deployment.DeletionTimestamp != nil {
		return nil
	}
	if obstacle := selectorObstacle(app, snap, old); obstacle != "" {
		return notAdopted(kinds.Deployment.Named(app.Name), obstacle)
	}
	// Wait for the rollout to finish. Otherwise old pods without the operator's label would be orphaned and never
	// replaced.
	if !pods.RolledOut(old.Deployment) {
		return spec.Progressing("the rollout of %s to finish before adopting it", kinds.Deployment.Named(app.Name))
	}
	return guard.CannotStart(app, snap, spec.WorkloadOf(app))
}

func notAdopted(ref kinds.Ref, obstacle string) *status.Error {
	return status.Conflict("", v1alpha1.ReasonNameConflict, "%s is not adopted, because %s", ref, obstacle)
}

// otherManager returns a message if a controller, Helm, Argo CD or Flux manages an object, and so would revert or
// delete it after the adoption. Otherwise it returns "".
func otherManager(metadata metav1.ObjectMeta) string {
	o := &metav1.PartialObjectMetadata{ObjectMeta: metadata}
	const release = "%s manages it. Stop managing the object with %[1]s without deleting it, and then remove %s"
	switch owner := metav1.GetControllerOf(o); {
	case owner != nil:
		return fmt.Sprintf("%s %s controls it. Choose another name for this Application", owner.Kind, owner.Name)
	case apply.HelmRelease(o) != "":
		return fmt.Sprintf(release, "Helm", "the meta.helm.sh/release-name annotation")
	case o.GetAnnotations()[annotationArgoCD] != "":
		return fmt.Sprintf(release, "Argo CD", "the "+annotationArgoCD+" annotation")
	case o.GetLabels()[labelFlux] != "":
		return fmt.Sprintf(release, "Flux", "the "+labelFlux+" label")
	}
	return ""
}

// deploymentObstacle explains why the operator's Deployment cannot take over the pods of the old Deployment. It returns
// "" if it can.
func deploymentObstacle(app *v1alpha1.Application, old *appsv1.Deployment) string {
	switch replicas := ptr.Deref(old.Spec.Replicas, 1); {
	case old.Spec.Template.Labels[v1alpha1.LabelApplication] != app.Name:
		return fmt.Sprintf("its pods lack the label %s=%s. Add this label to the Deployment's pod template",
			v1alpha1.LabelApplication, app.Name)
	case replicas > spec.Effective(app).Replicas:
		return fmt.Sprintf("it has %s, but the Application would keep only %d. Scale the Deployment down, or "+
			"raise spec.workload.replicas unless the Application is suspended or has a volume that is not shared",
			plural.Count(replicas, "pod", "pods"), spec.Effective(app).Replicas)
	}
	return ""
}

// accountObstacle returns a message if nobody has agreed to the adoption of the ServiceAccount. Otherwise it returns "".
func accountObstacle(app *v1alpha1.Application, account *metav1.PartialObjectMetadata) string {
	if spec.HasAdoptAnnotation(account) {
		return ""
	}
	return fmt.Sprintf("it lacks the annotation %s=true. Add this annotation to let the pods of Application %s run "+
		"with its permissions", v1alpha1.AnnotationAdopt, app.Name)
}

// serviceObstacle explains why the existing Service would not reach both the old and the new pods during the adoption.
// It returns "" if it would.
func serviceObstacle(app *v1alpha1.Application, old *corev1.Service) string {
	for _, port := range old.Spec.Ports {
		if obstacle := portObstacle(app, port); obstacle != "" {
			return fmt.Sprintf("its port %d %s", port.Port, obstacle)
		}
	}
	if !maps.Equal(old.Spec.Selector, spec.Selector(app.Name)) {
		return fmt.Sprintf("it would not select the new pods. Make %s=%s the Service's only selector",
			v1alpha1.LabelApplication, app.Name)
	}
	return ""
}

// portObstacle explains why a port of the existing Service would not reach both the old and the new pods. It returns ""
// if it would. The operator takes over a Service port if its number appears in the spec, and leaves any other port
// unchanged.
func portObstacle(app *v1alpha1.Application, port corev1.ServicePort) string {
	ours := app.Spec.Workload.AllPorts()
	target := slices.IndexFunc(ours, func(p v1alpha1.Port) bool {
		return port.TargetPort == intstr.FromString(p.Name) || port.TargetPort == intstr.FromInt32(p.ContainerPort)
	})
	same := slices.IndexFunc(ours, func(p v1alpha1.Port) bool {
		return p.ContainerPort == port.Port || p.ServicePort == port.Port
	})
	switch {
	case cmp.Or(port.Protocol, corev1.ProtocolTCP) != corev1.ProtocolTCP:
		return "is not TCP. Move that port to another Service"
	case target < 0:
		return fmt.Sprintf("targets port %s, which is not in the spec. Add it to spec.workload.ports, or set the "+
			"targetPort in the Service to the number of a port in the spec", port.TargetPort.String())
	case port.Name == "":
		return "has no name. Give the port a name in the Service"
	case same < 0 && spec.HasPort(ours, port.Name):
		return fmt.Sprintf("is named %q, and a different port in the spec has the same name. Set servicePort: %d "+
			"on that port, or rename the port in the spec", port.Name, port.Port)
	case same < 0:
		return ""
	case same != target:
		return "would forward to a different container port after the adoption. Remove this port number from " +
			"spec.workload.ports"
	// The servicePort gets the port's name, and renaming a Service port interrupts its traffic.
	case cmp.Or(ours[same].ServicePort, port.Port) != port.Port:
		return "would be renamed, because its port in the spec has a servicePort. Add the servicePort after the adoption"
	case port.Name != ours[same].Name:
		return fmt.Sprintf("is named %q, which differs from its name in the spec. Use the Service's port name in "+
			"spec.workload.ports", port.Name)
	}
	return ""
}

// hasNewPods reports whether the Application's own Deployment is rolled out, and all of its pods are available.
func hasNewPods(snap *live.Snapshot) bool {
	d := snap.Workload.Deployment
	return d != nil && pods.RolledOut(d) && d.Status.AvailableReplicas >= d.Status.Replicas
}

// isRequested reports whether the Application has a workload and requests an adoption with the adopt annotation.
func isRequested(app *v1alpha1.Application) bool {
	return app.Spec.Workload != nil && spec.HasAdoptAnnotation(app)
}

// workloadNeeds returns the objects that must exist and belong to the Application before the operator can create the
// workload's Deployment. It omits the ServiceAccount, which can be adopted.
func workloadNeeds(app *v1alpha1.Application, snap *live.Snapshot) []kinds.Ref {
	workload := process.Child(app, snap, spec.WorkloadOf(app), nil)
	isAccount := func(ref kinds.Ref) bool { return ref.Kind == kinds.ServiceAccount }
	return slices.DeleteFunc(slices.Concat(workload.Needs, workload.After), isAccount)
}
