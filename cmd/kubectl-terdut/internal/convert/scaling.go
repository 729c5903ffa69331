package convert

import (
	"slices"

	autoscalingv1 "k8s.io/api/autoscaling/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/compare"
)

// defaultCPUTarget is the utilization that Kubernetes maintains for an autoscaler without metrics.
const defaultCPUTarget = 80

// scaling translates the number of pods, and notes what to do with each object that scales or releases the workload.
func (d *draft) scaling() error {
	w := d.original
	d.load.Replicas = new(w.Replicas())
	for _, o := range d.referrers(w.Kind, w.Name) {
		kind := o.GetKind()
		if len(o.GetOwnerReferences()) > 0 {
			// Its owner, such as a ScaledObject, has a note of its own.
			continue
		}
		// An autoscaler is inactive while its Deployment has no pods.
		if kind == "HorizontalPodAutoscaler" && w.Deployment != nil && w.Replicas() > 0 && d.spec.Scaling == nil {
			if err := d.autoscaler(o); err != nil {
				return err
			}
			if d.spec.Scaling != nil {
				continue
			}
		}
		switch {
		case kind == "Rollout" || kind == "Canary":
			d.Lose("The canary and blue-green steps of %s have no equivalent in the Application.", nameOf(o))
		case w.CronJob != nil:
			d.Require("Point %s at CronJob %s-%s.", nameOf(o), d.name, jobName)
		case w.Name != d.name || w.Deployment == nil:
			d.Require("Keep %s, and point it at Deployment %s.", nameOf(o), d.name)
		default:
			d.Change("%s stays yours, and keeps working with the Application's Deployment.", nameOf(o))
		}
	}
	return nil
}

func isAutoscaler(o *unstructured.Unstructured) bool {
	return slices.Contains([]string{"HorizontalPodAutoscaler", "ScaledObject", "HTTPScaledObject"}, o.GetKind())
}

// autoscaler translates a HorizontalPodAutoscaler, if it only maintains a utilization of CPU or memory.
func (d *draft) autoscaler(o *unstructured.Unstructured) error {
	wanted, isKnown, err := autoscalerSpec(o)
	if err != nil || !isKnown || ptr.Deref(wanted.MinReplicas, 1) == 0 {
		return err
	}
	scaling := &steward.Scaling{MinReplicas: ptr.Deref(wanted.MinReplicas, 1), MaxReplicas: wanted.MaxReplicas}
	for _, metric := range wanted.Metrics {
		if metric.Resource == nil || metric.Resource.Target.AverageUtilization == nil {
			return nil
		}
		scaling.Metrics = append(scaling.Metrics,
			steward.ScalingMetric{Type: string(metric.Resource.Name), Target: *metric.Resource.Target.AverageUtilization})
	}
	if len(scaling.Metrics) == 0 {
		scaling.Metrics = []steward.ScalingMetric{{Type: string(corev1.ResourceCPU), Target: defaultCPUTarget}}
	}
	d.spec.Scaling = scaling
	if d.original.Deployment.Replicas == nil {
		d.load.Replicas = &scaling.MinReplicas
	}
	d.replace(o)
	d.Require("Delete %s. The operator creates its own.", nameOf(o))
	if wanted.Behavior != nil {
		d.Change("The autoscaler adds and removes pods at Kubernetes' default pace, instead of following its behavior field.")
	}
	return nil
}

// autoscalerSpec decodes an autoscaler of any version. isKnown is false if the result lacks some of its settings.
func autoscalerSpec(o *unstructured.Unstructured) (_ autoscalingv2.HorizontalPodAutoscalerSpec, isKnown bool, _ error) {
	hpa := &autoscalingv2.HorizontalPodAutoscaler{}
	if o.GetAPIVersion() != "autoscaling/v1" {
		unknown, err := compare.Decode(o, hpa)
		return hpa.Spec, len(unknown) == 0, err
	}
	old := &autoscalingv1.HorizontalPodAutoscaler{}
	unknown, err := compare.Decode(o, old)
	hpa.Spec.MinReplicas, hpa.Spec.MaxReplicas = old.Spec.MinReplicas, old.Spec.MaxReplicas
	if target := old.Spec.TargetCPUUtilizationPercentage; target != nil {
		cpu := &autoscalingv2.ResourceMetricSource{Name: corev1.ResourceCPU}
		cpu.Target.AverageUtilization = target
		hpa.Spec.Metrics = []autoscalingv2.MetricSpec{{Resource: cpu}}
	}
	// This version stores its other settings in annotations.
	const prefix = "autoscaling.alpha.kubernetes.io/"
	hasMore := old.Annotations[prefix+"metrics"] != "" || old.Annotations[prefix+"behavior"] != ""
	return hpa.Spec, len(unknown) == 0 && !hasMore, err
}
