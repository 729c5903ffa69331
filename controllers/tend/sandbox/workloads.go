package sandbox

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	stewardv1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
)

// ApplicationKind is the kind of module steward.
var ApplicationKind = schema.GroupVersionKind{Group: "platform.steward.sh", Version: "v1alpha1", Kind: "Application"}

// JobKind is the kind of Jobs.
var JobKind = batchv1.SchemeGroupVersion.WithKind("Job")

// Workload is a kind that runs pods, with the field of its spec that stops it.
type Workload struct {
	Kind    schema.GroupVersionKind
	Field   string
	stopped any
}

// Workloads are the kinds that a suspension stops.
var Workloads = []Workload{
	// The first one stops all of its parts.
	{ApplicationKind, "suspended", true},
	{schema.GroupVersionKind{Group: "apps", Version: "v1", Kind: "Deployment"}, "replicas", int64(0)},
	{StatefulSetKind, "replicas", int64(0)},
	{schema.GroupVersionKind{Group: "batch", Version: "v1", Kind: "CronJob"}, "suspend", true},
	{JobKind, "suspend", true}, // deleting its pods would count as a failure
}

// Stop stops a workload, and notes how many pods it had. If its owner scales it up again, the new number is noted.
func (w *Workload) Stop(o *unstructured.Unstructured) {
	if !w.CanStop(o) || w.isStopped(o) {
		return
	}
	replicas, _, _ := unstructured.NestedInt64(o.Object, "spec", "replicas") // 0 for what has none
	_ = unstructured.SetNestedField(o.Object, fmt.Sprint(replicas), "metadata", "annotations", v1alpha1.AnnotationStopped)
	_ = unstructured.SetNestedField(o.Object, w.stopped, "spec", w.Field) // the API server has checked the types
}

// Start starts a workload that was stopped. One that runs already was started by Git or by a
// person, and stays as it is. So does a workload whose owner has applied it as stopped.
func (w *Workload) Start(o *unstructured.Unstructured) {
	replicas, err := strconv.ParseInt(o.GetAnnotations()[v1alpha1.AnnotationStopped], 10, 32)
	if err != nil {
		return
	}
	unstructured.RemoveNestedField(o.Object, "metadata", "annotations", v1alpha1.AnnotationStopped)
	var before any = false
	if w.Field == "replicas" {
		before = replicas
	}
	// A manifest with our annotation is a copy of the stopped object, such as from a backup.
	isCopy := apply.AppliedByOthers(o, "metadata", "annotations", v1alpha1.AnnotationStopped)
	if w.isStopped(o) && (isCopy || !apply.AppliedByOthers(o, "spec", w.Field)) {
		_ = unstructured.SetNestedField(o.Object, before, "spec", w.Field)
	}
}

func (w *Workload) isStopped(o *unstructured.Unstructured) bool {
	value, _, err := unstructured.NestedFieldNoCopy(o.Object, "spec", w.Field)
	return err == nil && value == w.stopped
}

// CanStop reports whether stopping a workload has an effect. A controller would start its children
// again, but none resumes a Job.
func (w *Workload) CanStop(o *unstructured.Unstructured) bool {
	if w.Kind != JobKind {
		return metav1.GetControllerOf(o) == nil
	}
	return !slices.ContainsFunc(apply.As[batchv1.Job](o).Status.Conditions, func(c batchv1.JobCondition) bool {
		return c.Status == corev1.ConditionTrue && (c.Type == batchv1.JobComplete || c.Type == batchv1.JobFailed)
	})
}

// Times from the beginning of a suspension.
const (
	// PodGrace is when the remaining pods are deleted.
	PodGrace = time.Minute
	// migrationGrace is when a running migration is suspended. It does not follow the timeout of the
	// migration, because the owner of the sandbox chooses that, and can make any Job look like one.
	migrationGrace = time.Hour
	// migrationPodGrace gives the Job controller time to remove the pods itself.
	migrationPodGrace = migrationGrace + 5*time.Minute
)

// MaxGraceSeconds is the longest time between SIGTERM and SIGKILL when a sandbox is suspended or deleted. It is more
// than the three minutes for which a database may wait for its connections.
const MaxGraceSeconds = 300

// IsLive reports whether a pod runs or will run, and is not being deleted.
func IsLive(pod *corev1.Pod) bool { return pod.DeletionTimestamp == nil && !hasEnded(pod) }

func hasEnded(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
}

// HasLongGrace reports whether a pod may run for more than MaxGraceSeconds after its deletion.
func HasLongGrace(pod *corev1.Pod) bool {
	grace := cmp.Or(pod.DeletionGracePeriodSeconds, pod.Spec.TerminationGracePeriodSeconds)
	return !hasEnded(pod) && grace != nil && *grace > MaxGraceSeconds
}

// IsDatabase reports whether a pod is an instance of a database. Its operator stops the instances in order.
func IsDatabase(pod *corev1.Pod) bool { return controller(pod, "Cluster") != "" }

// Overdue returns the names of the pods that are being deleted, and should have ended in a suspension of this age.
func Overdue(pods []corev1.Pod, age time.Duration) (names []string) {
	if age <= PodGrace+MaxGraceSeconds*time.Second {
		return nil
	}
	for i := range pods {
		if pods[i].DeletionTimestamp != nil && !hasEnded(&pods[i]) {
			names = append(names, pods[i].Name)
		}
	}
	slices.Sort(names)
	return names
}

// Exempt returns what a suspension of this age leaves running: the migrations of Applications, with
// their pods and those of their databases. A migration without a pod is not exempt: the quota would
// refuse its pods until it times out.
func Exempt(jobs []unstructured.Unstructured, pods []corev1.Pod, age time.Duration) sets.Set[types.UID] {
	exempt := sets.New[types.UID]()
	for i := range jobs {
		application, running := controller(&jobs[i], ApplicationKind.Kind), podsOf(pods, JobKind.Kind, jobs[i].GetName())
		if application == "" || len(running) == 0 || age >= migrationPodGrace {
			continue
		}
		exempt.Insert(running...).Insert(podsOf(pods, "Cluster", stewardv1alpha1.DatabaseName(application))...)
		if age < migrationGrace {
			exempt.Insert(jobs[i].GetUID())
		}
	}
	return exempt
}

// podsOf returns the live pods of a controller.
func podsOf(pods []corev1.Pod, kind, name string) (uids []types.UID) {
	for i := range pods {
		if IsLive(&pods[i]) && controller(&pods[i], kind) == name {
			uids = append(uids, pods[i].UID)
		}
	}
	return uids
}

// controller returns the name of an object's controller if it has this kind, or "".
func controller(o metav1.Object, kind string) string {
	if owner := metav1.GetControllerOf(o); owner != nil && owner.Kind == kind {
		return owner.Name
	}
	return ""
}
