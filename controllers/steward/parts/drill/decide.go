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

// Facts are what a decision depends on, beside the Application.
type Facts struct {
	Source
	Now time.Time
	// Retry is true if the annotation reconcile asks to repeat a drill that has failed.
	Retry bool
	// Objects are the Jobs and the copy that exist.
	Objects []Object
	// Remains are the claims, Services, Secrets and ServiceAccount of a copy. They are read only if needsRemains.
	Remains []Object
}

// Object describes an existing object whose name a drill needs.
type Object struct {
	kinds.Ref
	// Foreign is true if no drill of this Application has made it.
	Foreign bool
	// Orphan is true if it has no owner, as after a restore of the namespace.
	Orphan   bool
	Deleting bool

	// The fields below matter only for a Job or the copy.

	// Run names the drill that has created it.
	Run     string
	Created time.Time
	// Done is true for a copy that is ready and a Job that is complete, and Failed if their controller has given up.
	Done, Failed bool
	// Pods are read only while a drill runs.
	Pods []corev1.Pod
}

// Decision is what to do now.
type Decision struct {
	// Status is the new status.drill.
	Status *v1alpha1.DrillStatus
	// Delete is in the order in which to delete.
	Delete []kinds.Ref
	// Create is the object that the running drill needs next, or nil.
	Create *kinds.Ref
	// Busy is true if something that is not watched may change the decision.
	Busy bool

	// obstacle is why no drill can run, and progress is what a drill does or waits for.
	obstacle *status.Error
	progress string
	archive  string
}

// machine holds the arguments of decide, and its result.
type machine struct {
	Facts
	Decision
	app      *v1alpha1.Application
	settings *settings
}

// decide returns the next step.
func decide(app *v1alpha1.Application, facts Facts) Decision {
	m := newMachine(app, facts)
	leftover := m.clean()
	switch {
	case m.settings == nil:
	case m.obstacle != nil:
		m.Busy = m.Busy || m.obstacle.Reason == v1alpha1.ReasonNameConflict
	case m.Status.Running != nil:
		m.advance(leftover)
	case !m.isDue():
	case leftover != nil:
		m.progress = fmt.Sprintf("a drill waits until %s of an earlier one is gone", leftover)
	case !m.Serves:
		m.progress = "a drill waits until the database is ready"
	default:
		m.Status.Running = &v1alpha1.RunningDrill{StartTime: metav1.NewTime(m.Now), Subject: m.subject()}
		m.progress = "a drill begins"
		m.Busy = true
	}
	return m.Decision
}

// newMachine returns a machine whose status has the time of the next drill. The settings are nil without drills.
func newMachine(app *v1alpha1.Application, facts Facts) *machine {
	m := &machine{Facts: facts, app: app, settings: settingsOf(app)}
	m.Now = facts.Now.UTC().Truncate(time.Second) // as the status stores it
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
		m.Status.Running = nil // without a result, so it stays due
	}
	m.setDue()
	return m
}

// unchanged returns the decision for facts whose objects could not be read: a drill neither begins nor goes on.
func unchanged(app *v1alpha1.Application, facts Facts) Decision {
	return newMachine(app, facts).Decision
}

// needsRemains reports whether a copy is about to be created, or the namespace may have been restored with parts of one.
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

// isActive reports whether a drill runs, or can start now unless objects are in its way.
func isActive(app *v1alpha1.Application, facts Facts) bool { return newMachine(app, facts).isActive() }

func (m *machine) isActive() bool {
	return m.settings != nil && m.obstacle == nil && (m.Status.Running != nil || m.isDue() && m.Serves)
}

// runName identifies a drill in [Object.Run].
func runName(run *v1alpha1.RunningDrill) string {
	return run.StartTime.UTC().Format(time.RFC3339) + " " + run.Subject
}

// subject returns a hash of what a drill proves, and of the request for it.
func (m *machine) subject() string {
	request := m.app.Annotations[v1alpha1.AnnotationDrill]
	sum := sha256.Sum256(fmt.Appendf(nil, "%q %q %q", m.Archive, m.settings.Query, request))
	return fmt.Sprintf("%x", sum[:8])
}

// setDue sets the time of the next drill. A drill that was missed during a suspension is due when the suspension ends.
func (m *machine) setDue() {
	next := m.Now
	if last := m.Status.Last; last != nil && last.Subject == m.subject() && m.settings.Schedule != nil {
		next = m.settings.Schedule.Next(last.StartTime.UTC().Add(time.Duration(last.DurationSeconds) * time.Second))
	}
	switch {
	case m.app.Spec.Suspended, next.IsZero(): // the schedule may match no date
		m.Status.Due = nil
	case next.After(m.Now):
		m.Status.Due = new(metav1.NewTime(next))
	case !m.isDue():
		m.Status.Due = new(metav1.NewTime(m.Now))
	}
}

func (m *machine) isDue() bool { return m.Status.Due != nil && !m.Status.Due.After(m.Now) }

// conflict returns a problem if an object of others has a name that a drill needs, or nil.
func (m *machine) conflict() *status.Error {
	for _, objects := range [][]Object{m.Objects, m.Remains} {
		for i := range objects {
			if objects[i].Foreign {
				return status.Waiting("", v1alpha1.ReasonNameConflict,
					"%s exists and belongs to another owner, and a drill needs that name: delete or rename it", objects[i].Ref)
			}
		}
	}
	return nil
}

// clean deletes what does not belong to the running drill, and returns one such object, or nil. The copy goes last,
// because it shows that there is something to delete.
func (m *machine) clean() (leftover *kinds.Ref) {
	remove := func(o *Object, byUs bool) {
		leftover = &o.Ref
		m.Busy = true
		if byUs && !o.Deleting {
			m.Delete = append(m.Delete, o.Ref)
		}
	}
	for i := range m.Remains {
		// An owned object goes with its owner. We may not delete Secrets, and CloudNativePG uses them again.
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

func (m *machine) isCurrent(o *Object) bool {
	return m.Status != nil && m.Status.Running != nil && o.Run == runName(m.Status.Running) && !o.Orphan && !o.Deleting
}

// find returns a Job or the copy, or nil.
func (m *machine) find(ref kinds.Ref) *Object {
	for i := range m.Objects {
		if m.Objects[i].Ref == ref {
			return &m.Objects[i]
		}
	}
	return nil
}
