package database_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/workload"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

// TestInstances checks the status that is reported for a three-instance Cluster whose Ready condition is False.
func TestInstances(t *testing.T) {
	const (
		two      = "instances: 3, readyInstances: 2, currentPrimary: a, instancesStatus: {healthy: [a, b]}"
		three    = "instances: 3, readyInstances: 3, currentPrimary: a, instancesStatus: {healthy: [a, b, c]}"
		alone    = "instances: 3, readyInstances: 1, currentPrimary: a, instancesStatus: {healthy: [a]}"
		headless = "instances: 3, readyInstances: 2, currentPrimary: a, instancesStatus: {healthy: [b, c]}"
	)
	for name, c := range map[string]struct {
		// before is the reason of the DatabaseReady condition from the previous reconcile. applied is true if the
		// Application has already been Ready with its current spec.
		before     string
		applied    bool
		durability string
		status     string
		want       string
	}{
		"new, with one standby": {"Progressing", false, "required", two,
			"new: Progressing: Cluster shop-db serves with 2 of 3 instances"},
		"resumed":                   {"Suspended", false, "required", two, "new: Progressing"},
		"a standby restarts":        {"Ready", true, "required", two, "degraded: Cluster shop-db serves with 2 of 3 instances"},
		"a release meanwhile":       {"Ready", false, "required", two, "degraded: "},
		"a release after an outage": {"NotReady", false, "required", two, "degraded: "},
		"resized":                   {"Ready", false, "required", two + ", phase: Upgrading cluster", "new: Progressing"},
		"updated by its operator":   {"Ready", true, "required", two + ", phase: Upgrading cluster", "degraded: "},
		"the standby is back": {"Ready", true, "required", three + ", phase: Waiting",
			"degraded: Cluster shop-db serves with 3 of 3"},
		"no standby": {"Ready", true, "required", alone,
			"down: NotReady: writes to Cluster shop-db are blocked until a standby is ready"},
		"no standby, old durability": {"Ready", true, "preferred", alone, "degraded: Cluster shop-db serves with 1 of 3 instances"},
		"no primary": {"Ready", true, "required", headless + ", phase: Failing over",
			"down: NotReady: Cluster shop-db is not ready: Failing over"},
		"a restart of the primary": {"Ready", true, "required", three + ", phase: Primary instance is being restarted in-place",
			"down: NotReady: Cluster shop-db is not ready: Primary instance is being restarted"},
		"a switchover": {"Ready", true, "required", two + ", targetPrimary: b, phase: Switchover",
			"down: NotReady: Cluster shop-db is not ready: Switchover (changing the primary requires the bucket of ObjectStore backups"},
	} {
		app := objects.Parse[v1alpha1.Application](t, "{metadata: {name: shop, generation: 2}, spec: {database: {}}}")
		app.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionDatabaseReady, Status: metav1.ConditionFalse, Reason: c.before}}
		if c.before == "Ready" {
			app.Status.Conditions[0].Status = metav1.ConditionTrue
		}
		if c.applied {
			app.Status.ObservedGeneration = 2
		}
		cluster := objects.Parse[cnpg.Cluster](t, fmt.Sprintf(
			"{spec: {instances: 3, postgresql: {synchronous: {dataDurability: %s}}}, status: {conditions: [{type: Ready, "+
				"status: 'False'}], %s}}", c.durability, c.status))
		cluster.Spec.Plugins = []cnpg.Plugin{{Name: cnpg.BackupPlugin}}
		cluster.Spec.Plugins[0].Parameters.Store = "backups"
		// The fake API server contains no pods.
		reader := &live.Reader{API: preview.NewCluster(nil, clientgoscheme.Scheme, nil)}
		snap, rep := live.NewSnapshot(site.Settings{}, time.Time{}), &report.Report{}
		snap.Objects[spec.Database(app).Ref] = &unstructured.Unstructured{}

		message, err := database.InstancesStatus(t.Context(), reader, app, snap, rep, cluster, cluster.Status.Phase)
		got := fmt.Sprint("new: ", err)
		if rep.Down {
			got = fmt.Sprint("down: ", err)
		} else if rep.Degraded != nil && err == nil {
			got = "degraded: " + message
		}
		NewWithT(t).Expect(got).To(HavePrefix(c.want), name)
	}
}

func TestMissingStandbyIsNamed(t *testing.T) {
	const (
		archive = "plugins: [{name: " + cnpg.BackupPlugin + "}]"
		named   = "Cluster shop-db serves with 2 of 3 instances (not ready: c); if c does not recover, rebuild it"
	)
	for settings, wayOut := range map[string]string{
		archive + ", postgresql: {parameters: {max_slot_wal_keep_size: 1GB}}":  "",
		archive + ", replicationSlots: {highAvailability: {enabled: false}}":   "",
		archive + ", postgresql: {parameters: {max_slot_wal_keep_size: '-1'}}": "Set the parameter max_slot_wal_keep_size",
		archive:       "Set the parameter max_slot_wal_keep_size",
		"plugins: []": "spec.database.backup.enabled",
	} {
		f := stewardtest.New(t, "database: {}")
		f.App.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionDatabaseReady, Status: metav1.ConditionTrue}}
		cluster := objects.Parse[cnpg.Cluster](t, "{spec: {instances: 3, "+settings+"}, status: {conditions: [{type: Ready}], "+
			"instances: 3, readyInstances: 2, currentPrimary: a, instanceNames: [a, b, c], instancesStatus: {healthy: [a, b]}}}")
		reader := &live.Reader{API: preview.NewCluster(nil, clientgoscheme.Scheme, nil)}
		rep := &report.Report{}
		message, err := database.InstancesStatus(t.Context(), reader, f.App, f.Snap, rep, cluster, "")
		f.Expect(message, err).To(HavePrefix(named))
		f.Expect(rep.Degraded.Message).To(HaveSuffix("(not ready: c)"))
		warning := strings.Join(stewardtest.Texts(rep.Warnings[v1alpha1.ConditionDatabaseReady]), "")
		f.Expect(warning).To(ContainSubstring(wayOut), settings)
		f.Expect(warning == "").To(Equal(wayOut == ""), settings)
	}
}

// The test cases use the wording of real kube-scheduler messages.
func TestPreferredIsAdvisedOnlyWhereItHelps(t *testing.T) {
	for reasons, helps := range map[string]bool{
		"1 node(s) were unschedulable, 2 node(s) didn't match pod anti-affinity rules":          true,
		"1 Insufficient cpu, 2 node(s) didn't satisfy existing pods anti-affinity rules":        true,
		"1 node(s) were unschedulable, 2 node(s) didn't match PersistentVolume's node affinity": false,
		"pod has unbound immediate PersistentVolumeClaims":                                      false,
		"3 Insufficient cpu": false,
	} {
		f := stewardtest.New(t, "database: {}")
		cluster := objects.Parse[cnpg.Cluster](t, "{spec: {instances: 3}, status: {conditions: [{type: Ready}]}}")
		cluster.Spec.Affinity.Type = cnpg.Required
		standby := &corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{Namespace: f.App.Namespace, Name: "shop-db-3", Labels: spec.DatabasePods(f.App)},
			Status:     workload.Unschedulable("0/3 nodes are available: " + reasons),
		}
		reader := &live.Reader{API: fake.NewClientBuilder().WithObjects(standby).Build()}

		_, err := database.InstancesStatus(t.Context(), reader, f.App, f.Snap, &report.Report{}, cluster, "")
		f.Expect(err).To(MatchError(ContainSubstring(reasons)))
		f.Expect(strings.Contains(err.Error(), "set spec.database.antiAffinity to Preferred")).To(Equal(helps), reasons)
	}
}
