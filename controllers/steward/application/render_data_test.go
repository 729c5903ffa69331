package application_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestClaimSize(t *testing.T) {
	const claim = "PersistentVolumeClaim shop-data"
	for name, c := range map[string]struct{ phase, capacity, requested, wanted, want, warning string }{
		"grows":               {"Bound", "1Gi", "1Gi", "5Gi", "5Gi", ""},
		"waits to be bound":   {"Pending", "0", "1Gi", "5Gi", "1Gi", ""},
		"too large to bind":   {"Pending", "0", "10Ti", "5Gi", "10Ti", "delete it"},
		"does not shrink":     {"Bound", "5Gi", "5Gi", "1Gi", "5Gi", "cannot shrink"},
		"growth is lowered":   {"Bound", "1Gi", "10Ti", "10Gi", "10Gi", ""},
		"growth is withdrawn": {"Bound", "1Gi", "10Ti", "1Gi", "10Ti", "more than the 1Gi"},
	} {
		t.Run(name, func(t *testing.T) {
			f := stewardtest.New(t, stewardtest.Web+"volume: {storage: "+c.wanted+"}")
			inputs := fmt.Sprintf("claims: {shop-data: {spec: {resources: {requests: {storage: %s}}}, "+
				"status: {phase: %s, capacity: {storage: %q}}}}", c.requested, c.phase, c.capacity)
			f.Given(inputs)
			f.Expect(f.Field(claim, "{.spec.resources.requests.storage}")).To(Equal(c.want))
			warnings := strings.Join(f.Child(claim).Warnings, "; ")
			f.Expect(warnings).To(ContainSubstring(c.warning))
			f.Expect(warnings == "").To(Equal(c.warning == ""), warnings)
		})
	}
}

func TestCopyGetsItsOwnArchive(t *testing.T) {
	const original = "prod-shop-db-20261203t091200-17"
	for name, c := range map[string]struct {
		namespace string
		// created and now count from the creation of the original.
		created, now time.Duration
		want         string
	}{
		"the original":            {"prod", time.Second, time.Hour, original},
		"another namespace":       {"test", time.Minute, time.Minute, "test-shop-db-20261203t091300-17"},
		"a part of the namespace": {"pro", time.Minute, time.Minute, "pro-shop-db-20261203t091300-17"},
		"another cluster":         {"prod", time.Hour, time.Hour, "prod-shop-db-20261203t101200-17"},
		"our clock is behind":     {"prod", time.Hour, 0, "prod-shop-db-20261203t101200-17"},
	} {
		t.Run(name, func(t *testing.T) {
			f := stewardtest.New(t, "database: {version: '17'}")
			f.Applied()
			created := metav1.NewTime(f.Snap.Now.Add(c.created))
			f.App.Namespace = c.namespace
			f.Snap.Now = f.Snap.Now.Add(c.now)
			for round := range 2 {
				f.Snap.Database.CreationTimestamp = created
				f.ClusterReports("{conditions: [{type: Ready, status: 'True'}]}")
				f.Expect(f.Field(stewardtest.Cluster, archivePath)).To(Equal(c.want))
				backsUp := f.Child("Backup shop-db-first").Object != nil
				f.Expect(backsUp).To(Equal(round > 0 || c.want == original))
				f.Applied()
				f.Snap.Now = f.Snap.Now.Add(time.Minute)
			}
		})
	}
}

func TestSavedDatabaseIsAwaited(t *testing.T) {
	const restore = "{restore: {archive: a}}"
	claims := live.Saved{Claims: []string{"shop-db-1"}}
	edited := func(app *v1alpha1.Application) { app.Generation++ }
	reported := func(app *v1alpha1.Application) { app.Status.Effective = &v1alpha1.Effective{} }
	givenUp := func(app *v1alpha1.Application) {
		app.Annotations = map[string]string{v1alpha1.AnnotationStartEmpty: "uid"}
	}
	for name, c := range map[string]struct {
		database string
		saved    live.Saved
		change   func(*v1alpha1.Application)
		want     string
	}{
		"claims":                        {"{}", claims, reported, "its claims exist (shop-db-1)"},
		"claims, and a restore":         {restore, claims, nil, "its claims exist"},
		"claims, given up":              {"{}", claims, givenUp, ""},
		"credentials":                   {"{}", live.Saved{Credentials: true}, nil, "its Secret shop-db-app exists"},
		"credentials, and a restore":    {restore, live.Saved{Credentials: true}, nil, ""},
		"credentials of a long ago one": {"{}", live.Saved{Credentials: true}, reported, ""},
		"a copy":                        {"{}", live.Saved{Application: true}, edited, "To start empty"},
		"a copy with an old restore":    {restore, live.Saved{Application: true}, nil, "To use spec.database.restore"},
		"a copy that gets a restore":    {restore, live.Saved{Application: true}, edited, ""},
	} {
		t.Run(name, func(t *testing.T) {
			f := stewardtest.New(t, "database: "+c.database)
			f.Snap.Saved = c.saved
			if c.change != nil {
				c.change(f.App)
			}
			if blocked := f.Child(stewardtest.Cluster).SkipApply; c.want == "" {
				f.Expect(blocked).To(BeNil())
			} else {
				f.Expect(blocked).To(HaveField("Message", ContainSubstring(c.want)))
			}
		})
	}
}
