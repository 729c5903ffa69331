package render

import (
	"cmp"
	"maps"
	"slices"
	"time"

	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
)

// Record is a ControllerRevision that has to be written.
type Record struct {
	revision.Record
	Labels map[string]string
	// Content is nil if it exists, and only its facts change.
	Content *revision.Content
}

// Records returns the records that are missing or whose facts have changed: that of the applied revision, and that of the wanted one.
func Records(app *v1alpha1.Application, in Inputs) (records []Record) {
	if app.Spec.Workload == nil {
		return nil
	}
	r := newRenderer(app, in)
	var candidates []*Record
	if r.choice.Applied != r.choice.Wanted {
		candidates = append(candidates, r.appliedRecord())
	}
	for _, record := range append(candidates, r.wantedRecord()) {
		if record != nil && !maps.Equal(record.Annotations(), in.Revisions.History.Find(record.Number).Annotations()) {
			record.Labels = r.appLabels()
			records = append(records, *record)
		}
	}
	return records
}

// KeptRevisions returns the records that are not deleted. One that was written before a restored workload came back with its
// number makes way for a record of that workload.
func KeptRevisions(app *v1alpha1.Application, in Inputs) revision.History {
	if app.Spec.Workload == nil {
		return nil
	}
	c := Choose(app, in)
	reported := ptr.Deref(app.Status.Revision, v1alpha1.RevisionStatus{}).Running
	kept := in.Revisions.History.Kept(c.Wanted.Number, c.Applied.Number, c.RollbackTo, reported)
	return slices.DeleteFunc(kept, func(record revision.Record) bool { return record.Contradicts(c.Applied) && !record.HasServed() })
}

// appliedRecord returns the record of the revision that the workload has in place of the wanted one. A missing one is
// taken from the objects. It returns nil if that is not possible.
func (r *renderer) appliedRecord() *Record {
	key, history := r.choice.Applied, r.in.Revisions.History
	record := &Record{Record: *history.Find(key.Number)}
	if record.Contradicts(key) {
		return nil
	}
	if !history.Has(key.Number) {
		processes := r.fromLiveObjects()
		if len(processes) == 0 || processes[0].Name != r.app.Name || !r.hasRevision(r.ref(Deployment), key) {
			return nil
		}
		record.Record = *r.inferRecord()
		record.Content = &revision.Content{}
		for _, e := range processes {
			record.add(e.Process)
		}
	}
	// One that has served takes over again only in a rollback. Otherwise a stale cache shows its old objects.
	mayTakeOver := !record.HasServed() || r.choice.RollbackTo == key.Number
	if mayTakeOver && r.serves(key) && history.LastServed().Number != key.Number {
		if !record.HasServed() {
			shown := r.inferRecord()
			record.Database = cmp.Or(record.Database, shown.Database)
			record.Volume = cmp.Or(record.Volume, shown.Volume)
		}
		r.markServed(record)
	}
	return record
}

// wantedRecord returns the record of the wanted revision. It returns nil while the templates are not known, because
// they depend on the keys of Secrets that are missing.
func (r *renderer) wantedRecord() *Record {
	key, history := r.choice.Wanted, r.in.Revisions.History
	record := &Record{Record: *history.Find(key.Number)}
	if !history.Has(key.Number) {
		if r.cannotStart(workloadOf(r.app)) != nil {
			return nil
		}
		record.Key = key
		record.Image = r.app.Spec.Workload.Image
		record.Content = &revision.Content{}
		for _, p := range Processes(r.app) {
			if p.Kind != Job {
				record.add(r.toRecord(p))
			}
		}
	}
	record.Migration = r.migrationResult(record.Migration)
	if r.app.Spec.Migration != nil && r.migrated() {
		r.setData(record)
	}
	record.Alone = r.aloneInSpec()
	if !r.lacksDeadline() || r.in.Retry {
		record.Unready = time.Time{}
	} else if record.Unready.IsZero() {
		record.Unready = r.in.Now.UTC().Truncate(time.Second)
	}
	mayServe := r.choice.Held == nil || r.choice.Refusal != "" && r.migrated() // a refused rollback leaves it in place
	switch {
	case mayServe && r.serves(key):
		r.setData(record)
		if history.LastServed().Number != key.Number {
			r.markServed(record)
		}
	case r.in.Retry:
		record.Failed = false
	case !record.HasServed() && r.hasTimedOut(key):
		record.Failed = true
	}
	return record
}

// add adds a process to a new record.
func (record *Record) add(p revision.Process) {
	template := p.Template()
	delete(template.Annotations, v1alpha1.AnnotationSecretsHash)
	for _, volume := range template.Spec.Volumes {
		if ptr.Deref(volume.Name, "") == filesVolume && volume.ConfigMap != nil {
			record.Files = ptr.Deref(volume.ConfigMap.Name, "")
		}
	}
	record.Content.Processes = append(record.Content.Processes, p)
}

// toRecord returns a Deployment or CronJob of the spec.
func (r *renderer) toRecord(p Process) revision.Process {
	if p.Kind == CronJob {
		return revision.Process{Name: p.Name, CronJob: r.cronJobSpec(p)}
	}
	size := r.sizeInSpec(p)
	template, _ := r.wantedTemplate(p)
	return revision.Process{
		Name:       p.Name,
		Deployment: appsv1ac.DeploymentSpec().WithTemplate(template).WithStrategy(deploymentStrategy(size.recreate)).WithReplicas(size.replicas),
		Path:       p.path,
		Hashed:     valuesOf(p.Uses()),
	}
}

// aloneInSpec returns the Deployments to which the spec gives one pod, which ends before the next one starts.
func (r *renderer) aloneInSpec() (names []string) {
	for _, p := range Processes(r.app) {
		if p.Kind != Deployment || r.mayScale(p) {
			continue
		}
		if size := r.sizeInSpec(p); size.replicas <= 1 && (size.recreate || isPinned(&r.app.Spec)) {
			names = append(names, p.Name)
		}
	}
	return names
}

// setData records the data that the wanted revision serves with.
func (r *renderer) setData(record *Record) {
	if Database(r.app).Managed {
		record.Database = r.liveCluster().UID
	}
	if Volume(r.app).Managed {
		record.Volume = r.liveClaim(Volume(r.app)).UID
	}
}

// markServed records that a revision has taken over.
func (r *renderer) markServed(record *Record) {
	record.Turn = r.in.Revisions.History.LastServed().Turn + 1
	record.Failed = false
	if record.Served.IsZero() {
		record.Served = r.in.Now.UTC().Truncate(time.Second)
	}
}
