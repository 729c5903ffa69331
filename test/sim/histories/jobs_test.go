package histories

import (
	"cmp"
	"fmt"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/workload"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// timeToLive is how long a finished Job stays under the condition jobTTL.
const timeToLive = 30 * time.Second

// job is what the controller of Jobs knows of one. It has one attempt.
type job struct {
	status batchv1.JobStatus
	pod    *pod
	// failure is the reason of the condition FailureTarget, or "".
	failure string
	ended   time.Time
}

func (j *job) addCondition(condition batchv1.JobConditionType, reason string) {
	j.status.Conditions = append(j.status.Conditions, batchv1.JobCondition{
		Type: condition, Status: corev1.ConditionTrue, Reason: reason, LastTransitionTime: metav1.Now(),
	})
}

func (j *job) fail(reason string) {
	j.failure = reason
	j.addCondition(batchv1.JobFailureTarget, reason)
}

func (c *cluster) syncJob(o *unstructured.Unstructured) {
	spec := &world.View[batchv1.Job](c.world, world.IDOf(o)).Spec
	j := c.jobs[o.GetUID()]
	if j == nil {
		j = &job{status: batchv1.JobStatus{StartTime: ptr.To(metav1.Now())}}
		c.jobs[o.GetUID()] = j
	}
	deadline := spec.ActiveDeadlineSeconds
	switch p := j.pod; {
	case o.GetDeletionTimestamp() != nil:
		return
	case !j.ended.IsZero():
		if c.conditions.Has(jobTTL) && c.elapsed(timeToLive, j.ended) {
			c.log("expires: Job %s", o.GetName())
			must(c.client.Delete(ctx, o.DeepCopy()))
		}
		return
	case j.failure != "" && (p == nil || p.gone || p.finished()):
		j.addCondition(batchv1.JobFailed, j.failure)
		j.ended = time.Now()
	case j.failure != "":
		c.deletePod(p)
	case p != nil && p.finished() && p.exit.ExitCode == 0:
		j.status = workload.Completed(*j.status.StartTime, metav1.Now())
		j.ended = time.Now()
	case p != nil && (p.finished() || p.terminates()):
		j.status.Failed = 1
		j.fail(batchv1.JobReasonBackoffLimitExceeded)
	case deadline != nil && c.elapsed(time.Duration(*deadline)*time.Second, j.status.StartTime.Time):
		j.fail(batchv1.JobReasonDeadlineExceeded)
		if p != nil {
			j.status.Failed = 1
		}
	case p == nil && c.refusal(&spec.Template.Spec) == "":
		own := labels.Set{batchv1.ControllerUidLabel: string(o.GetUID()), batchv1.JobNameLabel: o.GetName()}
		j.pod = c.createPod(o, field[map[string]any](o, "spec", "template"), &spec.Template.Spec, own)
	}
	j.status.Active = 0
	if j.pod != nil && j.failure == "" && j.ended.IsZero() {
		j.status.Active = 1
	}
	c.world.Report(world.IDOf(o), &j.status)
}

// startCronJobs starts a run of each CronJob that is neither suspended nor running.
func (c *cluster) startCronJobs() {
	for _, id := range c.world.IDs("CronJob") {
		o := c.world.Object(id)
		if field[bool](o, "spec", "suspend") || len(c.runsOf(o)) > 0 {
			continue
		}
		started := object("batch/v1", "Job", c.id("Job", fmt.Sprint(id.Name, "-", c.world.Revision)))
		started.SetLabels((&unstructured.Unstructured{Object: field[map[string]any](o, "spec", "jobTemplate")}).GetLabels())
		started.Object["spec"] = field[any](o, "spec", "jobTemplate", "spec")
		c.insertFor(o, started)
		c.syncCronJob(o)
	}
}

func (c *cluster) syncCronJob(o *unstructured.Unstructured) {
	c.world.Report(world.IDOf(o), &batchv1.CronJobStatus{Active: c.runsOf(o)})
}

// runsOf returns the Jobs of a CronJob that have not ended.
func (c *cluster) runsOf(cronJob *unstructured.Unstructured) (active []corev1.ObjectReference) {
	for _, id := range c.world.IDs("Job") {
		if o := c.world.Object(id); metav1.IsControlledBy(o, cronJob) && cmp.Or(c.jobs[o.GetUID()], &job{}).ended.IsZero() {
			active = append(active, corev1.ObjectReference{Kind: "Job", Namespace: id.Namespace, Name: id.Name, UID: o.GetUID()})
		}
	}
	return active
}
