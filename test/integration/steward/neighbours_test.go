//go:build integration

package steward_test

import (
	"errors"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	ctrl "sigs.k8s.io/controller-runtime"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/neighbours"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/workload"
)

const (
	// unknownImage is an image that no registry has.
	unknownImage = "example.com/shop:" + workload.Unpullable
	// unknownVersion is a version of PostgreSQL whose image no registry has.
	unknownVersion = "81"
	// A Job with slowImage runs until the test ends its pod. Others succeed at once.
	slowImage = "example.com/shop:" + workload.Hangs
	// A pod with hugeImage fits on no node.
	hugeImage = "example.com/shop:" + workload.Huge
	// playedByTest is the annotation of pods whose status a test writes.
	playedByTest = "test/played"
)

// broken are the namespaces in which databases do not start.
var broken sync.Map

func addNeighbours(mgr ctrl.Manager) error {
	return errors.Join(
		neighbours.Pods(mgr, startPod), neighbours.Storage(mgr), neighbours.CloudNativePG(mgr, startDatabase), neighbours.RabbitMQ(mgr))
}

func startPod(pod *corev1.Pod) bool {
	workload.SimulateFlaw(pod)
	if strings.Contains(pod.Spec.Containers[0].Image, ":"+unknownVersion) {
		pod.Status = workload.PodStatus(&pod.Spec, time.Now(), workload.Waiting("ErrImagePull", ""))
	}
	return pod.Annotations[playedByTest] == ""
}

func startDatabase(cluster *cnpg.Cluster, _ *cnpg.Status) bool {
	_, isBroken := broken.Load(cluster.Namespace)
	return !isBroken
}

// frozenCluster returns the Cluster, which CloudNativePG leaves alone from now on, so that the test can write its status.
func (w *world) frozenCluster() *unstructured.Unstructured {
	cluster := w.object(cnpg.APIVersion, "Cluster", "shop-db")
	w.Annotate(cluster, cnpg.AnnotationLoop, "disabled")
	return cluster
}
