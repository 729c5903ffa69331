package faults

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// These digests of a PostgreSQL image select how it fails. The first two fail the test Job. The others pass it, and
// then the instance crashes, stays unready, or cannot pull the image after all.
const (
	incompleteImage = "@incomplete"
	unpullableImage = "@unpullable"
	crashingImage   = "@crashes"
	slowImage       = "@slow"
	withdrawnImage  = "@withdrawn"
)

const imageCatalog = "ClusterImageCatalog site"

// hasCatalog reports whether the scenario uses an image catalog. Only then does the run include the staging controller
// and the pods of the databases.
func (r *run) hasCatalog() bool { return len(r.world.IDs("ClusterImageCatalog")) > 0 }

// runInstances simulates the pods of a Cluster, and corrects the given healthy status to match them. As in
// CloudNativePG, the status names a new image before any pod has it, and outdated pods are replaced one at a time, the
// primary last, and only while all pods are ready.
func (r *run) runInstances(o *unstructured.Unstructured, cluster *cnpg.Cluster, status *cnpg.Status) {
	if ref := cluster.Spec.ImageCatalogRef; ref != nil {
		status.Image = r.catalogImage(ref.Major)
	}
	reported, _, _ := unstructured.NestedString(o.Object, "status", "image")
	var ready []string
	var outdated []world.ID
	for serial := 1; serial <= cluster.Spec.Instances; serial++ {
		id := world.IDOf(o)
		id.Kind = "Pod"
		id.Name = fmt.Sprint(o.GetName(), "-", serial)
		if cluster.Hibernates() {
			r.world.Erase(id)
			continue
		}
		r.world.EnsureChildren(o, instancePod(o, id.Name, status.Image))
		pod := world.View[corev1.Pod](r.world, id)
		if pod.Status.ContainerStatuses[0].Ready {
			ready = append(ready, id.Name)
		}
		if pod.Annotations["cnpg.io/podSpec"] != podSpecWith(status.Image) {
			outdated = append(outdated, id)
		}
	}
	if cluster.Hibernates() {
		return
	}
	if len(outdated) > 0 && len(ready) == cluster.Spec.Instances && reported == status.Image {
		r.world.Erase(outdated[len(outdated)-1])
		ready = ready[:len(ready)-1]
	}
	status.ReadyInstances = len(ready)
	status.InstancesStatus = map[string][]string{"healthy": ready}
	if len(ready) < cluster.Spec.Instances {
		status.Phase = "Upgrading cluster"
		status.Conditions[0].Status = metav1.ConditionFalse
	}
}

func (r *run) catalogImage(major int) string {
	entries, _, _ := unstructured.NestedSlice(r.find(imageCatalog).Object, "spec", "images")
	for _, entry := range entries {
		if fields := entry.(map[string]any); fmt.Sprint(fields["major"]) == fmt.Sprint(major) {
			return fields["image"].(string)
		}
	}
	return ""
}

func podSpecWith(image string) string {
	return fmt.Sprintf(`{"containers": [{"name": "postgres", "image": %q}]}`, image)
}

// instancePod returns the pod of an instance. Its spec names a mirror, as if a webhook had rewritten the image.
func instancePod(cluster *unstructured.Unstructured, name, image string) *corev1.Pod {
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
		Namespace: cluster.GetNamespace(), Name: name,
		Labels:      map[string]string{"cnpg.io/cluster": cluster.GetName()},
		Annotations: map[string]string{"cnpg.io/podSpec": podSpecWith(image)},
	}}
	pod.Spec.Containers = []corev1.Container{{Name: "postgres", Image: "mirror/" + image}}
	container := corev1.ContainerStatus{Name: "postgres"}
	switch {
	case strings.HasSuffix(image, crashingImage):
		container.RestartCount = 2
	case strings.HasSuffix(image, withdrawnImage), strings.HasSuffix(image, unpullableImage):
		container.State.Waiting = &corev1.ContainerStateWaiting{Reason: "ImagePullBackOff"}
	case strings.HasSuffix(image, slowImage) && strings.HasPrefix(name, "shop"):
		container.State.Running = &corev1.ContainerStateRunning{}
	default:
		container.Ready = true
		pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
	}
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{container}
	return pod
}
