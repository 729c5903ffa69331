// Package decide says what happens to each child of an Application, rendered or left over. It is pure:
// the reconciler executes the steps, and the plan command prints them.
package decide

import (
	"slices"
	"strings"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/drill"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/history"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/migration"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/retention"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/traffic"
)

// Verb is what happens to a child.
type Verb string

// The verbs for children that are rendered.
const (
	// Apply makes it as rendered, once the children that it needs exist. The child says whether it waits or is replaced.
	Apply Verb = "apply"
	// TakeBack removes the mark from retained data. Another step applies it.
	TakeBack Verb = "take back"
)

// The verbs for children that are not rendered.
const (
	// Keep leaves it for an earlier revision, or for its log.
	Keep Verb = "keep"
	// Drain leaves it until the pods that use it have ended, or its successor serves.
	// That is not watched, so it is decided again soon.
	Drain Verb = "drain"
	// Prune deletes a child without data.
	Prune Verb = "prune"
	// Retain marks data as retained.
	Retain Verb = "retain"
	// Destroy deletes data.
	Destroy Verb = "destroy"
)

// Step is what happens to one child.
type Step struct {
	Verb Verb
	// Child has only the reference if it is not rendered.
	child.Child
	// Service is set for the verbs on data, and Users are the Applications that keep it from being destroyed.
	Service spec.DataService
	Users   []string
}

// Facts are what the steps depend on beyond the inputs of rendering.
type Facts struct {
	// Data has the databases, queues and claims that are the Application's.
	Data map[kinds.Ref]metav1.Object
	// Users has the other Applications that use each of them.
	Users map[kinds.Ref][]string
	// InUse has the Secrets and claims of pods that have not ended. It is read only if a service is about to be deleted.
	InUse sets.Set[kinds.Ref]
	// KeepsFormerRoute is true while a route of another kind than the wanted one must go on serving.
	KeepsFormerRoute bool
}

// Steps returns the steps in their order. children are the rendered children.
func Steps(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, facts Facts, children []child.Child) []Step {
	d := newDecider(app, snap, choice, facts)
	steps := slices.Grow(d.data(), len(children))
	rendered := sets.New[kinds.Ref]()
	for _, c := range children {
		rendered.Insert(c.Ref)
		steps = append(steps, Step{Verb: Apply, Child: c})
	}
	leftovers := snap.Existing.Difference(rendered).UnsortedList()
	slices.SortFunc(leftovers, func(a, b kinds.Ref) int { return strings.Compare(a.String(), b.String()) })
	for _, ref := range leftovers {
		verb := d.leftover(ref)
		if isOfRoutedWorker(app, snap, ref) && !rendered.Has(kinds.Deployment.Named(ref.Name)) {
			verb = Drain
		}
		steps = append(steps, Step{Verb: verb, Child: child.Child{Ref: ref}})
	}
	return steps
}

// isOfRoutedWorker reports whether a child runs or exposes a process that a route still leads to.
func isOfRoutedWorker(app *v1alpha1.Application, snap *live.Snapshot, ref kinds.Ref) bool {
	ofWorker := []*kinds.Kind{kinds.Deployment, kinds.Service, kinds.Autoscaler, kinds.DisruptionBudget}
	return slices.Contains(ofWorker, ref.Kind) && slices.Contains(traffic.Backends(app, snap), ref.Name)
}

// DataSteps returns the steps on data alone. The garbage collector does the rest for a deleted Application.
func DataSteps(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, facts Facts) []Step {
	return newDecider(app, snap, choice, facts).data()
}

// Destroys reports whether one of the steps deletes some data.
func Destroys(steps []Step, data kinds.Ref) bool {
	return slices.ContainsFunc(steps, func(step Step) bool { return step.Verb == Destroy && step.Ref == data })
}

// needsPods reports whether a service would be deleted unless [Facts.InUse] has it.
func needsPods(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, facts Facts) bool {
	d, cache := newDecider(app, snap, choice, facts), spec.Cache(app)
	service := kinds.Service.Named(cache.Name)
	if !cache.Managed && snap.Existing.Has(service) && d.leftover(service) == Prune {
		return true
	}
	return slices.ContainsFunc(d.data(), func(step Step) bool {
		return step.Verb == Destroy && facts.Data[step.Ref].GetDeletionTimestamp() == nil
	})
}

// decider holds the arguments of Steps. Its functions are evaluated at most once, and only if something is left over.
type decider struct {
	app    *v1alpha1.Application
	snap   *live.Snapshot
	choice *rollout.Choice
	facts  Facts

	replaced func() bool
	kept     func() revision.History
}

func newDecider(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, facts Facts) *decider {
	return &decider{
		app: app, snap: snap, choice: choice, facts: facts,
		replaced: sync.OnceValue(func() bool { return choice.Replaced(app, snap) }),
		kept:     sync.OnceValue(func() revision.History { return history.Kept(app, snap, choice) }),
	}
}

// data returns a step for each database, queue and claim that is not simply applied.
func (d *decider) data() (steps []Step) {
	deleting := d.app.DeletionTimestamp != nil
	for _, service := range spec.Persistent(d.app) {
		data := d.facts.Data[service.Ref]
		if data == nil {
			continue
		}
		step := Step{Child: child.Child{Ref: service.Ref}, Service: service, Users: d.facts.Users[service.Ref]}
		if !deleting && d.refersTo(service) {
			step.Users = append(slices.Clone(step.Users), d.app.Name)
		}
		switch wanted := service.Managed && !deleting; {
		case wanted && !retention.IsRetained(data):
			continue
		case wanted:
			step.Verb = TakeBack
		case !retention.IsRetained(data) && !d.replaced():
			step.Verb = Keep
		case !retention.Deletes(service, data, step.Users):
			step.Verb = Retain
		case !deleting && data.GetDeletionTimestamp() == nil && d.podsUse(service):
			step.Verb = Drain
		default:
			step.Verb = Destroy
		}
		steps = append(steps, step)
	}
	return steps
}

// refersTo reports whether the spec names the credentials of a service that it does not have as a block.
func (d *decider) refersTo(service spec.DataService) bool {
	return !service.Managed && slices.Contains(spec.Sources(d.app), kinds.Secret.Named(service.ManagedSecret))
}

func (d *decider) podsUse(service spec.DataService) bool {
	return d.facts.InUse.HasAny(service.Ref, kinds.Secret.Named(service.ManagedSecret))
}

// leftover returns the verb for a child without data that is not rendered.
func (d *decider) leftover(ref kinds.Ref) Verb {
	if cache := spec.Cache(d.app); ref.Name == cache.Name {
		return d.cache(cache)
	}
	if slices.Contains(kinds.Routes, ref.Kind) && d.facts.KeepsFormerRoute {
		return Drain
	}
	var stays bool
	switch database := spec.Database(d.app); ref.Kind {
	case kinds.Revision:
		stays = slices.ContainsFunc(d.kept(), func(r revision.Record) bool { return revision.Name(d.app.Name, r.Number) == ref.Name })
	case kinds.ConfigMap:
		stays = d.needsFiles(ref.Name)
	case kinds.Job:
		stays = ref == spec.MigrationJob(d.app) && migration.KeepsJob(d.app, d.snap, d.choice) || drill.IsJob(d.app, ref)
	case kinds.ScheduledBackup: // it goes with the database
		stays = !database.Managed && d.facts.Data[database.Ref] != nil
	}
	if stays {
		return Keep
	}
	return Prune
}

// cache returns the verb for a part of a cache that the spec has dropped, or has replaced by one of another kind.
func (d *decider) cache(cache spec.DataService) Verb {
	switch {
	case d.app.Spec.Suspended: // nothing else would stop it
		return Prune
	case cache.Managed && d.choice.Migrated(d.app, d.snap):
		return Prune
	case !d.replaced(), d.refersTo(cache):
		return Keep
	case d.podsUse(cache):
		return Drain
	}
	return Prune
}

// needsFiles reports whether a ConfigMap belongs to a recorded revision, or pods may still start with it.
func (d *decider) needsFiles(name string) bool {
	if d.snap.Migration.Running() || !d.replaced() {
		return true
	}
	for _, existing := range d.snap.Processes {
		if existing.CronJob != nil && len(existing.CronJob.Status.Active) > 0 {
			return true
		}
	}
	return slices.ContainsFunc(d.kept(), func(r revision.Record) bool { return r.Files == name })
}
