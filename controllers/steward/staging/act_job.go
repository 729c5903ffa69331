package staging

import (
	"context"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// readTest returns a database's test Job from the cache, or nil if there is none.
func (r *Reconciler) readTest(ctx context.Context, db *database) (*batchv1.Job, error) {
	object, err := r.Reader.Get(ctx, db.app, testRef(db.Cluster), r.Reader.Cached)
	job, _ := object.(*batchv1.Job)
	return job, err
}

// testResult returns the state of a database's test. It deletes a test that is out of date.
func (r *Reconciler) testResult(ctx context.Context, db *database) (State, error) {
	job, err := r.readTest(ctx, db)
	isOld := func(since metav1.Time) bool { return r.Reader.Now().Sub(since.Time) >= patience }
	switch {
	case job == nil:
		return Untested, err
	case job.DeletionTimestamp != nil && isOld(*job.DeletionTimestamp):
		return TestStuck, nil
	case job.DeletionTimestamp != nil, !Tests(job, db.app, db.Cluster, db.wanted):
		return Testing, r.deleteTest(ctx, db)
	case live.JobCondition(job, batchv1.JobComplete) != nil:
		return Queued, nil
	case live.JobCondition(job, batchv1.JobFailed) != nil:
		return TestFailed, nil
	case isOld(job.CreationTimestamp):
		return TestStuck, nil
	}
	return Testing, nil
}

// startTests starts the tests of the next databases in line.
func (r *Reconciler) startTests(ctx context.Context, all []*database) {
	running := 0
	for _, db := range all {
		if db.state == Untested && running < parallelTests {
			db.try(func() error { return r.startTest(ctx, db) })
		}
		if db.state == Testing {
			running++
		}
	}
}

func (r *Reconciler) startTest(ctx context.Context, db *database) error {
	limitRanges, err := r.Reader.LimitRanges(ctx, db.app)
	if err != nil {
		return err
	}
	job := TestJob(db.app, db.Cluster, testRef(db.Cluster).Name, db.wanted, limitRanges).
		WithOwnerReferences(metav1ac.OwnerReference().WithAPIVersion(kinds.Cluster.GroupVersion().String()).
			WithKind(kinds.Cluster.Kind).WithName(db.Name).WithUID(db.UID))
	// Argo CD would prune an object with this label that the Application does not own.
	delete(job.Labels, spec.LabelInstance)
	if err = apply.Create(ctx, r.Client, job); err != nil {
		return err
	}
	db.state = Testing
	return nil
}

func (r *Reconciler) deleteTest(ctx context.Context, db *database) error {
	job, err := r.readTest(ctx, db)
	if job == nil || job.DeletionTimestamp != nil {
		return err
	}
	return apply.Delete(ctx, r.Client, job, apply.Background)
}
