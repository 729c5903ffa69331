package cutover

import (
	"context"
	"fmt"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

const (
	// pollInterval is short, because pods are not watched and the service is down.
	pollInterval = 3 * time.Second
	// terminationTimeout is how long a deleted pod is awaited after its grace period. On a lost node, it stays for good.
	terminationTimeout = time.Minute
	// annotationManual is on a Job that kubectl has created from a CronJob.
	annotationManual = "cronjob.kubernetes.io/instantiate"
)

// Facts says how far a cutover is, and what the service lacks afterwards.
type Facts struct {
	// usesRetained is true if the secretRef names a database that no Application manages any more.
	usesRetained bool
	// losesBackups is true if the move leads from a database with backups to one of ours without.
	losesBackups bool

	// move is the cutover that is due, or that a waiting revision will bring. After the cutover, it has only from.
	move move
	// unready is the Cluster of the new database while it does not serve. Nothing is stopped until it does.
	unready *cnpg.Cluster
	// marked is true if the workload's annotation says that the stop has begun.
	marked bool
	// interrupted is true if the stop has begun, or no Deployment runs anyway. The service then waits for nobody's pod.
	interrupted bool

	// running are the processes with the old database that have not stopped.
	running []kinds.Ref
	// runs are the unfinished Jobs that CronJobs have started with the old database.
	runs []*batchv1.Job
	// pod is a pod with the old database that ends when the processes are stopped, or "".
	pod string
	// foreignJobs are the other Jobs that have a pod with the old database, such as consoles.
	foreignJobs []string
	// foreignPod is a pod with the old database that belongs to no Job and no process, or "".
	foreignPod string
}

// Read fills in the facts. It sends requests only around a cutover.
func Read(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, facts *Facts,
) error {
	workload := snap.Workload.Deployment
	if app.Spec.Workload == nil || workload == nil {
		return nil
	}
	facts.move = nextMove(app, snap, choice)
	if err := readProtection(ctx, reader, app, facts); err != nil {
		return err
	}
	facts.marked = spec.IsStoppedForSwitch(workload)
	if facts.move.from == "" && !facts.marked {
		facts.move.from = workload.Annotations[spec.AnnotationOldDatabase]
	}
	if facts.move.from == "" {
		return nil
	}
	processes := snap.ExistingProcesses(app)
	facts.interrupted = facts.marked || !slices.ContainsFunc(processes, func(ref kinds.Ref) bool {
		return ref.Kind == kinds.Deployment && !snap.PodsOf(app, ref).IsScaledToZero()
	})
	facts.running = slices.DeleteFunc(processes, func(ref kinds.Ref) bool {
		return snap.PodsOf(app, ref).HasStopped() || choice.HasRevision(app, snap, ref, choice.Run)
	})
	if err := readTarget(ctx, reader, app, facts); err != nil {
		return err
	}
	if err := readRuns(ctx, reader, app, snap, facts); err != nil {
		return err
	}
	return readPods(ctx, reader, app, snap, facts)
}

// readTarget notes if the new database is a Cluster that does not serve. Its Secret exists long before a restore has ended.
func readTarget(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, facts *Facts) error {
	provider := spec.Provider(facts.move.to)
	if provider == "" || app.Spec.Suspended {
		return nil
	}
	object, err := reader.Get(ctx, app, kinds.Cluster.Named(v1alpha1.DatabaseName(provider)), reader.Cached)
	if object == nil {
		return err
	}
	cluster := apply.As[cnpg.Cluster](object)
	if live.IsStopped(object) || !cnpg.IsComplete(cluster) && !cnpg.AcceptsWrites(cluster) {
		facts.unready = cluster
	}
	return nil
}

// readRuns lists the runs of the CronJobs. Their status does not name a run that started as they were being suspended.
func readRuns(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	for _, ref := range snap.ExistingProcesses(app) {
		cronJob := snap.PodsOf(app, ref).CronJob
		if cronJob == nil {
			continue
		}
		list := &batchv1.JobList{}
		ofJob := client.MatchingLabels(spec.Selector(spec.ProcessLabel(app, ref.Name)))
		if err := reader.API.List(ctx, list, client.InNamespace(app.Namespace), ofJob); err != nil {
			return fmt.Errorf("list the runs of %s: %w", ref, err)
		}
		for i := range list.Items {
			job := &list.Items[i]
			isScheduled := metav1.IsControlledBy(job, cronJob) && job.Annotations[annotationManual] == ""
			if isScheduled && !live.JobHasEnded(job) && spec.DatabaseSecretOf(&job.Spec.Template.Spec) == facts.move.from {
				facts.runs = append(facts.runs, job)
			}
		}
	}
	return nil
}

// readPods sorts the pods with the old database into those that the stop ends, and the others.
func readPods(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	members, err := live.ListPods(ctx, app, reader.API, spec.OwnPods(app))
	if err != nil {
		return err
	}
	for i := range members {
		pod := &members[i]
		if spec.DatabaseSecretOf(&pod.Spec) != facts.move.from || hasEnded(pod, snap.Now) {
			continue
		}
		switch owner := metav1.GetControllerOf(pod); {
		case pod.DeletionTimestamp != nil, isOfDeployment(app, snap, pod):
			facts.pod = pod.Name
		case owner == nil, owner.Kind != kinds.Job.Kind:
			facts.foreignPod = pod.Name
		default:
			job, getErr := reader.Get(ctx, app, kinds.Job.Named(owner.Name), reader.API)
			if getErr != nil {
				return getErr
			}
			isRun := slices.ContainsFunc(facts.runs, func(run *batchv1.Job) bool { return run.UID == owner.UID })
			if isRun || job == nil || job.GetDeletionTimestamp() != nil {
				facts.pod = pod.Name
			} else {
				facts.foreignJobs = append(facts.foreignJobs, owner.Name)
			}
		}
	}
	slices.Sort(facts.foreignJobs)
	facts.foreignJobs = slices.Compact(facts.foreignJobs)
	return nil
}

// hasEnded reports whether the program of a pod has ended, or should have been killed long ago. An injected container may run on.
func hasEnded(pod *corev1.Pod, now time.Time) bool {
	isOverdue := pod.DeletionTimestamp != nil && now.Sub(pod.DeletionTimestamp.Time) > terminationTimeout
	return pods.HasEnded(pod) || isOverdue || live.ExitBesideSidecar(pod) != nil
}

// isOfDeployment reports whether a pod belongs to the workload or to a worker.
func isOfDeployment(app *v1alpha1.Application, snap *live.Snapshot, pod *corev1.Pod) bool {
	label := pod.Labels[v1alpha1.LabelApplication]
	return slices.ContainsFunc(snap.ExistingProcesses(app), func(ref kinds.Ref) bool {
		d := snap.PodsOf(app, ref).Deployment
		return d != nil && d.Spec.Template.Labels[v1alpha1.LabelApplication] == label
	})
}
