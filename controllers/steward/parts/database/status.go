package database

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Status returns the message of the condition DatabaseReady, or why the database is not ready.
func Status(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot,
	facts *Facts, rep *report.Report,
) (string, error) {
	service := spec.Database(app)
	if !service.Managed {
		return "", report.SuspendedProvider(ctx, reader, app, spec.Database)
	}
	cluster, err := appliedCluster(app, snap)
	if err != nil {
		return "", err
	}
	stopped := rep.StopOf(service.Ref) != ""
	phase := describePhase(cluster, facts)
	switch written := snap.Owned(service.Ref); {
	case stopped && written != nil && !live.IsStopped(written):
		return "", status.Stalled("", v1alpha1.ReasonSuspensionOverridden,
			"somebody has woken %s: set its annotation %s=on", service.Ref, cnpg.AnnotationHibernation)
	case hasFullDisk(app, snap): // it does not hibernate either
		return fullDiskStatus(ctx, reader, app, facts, rep, cluster)
	case stopped:
		return "", status.Waiting("", v1alpha1.ReasonSuspended, "%s is set to hibernate", service.Ref)
	case cluster.Spec.RestoredFrom() != nil && !cnpg.HasStarted(cluster):
		return "", restoreProblem(ctx, reader, app, facts, cluster, phase)
	case facts.GivenUp:
		return "", stalledProblem(app, cluster, phase)
	case StopsForUpgrade(app, snap, facts), cnpg.IsUpgrading(cluster):
		return "", upgradeProblem(ctx, reader, app, cluster, phase)
	}
	message, err := instancesStatus(ctx, reader, app, snap, rep, cluster, phase)
	if err != nil {
		return "", err
	}
	return message, cmp.Or(pendingUpgradeProblem(ctx, reader, app, snap, facts), logicalDatabasesProblem(app, snap, facts))
}

// describePhase returns the phase of a Cluster with its reason, unless the phase asks for help that is not needed yet.
func describePhase(cluster *cnpg.Cluster, facts *Facts) string {
	if cluster.Status.AsksForHelp() && !facts.GivenUp {
		return "setting up an instance has failed, and is retried"
	}
	return strings.TrimSuffix(cluster.Status.Phase+": "+cluster.Status.PhaseReason, ": ")
}

// appliedCluster returns the Cluster as this reconcile has left it, so that its status is compared with the new spec.
func appliedCluster(app *v1alpha1.Application, snap *live.Snapshot) (*cnpg.Cluster, error) {
	cluster := cmp.Or(snap.Database, &cnpg.Cluster{})
	written := snap.Owned(spec.Database(app).Ref)
	if written == nil || written.GetResourceVersion() == cluster.ResourceVersion {
		return cluster, nil
	}
	err := live.Decode(written, &cluster)
	return cluster, err
}

// instancesStatus reports a Cluster as complete, degraded, down or new, with a recent kill for memory. The pods of a
// complete Cluster are read only while the status has such a kill.
func instancesStatus(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot,
	rep *report.Report, cluster *cnpg.Cluster, phase string,
) (string, error) {
	ref := spec.Database(app).Ref
	ready := meta.FindStatusCondition(cluster.Status.Conditions, "Ready")
	isComplete := cnpg.IsComplete(cluster)
	if ready == nil || cluster.DeletionTimestamp != nil || isComplete && !reportsMemoryKill(app) {
		return report.FromCondition(app, snap, ref, ready, phase)
	}
	members, err := live.ListPods(ctx, app, reader.API, spec.DatabasePods(app))
	if err != nil {
		return "", err
	}
	kill := memoryKillWarning(members, snap.Now)
	rep.Warn(v1alpha1.ConditionDatabaseReady, kill)
	if isComplete {
		return report.FromCondition(app, snap, ref, ready, phase)
	}
	return shortageStatus(app, rep, cluster, members, cmp.Or(phase, ready.Message, ready.Reason), kill.Text != "")
}

// shortageStatus reports a Cluster that is not complete as degraded, down or new.
func shortageStatus(
	app *v1alpha1.Application, rep *report.Report, cluster *cnpg.Cluster, members []corev1.Pod, phase string, wasKilled bool,
) (string, error) {
	cluster = withoutUnready(cluster, members)
	cause := pods.Problem(members)
	shortage := report.Shortage{
		Condition: v1alpha1.ConditionDatabaseReady,
		Serves:    cnpg.AcceptsWrites(cluster),
		Changing:  cnpg.IsChanging(cluster),
		Unused:    !cnpg.HasStarted(cluster),
		State:     describeInstances(spec.Database(app).Ref, cluster, phase, cause != nil || wasKilled),
		Cause:     cause,
	}
	missing := cluster.Status.MissingStandbys()
	if shortage.Serves && len(missing) > 0 && cnpg.NeedsRestart(cluster, members) {
		shortage.State += "; a change of spec.database waits until all instances are ready, and then restarts them"
	}
	if store, _ := cnpg.Archive(cluster); store != "" && cluster.Status.ChangesPrimary() {
		shortage.State += fmt.Sprintf(" (a change of primary waits for the bucket of ObjectStore %s, "+
			"so check that it answers if this lasts)", store)
	}
	if isBlockedByAntiAffinity(cause) && cluster.Spec.NeedsOwnNodes() {
		shortage.Cause.Message = "each needs a node of its own: uncordon or add one, " +
			"or set spec.database.antiAffinity to Preferred; " + cause.Message
	}
	message, err := rep.ClassifyShortage(app, shortage)
	if err != nil || len(missing) == 0 {
		return message, err
	}
	message += "; " + rebuildAdvice(missing)
	if cluster.Spec.KeepsAllWAL() {
		rep.Warn(v1alpha1.ConditionDatabaseReady, unlimitedWALWarning(cluster, missing))
	}
	return message, nil
}

// isBlockedByAntiAffinity reports whether a node would take a pod but for its anti-affinity. The scheduler checks that rule
// last, and names only the first that each node fails. cause may be nil.
func isBlockedByAntiAffinity(cause *status.Error) bool {
	return cause != nil && cause.Reason == pods.Unschedulable && strings.Contains(cause.Message, "anti-affinity")
}

// fullDiskStatus reports a Cluster with a full disk as down, or as degraded if its other instances accept writes.
func fullDiskStatus(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, facts *Facts, rep *report.Report, cluster *cnpg.Cluster,
) (string, error) {
	members, err := live.ListPods(ctx, app, reader.API, spec.DatabasePods(app))
	if err != nil {
		return "", err
	}
	problem := fullDiskProblem(cluster, facts.Disks, members, reader.Now())
	if cnpg.AcceptsWrites(withoutUnready(cluster, members)) {
		rep.Degraded = problem
		return problem.Message, nil
	}
	rep.Down = true
	return "", problem
}

// withoutUnready returns a copy of a Cluster in which instances with unready pods do not count as healthy. Its status
// lags by up to a minute while CloudNativePG waits for answers from a lost node.
func withoutUnready(cluster *cnpg.Cluster, members []corev1.Pod) *cnpg.Cluster {
	reported := cluster.Status.InstancesStatus[cnpg.InstanceHealthy]
	healthy := slices.DeleteFunc(slices.Clone(reported), func(name string) bool {
		return slices.ContainsFunc(members, func(pod corev1.Pod) bool { return pod.Name == name && !pods.IsReady(&pod) })
	})
	corrected := *cluster
	corrected.Status.InstancesStatus = map[string][]string{cnpg.InstanceHealthy: healthy}
	corrected.Status.ReadyInstances -= len(reported) - len(healthy)
	return &corrected
}

// describeInstances returns what a Cluster that is not complete does for its clients. hasCause says whether its pods
// show why.
func describeInstances(ref kinds.Ref, cluster *cnpg.Cluster, phase string, hasCause bool) string {
	ready := cluster.Status.ReadyInstances
	wanted := int(cluster.Spec.Instances)
	missing := ""
	if names := cluster.Status.MissingStandbys(); len(names) > 0 {
		missing = " (not ready: " + strings.Join(names, ", ") + ")"
	}
	switch {
	case cnpg.AcceptsWrites(cluster) && ready >= wanted: // its operator has more to do, or has not caught up
		return report.ServesWith(ref, ready, wanted) + ": " + status.Shorten(phase)
	case cnpg.AcceptsWrites(cluster):
		return report.ServesWith(ref, ready, wanted) + missing
	case cnpg.LacksStandby(cluster):
		return fmt.Sprintf("writes to %s wait until a standby is ready", ref) + missing
	case cnpg.LacksQuorum(cluster) && ready > 0:
		return fmt.Sprintf("writes to %s wait: only %d of %d instances is ready, and a failover to it could lose commits",
			ref, ready, wanted)
	case meta.IsStatusConditionTrue(cluster.Status.Conditions, "Ready") && cluster.Status.IsDown() && !hasCause:
		phase = "it is hibernated or fenced, or its instances are starting"
	case meta.IsStatusConditionTrue(cluster.Status.Conditions, "Ready"): // the phase lags behind
		phase = fmt.Sprintf("%d of %d instances are ready", ready, wanted)
	}
	return fmt.Sprintf("%s is not ready: %s", ref, status.Shorten(phase))
}

// stalledProblem returns the problem of a Cluster that needs manual intervention.
func stalledProblem(app *v1alpha1.Application, cluster *cnpg.Cluster, phase string) error {
	problem := status.Stalled("", v1alpha1.ReasonNotReady, "%s is not ready: %s", spec.Database(app).Ref, status.Shorten(phase))
	if !cnpg.HasStarted(cluster) && app.Spec.Database.Locale != "" {
		problem.Message += ". If its image lacks the locale, correct spec.database.locale, and create it again with " +
			spec.RetryCommand(app)
	}
	return problem
}

// logicalDatabasesProblem returns a problem until CloudNativePG has created the additional databases and installed the
// extensions.
func logicalDatabasesProblem(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	for _, database := range logicalDatabases(app) {
		ref := database.Ref
		existing := facts.LogicalDatabases[ref.Name]
		if existing != nil && existing.Status.Applied && existing.Status.ObservedGeneration >= snap.Owned(ref).GetGeneration() {
			continue
		}
		state := "it is not created yet"
		if len(app.Spec.Database.GetExtensions()) > 0 {
			state = "the extensions are not installed yet"
		}
		describe := fmt.Sprintf("kubectl -n %s describe databases.postgresql.cnpg.io %s", app.Namespace, ref.Name)
		return report.NotReady(app, ref, state+"; if that lasts, see "+describe)
	}
	return nil
}

// restoreProblem returns how far the restore of a Cluster is. The phase does not count the attempts, so their pods
// are read.
func restoreProblem(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, facts *Facts, cluster *cnpg.Cluster, phase string,
) error {
	attempts, err := live.ListPods(ctx, app, reader.API, spec.DatabasePods(app))
	if err != nil {
		return err
	}
	archive := cluster.Spec.RestoredFrom().Archive
	problem := status.Waiting("", v1alpha1.ReasonProgressing, "the database is being restored from %s", archive)
	if stuck := pods.Problem(attempts); stuck != nil {
		problem = status.Waiting("", stuck.Reason, "the restore from %s does not start: %s", archive, stuck.Message)
	}
	if failsToStart(cluster, attempts) {
		problem = status.Waiting("", v1alpha1.ReasonRestoreFailed,
			"the restore from %s fails (%s): see kubectl -n %s logs -l cnpg.io/cluster=%s --all-containers --tail=-1. %s"+
				"Check that the store answers, that it has the archive and the backup, "+
				"and that the time is after a backup and before the last archived transaction: "+
				"for a recent time, back up the original first. "+
				"Fix that or correct spec.database.restore, and then start again with %s",
			archive, status.Shorten(phase), cluster.Namespace, cluster.Name, versionAdvice(app, cluster), spec.RetryCommand(app))
		problem.Stalled = facts.GivenUp
	}
	return status.RetryAfter(problem, status.PollInterval)
}

// pendingUpgradeProblem returns why a major upgrade has not begun, or nil if there is none.
func pendingUpgradeProblem(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts,
) error {
	upgrade := PendingUpgrade(app, snap, facts)
	if upgrade == nil {
		return nil
	}
	job := facts.Upgrade.Check
	check := ImageCheckRef(app)
	problem := status.Waiting("", v1alpha1.ReasonProgressing,
		"the image of PostgreSQL %d is checked before the upgrade stops the database", upgrade.Major)
	wayOut := fmt.Sprintf("The upgrade to PostgreSQL %d has not begun, and the database is unchanged: "+
		"correct that, or spec.database.version", upgrade.Major)
	switch {
	case upgrade.Image == "" && !facts.Upgrade.CatalogHidden:
		problem = status.Stalled("", v1alpha1.ReasonInvalid, "%s has no image of this version: ask the platform team. %s",
			kinds.ImageCatalog.Named(upgrade.Catalog), wayOut)
	case job == nil:
	case live.JobCondition(job, batchv1.JobFailed) != nil:
		problem = status.Stalled("", v1alpha1.ReasonUpgradeFailed, "the image %s does not run postgres --version: "+
			"see kubectl -n %s describe job %s, and delete that Job to try again. %s",
			upgrade.Image, app.Namespace, check.Name, wayOut)
	default:
		attempts, err := live.ListPods(ctx, app, reader.API, map[string]string{batchv1.ControllerUidLabel: string(job.UID)})
		if err != nil {
			return err
		}
		if stuck := pods.Problem(attempts); stuck != nil {
			problem = status.Waiting("", stuck.Reason, "%s: %s. %s", upgrade.Image, stuck.Message, wayOut)
		} else if len(attempts) == 0 {
			problem.Message += fmt.Sprintf("; if that lasts, see kubectl -n %s describe job %s", app.Namespace, check.Name)
		}
	}
	return status.RetryAfter(problem, status.PollInterval)
}

// upgradeProblem returns how far a major upgrade is that has begun. The phase of the Cluster does not show a failure, so
// the pods are read.
func upgradeProblem(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, cluster *cnpg.Cluster, phase string,
) error {
	if !cnpg.IsUpgrading(cluster) {
		return status.Waiting("", v1alpha1.ReasonProgressing,
			"the database stops for its upgrade, once all its instances are ready: %s", status.Shorten(phase))
	}
	members, err := live.ListPods(ctx, app, reader.API, spec.DatabasePods(app))
	if err != nil {
		return err
	}
	oldMajor := cluster.Status.Data.MajorVersion
	problem := status.Waiting("", v1alpha1.ReasonProgressing,
		"the database is stopped while its data is upgraded from PostgreSQL %d", oldMajor)
	if stuck := pods.Problem(members); stuck != nil {
		problem.Reason = stuck.Reason
		problem.Message += ": " + stuck.Message
	}
	for i := range members {
		if pod := &members[i]; pod.Labels["cnpg.io/jobRole"] == "major-upgrade" && pod.Status.Phase == corev1.PodFailed {
			problem = status.Stalled("", v1alpha1.ReasonUpgradeFailed, "the upgrade has failed, and the database is stopped: "+
				"see kubectl -n %s logs %s --all-containers. To start it again, set spec.database.version to \"%d\"",
				pod.Namespace, pod.Name, oldMajor)
		}
	}
	return status.RetryAfter(problem, status.PollInterval)
}
