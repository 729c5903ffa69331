package render

import (
	"fmt"
	"maps"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// placementWarnings returns a warning if the volume keeps a process from the pods or the nodes that its spec suggests.
func placementWarnings(app *v1alpha1.Application, p spec.Process) (warnings []string) {
	if !spec.IsPinned(&app.Spec) {
		return nil
	}
	const wayOut = "keep the files in a bucket, or in a new volume that is shared"
	most := ptr.Deref(p.Workload.Replicas, 1)
	if p.Scaling != nil {
		most = p.Scaling.MaxReplicas
	}
	switch {
	case p.IsWorkload() && app.Spec.Tier == v1alpha1.TierCritical && p.Workload.Replicas == nil:
		warnings = append(warnings, "spec.volume leaves tier critical with one pod, which is down while it is replaced or its node is: "+
			wayOut+". To accept that, set spec.workload.replicas to 1")
	case p.Kind == kinds.Deployment && !p.IsWorkload() && most > fewPods:
		warnings = append(warnings, fmt.Sprintf("all of the up to %d pods of spec.%s must fit on the node of spec.volume: %s",
			most, p.Field, wayOut))
	}
	if !maps.Equal(p.Workload.NodeSelector, app.Spec.Workload.NodeSelector) {
		warnings = append(warnings, fmt.Sprintf("spec.%s.nodeSelector is not that of the workload, but both must run on the node of "+
			"spec.volume: move it to the workload, or %s", p.Field, wayOut))
	}
	return warnings
}

// fewPods is the number of pods of a worker that may share the node of the volume without a warning.
const fewPods = 2
