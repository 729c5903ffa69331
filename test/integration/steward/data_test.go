//go:build integration

package steward_test

import (
	"fmt"
	"sync/atomic"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
)

// data returns the objects that hold the Application's data: its database Cluster and its RabbitmqCluster.
func (w *world) data() []*unstructured.Unstructured {
	return []*unstructured.Unstructured{
		w.object("postgresql.cnpg.io/v1", "Cluster", "shop-db"), w.object("rabbitmq.com/v1beta1", "RabbitmqCluster", "shop-queue"),
	}
}

// uids returns the UIDs of the database and the queue. The UID of a missing object is "".
func (w *world) uids() []types.UID {
	var out []types.UID
	for _, o := range w.data() {
		_ = w.Read(o)
		out = append(out, o.GetUID())
	}
	return out
}

// countLost compares the database and the queue with the given UIDs, and returns how many are missing, replaced or
// being deleted.
func (w *world) countLost(uids []types.UID) (lost int32) {
	for i, o := range w.data() {
		if w.Read(o) != nil || o.GetUID() != uids[i] || o.GetDeletionTimestamp() != nil {
			lost++
		}
	}
	return lost
}

// kept reports whether the database and the queue are both marked as retained and have no owner references that would
// get them garbage collected.
func (w *world) kept() bool {
	for _, o := range w.data() {
		if w.Read(o) != nil || o.GetAnnotations()[v1alpha1.AnnotationRetained] == "" || len(o.GetOwnerReferences()) > 0 ||
			o.GetLabels()["app.kubernetes.io/instance"] != "" || o.GetDeletionTimestamp() != nil {
			return false
		}
	}
	return true
}

// again returns a new Application object with the same name and spec. It does not create it in the cluster.
func (w *world) again() *v1alpha1.Application {
	return &v1alpha1.Application{ObjectMeta: metav1.ObjectMeta{Namespace: w.Tenant, Name: w.app.Name}, Spec: *w.app.Spec.DeepCopy()}
}

// TestData checks whether the database and the queue are retained or deleted, for each tier and deletion policy. It
// first removes them from the spec, and later deletes the Application.
func TestData(t *testing.T) {
	var lost atomic.Int32
	t.Run("policies", func(t *testing.T) {
		for _, tier := range []v1alpha1.Tier{v1alpha1.TierDevelopment, v1alpha1.TierStandard, v1alpha1.TierCritical} {
			for _, policy := range []v1alpha1.RetentionPolicy{"", v1alpha1.RetentionRetain, v1alpha1.RetentionDelete} {
				keeps := policy != v1alpha1.RetentionDelete
				t.Run(fmt.Sprintf("%s %q", tier, policy), func(t *testing.T) {
					w := newWorld(t, fmt.Sprintf("{tier: %s, database: {deletionPolicy: %q}, queue: {deletionPolicy: %q}}", tier, policy, policy))
					if policy == "" {
						w.app.Spec.Database.DeletionPolicy, w.app.Spec.Queue.DeletionPolicy = "", ""
					}
					w.start()
					before, with := w.uids(), w.again()
					if keeps {
						// Deferred so that lost data is counted even if an assertion fails.
						defer func() { lost.Add(w.countLost(before)) }()
					}
					check := func(after string) {
						if !keeps {
							w.Gone(w.data()[0], w.data()[1])
							return
						}
						w.Eventually(w.kept).Should(BeTrue(), after)
						w.Expect(w.uids()).To(Equal(before), after)
					}
					w.Change(w.app, func() { w.app.Spec.Database, w.app.Spec.Queue = nil, nil })
					w.Ready(w.app)
					check("blocks removed")
					w.Change(w.app, func() { w.app.Spec.Database, w.app.Spec.Queue = with.Spec.Database, with.Spec.Queue })
					w.Ready(w.app)
					if !keeps {
						before = w.uids()
					}
					w.Expect(w.uids()).To(Equal(before), "taken back")
					w.Expect(w.kept()).To(BeFalse())

					w.Delete(w.app)
					w.Gone(w.app)
					check("Application deleted")
					w.app = with
					w.start()
					if keeps {
						w.Expect(w.uids()).To(Equal(before), "taken back")
						w.Event(w.app, "TakenBack", "Cluster shop-db")
					}
				})
			}
		}
	})
	NewWithT(t).Expect(figures.Value(suite, "data-lost", lost.Load(), "")).To(Succeed())
}

// Lowering the tier does not change the deletion policy from Retain to Delete. Only an explicit deletionPolicy does.
func TestLowerTierKeepsData(t *testing.T) {
	w := newWorld(t, "{tier: critical, database: {}, queue: {}}").start()
	w.Change(w.app, func() { w.app.Spec.Tier = v1alpha1.TierDevelopment })
	w.Ready(w.app)
	w.Expect(w.app.Status.Effective.DataDeletionPolicy).To(Equal(v1alpha1.RetentionRetain))
	before := w.uids()
	w.Change(w.app, func() { w.app.Spec.Database, w.app.Spec.Queue = nil, nil })
	w.Ready(w.app)
	w.Expect(w.app.Status.Retained).To(Equal([]string{"Cluster shop-db", "RabbitmqCluster shop-queue"}))
	w.Expect(w.kept()).To(BeTrue())
	w.Expect(w.uids()).To(Equal(before))

	w.Change(w.app, func() {
		w.app.Spec.Database, w.app.Spec.Queue = &v1alpha1.Database{DeletionPolicy: v1alpha1.RetentionDelete}, &v1alpha1.Queue{DeletionPolicy: v1alpha1.RetentionDelete}
	})
	w.Ready(w.app)
	w.Delete(w.app)
	w.Gone(w.app, w.data()[0], w.data()[1])
}

// When an Application is deleted, its spec can be newer than the deletion policy recorded on its data. If the latest
// spec retains the data, the data must be retained.
func TestLastWordCounts(t *testing.T) {
	w := newWorld(t, "{database: {deletionPolicy: Delete}, queue: {deletionPolicy: Delete}}").start()
	before := w.uids()
	w.Annotate(w.app, v1alpha1.Domain+"/paused", "true")
	w.Change(w.app, func() {
		w.app.Spec.Database.DeletionPolicy = ""
		w.app.Spec.Queue.DeletionPolicy = ""
	})
	w.Delete(w.app)
	w.Gone(w.app)
	w.Expect(w.kept()).To(BeTrue())
	w.Expect(w.uids()).To(Equal(before))
}

func TestRetainedDatabaseHasAlerts(t *testing.T) {
	w := newWorld(t, "database: {}").start()
	next := w.again()
	w.Delete(w.app)
	w.Gone(w.app)
	for _, kind := range []string{"PodMonitor", "PrometheusRule"} {
		w.Expect(w.get("monitoring.coreos.com/v1", kind, "shop-db.retained", "{.metadata.ownerReferences[*].kind}")).To(Equal("Cluster"))
	}
	w.Create(next)
	w.Gone(w.object("monitoring.coreos.com/v1", "PodMonitor", "shop-db.retained"), w.object("monitoring.coreos.com/v1", "PrometheusRule", "shop-db.retained"))
}

func TestBackupFollowsAMajorUpgrade(t *testing.T) {
	w := newWorld(t, "database: {version: '17'}").start()
	archive := func() string {
		return w.get("postgresql.cnpg.io/v1", "Backup", "shop-db-first", `{.metadata.annotations.platform\.steward\.sh/made-for}`)
	}
	w.Eventually(archive).Should(HaveSuffix("-17"))
	w.Change(w.app, func() { w.app.Spec.Database.Version = "18" })
	w.Eventually(archive).Should(HaveSuffix("-18"))
}
