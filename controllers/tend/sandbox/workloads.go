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

// ApplicationKind is the GroupVersionKind of the steward module's Application.
var ApplicationKind = schema.GroupVersionKind{Group: "platform.steward.sh", Version: "v1alpha1", Kind: "Application"}

// JobKind is the GroupVersionKind of Jobs.
var JobKind = batchv1.SchemeGroupVersion.WithKind("Job")

// Workload describes how to stop the objects of a kind that runs pods. Field is the name of the spec field to set, and
// stopped is the value of that field that stops an object.
type Workload struct {
	Kind    schema.GroupVersionKind
	Field   string
	stopped any
}

// Workloads lists the kinds that are stopped when a sandbox is suspended.
var Workloads = []Workload{
	// Suspending an Application makes the steward module stop everything that it runs for that Application.
	{ApplicationKind, "suspended", true},
	{schema.GroupVersionKind{Group: "apps", Version: "v1", Kind: "Deployment"}, "replicas", int64(0)},
	{StatefulSetKind, "replicas", int64(0)},
	{schema.GroupVersionKind{Group: "batch", Version: "v1", Kind: "CronJob"}, "suspend", true},
	// A Job is suspended, because the Job controller would count deleted pods as failures.
	{JobKind, "suspend", true},
}

// Stop modifies an object so that it stops its pods, and records its replica count in an annotation for
// [Workload.Start]. If a user scales the object up during the suspension, the next call stops it again and records the
// new count.
func (w *Workload) Stop(o *unstructured.Unstructured) {
	if !w.CanStop(o) || w.isStopped(o) {
		return
	}
	// The count is 0 for kinds without a replicas field.
	replicas, _, _ := unstructured.NestedInt64(o.Object, "spec", "replicas")
	_ = unstructured.SetNestedField(o.Object, fmt.Sprint(replicas), "metadata", "annotations", v1alpha1.AnnotationStopped)
	// This cannot fail, because the API server has validated that spec is an object.
	_ = unstructured.SetNestedField(o.Object, w.stopped, "spec", w.Field)
}

// Start reverts the changes that [Workload.Stop] made to an object. In two cases it only removes Stop's annotation and
// leaves the spec unchanged:
//   - The object is already running, because a user or a GitOps tool started it.
//   - A user has set the stopped value with server-side apply, which means that the object should stay stopped. This
//     does not apply if the user's manifest also contains Stop's annotation.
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
	// If a user applied the operator's own annotation, the manifest is a copy of the stopped object, for example from a
	// backup. Its stopped value is then not the user's choice, so the object is started.
	isCopy := apply.AppliedByOthers(o, "metadata", "annotations", v1alpha1.AnnotationStopped)
	if w.isStopped(o) && (isCopy || !apply.AppliedByOthers(o, "spec", w.Field)) {
		_ = unstructured.SetNestedField(o.Object, before, "spec", w.Field)
	}
}

// PriorityClass returns the name of the PriorityClass in an object's pod template. It returns "" for an Application,
// whose Deployments and CronJobs have the templates.
func (w *Workload) PriorityClass(o *unstructured.Unstructured) string {
	path := []string{"spec", "template", "spec", "priorityClassName"}
	if w.Kind.Kind == "CronJob" {
		path = append([]string{"spec", "jobTemplate"}, path...)
	}
	name, _, _ := unstructured.NestedString(o.Object, path...)
	return name
}

func (w *Workload) isStopped(o *unstructured.Unstructured) bool {
	value, _, err := unstructured.NestedFieldNoCopy(o.Object, "spec", w.Field)
	return err == nil && value == w.stopped
}

// CanStop reports whether the operator can stop an object by changing its spec. An object that is owned by a controller
// cannot be stopped, because the controller would revert the change. Jobs are the exception, because their controllers
// do not resume them. A Job can be stopped unless it has already finished.
func (w *Workload) CanStop(o *unstructured.Unstructured) bool {
	if w.Kind != JobKind {
		return metav1.GetControllerOf(o) == nil
	}
	return !slices.ContainsFunc(apply.As[batchv1.Job](o).Status.Conditions, func(c batchv1.JobCondition) bool {
		return c.Status == corev1.ConditionTrue && (c.Type == batchv1.JobComplete || c.Type == batchv1.JobFailed)
	})
}

// These durations are measured from the start of a sandbox's suspension.
const (
	// PodGrace is how long pods have to terminate after their workloads are stopped. The operator then deletes the
	// remaining pods.
	PodGrace = time.Minute
	// migrationGrace is how long a running migration Job may continue before it is suspended. The migration's own
	// timeout is deliberately not used. The sandbox's owner controls that timeout and can make any Job look like a
	// migration, so the owner could use it to avoid the suspension.
	migrationGrace = time.Hour
	// migrationPodGrace is when the operator deletes the remaining pods of a migration. It is later than
	// migrationGrace, so that the Job controller has time to remove the pods of the suspended Job first.
	migrationPodGrace = migrationGrace + 5*time.Minute
)

// MaxGraceSeconds is the maximum termination grace period that a pod gets when its sandbox is suspended or deleted. It
// is longer than the three minutes that a database may wait for its clients to disconnect.
const MaxGraceSeconds = 300

// IsLive reports whether a pod has not finished and is not being deleted.
func IsLive(pod *corev1.Pod) bool { return pod.DeletionTimestamp == nil && !hasEnded(pod) }

func hasEnded(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
}

// HasLongGrace reports whether a pod has not finished and has a termination grace period longer than MaxGraceSeconds.
func HasLongGrace(pod *corev1.Pod) bool {
	grace := cmp.Or(pod.DeletionGracePeriodSeconds, pod.Spec.TerminationGracePeriodSeconds)
	return !hasEnded(pod) && grace != nil && *grace > MaxGraceSeconds
}

// IsDatabase reports whether a pod is an instance of a CloudNativePG Cluster. CloudNativePG shuts such pods down in a
// specific order.
func IsDatabase(pod *corev1.Pod) bool { return controller(pod, "Cluster") != "" }

// Overdue returns the sorted names of the pods that are still terminating although the suspension should have stopped
// them by now. The age parameter is the time since the suspension began.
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

// Exempt returns the UIDs of the objects that may keep running in a suspended sandbox, so that a migration can finish.
// These are each running migration Job of an Application, the Job's pods, and the pods of that Application's database.
// The age parameter is the time since the suspension began. The exemption ends after migrationGrace for the Job, and
// after migrationPodGrace for the pods.
//
// A migration Job without a pod is not exempt. The suspended sandbox's quota would reject its pods until the Job timed
// out.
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

// podsOf returns the UIDs of the pods whose controller has the given kind and name. It skips pods that have finished or
// are being deleted.
func podsOf(pods []corev1.Pod, kind, name string) (uids []types.UID) {
	for i := range pods {
		if IsLive(&pods[i]) && controller(&pods[i], kind) == name {
			uids = append(uids, pods[i].UID)
		}
	}
	return uids
}

// controller returns the name of an object's controller if that controller has the given kind. Otherwise it returns an
// empty string.
func controller(o metav1.Object, kind string) string {
	if owner := metav1.GetControllerOf(o); owner != nil && owner.Kind == kind {
		return owner.Name
	}
	return ""
}
