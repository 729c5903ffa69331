package cutover

import (
	"context"
	"fmt"
	"slices"
	"strings"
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
	// pollInterval is how often a cutover is checked while the processes are stopped. Polling is needed because pods
	// are not watched, and the interval is short because the service is down.
	pollInterval = 3 * time.Second
	// terminationTimeout is how long a cutover keeps waiting for a deleted pod after its grace period has expired. A
	// pod on a lost node would otherwise block the cutover forever.
	terminationTimeout = time.Minute
	// annotationManual is set by kubectl on a Job that a user creates from a CronJob.
	annotationManual = "cronjob.kubernetes.io/instantiate"
)

// Facts describes the progress of a database cutover, and whether the new database lacks backups or alerts.
type Facts struct {
	// usesRetained is true if spec.database.secretRef refers to a database that the operator created, but that no
	// Application manages any more.
	usesRetained bool
	// unprotected is the Application that manages the new database, if the cutover would end the backups although nobody
	// has turned them off. It is nil during a rollback, and if the old database does not accept writes.
	unprotected *v1alpha1.Application
	// temporary is the Cluster of the new database if it is a copy that would be deleted with its Application.
	temporary client.Object

	// move is the cutover that is due now, or that will be due once a waiting revision can start. After the cutover,
	// only its from field is set, for as long as the workload has the old-database annotation.
	move move
	// unready is the CloudNativePG Cluster of the new database if it is not ready yet, and nil otherwise. The processes
	// are not stopped until it is ready.
	unready *cnpg.Cluster
	// marked is true if the cutover has begun to stop the processes, according to the old-database annotation, and the
	// workload's pod template still refers to that database.
	marked bool
	// interrupted is true if the service is already down, because the cutover has begun to stop it or because all
	// Deployments are scaled to zero. The cutover then no longer waits for consoles and other foreign pods.
	interrupted bool

	// running lists the Deployments and CronJobs that have not stopped yet and do not have the revision that was chosen
	// to run.
	running []kinds.Ref
	// runs lists the unfinished Jobs that were scheduled by a CronJob and use the old database.
	runs []*batchv1.Job
	// pod is the name of a pod that uses the old database and will terminate when the processes are stopped. It is
	// empty if there is none.
	pod string
	// foreignJobs names the Jobs that have a pod on the old database but are not deleted by the cutover, such as
	// consoles and manually created Jobs.
	foreignJobs []string
	// foreignPod is the name of a pod that uses the old database and belongs to neither a Job nor one of the
	// Application's Deployments. It is empty if there is none.
	foreignPod string
}

// Read fills in facts. It sends requests to the API server only while a cutover is pending or in progress, and
// afterwards until the old-database annotation has been removed.
func Read(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, facts *Facts,
) error {
	workload := snap.Workload.Deployment
	if app.Spec.Workload == nil || workload == nil {
		return nil
	}
	facts.move = nextMove(app, snap, choice)
	if err := readProtection(ctx, reader, app, snap, choice, facts); err != nil {
		return err
	}
	facts.marked = spec.IsStoppedForCutover(workload)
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

// readTarget sets facts.unready if the new database is a CloudNativePG Cluster that is hibernated or not ready for
// writes. The existence of the database's Secret does not prove readiness, because the Secret is created long before a
// restore finishes.
func readTarget(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, facts *Facts) error {
	name, isGenerated := strings.CutSuffix(facts.move.to, cnpg.LoginSuffix)
	if !isGenerated || app.Spec.Suspended {
		return nil
	}
	object, err := reader.Get(ctx, app, kinds.Cluster.Named(name), reader.Cached)
	if object == nil {
		return err
	}
	cluster := apply.As[cnpg.Cluster](object)
	if live.IsStopped(object) || (!cnpg.IsComplete(cluster) && !cnpg.AcceptsWrites(cluster)) {
		facts.unready = cluster
	}
	return nil
}

// readRuns finds the unfinished Jobs that the Application's CronJobs have scheduled on the old database. It lists Jobs
// from the API server, because a CronJob's status can omit a Job that started just as the CronJob was suspended.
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

// readPods finds the Application's pods that still use the old database. It separates the pods that will terminate when
// the processes are stopped from foreign pods, such as consoles, that will keep running.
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

// hasEnded reports whether a pod can be assumed to no longer use the database. This is the case if its main container
// has exited, even if an injected sidecar is still running, or if its deletion is overdue by more than
// terminationTimeout.
func hasEnded(pod *corev1.Pod, now time.Time) bool {
	isOverdue := pod.DeletionTimestamp != nil && now.Sub(pod.DeletionTimestamp.Time) > terminationTimeout
	return pods.HasEnded(pod) || isOverdue || live.ExitBesideSidecar(pod) != nil
}

// isOfDeployment reports whether a pod belongs to the Deployment of the workload or of a worker.
func isOfDeployment(app *v1alpha1.Application, snap *live.Snapshot, pod *corev1.Pod) bool {
	label := pod.Labels[v1alpha1.LabelApplication]
	return slices.ContainsFunc(snap.ExistingProcesses(app), func(ref kinds.Ref) bool {
		d := snap.PodsOf(app, ref).Deployment
		return d != nil && d.Spec.Template.Labels[v1alpha1.LabelApplication] == label
	})
}
