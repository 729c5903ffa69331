package render

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
)

// Revisions are the facts about the versions of the processes.
type Revisions struct {
	History revision.History
	// Content is that of the [EarlierRevision]. It is nil if there is none, or its record is missing or unreadable.
	Content *revision.Content
	// Warning says why revisions are not recorded, or is "".
	Warning string
}

// Choice says which revision the processes get. Scaling, suspension and the values of Secrets apply to any.
type Choice struct {
	// Wanted is the revision of the spec, and Applied the one that the workload has, or had before it was deleted.
	Wanted, Applied revision.Key
	// Run is the revision that the processes get.
	Run revision.Key
	// Held is why the processes do not get the templates of the spec, or nil.
	Held *status.Error
	// RollbackTo is the revision that a person or the failure policy asks for, or 0.
	RollbackTo int64
	// Refusal is why that revision cannot run, or "".
	Refusal string
}

// Choose returns the choice for an Application. It is the zero value for one without a workload.
func Choose(app *v1alpha1.Application, in Inputs) Choice { return newRenderer(app, in).choice }

// EarlierRevision reports whether an earlier revision may run in place of the wanted one, and returns the number of the record
// that it needs, or 0. The choice depends on its content, and on the values that its pods read.
func EarlierRevision(app *v1alpha1.Application, in Inputs) (number int64, mayRun bool) {
	r := newRenderer(app, in)
	switch c := &r.choice; {
	case c.RollbackTo != 0:
		return c.RollbackTo, true
	case c.Applied == c.Wanted:
		return 0, c.Held != nil
	case r.wantedCannotStart() != nil:
		return c.Applied.Number, true
	}
	return 0, false
}

// Processes returns the Deployments and CronJobs of the content.
func (revisions *Revisions) Processes() (refs []Ref) {
	if revisions.Content == nil {
		return nil
	}
	for i := range revisions.Content.Processes {
		refs = append(refs, refOf(&revisions.Content.Processes[i]))
	}
	return refs
}

// choose sets the choice. Its steps read what the earlier ones have set.
func (r *renderer) choose() {
	if r.app.Spec.Workload == nil {
		return
	}
	c := &r.choice
	c.Wanted, c.Applied = RevisionKeys(r.app, r.in)
	c.Run = c.Applied
	c.RollbackTo = r.rollbackTarget()
	switch {
	case c.RollbackTo != 0:
		r.chooseRollback()
	case !r.migrated():
		c.Held = progressing("the migration")
	case c.Applied != c.Wanted && r.hasEarlierWorkload():
		c.Held = r.wantedCannotStart()
	}
	if c.Held == nil {
		c.Run = c.Wanted
	}
}

// RevisionKeys returns the revision of a spec with a workload, and the one that the workload has.
// Each place that has a number counts, so that none is used twice when records or the status are lost.
func RevisionKeys(app *v1alpha1.Application, in Inputs) (wanted, applied revision.Key) {
	id := revisionID(app)
	reported := ptr.Deref(app.Status.Revision, v1alpha1.RevisionStatus{})
	history := in.Revisions.History

	deployment := in.Workload.Deployment
	if deployment != nil {
		applied = revision.KeyOf(deployment.Annotations)
	}
	switch {
	case applied.Number != 0 && (reported.Running == 0 || !wasUndone(deployment)):
	case reported.Running != 0: // the Deployment is gone, or kubectl rollout undo has rewritten its annotations
		applied = revision.Key{Number: reported.Running, ID: history.Find(reported.Running).ID}
	case deployment != nil: // it is of a release without revisions, and has this spec if it was Ready with it
		applied.Number = 1
		if app.Status.Revision == nil && app.Status.ObservedGeneration == app.Generation {
			applied.ID = id
		}
	}
	last := revision.Key{Number: reported.Wanted, ID: reported.ID}
	wanted = revision.Next(id, history.Latest().Key, last, revision.RollbackOf(app).From, applied)
	if applied.Number == wanted.Number {
		applied = wanted
	}
	return wanted, applied
}

// revisionID returns the ID of the revision of a spec with a workload. Another spelling of a schedule is the same revision.
func revisionID(app *v1alpha1.Application) string {
	var credentials []string
	for _, s := range injectedServices(app) {
		credentials = append(credentials, s.Block+"="+s.Secret)
	}
	manifest, jobs := app.Spec, slices.Clone(app.Spec.GetJobs())
	for i := range jobs {
		jobs[i].Schedule = sundayAsZero(fiveFields(jobs[i].Schedule))
	}
	manifest.Jobs = &jobs
	return revision.ID(&manifest, credentials)
}

// wantedCannotStart returns why the wanted revision cannot start, or nil.
func (r *renderer) wantedCannotStart() *status.Error {
	if !r.migrated() {
		return progressing("the migration")
	}
	for _, p := range Processes(r.app) {
		if p.Kind == Job {
			continue
		}
		if problem := r.cannotStart(p); problem != nil && !r.hasSettled(problem) {
			return problem
		}
	}
	return nil
}

// isRequestedRollback reports whether the annotation rollback applies to the wanted revision.
func (r *renderer) isRequestedRollback() bool {
	return revision.RollbackOf(r.app).From == r.choice.Wanted
}

// rollbackTarget returns the revision that the annotation or the failure policy asks for, or 0.
func (r *renderer) rollbackTarget() int64 {
	c, history := &r.choice, r.in.Revisions.History
	policy := ptr.Deref(r.app.Spec.Rollout, v1alpha1.Rollout{}).OnFailure
	switch {
	case r.isRequestedRollback():
		return revision.RollbackOf(r.app).To
	case policy != v1alpha1.FailureRollback, !history.Find(c.Wanted.Number).Failed, r.in.Retry:
		return 0
	case c.Applied != c.Wanted: // it has happened, and goes no further back
		return c.Applied.Number
	}
	return history.LastServed().Number
}

// chooseRollback runs the target if it can run. Otherwise the processes stay as they are.
func (r *renderer) chooseRollback() {
	c := &r.choice
	switch {
	case c.RollbackTo != c.Applied.Number:
		c.Refusal = r.checkRollback()
	case r.awaitsMigrationOfNewData(): // and none runs during a rollback
		c.Refusal = r.lacksData(r.recordOf(c.Applied))
	}
	cause := "whose rollout has failed. Correct the spec, or try again with " + RetryCommand(r.app)
	if r.isRequestedRollback() {
		cause = fmt.Sprintf("as was asked. Correct the spec, or run kubectl terdut rollback --cancel -n %s application/%s",
			r.app.Namespace, r.app.Name)
	}
	switch {
	case c.Refusal != "":
		c.Held = status.Stalled("", v1alpha1.ReasonRollbackRefused, "revision %d cannot run: %s. It is to replace revision %d, %s",
			c.RollbackTo, c.Refusal, c.Wanted.Number, cause)
	case r.in.Migration.Running():
		c.Held = progressing("the migration to end, before revision %d returns", c.RollbackTo)
	default:
		c.Run = revision.Key{Number: c.RollbackTo, ID: cmp.Or(r.appliedID(c.RollbackTo), r.in.Revisions.History.Find(c.RollbackTo).ID)}
		c.Held = status.Stalled("", v1alpha1.ReasonRolledBack, "revision %d runs in place of revision %d, %s",
			c.RollbackTo, c.Wanted.Number, cause)
	}
}

// appliedID returns the ID of a revision if the workload has it, or "".
func (r *renderer) appliedID(number int64) string {
	if r.choice.Applied.Number == number {
		return r.choice.Applied.ID
	}
	return ""
}

// checkRollback returns why the target of a rollback cannot run, or "".
func (r *renderer) checkRollback() string {
	history, number := r.in.Revisions.History, r.choice.RollbackTo
	switch record := history.Find(number); {
	case !history.Has(number):
		return "it is not recorded"
	case !record.HasServed():
		return "it has never served"
	case r.in.Revisions.Content == nil:
		return "its record cannot be read"
	case r.lacksData(record) != "":
		return r.lacksData(record)
	case record.Files != "" && !r.in.Existing.Has(ConfigMap.Named(record.Files)):
		return fmt.Sprintf("its files in ConfigMap %s are gone", record.Files)
	}
	for i := range r.in.Revisions.Content.Processes {
		if reason := r.lacksService(r.fromRecord(&r.in.Revisions.Content.Processes[i]).uses); reason != "" {
			return reason
		}
	}
	return ""
}

// lacksData returns a reason if the data that a revision has served with is gone, or "".
func (r *renderer) lacksData(record *revision.Record) string {
	switch {
	case r.lacksDatabase(record):
		return "the database that it ran on is gone or was replaced"
	case r.lacksVolume(record):
		return "the volume that it ran on is gone or was replaced"
	}
	return ""
}

func (r *renderer) lacksDatabase(record *revision.Record) bool {
	cluster := r.liveCluster()
	return record.Database != "" && (record.Database != cluster.UID || cluster.DeletionTimestamp != nil)
}

func (r *renderer) lacksVolume(record *revision.Record) bool {
	claim := r.liveClaim(Volume(r.app))
	return record.Volume != "" && (record.Volume != claim.UID || claim.DeletionTimestamp != nil)
}

// lacksService returns a reason if pods would miss a value, or the cache or queue that their credentials lead to, or "".
func (r *renderer) lacksService(uses []Use) string {
	cache, queue := Cache(r.app), Queue(r.app)
	for _, use := range uses {
		switch {
		case use.Ref == Secret.Named(cache.ManagedSecret) && !r.in.Existing.Has(Service.Named(cache.Name)):
			return "its cache is gone"
		case use.Ref == Secret.Named(queue.ManagedSecret) && r.in.Queue == nil:
			return "its queue is gone"
		}
	}
	if problem := cmp.Or(r.missingData(), r.checkUses(uses)); problem != nil {
		return problem.Message
	}
	return ""
}

// revisionWarnings returns what keeps a rollback from working.
func (r *renderer) revisionWarnings() (warnings []string) {
	if r.in.Revisions.Warning != "" {
		warnings = append(warnings, r.in.Revisions.Warning)
	}
	if r.app.Annotations[v1alpha1.AnnotationRollback] != "" && revision.RollbackOf(r.app).To == 0 {
		warnings = append(warnings,
			fmt.Sprintf("the annotation %s is not understood: set it with kubectl terdut rollback -n %s application/%s",
				v1alpha1.AnnotationRollback, r.app.Namespace, r.app.Name))
	}
	return warnings
}
