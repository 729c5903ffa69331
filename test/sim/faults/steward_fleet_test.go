package faults

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// fleetCluster is a pinned database whose Application has been deleted. The tests in this file use such databases,
// because reconciling hundreds of Applications after every change would take too long.
const fleetCluster = `{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, spec: {instances: %d, imageName: '%s'},
  metadata: {namespace: team-%02d, name: %[4]s-db,
    labels: {app.kubernetes.io/managed-by: terdut-operator, platform.steward.sh/tier: %[5]s},
    annotations: {terdut.ryuvia.com/owner: Application/%[4]s, terdut.ryuvia.com/image-catalog: site}}}`

var tiers = []string{"development", "standard", "critical"}

// newFleet returns a run with ten databases in each namespace. Their names sort against the order of their tiers.
func newFleet(t *testing.T, namespaces int) *run {
	t.Helper()
	r := newRun()
	t.Cleanup(func() { r.operator.terminate() })
	must(publishImage(oldImage).do(r))
	for i := range namespaces {
		must(apply("{apiVersion: v1, kind: Namespace, metadata: {name: team-%02d}}", i).do(r))
	}
	for i := range 10 * namespaces {
		tier := tiers[i%len(tiers)]
		must(apply(fleetCluster, 1+i%7/6*2, oldImage, i/10, fmt.Sprint(tier, "-", i), tier).do(r))
	}
	for r.runFakeControllers() {
		r.reconcileDue()
	}
	return r
}

// pass runs the staging controller once. It then lets the tests and the restarts finish, without the other fake
// controllers, which would examine every object.
func (r *run) pass() {
	r.reconcile(stagingKey)
	r.deliverDelayed("")
	r.advanceCache()
	for _, id := range r.world.IDs("Job") {
		if job := r.world.Object(id); !isJobFinished(job) {
			r.runJob(job)
		}
	}
	for _, id := range r.world.IDs("Cluster") {
		for before := int64(-1); before != r.world.Revision && !turnStart(r.world.Object(id)).IsZero(); {
			before = r.world.Revision
			r.runCluster(r.world.Object(id))
		}
	}
	sleep(5 * time.Second)
}

// withImage returns the Clusters that are pinned to an image and have finished their turn.
func (r *run) withImage(image string) []world.ID {
	return slices.DeleteFunc(r.world.IDs("Cluster"), func(id world.ID) bool {
		cluster := r.world.Object(id)
		pin, _, _ := unstructured.NestedString(cluster.Object, "spec", "imageName")
		return pin != image || !turnStart(cluster).IsZero()
	})
}

// TestFleetUpdate updates 300 databases in 30 namespaces, while every fault mode is injected many times. These include
// crashes and a second operator process.
func TestFleetUpdate(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		namespaces := 30
		if testing.Short() {
			namespaces = 8
		}
		r := newFleet(t, namespaces)
		const (
			broken, paused  = "Cluster team-00/development-0-db", "Cluster team-00/development-3-db"
			stuck, rejected = "Cluster team-01/standard-10-db", "Cluster team-02/development-21-db"
			deleted         = "Cluster team-03/development-30-db"
		)
		r.deletable[deleted] = true
		must(together(
			freezeStatus(broken), patch(broken, "status: {readyInstances: 0}"),
			apply("{apiVersion: platform.steward.sh/v1alpha1, kind: Application, spec: {team: a, owner: b, database: {}}, "+
				"metadata: {namespace: team-00, name: development-3, annotations: {platform.steward.sh/paused: 'true'}}}"),
			freezeStatus(stuck), freezeStatus(deleted), publishImage(newImage),
		).do(r))

		random := rand.New(rand.NewPCG(1, 2))
		injected := map[string]int{}
		denial := &faultMode{inject: func(context.Context, *operatorProcess, apiRequest) error {
			return apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("exceeded quota"))
		}}
		r.randomFault = func(e apiRequest) *faultMode {
			if strings.HasSuffix(e.name, "Job team-02/development-21-db.image") {
				return denial
			}
			mode := &faultModes[random.IntN(len(faultModes))]
			if random.IntN(5) > 0 || e.isRead != (mode.class == classFailedRead) {
				return nil
			}
			injected[mode.name]++
			return mode
		}
		// The database that is stuck holds the later ones of its namespace.
		const held = 6
		wanted := 10*namespaces - len([]string{broken, paused, stuck, rejected, deleted}) - held
		for passes := 0; len(r.withImage(newImage)) < wanted; passes++ {
			g.Expect(passes).To(BeNumerically("<", 100*namespaces), "only %d are updated", len(r.withImage(newImage)))
			if !turnStart(r.find(deleted)).IsZero() {
				must(remove(deleted).do(r))
			}
			r.pass()
		}

		g.Expect(r.violations).To(BeEmpty())
		g.Expect(injected).To(HaveLen(len(faultModes)))
		turns := r.saved[turnsKey].([]string)
		g.Expect(turns).To(HaveLen(wanted+2), "each database has one turn, including the stuck and the deleted one")
		tierOf := func(cluster string) int {
			return slices.IndexFunc(tiers, func(tier string) bool { return strings.Contains(cluster, "/"+tier) })
		}
		g.Expect(slices.IsSortedFunc(turns, func(a, b string) int { return tierOf(a) - tierOf(b) })).To(BeTrue(), "%q", turns)
		g.Expect(together(
			expectImage(broken, oldImage, "Unhealthy"), expectImage(paused, oldImage, "Paused"),
			expectImage(stuck, newImage, "Overdue"), expectImage(rejected, oldImage, "Blocked"),
			expectImage("Cluster team-01/critical-11-db", oldImage, "Held"),
		).do(r)).To(Succeed())
	})
}

func TestStagingAtRest(t *testing.T) {
	t.Parallel()
	for _, namespaces := range []int{1, 10} {
		synctest.Test(t, func(t *testing.T) {
			r := newFleet(t, namespaces)
			r.recording = true
			r.pass()
			NewWithT(t).Expect(r.requests).To(Equal(map[string]int{"K8S get ClusterImageCatalog /site": 1}))
		})
	}
}
