package faults

import (
	"context"
	"strings"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	tend "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/rabbitmq"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// others does what everybody else does next in the cluster, and reports whether anything changed: the controllers of
// Kubernetes, the operators of databases and queues, a Gateway, and Argo CD. They act only on objects, never on the time.
func (r *run) others() bool {
	before := r.world.Revision
	if before == r.othersDone {
		return false
	}
	r.world.Step()
	for _, o := range r.world.Objects() {
		switch o.GetKind() {
		case "Deployment":
			if o.GetAnnotations()[fromGit] != "" && podsOf(o) == 0 && !r.paused(o.GetNamespace()) {
				r.set(o, int64(3), "spec", "replicas")
			}
			r.runDeployment(r.world.Object(world.IDOf(o)))
		case "HorizontalPodAutoscaler": // it wants one pod more than the least number, and is off where there are none
			hpa := as[autoscalingv2.HorizontalPodAutoscaler](o)
			if target := r.find("Deployment " + o.GetNamespace() + "/" + hpa.Spec.ScaleTargetRef.Name); target != nil && podsOf(target) > 0 {
				r.set(target, int64(*hpa.Spec.MinReplicas)+1, "spec", "replicas")
				if now := r.world.Object(world.IDOf(target)); now.GetGeneration() > target.GetGeneration() {
					r.autoscaled[now.GetUID()] = now.GetGeneration()
				}
			}
		case "ResourceQuota":
			hard, _, _ := unstructured.NestedMap(o.Object, "spec", "hard")
			r.set(o, hard, "status", "hard")
		case "Namespace":
			if strings.HasPrefix(o.GetName(), tend.NamespaceName("")) && o.GetDeletionTimestamp() == nil && r.find("ServiceAccount "+o.GetName()+"/default") == nil {
				must(r.user.Create(context.Background(), &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: o.GetName(), Name: "default"}}))
			}
		case "HTTPRoute":
			r.set(o, []any{map[string]any{
				"parentRef": map[string]any{"name": "public"}, "controllerName": "example.com/gateways", "conditions": areTrue(o, "Accepted", "ResolvedRefs"),
			}}, "status", "parents")
		case "Ingress": // only one class has a controller
			if class, _, _ := unstructured.NestedString(o.Object, "spec", "ingressClassName"); class == "traefik" {
				r.set(o, []any{map[string]any{"ip": "192.0.2.1"}}, "status", "loadBalancer", "ingress")
			}
		case "Cluster":
			r.runCluster(o)
		case "Database":
			r.world.SetTypedStatus(world.IDOf(o), cnpg.Applied(o))
		case "Backup":
			r.runBackup(o)
		case "Job":
			r.runJob(o)
		case "PersistentVolumeClaim":
			r.set(o, "Bound", "status", "phase")
		case "RedisFailover":
			r.runFailover(o)
		case "RabbitmqCluster": // its operator has a finalizer
			if o.GetDeletionTimestamp() != nil {
				r.set(o, nil, "metadata", "finalizers")
				continue
			}
			r.set(o, []any{"deletion.finalizers.rabbitmqclusters.rabbitmq.com"}, "metadata", "finalizers")
			r.world.EnsureChildren(o, rabbitmq.Secret(o))
			if conditionOf(o, "AllReplicasReady") == "" {
				r.set(o, areTrue(o, "AllReplicasReady"), "status", "conditions")
			}
		}
	}
	if r.world.Revision == before {
		r.othersDone = before
	}
	return r.world.Revision != before
}

// set sets a field of an object, unless it has that value or the object is gone.
func (r *run) set(o *unstructured.Unstructured, value any, path ...string) {
	live := r.world.Object(world.IDOf(o))
	if live == nil {
		return
	}
	if now, _, _ := unstructured.NestedFieldNoCopy(live.Object, path...); world.Equal(now, value) {
		return
	}
	live = live.DeepCopy()
	must(unstructured.SetNestedField(live.Object, value, path...))
	if path[0] == "status" {
		must(r.user.Status().Update(context.Background(), live))
	} else {
		must(r.user.Update(context.Background(), live))
	}
}

// areTrue returns conditions.
func areTrue(o *unstructured.Unstructured, types ...string) (out []any) {
	for _, t := range types {
		out = append(out, map[string]any{
			"type": t, "status": "True", "reason": t, "message": "", "observedGeneration": o.GetGeneration(), "lastTransitionTime": "2000-01-01T00:00:00Z",
		})
	}
	return out
}

// fromGit is an annotation of what Argo CD deploys. In Git, each Deployment has three pods.
const fromGit = "argocd.argoproj.io/tracking-id"

// paused reports whether Argo CD holds back all syncs into a sandbox.
func (r *run) paused(namespace string) bool {
	project := r.find("AppProject platform/" + namespace)
	if project == nil {
		return false
	}
	windows, _, _ := unstructured.NestedSlice(project.Object, "spec", "syncWindows")
	return len(windows) > 0
}

// podsOf returns the number of pods that something runs, and 1 or 0 for what only runs or does not.
func podsOf(o *unstructured.Unstructured) int64 {
	if replicas, found, _ := unstructured.NestedInt64(o.Object, "spec", "replicas"); found {
		return replicas
	}
	suspend, _, _ := unstructured.NestedBool(o.Object, "spec", "suspend")
	suspended, _, _ := unstructured.NestedBool(o.Object, "spec", "suspended")
	if suspend || suspended {
		return 0
	}
	return 1
}
