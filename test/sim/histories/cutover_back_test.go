package histories

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

const toCopy = "database: {restore: null, version: null, secretRef: {name: " + copySecret + "}}"

// cutOverToCopy creates the Application with its own database, and then moves it to the database of the Application
// named copy.
func (s scenario) cutOverToCopy(blocks ...string) {
	s.do("secret", copySecret)
	s.do("create", append([]string{"database: {}", "workload.replicas: 1"}, blocks...)...)
	s.do("edit", toCopy)
	s.Expect(s.workloadDatabases()).To(ConsistOf(copySecret))
}

// expectHeld asserts that the Application is Stalled with the reason RestoreIgnored, and that the message suggests
// removing the restore or deleting the old database. The workload must still use the other Application's database.
func (s scenario) expectHeld() {
	stalled := s.condition("Stalled")
	s.Expect(stalled.Status).To(Equal(metav1.ConditionTrue))
	s.Expect(stalled.Reason).To(Equal("RestoreIgnored"))
	s.Expect(stalled.Message).To(ContainSubstring("remove spec.database.restore"))
	s.Expect(stalled.Message).To(HaveSuffix("kubectl -n team delete clusters.postgresql.cnpg.io shop-db"))
	s.Expect(databaseOfProcess(s.find("Deployment shop"))).To(BeElementOf(copySecret, ""))
}

func TestIgnoredRestoreIsHeldUntilTheOldDatabaseIsDeleted(t *testing.T) {
	for _, block := range []string{"migration: null", "migration: {args: [migrate]}", "workload.generate: [{name: SECRET_KEY}]"} {
		runScenario(t, func(s scenario) {
			s.cutOverToCopy(block, "database.version: '17'")
			old := s.find("Cluster shop-db")
			edits := []string{restoreFromCopy, "database.version: '18'", "workload.image: " + repository + "2"}
			s.Expect(s.preview(withEdits(s.specs[len(s.specs)-1], edits...))).To(ContainElement(And(
				HaveField("Name", "shop-db"), HaveField("Action", preview.Stalled),
				HaveField("Notes", ConsistOf(HavePrefix("RestoreIgnored"),
					HavePrefix("the new PostgreSQL major version writes its backups to a new archive"))))))

			s.do("edit", edits...)
			s.expectHeld()
			s.Expect(s.workloadDatabases()).To(ConsistOf(copySecret))
			s.Expect(s.find("Cluster shop-db").GetGeneration()).To(Equal(old.GetGeneration()))

			s.do("delete", "Cluster shop-db")
			s.Expect(world.Decode[cnpg.Cluster](s.find("Cluster shop-db")).Source()).To(Equal("copy"))
			s.Expect(s.workloadDatabases()).To(ConsistOf("shop-db-app"))
			s.Expect(s.isReady()).To(BeTrue())
		})
	}
}

func TestIgnoredRestoreStartsNoStoppedWriter(t *testing.T) {
	for _, stop := range [][2]string{{"workload.replicas: 0", "workload.replicas: 1"}, {"suspended: true", "suspended: false"}} {
		runScenario(t, func(s scenario) {
			s.cutOverToCopy("migration: {args: [migrate]}")
			s.do("edit", stop[0])
			s.do("edit", restoreFromCopy)
			s.expectHeld()

			s.do("edit", stop[1])
			s.expectHeld()
			s.Expect(s.workloadDatabases()).To(BeEmpty())

			s.do("edit", "database.restore: null")
			s.Expect(s.workloadDatabases()).To(ConsistOf("shop-db-app"))
			s.Expect(s.isReady()).To(BeTrue())
		})
	}
}

func TestIgnoredRestoreIsHeldWithoutTheDeployment(t *testing.T) {
	runScenario(t, func(s scenario) {
		s.cutOverToCopy()
		s.do("edit", restoreFromCopy)
		s.do("delete", "Deployment shop")
		s.expectHeld()

		s.do("edit", toCopy)
		s.Expect(s.workloadDatabases()).To(ConsistOf(copySecret))
		s.Expect(s.isReady()).To(BeTrue())
		s.Expect(s.app().Status.Retained).To(ConsistOf("Cluster shop-db"))
	})
}

func TestRevertReturnsToARestoredDatabase(t *testing.T) {
	runScenario(t, func(s scenario) {
		s.cutOverToCopy("database.restore: {archive: old}")
		s.do("revert", "1")
		s.Expect(s.workloadDatabases()).To(ConsistOf("shop-db-app"))
		s.Expect(s.isReady()).To(BeTrue())
	})
}

func TestIgnoredRestoreHoldsNoServiceThatHasMoved(t *testing.T) {
	runScenario(t, func(s scenario) {
		s.cutOverToCopy("migration: {args: [migrate]}")
		s.do("revert", "1")
		s.do("edit", restoreFromCopy, "workload.image: "+repository+"2")
		s.do("delete", "Deployment shop")
		s.Expect(s.workloadDatabases()).To(ConsistOf("shop-db-app"))
		s.Expect(s.condition("WorkloadReady").Reason).To(Equal("Ready"))
		s.Expect(s.condition("Stalled").Message).To(ContainSubstring("spec.database.restore has no effect"))
	})
}

// createCopy creates an Application named copy and its database Cluster, which has no backups. The operator does not
// reconcile this Application.
func (s scenario) createCopy() {
	s.do("secret", copySecret)
	app := object(steward.SchemeGroupVersion.String(), "Application", s.id("", "copy"))
	app.Object["spec"] = withEdits(map[string]any{}, "team: a", "owner: b", "tier: development", "database: {}")
	s.create(app)
	database := object(cnpg.APIVersion, "Cluster", s.id("", "copy-db"))
	database.SetLabels(map[string]string{"app.kubernetes.io/managed-by": "terdut-operator"})
	database.SetAnnotations(map[string]string{"terdut.ryuvia.com/owner": "Application/copy"})
	s.Expect(unstructured.SetNestedField(database.Object, int64(1), "spec", "instances")).To(Succeed())
	s.create(database)
}

func TestCutoverWaitsForBackups(t *testing.T) {
	const held = "the pods keep using their current database, because the new one is not backed up"
	for tier, isHeld := range map[string]bool{"standard": true, "development": false} {
		runScenario(t, func(s scenario) {
			s.createCopy()
			s.do("create", "database: {}", "tier: "+tier, "migration: {args: [migrate]}")
			s.Expect(fmt.Sprint(s.planOfWorkload(toOwnSecret))).NotTo(ContainSubstring(held))
			s.Expect(strings.Contains(fmt.Sprint(s.planOfWorkload(toCopy)), held)).To(Equal(isHeld), tier)
		})
	}
}

func TestStatusNamesARetainedDatabaseInUse(t *testing.T) {
	runScenario(t, func(s scenario) {
		s.createCopy()
		s.do("create", toCopy)
		s.Expect(s.condition("WorkloadReady").Message).NotTo(ContainSubstring("warning"))

		s.do("delete", "Application copy")
		s.do("reconcile")
		s.Expect(s.isReady()).To(BeTrue())
		s.Expect(s.condition("WorkloadReady").Message).To(HaveSuffix("Cluster copy-db, is retained and no Application manages it, " +
			"so its urgent alerts are disabled. To enable them, apply Application copy again with its spec.database"))
	})
}
