package database_test

import (
	"testing"

	. "github.com/onsi/gomega"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestOnlyAnEmptyDatabaseIsCreatedAgain(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*stewardtest.Fixture)
		want   bool
	}{
		"failed":             {func(*stewardtest.Fixture) {}, true},
		"not asked for":      {func(f *stewardtest.Fixture) { f.Snap.Retry = false }, false},
		"still restoring":    {func(f *stewardtest.Fixture) { f.Facts.Database.Bootstrap.Failed = false }, false},
		"has started":        {func(f *stewardtest.Fixture) { f.Snap.Database.Status.CurrentPrimary = "shop-db-1" }, false},
		"claim with data":    {func(f *stewardtest.Fixture) { f.Facts.Database.Bootstrap.ClaimWithData = "shop-db-1" }, false},
		"has had data":       {func(f *stewardtest.Fixture) { f.App.Status.Protected[0].UID = "attempt" }, false},
		"restored namespace": {func(f *stewardtest.Fixture) { f.App.Status = v1alpha1.ApplicationStatus{} }, false},
		"suspended":          {func(f *stewardtest.Fixture) { f.App.Spec.Suspended = true }, false},
		"the attempt that was asked for": {func(f *stewardtest.Fixture) {
			f.Snap.Database = nil
			f.Exists(f.Child("Cluster shop-db").Object)
			f.Exists(f.Child("Cluster shop-db").Object)
		}, false},
		"a version that does not exist": {func(f *stewardtest.Fixture) {
			f.Facts.Database.Bootstrap.Failed = false
			f.App.Spec.Database.Version = "16"
		}, true},
	} {
		t.Run(name, func(t *testing.T) {
			f := stewardtest.New(t, "database: {version: '17', restore: {archive: old}}")
			f.App.Status.Effective = spec.Effective(f.App)
			f.App.Status.Protected = []v1alpha1.ProtectedData{{Kind: kinds.Cluster.Kind, UID: "lost"}}
			f.Exists(f.Child("Cluster shop-db").Object)
			f.Snap.Database.UID = "attempt"
			f.Facts.Database.Bootstrap.Failed = true
			f.RequestRetry()
			c.change(f)
			f.Expect(f.Child("Cluster shop-db").Obsolete).To(Equal(c.want))
		})
	}
}
