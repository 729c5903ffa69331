package drill

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

// Facts contains the state, apart from the Application itself, that determines the next step of a restore drill.
type Facts struct {
	Source
	Now time.Time
	// Retry is true if the user has changed the reconcile annotation to request that a failed drill be repeated.
	Retry bool
	// Objects lists the drill Jobs and the temporary Cluster. Objects that do not exist are omitted.
	Objects []Object
	// Remains lists the PVCs, Services, Secrets and ServiceAccount whose names or labels belong to the drill's
	// temporary Cluster. They are read only if needsRemains returns true.
	Remains []Object
}

// Object describes an existing Kubernetes object whose name a restore drill uses. The object does not necessarily
// belong to a drill.
type Object struct {
	kinds.Ref
	// Foreign is true if the object was not created by a drill of this Application.
	Foreign bool
	// Orphan is true if the object has no owner references, which happens when a namespace is restored from a backup.
	Orphan bool
	// Deleting is true if the object has a deletion timestamp.
	Deleting bool

	// The remaining fields are only meaningful for a drill Job or the temporary Cluster.

	// Run identifies the drill that created the object. See runName.
	Run     string
	Created time.Time
	// Done is true if the Job has completed or the temporary Cluster is ready. Failed is true if the Job controller or
	// CloudNativePG has given up on the object.
	Done, Failed bool
	// Pods lists the pods of the Job or Cluster. They are read only while a drill is running.
	Pods []corev1.Pod
}

// Decision describes the next step of an Application's restore drills: the new status, and the objects to delete or
// create.
type Decision struct {
	// Status is the new value of status.drill.
	Status *v1alpha1.DrillStatus
	// Delete lists the objects to delete, in the order in which they must be deleted.
	Delete []kinds.Ref
	// Create is the object that the running drill needs next. It is nil if nothing has to be created.
	Create *kinds.Ref
	// Busy is true if the operator has to poll, because the next step depends on something that it does not watch.
	Busy bool

	// obstacle explains why no drill can run. progress describes what the current drill is doing or waiting for.
	// archive is the backup folder that the database currently writes to.
	obstacle *status.Error
	progress string
	archive  string
}

// machine is the state machine for restore drills. It holds the inputs of decide and the Decision that is being built.
type machine struct {
	Facts
	Decision
	app      *v1alpha1.Application
	settings *settings
}

// decide returns the next step for the Application's restore drills. It deletes leftovers of earlier drills, and then
// advances the running drill or starts one that is due.
func decide(app *v1alpha1.Application, facts Facts) Decision {
	m := newMachine(app, facts)
	leftover := m.clean()
	if m.settings == nil {
		return m.Decision
	}
	switch {
	case m.obstacle != nil:
		m.Busy = m.Busy || m.obstacle.Reason == v1alpha1.ReasonNameConflict
	case m.Status.Running != nil:
		m.advance(leftover)
	case m.isDue():
		m.start(leftover)
	}
	return m.Decision
}

// start begins a drill that is due. It waits instead if the database is not ready, or if the leftover parameter names
// an object of an earlier drill that still exists.
func (m *machine) start(leftover *kinds.Ref) {
	switch {
	case leftover != nil:
		m.progress = fmt.Sprintf("a restore drill is waiting until %s from an earlier drill is deleted", leftover)
	case !m.Serves:
		m.progress = "a restore drill is waiting until the database is ready"
	default:
		m.Status.Running = &v1alpha1.RunningDrill{StartTime: metav1.NewTime(m.Now), Subject: m.subject()}
		m.progress = "a restore drill is starting"
		m.Busy = true
	}
}

// newMachine returns a state machine that starts from a copy of status.drill, with the due time of the next drill
// updated. If the Application has no drills configured, the machine's settings and status are nil.
func newMachine(app *v1alpha1.Application, facts Facts) *machine {
	m := &machine{Facts: facts, app: app, settings: settingsOf(app)}
	m.Now = facts.Now.UTC().Truncate(time.Second) // match the precision of times in the status
	m.archive = facts.Archive
	if m.settings == nil {
		return m
	}
	m.Status = cmp.Or(app.Status.Drill.DeepCopy(), &v1alpha1.DrillStatus{})
	m.obstacle = cmp.Or(m.settings.Invalid, facts.Obstacle, m.conflict())
	if last := m.Status.Last; facts.Retry && last != nil && last.Result != v1alpha1.DrillPassed && m.Status.Running == nil {
		last.Subject = ""
	}
	if run := m.Status.Running; run != nil && (m.obstacle != nil || run.Subject != m.subject()) {
		// Cancel the running drill, because it is blocked or its inputs have changed. No result is recorded, so a drill
		// remains due.
		m.Status.Running = nil
	}
	m.setDue()
	return m
}

// unchanged returns the Decision to use when the drill's objects could not be read. It neither starts a new drill nor
// advances a running one.
func unchanged(app *v1alpha1.Application, facts Facts) Decision {
	return newMachine(app, facts).Decision
}

// needsRemains reports whether to look for leftover PVCs, Services, Secrets and ServiceAccounts of a drill's temporary
// Cluster. That is necessary before the Cluster is created, and when the namespace may have been restored from a backup
// that contained such objects.
func needsRemains(app *v1alpha1.Application, facts Facts) bool {
	m := newMachine(app, facts)
	switch restored := m.find(copyRef(app)); {
	case restored != nil:
		return restored.Orphan && !restored.Foreign
	case m.settings == nil:
		return false
	}
	return app.Status.Drill == nil || m.isActive()
}

// isActive reports whether a drill is running or is ready to start. It does not consider leftover objects that would
// have to be deleted first.
func isActive(app *v1alpha1.Application, facts Facts) bool { return newMachine(app, facts).isActive() }

func (m *machine) isActive() bool {
	return m.settings != nil && m.obstacle == nil && (m.Status.Running != nil || (m.isDue() && m.Serves))
}

// runName returns the string that identifies a drill in [Object.Run]. It consists of the drill's start time and the
// hash of its inputs.
func runName(run *v1alpha1.RunningDrill) string {
	return run.StartTime.UTC().Format(time.RFC3339) + " " + run.Subject
}

// subject returns a hash of a drill's inputs: the archive to restore, the query to run, and the annotation with which a
// user requests a drill. When the hash changes, a new drill is due immediately.
func (m *machine) subject() string {
	request := m.app.Annotations[v1alpha1.AnnotationDrill]
	sum := sha256.Sum256(fmt.Appendf(nil, "%q %q %q", m.Archive, m.settings.Query, request))
	return fmt.Sprintf("%x", sum[:8])
}

// setDue updates status.drill.due with the time of the next drill. A drill that was missed while the Application was
// suspended becomes due when the suspension ends.
func (m *machine) setDue() {
	next := m.Now
	if last := m.Status.Last; last != nil && last.Subject == m.subject() && m.settings.Schedule != nil {
		next = m.settings.Schedule.Next(last.StartTime.UTC().Add(time.Duration(last.DurationSeconds) * time.Second))
	}
	switch {
	// next is zero if the schedule never matches a date, such as a schedule for February 30.
	case m.app.Spec.Suspended, next.IsZero():
		m.Status.Due = nil
	case next.After(m.Now):
		m.Status.Due = new(metav1.NewTime(next))
	case !m.isDue():
		m.Status.Due = new(metav1.NewTime(m.Now))
	}
}

func (m *machine) isDue() bool { return m.Status.Due != nil && !m.Status.Due.After(m.Now) }

// conflict returns an error if a name that a drill needs is taken by an object that does not belong to a drill of this
// Application.
func (m *machine) conflict() *status.Error {
	for _, objects := range [][]Object{m.Objects, m.Remains} {
		for i := range objects {
			if objects[i].Foreign {
				return status.Waiting("", v1alpha1.ReasonNameConflict,
					"restore drills cannot create %s because an object with that name already exists and belongs to "+
						"another owner. Delete or rename that object", objects[i].Ref)
			}
		}
	}
	return nil
}

// clean schedules the deletion of drill objects that do not belong to the running drill. It returns one of the objects
// that have yet to disappear, or nil if there are none. The temporary Cluster is deleted last, because its existence is
// how later reconciles detect that the cleanup is incomplete.
func (m *machine) clean() (leftover *kinds.Ref) {
	remove := func(o *Object, byUs bool) {
		leftover = &o.Ref
		m.Busy = true
		if byUs && !o.Deleting {
			m.Delete = append(m.Delete, o.Ref)
		}
	}
	for i := range m.Remains {
		// Objects that still have an owner are garbage-collected with it, so only orphans need to be deleted. Orphaned
		// Secrets are skipped: the operator is not allowed to delete Secrets, and CloudNativePG reuses them.
		if o := &m.Remains[i]; !o.Foreign && (!o.Orphan || o.Kind != kinds.Secret) {
			remove(o, o.Orphan)
		}
	}
	for i := range m.Objects {
		if o := &m.Objects[i]; !o.Foreign && !m.isCurrent(o) {
			remove(o, true)
		}
	}
	return leftover
}

// isCurrent reports whether an object belongs to the running drill and is still usable.
func (m *machine) isCurrent(o *Object) bool {
	return m.Status != nil && m.Status.Running != nil && o.Run == runName(m.Status.Running) && !o.Orphan && !o.Deleting
}

// find returns the drill Job or temporary Cluster that ref identifies. It returns nil if the object does not exist.
func (m *machine) find(ref kinds.Ref) *Object {
	for i := range m.Objects {
		if m.Objects[i].Ref == ref {
			return &m.Objects[i]
		}
	}
	return nil
}
