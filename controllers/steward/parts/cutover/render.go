package cutover

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"al.essio.dev/pkg/shellescape"
	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// maxNamedJobs is the maximum number of Jobs that a message lists.
const maxNamedJobs = 5

// move describes a cutover from one database to another. The zero value means that there is no cutover.
type move struct {
	// from and to are the names of the Secrets of the old and the new database.
	from, to string
	// due is true if the revision that was chosen to run uses the new database. It is false if the new database belongs
	// to a revision that is still waiting to start.
	due bool
}

// nextMove returns the cutover that is needed to run the chosen revision. If there is none, it returns the cutover that
// will be needed once the spec's revision can start, with due set to false. It returns the zero value if neither
// changes the database.
func nextMove(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice) move {
	existing := snap.Workload.Deployment
	if app.Spec.Workload == nil || existing == nil {
		return move{}
	}
	from := spec.DatabaseSecretOf(&existing.Spec.Template.Spec)
	if from == "" {
		return move{}
	}
	if !choice.HasRevision(app, snap, kinds.Deployment.Named(app.Name), choice.Run) {
		if to := chosenDatabase(app, snap, choice); spec.IsCutover(from, to) {
			return move{from: from, to: to, due: true}
		}
	}
	to := spec.WorkloadOf(app).DatabaseSecret()
	if choice.AwaitsSuccessor() && choice.RollbackTo == 0 && spec.IsCutover(from, to) {
		return move{from: from, to: to}
	}
	return move{}
}

// chosenDatabase returns the name of the database Secret that the workload uses in the revision that was chosen to run.
// It returns "" if there is none or it is unknown.
func chosenDatabase(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice) string {
	switch workload := choice.RunningProcesses(app, snap)[0]; {
	case workload.Held != nil:
		return spec.RecordedDatabaseSecret(&workload.Held.Process)
	case choice.Held != nil:
		return ""
	default:
		template := process.WantedTemplate(app, snap, workload)
		return spec.DatabaseSecretOf(apply.As[corev1.PodSpec](template.Spec))
	}
}

// Hold modifies the rendered children of the processes to make a database cutover safe:
//   - A stopped process is not started again on the old database. See [StaysStopped].
//   - No process is updated to the new database until all processes have stopped and their pods have terminated.
//   - Workers and scheduled jobs are updated only after the workload.
//
// Hold also adds the warnings about the cutover to the workload.
func Hold(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process,
	facts *Facts, children []child.Child,
) {
	m := nextMove(app, snap, choice)
	for _, p := range running {
		c := &children[slices.IndexFunc(children, func(c child.Child) bool { return c.Ref == p.Ref })]
		if StaysStopped(app, snap, choice, p) && c.Stop == "" {
			c.SkipApply = cmp.Or(c.SkipApply, c.NotReady, status.Waiting("", v1alpha1.ReasonProgressing,
				"%s stays stopped until revision %d can start. Its earlier revision is not restarted, because that "+
					"revision uses the previous database (Secret %s), which is no longer in the spec",
				p.Ref, choice.Wanted.Number, spec.RecordedDatabaseSecret(&p.Held.Process)))
		}
		if m.due && m.to == facts.move.to && facts.awaitsBackups() {
			c.SkipApply = cmp.Or(c.SkipApply, noBackups(app, facts.unprotected))
		}
		if m.due && !snap.Settled {
			c.SkipApply = cmp.Or(c.SkipApply, obstacle(app, m, facts))
		}
		switch {
		case p.IsWorkload():
			c.Warnings = slices.Concat(c.Warnings, warnings(app, m, facts), protectionWarnings(app, facts))
		case m.due:
			c.After = append(c.After, kinds.Deployment.Named(app.Name))
		}
	}
}

// StaysStopped reports whether a stopped process must remain stopped because it is held at an earlier revision whose
// database the spec no longer uses. Only a rollback may start pods on that database. A process whose Deployment or
// CronJob was deleted counts as stopped, because it may have been stopped before the deletion.
func StaysStopped(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process) bool {
	if p.Held == nil || choice.IsRolledBack() {
		return false
	}
	existing := snap.PodsOf(app, p.Ref)
	isSuspended := existing.CronJob != nil && live.IsStopped(existing.CronJob)
	if existing.Object() != nil && !existing.IsScaledToZero() && !isSuspended {
		return false
	}
	inSpec := p
	if p.Workload == nil {
		inSpec = spec.WorkloadOf(app)
	}
	return inSpec.HasLeftDatabase(spec.RecordedDatabaseSecret(&p.Held.Process))
}

// obstacle returns the reason why the processes cannot be updated to the new database yet. It returns nil if they can.
// The cutover m must be due.
func obstacle(app *v1alpha1.Application, m move, facts *Facts) (problem *status.Error) {
	switch {
	// The chosen revision changed after the facts were read, so they describe a different cutover.
	case facts.move != m:
		problem = spec.Progressing("the cutover to the new database (Secret %s)", m.to)
	case facts.unready != nil:
		problem = spec.Progressing("Cluster %s to be ready before the pods are switched to that database",
			facts.unready.Name)
		isHibernated := facts.unready.Annotations[cnpg.AnnotationHibernation] == "on"
		if provider := spec.Provider(m.to); isHibernated && provider != "" && provider != app.Name {
			problem.Message += ". The Cluster is hibernated. To start it, resume Application " + provider
		}
		// Poll slowly, because the service is still up and this wait can last for hours.
		if !facts.marked {
			problem.After = status.PollInterval
			return problem
		}
	case facts.isBlocked():
		problem = spec.Progressing("%s", facts.blocker(app))
		problem.After = status.PollInterval
		return problem
	case len(facts.running) > 0:
		problem = spec.Progressing("%s to stop before the database cutover, so that the old and the new database are "+
			"not written to at the same time", facts.running[0])
	case facts.pod != "":
		problem = spec.Progressing("pod %s to terminate, because it still uses the old database (Secret %s)",
			facts.pod, m.from)
	case len(facts.runs) > 0:
		problem = spec.Progressing("Job %s to be deleted, because it still uses the old database (Secret %s)",
			facts.runs[0].Name, m.from)
	// Wait until the old-database annotation is set. Without it, the status could not report a pod that remains on the
	// old database after the cutover.
	case !facts.marked:
		problem = spec.Progressing("the cutover to the new database (Secret %s)", m.to)
	default:
		return nil
	}
	problem.After = pollInterval
	return problem
}

// warnings returns a warning that announces a due cutover. It also warns about consoles and other foreign pods that
// delay the cutover or remain connected to the old database.
func warnings(app *v1alpha1.Application, m move, facts *Facts) (all []warning.Warning) {
	if m.due {
		all = append(all, warning.Pending(
			"the database changes from Secret %s to Secret %s. All pods will stop before the new ones start, and no "+
				"data will be copied", m.from, m.to))
	}
	switch {
	case facts.isBlocked():
		all = append(all, warning.Hint("the database cutover is waiting for %s", facts.blocker(app)))
	case facts.hasForeignPods():
		subject, remedy := facts.describeForeignPods(app)
		all = append(all, warning.Data(
			"%s is still connected to the old database in Secret %s, so anything that it writes will be missing from "+
				"the new database. To stop it: %s", subject, facts.move.from, remedy))
	}
	return all
}

// protectionWarnings returns a warning if the database in the Application's secretRef has no urgent alerts because no
// Application manages it.
func protectionWarnings(app *v1alpha1.Application, facts *Facts) (all []warning.Warning) {
	if facts.usesRetained {
		provider := spec.Provider(spec.Database(app).Secret)
		all = append(all, warning.Data(
			"the database, Cluster %s, is retained and no Application manages it, so its urgent alerts are disabled. "+
				"To enable them, apply Application %s again with its spec.database",
			v1alpha1.DatabaseName(provider), provider))
	}
	return all
}

// awaitsBackups reports whether the cutover must wait until the new database is backed up too. It never waits if the
// service is already down.
func (facts *Facts) awaitsBackups() bool { return facts.unprotected != nil && !facts.interrupted }

// noBackups returns the problem that holds a cutover to the database of the target Application.
func noBackups(app, target *v1alpha1.Application) *status.Error {
	remedy := "Set spec.database.backup.enabled to true in Application " + target.Name
	if original, restoredTo, isCopy := strings.Cut(target.Annotations[v1alpha1.AnnotationCopyOf], "@"); isCopy {
		remedy = fmt.Sprintf("Prepare the copy with kubectl terdut restore -n %s %s --time %s --name %s --production",
			app.Namespace, shellescape.Quote(original), shellescape.Quote(restoredTo), target.GetName())
	}
	problem := status.Stalled("", v1alpha1.ReasonCutoverWithoutBackups,
		"the pods keep using their current database, because the new one is not backed up. %s. To cut over without "+
			"backups, set spec.database.backup.enabled to false in Application %s", remedy, target.Name)
	problem.After = status.PollInterval
	return problem
}

// hasForeignPods reports whether the old database is used by a pod that stopping the processes does not terminate, such
// as a console.
func (facts *Facts) hasForeignPods() bool {
	return len(facts.foreignJobs) > 0 || facts.foreignPod != ""
}

// isBlocked reports whether the cutover must wait for a console or another foreign pod before it stops the processes.
// It never waits for these pods if the service is already down.
func (facts *Facts) isBlocked() bool {
	return facts.move.to != "" && !facts.interrupted && facts.hasForeignPods()
}

// blocker describes the Job or pod that delays the cutover, and how to remove it. The text is meant to follow the words
// "waiting for".
func (facts *Facts) blocker(app *v1alpha1.Application) string {
	subject, remedy := facts.describeForeignPods(app)
	return fmt.Sprintf("%s to finish, because it still uses the old database (Secret %s). The Application's pods "+
		"keep running until then. To start the cutover now: %s",
		subject, facts.move.from, remedy)
}

// describeForeignPods returns two message fragments about the Jobs or pods that use the old database and that the
// operator will not terminate. subject names the first of them, and remedy tells the user how to delete them.
func (facts *Facts) describeForeignPods(app *v1alpha1.Application) (subject, remedy string) {
	jobs := facts.foreignJobs[:min(len(facts.foreignJobs), maxNamedJobs)]
	if len(jobs) == 0 {
		return "pod " + facts.foreignPod, "delete the pod and the object that created it"
	}
	return "Job " + jobs[0], fmt.Sprintf("kubectl -n %s delete job %s", app.Namespace, strings.Join(jobs, " "))
}
