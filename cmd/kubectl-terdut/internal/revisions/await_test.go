package revisions

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/clustertest"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestAwaitRollback(t *testing.T) {
	deployment := func(number, replicas int, status string) string {
		return fmt.Sprintf("annotations: {%s: '%d'}}, spec: {replicas: %d, selector: {}}, status: {%s}",
			steward.AnnotationRevision, number, replicas, status)
	}
	const (
		ready      = "replicas: 1, updatedReplicas: 1, availableReplicas: 1"
		stuck      = "replicas: 1, updatedReplicas: 1, conditions: [{type: Progressing, status: 'False'}]"
		rolledBack = "revision: {wanted: 2, rollback: {to: 1}}"
		stopped    = rolledBack + ", conditions: [{type: WorkloadReady, reason: Suspended}]"
		failed     = rolledBack + ", conditions: [{type: WorkersReady, reason: RolloutFailed}]"
	)
	for name, c := range map[string]struct{ spec, status, workload, worker, want string }{
		"all serve":            {},
		"an idle worker":       {worker: deployment(1, 0, "")},
		"scaled to 0 replicas": {spec: "workload: {replicas: 0}", status: stopped, workload: deployment(1, 0, "")},
		"a worker lacks a pod": {worker: deployment(1, 1, stuck), want: "in progress (shop-mail: 0 of 1 pods are ready"},
		"a worker has failed":  {status: failed, worker: deployment(1, 1, stuck), want: "1 cannot complete because the rollout failed"},
		"the failure is older": {status: failed, worker: deployment(2, 1, stuck), want: "in progress (shop-mail has not started rolling out this revision)"},
		"a migration runs":     {workload: deployment(2, 1, ready), want: "in progress (shop has not started rolling out this revision)"},
		"stopped for a switch": {workload: deployment(1, 0, ""), want: "in progress (shop has not started rolling out this revision)"},
		"suspended":            {spec: "suspended: true", want: "the Application is suspended"},
		"a new spec":           {status: "revision: {wanted: 3}", want: "the spec has changed"},
		"cancelled":            {status: "revision: {wanted: 2}", want: "was cancelled"},
		"refused later":        {status: "revision: {wanted: 2, rollback: {to: 1, refusal: no data}}", want: "rejected it (no data)"},
	} {
		t.Run(name, func(t *testing.T) {
			f := stewardtest.New(t, "{workload: {image: 'shop:1'}, workers: [{name: mail}], jobs: [{name: tidy, schedule: '0 3 * * *'}]}")
			f.App.Namespace = "prod"
			f.App.Status.Revision = &steward.RevisionStatus{Wanted: 2}
			r := &Revisions{app: f.App, processes: map[int64][]revision.Process{1: recorded(f).Processes}}
			const head = "{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: prod, name: "
			status := cmp.Or(c.status, rolledBack)
			cluster := clustertest.New(t).Put(
				"{kind: Application, metadata: {namespace: prod, name: shop}, spec: {"+c.spec+"}, status: {"+status+"}}",
				head+"shop, "+cmp.Or(c.workload, deployment(1, 1, ready))+"}",
				head+"shop-mail, "+cmp.Or(c.worker, deployment(1, 1, ready))+"}",
			)
			synctest.Test(t, func(t *testing.T) {
				err := r.Await(t.Context(), cluster, 1, 3*time.Second, terminal.New(io.Discard))
				if c.want == "" {
					NewWithT(t).Expect(err).NotTo(HaveOccurred())
				} else {
					NewWithT(t).Expect(err).To(MatchError(ContainSubstring(c.want)))
				}
			})
		})
	}
}

func TestScalingOverrulesZeroReplicas(t *testing.T) {
	f := stewardtest.New(t, "workload: {replicas: 0}")
	f.Expect((&Revisions{app: f.App}).Outcome(1)).To(ContainSubstring("has no pods"))
	f.Edit("scaling: {minReplicas: 2, maxReplicas: 4}")
	f.Expect((&Revisions{app: f.App}).Outcome(1)).To(HavePrefix("Revision 1 is running"))
}

// failingOnce is a cluster whose next read fails.
type failingOnce struct {
	client.Client
	err error
}

func (c *failingOnce) Get(ctx context.Context, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	err := c.err
	c.err = nil
	return cmp.Or(err, c.Client.Get(ctx, key, o))
}

func TestRequestOutlastsOnlyAnOutage(t *testing.T) {
	app := stewardtest.New(t, "workload: {}").App
	app.Status.Revision = &steward.RevisionStatus{Wanted: 2}
	cluster := clustertest.New(t).Put(
		"{kind: Application, metadata: {namespace: prod, name: shop}, status: {revision: {wanted: 2, rollback: {to: 1}}}}")
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		requestAfter := func(err error) error {
			return (&Revisions{app: app}).Request(t.Context(), &failingOnce{cluster, err}, Rollback{To: 1}, time.Minute)
		}
		g.Expect(requestAfter(errors.New("connection refused"))).To(Succeed())
		g.Expect(requestAfter(apierrors.NewUnauthorized("expired"))).To(MatchError(MatchRegexp("was requested.*expired")))
	})
}
