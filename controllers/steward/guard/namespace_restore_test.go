package guard_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

func TestReaddressed(t *testing.T) {
	for _, c := range []struct{ host, value, want string }{
		{"a-cache", "a-cache.prod.svc", "a-cache.test.svc"},
		{"a-cache", "redis://default:p@a-cache.prod.svc:6379", "redis://default:p@a-cache.test.svc:6379"},
		{"a-db-rw", "postgresql://app:p@a-db-rw.prod:5432/app", "postgresql://app:p@a-db-rw.test:5432/app"},
		{"a-db-rw", "jdbc:postgresql://a-db-rw.prod.svc.cluster.local:5432/app",
			"jdbc:postgresql://a-db-rw.test.svc.cluster.local:5432/app"},
		{"a-cache", "a-cache.test.svc", ""},
		{"a-cache", "redis://a-cache.example.com:6379", ""},
		{"a-cache", "redis://data-cache.prod.svc:6379", ""},
		{"a-db-rw", "a-db-rw:5432:app:app:p", ""},
	} {
		got := guard.WithNamespace(live.SourceData{"key": []byte(c.value)}, c.host, "test")
		NewWithT(t).Expect(string(got["key"])).To(Equal(c.want), c.value)
	}
}

func TestCameWithFinalizer(t *testing.T) {
	for entry, want := range map[string]bool{
		"{manager: terdut-operator, time: '2026-01-02T00:00:00Z'}":                      false,
		"{manager: terdut-operator, time: '2026-01-01T23:59:59Z'}":                      false,
		"{manager: terdut-operator, time: '2026-01-01T00:00:00Z'}":                      true,
		"{manager: terdut-operator, time: '2026-01-02T00:00:00Z', subresource: status}": true,
		"{manager: velero, time: '2026-01-02T00:00:00Z'}":                               true,
		"": false,
	} {
		app := objects.Parse[v1alpha1.Application](t,
			"metadata: {creationTimestamp: '2026-01-02T00:00:00Z', managedFields: ["+entry+"]}")
		NewWithT(t).Expect(guard.CameWithFinalizer(app)).To(Equal(want), entry)
	}
}

func TestDataWaitsForItsSavedObject(t *testing.T) {
	for _, c := range []struct{ manifest, saved, want string }{
		{"database: {}", "claims: [shop-db-1]", "Cluster shop-db has not been created, because its PersistentVolumeClaims already exist (shop-db-1)"},
		{"database: {}", "credentials: true", "because its Secret shop-db-app already exists"},
		{"database: {restore: {archive: a}}", "application: true", "To use spec.database.restore instead"},
		{"queue: {}", "application: true", "Restore the RabbitmqCluster from the backup of the namespace. To start empty"},
		{"volume: {}", "application: true", "Restore the PersistentVolumeClaim from the backup of the namespace. To start empty"},
	} {
		f := stewardtest.New(t, c.manifest)
		f.Given("saved: {" + c.saved + "}")
		expectProblem(f, v1alpha1.ReasonDataNotRestored, c.want)
		f.App.Annotations = map[string]string{v1alpha1.AnnotationStartEmpty: string(f.App.UID)}
		f.Expect(guard.AwaitAnySavedData(f.App, f.Snap)).To(BeNil(), c.manifest)
	}
}

func TestSecretWaitsTwoMinutesForItsSavedObject(t *testing.T) {
	f := stewardtest.New(t, "workload: {generate: [{name: KEY}]}")
	f.App.CreationTimestamp = metav1.NewTime(f.Snap.Now)
	f.Snap.Saved.Application = true
	f.NoSecret("shop.key")
	f.Expect(f.SkipReason(generatedSecret)).To(Equal(v1alpha1.ReasonDataNotRestored))
	f.Snap.Now = f.Snap.Now.Add(2 * time.Minute)
	f.Expect(f.SkipReason(generatedSecret)).To(BeEmpty())
}
