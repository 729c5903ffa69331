package drill

import (
	"fmt"
	"regexp"
	"slices"
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

const (
	// podTimeout is how long a drill Job or the temporary Cluster may exist without a pod before the drill fails. A
	// timeout is needed because a pod that is rejected by a quota is reported only in an Event.
	podTimeout = 5 * time.Minute
	// restoreAttempts is the number of failed restore attempts after which a drill fails. CloudNativePG itself would
	// try at least seven times.
	restoreAttempts = 3
)

// These patterns match the termination messages of the drill containers. Only text that matches one of them is copied
// into the Application's status.
var (
	walFile  = regexp.MustCompile(`^[0-9A-F]{24}$`)
	sqlError = regexp.MustCompile(`^error ([0-9A-Z]{5})$`)
)

// advance performs the next step of the running drill, and fails the drill if it has exceeded its timeout. The leftover
// parameter names an object that must be deleted before the drill continues, or is nil.
func (m *machine) advance(leftover *kinds.Ref) {
	m.Busy = true
	run := m.Status.Running
	restored := m.find(copyRef(m.app))
	check := m.find(checkJob(m.app))
	switch {
	case leftover != nil:
		m.progress = fmt.Sprintf("a restore drill is waiting until %s is deleted", leftover)
	case run.WAL == "":
		m.queryDatabase()
	// The temporary Cluster was deleted while it was being checked. Delete the check Job as well, and restore again.
	case restored == nil && check != nil:
		m.Delete = append(m.Delete, check.Ref)
		m.progress = "a restore drill is restarting because its temporary database was deleted"
	case restored == nil, !restored.Done && check == nil:
		m.restore()
	default:
		m.checkCopy()
	}
	// Attempt to create the check Job even after the timeout. If the Job keeps being rejected, afterRejection then ends
	// the drill with that cause.
	createsCheck := m.Create != nil && *m.Create == checkJob(m.app)
	if m.Status.Running != nil && m.isOverdue() && !createsCheck {
		m.Create = nil
		m.fail(v1alpha1.ReasonDrillFailed, "it did not finish within %s (%s). If the database needs more time, raise "+
			"spec.database.backup.drill.timeout", m.settings.Timeout, m.progress)
	}
}

func (m *machine) isOverdue() bool {
	return m.Now.Sub(m.Status.Running.StartTime.Time) >= m.settings.Timeout
}

// await returns the Job or Cluster that the current stage of the drill needs, and uses the doing parameter as the
// drill's progress message. If the object does not exist, it requests its creation and returns nil. If the object has
// had no pod within podTimeout, it fails the drill and returns nil.
func (m *machine) await(ref kinds.Ref, doing string) *Object {
	m.progress = doing
	o := m.find(ref)
	switch {
	case o == nil:
		m.Create = &ref
		return nil
	case len(o.Pods) == 0 && !o.Done && !o.Failed && m.Now.Sub(o.Created) >= podTimeout:
		m.fail(v1alpha1.ReasonDrillFailed,
			"%s did not create a pod within %s. A quota or a policy may be rejecting the pod. A drill needs enough "+
				"quota for one more database instance and its storage. See kubectl -n %s describe quota",
			ref, podTimeout, m.app.Namespace)
		return nil
	}
	if stuck := pods.Problem(o.Pods); stuck != nil {
		m.progress += ": " + stuck.Message
	}
	return o
}

// queryResult returns the result that a container of a drill Job has written to its termination message. It returns an
// empty string if there is no result yet. If the Job has failed without a result, it also fails the drill.
func (m *machine) queryResult(job *Object, container string) string {
	for i := range job.Pods {
		end := pods.ContainerStatus(job.Pods[i].Status.ContainerStatuses, container).State.Terminated
		if end != nil && end.ExitCode == 0 && end.Message != "" {
			return end.Message
		}
	}
	switch {
	case job.Failed:
		m.fail(v1alpha1.ReasonDrillFailed, "container %s of %s failed on every attempt. It may have lost its "+
			"database connection, or a query may return more rows than fit into the container's memory", container, job.Ref)
	// The Job has completed, but the pod with the result was deleted. Delete the Job so that it runs again.
	case job.Done:
		m.Delete = append(m.Delete, job.Ref)
	}
	return ""
}

// queryDatabase runs the first stage of a drill, which records the name of the last WAL file that the live database has
// archived.
func (m *machine) queryDatabase() {
	job := m.await(startJob(m.app), "a restore drill is querying the database for its last archived WAL file")
	if job == nil {
		return
	}
	result := m.queryResult(job, containerArchived)
	if result == "" {
		return
	}
	switch {
	case walFile.MatchString(result):
		m.Status.Running.WAL = result
	// The query failed while the live database is unavailable, which is not a problem with the backups. Cancel the
	// drill without a result.
	case !m.Serves:
		m.Status.Running = nil
	default:
		m.fail(v1alpha1.ReasonDrillFailed, "querying the database for its last archived WAL file failed because %s",
			m.explain(result))
	}
}

// restore runs the second stage of a drill, which creates the temporary Cluster and waits for it to restore the
// backups.
func (m *machine) restore() {
	restored := m.await(copyRef(m.app), "a restore drill is restoring the archive "+m.Archive)
	if restored == nil {
		return
	}
	if restored.Failed || cnpg.FailedAttempts(restored.Pods) >= restoreAttempts {
		m.fail(v1alpha1.ReasonRestoreFailed, "the archive %s could not be restored. Check that the bucket is "+
			"reachable. If it is, the last backup may be damaged, so take a new one with kubectl terdut backup -n %s "+
			"%s. While a drill is running, kubectl -n %[2]s logs --tail=-1 -l cnpg.io/cluster=%[4]s --all-containers "+
			"shows the cause",
			m.Archive, m.app.Namespace, m.app.Name, restored.Name)
	}
}

// checkCopy runs the third stage of a drill. It verifies that the restored database has replayed the WAL up to the file
// that the first stage recorded, and then evaluates the result of the user's query.
func (m *machine) checkCopy() {
	job := m.await(checkJob(m.app), "a restore drill is checking the restored database")
	if job == nil {
		return
	}
	archived := m.Status.Running.WAL
	replayed := m.queryResult(job, containerReplayed)
	if replayed == "" {
		return
	}
	switch {
	case !walFile.MatchString(replayed):
		m.fail(v1alpha1.ReasonDrillFailed, "querying the restored database for the end of its recovery failed "+
			"because %s", m.explain(replayed))
	case !reaches(replayed, archived):
		m.fail(v1alpha1.ReasonArchiveIncomplete, "the restore of %s ended in WAL file %s, but the database had "+
			"archived up to %s. The next WAL file is missing or unreadable, so a real restore would silently lose "+
			"all later changes. Take a new backup with kubectl terdut backup -n %s %s",
			m.Archive, replayed, archived, m.app.Namespace, m.app.Name)
	default:
		m.judgeQuery(m.queryResult(job, containerQuery), replayed)
	}
}

// reaches reports whether a restore has replayed the WAL at least up to the given archived file. Both parameters are
// WAL file names. The first eight digits of a name are the timeline, which is compared separately from the position.
func reaches(replayed, archived string) bool {
	return replayed[:8] >= archived[:8] && replayed[8:] >= archived[8:]
}

// judgeQuery ends the drill as passed or failed, based on the result of the user's query. It does nothing while the
// result is empty.
func (m *machine) judgeQuery(result, replayed string) {
	if result == "" {
		return
	}
	switch result {
	case "true":
		m.Status.LastSuccess = m.Status.Running.StartTime.DeepCopy()
		m.end(v1alpha1.DrillPassed, fmt.Sprintf("passed in %s. The archive %s was restored up to WAL file %s, and "+
			"the query returned true",
			m.Now.Sub(m.Status.Running.StartTime.Time), m.Archive, replayed))
	case "untrue":
		m.fail(v1alpha1.ReasonQueryFailed, "the archive %s was restored, but the query did not return exactly one "+
			"row with the value true. Check the data and the query in spec.database.backup.drill.query", m.Archive)
	default:
		m.fail(v1alpha1.ReasonQueryFailed, "the archive %s was restored, but the query failed because %s. Check "+
			"spec.database.backup.drill.query",
			m.Archive, m.explain(result))
	}
}

// explain converts an error that a drill container has reported into a message for the user.
func (m *machine) explain(result string) string {
	if match := sqlError.FindStringSubmatch(result); match != nil {
		return "PostgreSQL returned an error with SQLSTATE " + match[1]
	}
	if result == "unreachable" {
		return fmt.Sprintf("no connection to the database could be established. See kubectl -n %s get networkpolicies",
			m.app.Namespace)
	}
	return "the result had an unexpected format"
}

// afterRejection returns the Decision to use after the API server has rejected the creation of a drill object. A quota
// may be exhausted only briefly, so the drill keeps retrying. Until the temporary Cluster exists, the drill fails once
// no object or pod has been created for podTimeout. After that, only the drill's own timeout applies, because failing
// would discard the restored database.
func afterRejection(app *v1alpha1.Application, facts Facts, rejection *status.Error) Decision {
	m := newMachine(app, facts)
	m.Busy = true
	m.progress = "a restore drill is waiting because " + rejection.Message
	cannotStart := m.find(copyRef(app)) == nil && m.Now.Sub(m.lastCreation()) >= podTimeout
	if cannotStart || m.isOverdue() {
		m.fail(v1alpha1.ReasonDrillFailed, "%s", rejection.Message)
	}
	return m.Decision
}

// lastCreation returns the time at which the running drill last created an object or a pod. It returns the drill's
// start time if nothing has been created yet.
func (m *machine) lastCreation() time.Time {
	times := []time.Time{m.Status.Running.StartTime.Time}
	for i := range m.Objects {
		o := &m.Objects[i]
		times = append(times, o.Created)
		for j := range o.Pods {
			times = append(times, o.Pods[j].CreationTimestamp.Time)
		}
	}
	return slices.MaxFunc(times, time.Time.Compare)
}

// fail ends the running drill with a failure. The message includes the command that repeats the drill.
func (m *machine) fail(reason, format string, args ...any) {
	cause := fmt.Sprintf(format, args...)
	m.end(reason, fmt.Sprintf("failed: %s. To repeat the drill, run %s", cause, spec.RetryCommand(m.app)))
}

// end records the result of the running drill in the status. The drill's objects are deleted by a later reconcile,
// after that result has been persisted.
func (m *machine) end(result, message string) {
	run := m.Status.Running
	m.Status.Last = &v1alpha1.DrillResult{
		Result: result,
		Message: fmt.Sprintf("the restore drill that started at %s %s",
			run.StartTime.UTC().Format(time.RFC3339), message),
		StartTime:       run.StartTime,
		DurationSeconds: int64(m.Now.Sub(run.StartTime.Time).Seconds()),
		Archive:         m.Archive,
		Subject:         run.Subject,
	}
	m.Status.Running = nil
	m.progress = ""
	m.setDue()
}
