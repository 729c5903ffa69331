package plan_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/plan"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

// changes plans an edit as a user who can read only the Application. It returns a description of each change, keyed by
// child.
func changes(t *testing.T, manifest, edit string) map[string]string {
	t.Helper()
	f := stewardtest.New(t, manifest)
	f.App.Status.Effective = spec.Effective(f.App)
	stored := f.App.DeepCopy()
	if manifest == "" {
		stored = nil
	}
	f.Edit(edit)

	scheme := runtime.NewScheme()
	f.Expect(clientgoscheme.AddToScheme(scheme)).To(Succeed())
	f.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	all, err := plan.Preview(t.Context(), preview.NewCluster(nil, scheme, nil), nil, stored, f.App)
	f.Expect(err).NotTo(HaveOccurred())

	described := map[string]string{}
	for i := range all {
		change := &all[i]
		action := string(change.Action)
		if change.Destroys {
			action += " with its data"
		}
		if change.AfterMigration {
			action += " after the migration"
		}
		described[change.Kind+" "+change.Name] = strings.Join(append([]string{action}, change.Notes...), "; ")
	}
	return described
}

func TestSameSpecChangesNothing(t *testing.T) {
	NewWithT(t).Expect(changes(t, stewardtest.Web+"database: {}\ncache: {}", "")).To(HaveEach("unchanged"))
}

func TestAnnotationsOfTheAccountNeedARestart(t *testing.T) {
	const withRole = "workload: {image: a, serviceAccountAnnotations: {eks.amazonaws.com/role-arn: a}}"
	for _, c := range []struct {
		stored, edit string
		hints        bool
	}{
		{"workload: {image: a}", withRole, true},
		{withRole, "workload: {serviceAccountAnnotations: {eks.amazonaws.com/role-arn: b}}", true},
		{withRole, "workload: {serviceAccountAnnotations: null}", true},
		{withRole, "workload: {image: b}", false},
		{"", withRole, false},
		{"workload: {image: a}\nsuspended: true", withRole, false},
	} {
		change := changes(t, c.stored, c.edit)["ServiceAccount shop"]
		NewWithT(t).Expect(strings.Contains(change, "kubectl terdut restart -n prod shop")).To(Equal(c.hints), "%+v: %s", c, change)
	}
}

func TestPreview(t *testing.T) {
	const web = "workload: {image: 'shop:1', " + stewardtest.TwoPorts + "}\n"
	type actions = map[string]string
	for name, c := range map[string]struct {
		stored, edit string
		want         actions
	}{
		"a new Application": {
			"", web + "database: {}",
			actions{"Deployment shop": "created", "Cluster shop-db": "created; it starts empty"},
		},
		"a restore": {
			"", "database: {version: '17', restore: {archive: old-17, time: '2020-01-01T00:00:00Z'}}",
			actions{"Cluster shop-db": "created; it is restored from old-17 as of 2020-01-01T00:00:00Z"},
		},
		"a switch away from a database with extensions": {
			web + "database: {extensions: [pg_trgm]}", "database: {extensions: null, secretRef: {name: copy-db-app}}",
			actions{"Database shop-db": "deleted; only the Kubernetes object is deleted, and no data or extension is dropped"},
		},
		"a new image": {
			web, "workload: {image: 'shop:2'}",
			actions{"Deployment shop": "restarted", "Service shop": "unchanged"},
		},
		"a read-only root": {
			web + "cache: {}", "workload: {readOnlyRootFilesystem: true}",
			actions{"Deployment shop": "restarted", "Deployment shop-cache": "unchanged"},
		},
		"fewer pods": {
			web, "workload: {replicas: 1}",
			actions{"Deployment shop": "changed; replicas 2 -> 1", "PodDisruptionBudget shop": "deleted"},
		},
		"a suspension": {
			web, "suspended: true",
			actions{"Deployment shop": "stopped; replicas 2 -> 0"},
		},
		"a migration": {
			web + "database: {}", "{workload: {image: 'shop:2'}, migration: {args: [migrate]}, database: null}",
			actions{
				"Job shop-migration": "run",
				"Deployment shop":    "restarted after the migration",
				"Cluster shop-db":    "kept after the migration",
			},
		},
		"a worker and a job are removed with a migration": {
			web + "workers: [{name: mail}]\njobs: [{name: tidy, schedule: '@daily'}]",
			"{migration: {args: [migrate]}, workers: [], jobs: []}",
			actions{"Deployment shop-mail": "deleted after the migration", "CronJob shop-tidy": "deleted after the migration"},
		},
		"a database is retained": {
			web + "database: {}", "database: null",
			actions{"Cluster shop-db": "kept", "PrometheusRule shop-db.retained": "created"},
		},
		"a database loses its protection": {
			"database: {}", "database: {deletionPolicy: Delete}",
			actions{"Cluster shop-db": "changed; the deletion policy changes to Delete, so this object and its data " +
				"will be destroyed when it is removed from the spec or the Application is deleted"},
		},
		"a database is destroyed": {
			web + "database: {deletionPolicy: Delete}\nnetwork: {}", "database: null",
			actions{"Cluster shop-db": "deleted with its data", "NetworkPolicy shop.database": "deleted"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			got := changes(t, c.stored, c.edit)
			for child, want := range c.want {
				NewWithT(t).Expect(got).To(HaveKeyWithValue(child, want))
			}
		})
	}
}
