package drill_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/alerts"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/drill"
)

func TestObstacles(t *testing.T) {
	for name, c := range map[string]struct{ change, inputs, want string }{
		"suspended":       {"suspended: true", "", v1alpha1.ReasonSuspended},
		"backups are off": {"database: {backup: {enabled: false}}", "", v1alpha1.ReasonInvalid},
		"no store":        {"", "backupStoreExists: false", v1alpha1.ReasonNoBackupStore},
		"no backup yet":   {"", "window: {lastSuccessfulBackupTime: null}", v1alpha1.ReasonProgressing},
		"a lost database": {"", "database: null", v1alpha1.ReasonProgressing},
	} {
		f := newDrillFixture(t)
		f.Given("window: {lastSuccessfulBackupTime: '2026-12-03T09:12:00Z'}")
		f.Expect(drill.SourceOf(f.App, f.Snap).Obstacle).To(BeNil())
		f.Edit(c.change)
		f.Given(c.inputs)
		f.Expect(drill.SourceOf(f.App, f.Snap).Obstacle).To(HaveField("Reason", c.want), name)
	}
}

func TestAlerts(t *testing.T) {
	f := newDrillFixture(t)
	f.App.Status.Drill = &v1alpha1.DrillStatus{
		Due:  &metav1.Time{Time: f.Snap.Now},
		Last: &v1alpha1.DrillResult{Result: v1alpha1.ReasonQueryFailed},
	}
	f.Expect(drill.Alerts(f.App)).To(Equal(&alerts.Drill{Failed: true, Deadline: f.Snap.Now.Add(2 * time.Hour)}))
	f.Edit("suspended: true")
	f.Expect(drill.Alerts(f.App)).To(BeNil())
}
