package application_test

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/event"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/application"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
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
		app := stewardtest.Parse[v1alpha1.Application](t, "metadata: {creationTimestamp: '2026-01-02T00:00:00Z', managedFields: ["+entry+"]}")
		NewWithT(t).Expect(guard.CameWithFinalizer(app)).To(Equal(want), entry)
	}
}

func TestReadyServiceWakesItsUsers(t *testing.T) {
	provider := func(condition, status string, observed int) *v1alpha1.Application {
		return stewardtest.Parse[v1alpha1.Application](t, fmt.Sprintf("{metadata: {generation: 2}, spec: {queue: {}}, "+
			"status: {conditions: [{type: %s, status: %q, observedGeneration: %d}]}}", condition, status, observed))
	}
	wakes := func(before, after *v1alpha1.Application) bool {
		return application.SharedChanges.Update(event.UpdateEvent{ObjectOld: before, ObjectNew: after})
	}
	g := NewWithT(t)
	g.Expect(wakes(provider("QueueReady", "False", 2), provider("QueueReady", "True", 2))).To(BeTrue())
	g.Expect(wakes(provider("QueueReady", "True", 1), provider("QueueReady", "True", 2))).To(BeTrue())
	g.Expect(wakes(provider("Ready", "False", 2), provider("Ready", "True", 2))).To(BeFalse())
}

// TestDatabaseBehindItsSpec has a Cluster whose condition Ready is still True.
func TestDatabaseBehindItsSpec(t *testing.T) {
	for manifest, want := range map[string]string{
		"{instances: 3, imageName: 'pg:17'}": "serves with 1 of 3 instances",
		"{instances: 1, imageName: 'pg:18'}": "upgraded from PostgreSQL 17",
	} {
		app := stewardtest.Parse[v1alpha1.Application](t, "{metadata: {name: shop, generation: 2}, spec: {database: {}}, "+
			"status: {observedGeneration: 1, conditions: [{type: DatabaseReady, status: 'True'}]}}")
		ref := spec.Database(app).Ref
		reader := &live.Reader{API: preview.NewCluster(nil, clientgoscheme.Scheme, nil)}
		snap, rep := live.NewSnapshot(site.Settings{}, time.Time{}), &report.Report{}
		rep.Results = child.Results{{Child: child.Child{Ref: ref}}}
		snap.Objects[ref] = &unstructured.Unstructured{}
		snap.Database = stewardtest.Parse[cnpg.Cluster](t, "{spec: "+manifest+", status: {instances: 1, readyInstances: 1, "+
			"currentPrimary: a, instancesStatus: {healthy: [a]}, pgDataImageInfo: {majorVersion: 17}, "+
			"conditions: [{type: Ready, status: 'True'}]}}")
		_, err := database.Status(t.Context(), reader, app, snap, &database.Facts{}, rep)
		NewWithT(t).Expect(err).To(MatchError(ContainSubstring(want)))
	}
}
