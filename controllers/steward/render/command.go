package render

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// A one-off command has one attempt, as a job has, and needs the same init container. The plugin creates its pod with the
// rights of a team, and so can read neither the settings of the site nor Apps. It finds both on the ConfigMap of the Application.
const (
	annotationWaitImage = v1alpha1.Domain + "/wait-image"
	annotationSandbox   = v1alpha1.Domain + "/sandbox"
)

// commandRecord returns the annotations for [CommandWait], or nil if a command cannot have anything to wait for.
func commandRecord(app *v1alpha1.Application, snap *live.Snapshot) map[string]string {
	if snap.Site.WaitImage == "" || !slices.ContainsFunc(spec.DataServices(app), func(s spec.DataService) bool { return s.Managed }) {
		return nil
	}
	record := map[string]string{annotationWaitImage: snap.Site.WaitImage}
	if snap.Network.Sandbox {
		record[annotationSandbox] = "true"
	}
	return record
}

// CommandWait returns the init container with which a one-off command waits until the NetworkPolicies of its Application
// admit it, if it needs one. shared is the ConfigMap with the name of the Application, and resources are those of the command.
func CommandWait(app *v1alpha1.Application, shared *corev1.ConfigMap, resources corev1.ResourceRequirements) []corev1.Container {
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
	container := waitInitContainer(image, addresses, longestWait, apply.As[corev1ac.ResourceRequirementsApplyConfiguration](resources))
	return []corev1.Container{*apply.As[corev1.Container](container)}
}
