// Package decide determines what happens to each child of an Application: whether it is applied, kept, pruned, retained
// or destroyed. It covers both the rendered children and the leftovers, which are existing children that are no longer
// rendered.
//
// Start with [Steps], which sends no requests. The reconciler executes the steps, and the plugin's plan command prints
// them. The deletion of data must not begin while another Application uses that data. Unless the Application itself is
// being deleted, the deletion must also wait until its earlier revisions and running pods no longer use the data.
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

// Verb is the action that a [Step] performs on a child.
type Verb string

// The verbs for children that are rendered.
const (
	// Apply creates or updates the child once the children that it depends on exist. The fields of the child determine
	// whether it has to wait or must be replaced.
	Apply Verb = "apply"
	// TakeBack removes the retained annotation from data that is in the spec again. A separate Apply step then updates
	// the object.
	TakeBack Verb = "take back"
)

// The verbs for children that exist but are not rendered.
const (
	// Keep leaves the child in place, because an earlier revision needs it or because its log is still useful.
	Keep Verb = "keep"
	// Drain leaves the child in place until the pods that use it have terminated, or until its replacement serves
	// traffic. No watch reports either event, so the reconciler polls.
	Drain Verb = "drain"
	// Prune deletes a child that holds no data.
	Prune Verb = "prune"
	// Retain keeps a database, queue or volume, and annotates it as retained.
	Retain Verb = "retain"
	// Destroy deletes a database, queue or volume, including its data.
	Destroy Verb = "destroy"
)

// Step describes the action to perform on one child.
type Step struct {
	Verb Verb
	// Child is the rendered child. For a child that is not rendered, only its Ref is set.
	child.Child
	// Service is the affected data service. It is set only in steps that keep, retain, take back, drain or destroy
	// data.
	Service spec.DataService
	// Users names the Applications that still use the data, which prevents it from being destroyed.
	Users []string
}

// Facts contains the cluster state that [Steps] needs in addition to the inputs of rendering.
type Facts struct {
	// Data contains the existing databases, queues and volume claims that belong to the Application.
	Data map[kinds.Ref]metav1.Object
	// Users lists, for each object in Data that is no longer wanted, the other Applications that use it.
	Users map[kinds.Ref][]string
	// InUse contains the Secrets and volume claims that are used by pods that have not terminated. It is read only when
	// a data service is about to be deleted.
	InUse sets.Set[kinds.Ref]
	// KeepsFormerRoute is true while the route changes between Ingress and HTTPRoute, and the old object must keep
	// serving traffic.
	KeepsFormerRoute bool
}

// Steps returns the steps for one reconcile, in the order of execution: first the steps for data that is removed or
// taken back, then the rendered children, and finally the leftovers.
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

// isOfRoutedWorker reports whether a child is the Deployment, Service, autoscaler or disruption budget of a process
// that a route still sends traffic to.
func isOfRoutedWorker(app *v1alpha1.Application, snap *live.Snapshot, ref kinds.Ref) bool {
	ofWorker := []*kinds.Kind{kinds.Deployment, kinds.Service, kinds.Autoscaler, kinds.DisruptionBudget}
	return slices.Contains(ofWorker, ref.Kind) && slices.Contains(traffic.Backends(app, snap), ref.Name)
}

// DataSteps returns only the steps for databases, queues and volumes. It is used when an Application is deleted,
// because the garbage collector removes all other children.
func DataSteps(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, facts Facts) []Step {
	return newDecider(app, snap, choice, facts).data()
}

// Destroys reports whether one of the steps destroys the given database, queue or volume.
func Destroys(steps []Step, data kinds.Ref) bool {
	return slices.ContainsFunc(steps, func(step Step) bool { return step.Verb == Destroy && step.Ref == data })
}

// needsPods reports whether a data service is about to be deleted. In that case the pods must be read into
// [Facts.InUse], to check that none of them still uses the service.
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

// decider holds the arguments of Steps. The replaced and kept functions are evaluated lazily and at most once, because
// they are needed only if there are leftovers.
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

// data returns a step for each existing database, queue and volume claim that needs more than an ordinary apply.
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

// refersTo reports whether the spec no longer declares a data service, but still refers to the Secret with its
// credentials.
func (d *decider) refersTo(service spec.DataService) bool {
	return !service.Managed && slices.Contains(spec.Sources(d.app), kinds.Secret.Named(service.ManagedSecret))
}

func (d *decider) podsUse(service spec.DataService) bool {
	return d.facts.InUse.HasAny(service.Ref, kinds.Secret.Named(service.ManagedSecret))
}

// leftover returns the verb for an existing child that is no longer rendered and holds no data.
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
		keepsMigration := ref == spec.MigrationJob(d.app) && migration.KeepsJob(d.app, d.snap, d.choice)
		stays = keepsMigration || drill.IsJob(d.app, ref)
	// The backup schedule stays as long as a database that was removed from the spec still exists.
	case kinds.ScheduledBackup:
		stays = !database.Managed && d.facts.Data[database.Ref] != nil
	}
	if stays {
		return Keep
	}
	return Prune
}

// cache returns the verb for a leftover object of the cache, after the cache was removed from the spec or replaced by a
// different kind of cache.
func (d *decider) cache(cache spec.DataService) Verb {
	switch {
	// Prune the object now, because nothing else would stop the old cache during a suspension.
	case d.app.Spec.Suspended:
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

// needsFiles reports whether a leftover ConfigMap of inline files must be kept. It must be kept if a revision in the
// history uses it, or if pods of a migration, a job or an earlier revision may still mount it.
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
