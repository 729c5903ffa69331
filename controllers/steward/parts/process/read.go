package process

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// runInterval is how often the operator checks the pod of a running scheduled job. The first check also waits this
// long, so a shorter run does not cause any API requests.
const runInterval = 30 * time.Second

// Facts holds the cluster state that only this package needs, in addition to the shared snapshot.
type Facts struct {
	// PullSecrets are the imagePullSecrets of the namespace's "default" ServiceAccount.
	PullSecrets []corev1.LocalObjectReference
	// AdoptedAccount is true if the Application's ServiceAccount was adopted, or is about to be.
	AdoptedAccount bool
}

// Read fills in facts. It also adds the state of each CronJob's current run, and any KEDA ScaledObjects, to the
// snapshot.
func Read(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	account := &corev1.ServiceAccount{}
	if err := reader.Unlabeled.Get(ctx, live.Key(app, "default"), account); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("read the default ServiceAccount: %w", err)
	}
	facts.PullSecrets = account.ImagePullSecrets
	if err := readOwnAccount(ctx, reader, app, snap, facts); err != nil {
		return err
	}
	if err := readRuns(ctx, reader, app, snap); err != nil {
		return err
	}
	return readScaledObjects(ctx, reader, app, snap)
}

// readOwnAccount sets facts.AdoptedAccount. A ServiceAccount that has yet to be adopted is not in the cache.
func readOwnAccount(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts,
) (err error) {
	ref := kinds.ServiceAccount.Named(app.Name)
	account := snap.Children[ref]
	if account == nil && spec.HasAdoptAnnotation(app) {
		account, err = reader.Get(ctx, app, ref, reader.API)
	}
	facts.AdoptedAccount = account != nil && spec.HasAdoptAnnotation(account)
	return err
}

// ReadLastPods looks for terminating pods of Deployments that were stopped or removed, and are about to start again
// with the Recreate strategy. It stores such a pod in the snapshot, so that the Deployment does not start until the pod
// is gone.
func ReadLastPods(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice,
) error {
	for _, p := range choice.RunningProcesses(app, snap) {
		isStopped := snap.PodsOf(app, p.Ref).IsScaledToZero() && !isAutoscaled(app, snap, choice, p)
		if !isStopped && !wasRemoved(app, snap, choice, p) {
			continue
		}
		if size := currentSize(app, snap, choice, p); !size.Recreate || size.Replicas == 0 {
			continue
		}
		if err := rollout.ReadDrain(ctx, reader, app, snap, p.Ref); err != nil {
			return err
		}
	}
	return nil
}

// wasRemoved reports whether a worker currently has no Deployment, but ran as a single pod in an earlier revision. That
// pod may still be terminating.
func wasRemoved(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process) bool {
	if p.Kind != kinds.Deployment || p.IsWorkload() || snap.PodsOf(app, p.Ref).Deployment != nil {
		return false
	}
	return slices.ContainsFunc(snap.Revisions.History, func(record revision.Record) bool {
		return record.Number != choice.Wanted.Number && slices.Contains(record.Alone, p.Name)
	})
}

// readRuns adds the state of each CronJob's current run to the snapshot. It sends API requests only while a Job is
// active, or if the last Job has failed.
func readRuns(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	for ref, existing := range snap.Processes {
		cronJob := existing.CronJob
		var err error
		switch {
		case cronJob == nil, app.Spec.Suspended:
			continue
		case live.IsStopped(cronJob) && (len(cronJob.Status.Active) == 0 || !hasSuspendedJob(cronJob)):
			continue
		case len(cronJob.Status.Active) == 0:
			existing.Run, err = readLastRun(ctx, reader, app, snap, cronJob)
		default:
			existing.Run, err = readActiveRun(ctx, reader, app, snap, cronJob)
		}
		if err != nil {
			return err
		}
		snap.Processes[ref] = existing
	}
	return nil
}

// readActiveRun determines the state of a CronJob's active Job from its pods. It reads the Job and the pods from the
// API server, because they are not watched.
func readActiveRun(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, cronJob *batchv1.CronJob,
) (live.Run, error) {
	active := cronJob.Status.Active[0]
	now := snap.Now
	if left := ptr.Deref(cronJob.Status.LastScheduleTime, metav1.Time{}).Add(runInterval).Sub(now); left > 0 {
		return live.Run{Recheck: left}, nil
	}
	pods, err := live.ListPods(ctx, app, reader.API, map[string]string{batchv1.ControllerUidLabel: string(active.UID)})
	if err != nil {
		return live.Run{}, err
	}
	pods = slices.DeleteFunc(pods, func(p corev1.Pod) bool { return p.Status.Phase == corev1.PodFailed })
	run := live.Run{Recheck: runInterval}
	if len(pods) > 0 {
		run = judgeRun(cronJob, pods, now)
		if run.Problem == nil || run.Problem.Reason != v1alpha1.ReasonJobNotStarted {
			return run, nil
		}
	}
	job := &batchv1.Job{}
	if err = reader.API.Get(ctx, live.Key(app, active.Name), job); client.IgnoreNotFound(err) != nil {
		return live.Run{}, fmt.Errorf("read Job %s: %w", active.Name, err)
	}
	hasNoPod := len(pods) == 0 && job.Status.Active+job.Status.Failed+job.Status.Succeeded == 0
	if started := job.Status.StartTime; started != nil && hasNoPod && now.Sub(started.Time) > live.PodTimeout {
		run.Problem = status.Waiting("", v1alpha1.ReasonJobNotStarted,
			"the run of CronJob %s has no pod, possibly because a quota or an admission policy rejects the pod. For "+
				"details, run kubectl -n %s describe job %s",
			cronJob.Name, cronJob.Namespace, job.Name)
	}
	run.Outdated = run.Problem != nil && job.UID == active.UID && hasEarlierTemplate(job, cronJob)
	return run, nil
}

// hasEarlierTemplate reports whether a CronJob's pod template has changed since the CronJob created job. A difference
// between the two templates is not enough, because a webhook may have mutated the Job. The operator must also have
// applied the CronJob after the Job was created.
func hasEarlierTemplate(job *batchv1.Job, cronJob *batchv1.CronJob) bool {
	return apply.LastApplied(cronJob).After(job.CreationTimestamp.Time) &&
		!equality.Semantic.DeepEqual(job.Spec.Template.Spec, cronJob.Spec.JobTemplate.Spec.Template.Spec)
}

// judgeRun derives the state of a CronJob's run from the pods of its Job. pods must not be empty.
func judgeRun(cronJob *batchv1.CronJob, pods []corev1.Pod, now time.Time) live.Run {
	run := live.Run{Recheck: runInterval}
	i := slices.IndexFunc(pods, live.ContainerStarted)
	if i < 0 {
		if problem := live.WhyNotStarted(pods, now); problem != nil {
			run.Problem = status.Waiting("", v1alpha1.ReasonJobNotStarted, "the run of CronJob %s cannot start: %s",
				cronJob.Name, problem.Message).Quotes(problem)
		}
		return run
	}
	pod := &pods[i]
	// Without an injected container, Kubernetes finishes the Job by itself, so there is no need to poll.
	if len(pod.Status.ContainerStatuses) == 1 {
		run.Recheck = 0
		return run
	}
	code := live.ExitBesideSidecar(pod)
	if code == nil {
		return run
	}
	if *code == 0 {
		run.Succeeded = true
		return run
	}
	next := live.NextRun(cronJob)
	run.Blocks = !next.IsZero() && !next.After(now)
	run.Problem = failedRun(cronJob, pod)
	return run
}

// readScaledObjects looks for a KEDA ScaledObject for each Deployment that has no HorizontalPodAutoscaler but appears
// to have been scaled by another controller or a user. KEDA deletes its HorizontalPodAutoscaler while it is paused, so
// only the ScaledObject shows that KEDA manages the Deployment. This case is rare, so ScaledObjects are listed on
// demand instead of watched.
func readScaledObjects(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	for _, p := range spec.Processes(app) {
		existing := snap.PodsOf(app, p.Ref)
		if existing.Deployment == nil || existing.HasScaler() || existing.HasOwnAutoscaler || app.Spec.Suspended {
			continue
		}
		if ptr.Deref(existing.Deployment.Spec.Replicas, 1) == SizeInSpec(app, snap, p).Replicas && !existing.ScaledByOthers() {
			continue
		}
		list := live.NewList(kinds.ScaledObject)
		switch err := reader.API.List(ctx, list, client.InNamespace(app.Namespace)); {
		case apply.NotServed(err):
			return nil
		case apierrors.IsForbidden(err):
			existing.ScaledObjectsHidden = existing.ScaledByOthers()
		case err != nil:
			return fmt.Errorf("list the ScaledObjects: %w", err)
		default:
			existing.ScaledObject, existing.PausedReplicas = scaledObjectOf(list.(*unstructured.UnstructuredList), p.Name)
		}
		snap.SetPods(app, p.Ref, existing)
	}
	return nil
}

// scaledObjectOf returns the name of the ScaledObject that targets a Deployment, or "" if there is none. If the
// ScaledObject is paused at a fixed replica count, it also returns that count.
func scaledObjectOf(list *unstructured.UnstructuredList, deployment string) (name string, paused *int32) {
	for i := range list.Items {
		o := &list.Items[i]
		target, _, _ := unstructured.NestedStringMap(o.Object, "spec", "scaleTargetRef")
		isDeployment := cmp.Or(target["kind"], kinds.Deployment.Kind) == kinds.Deployment.Kind
		if isDeployment && target["name"] == deployment && o.GetDeletionTimestamp() == nil {
			if number, err := strconv.ParseUint(o.GetAnnotations()["autoscaling.keda.sh/paused-replicas"], 10, 31); err == nil {
				paused = new(int32(number))
			}
			return o.GetName(), paused
		}
	}
	return "", nil
}
