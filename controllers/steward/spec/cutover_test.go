package spec_test

import (
	"testing"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestHasLeftDatabase(t *testing.T) {
	const throughPooler = "injectCredentials: false, env: [{name: DATABASE_URL, valueFrom: {secretKeyRef: {name: pooler, key: uri}}}]"
	for _, c := range []struct {
		manifest, secret string
		want             bool
	}{
		{"{workload: {}, database: {}}", "shop-db-app", false},
		{"{workload: {}, database: {}}", "own", true},
		{"{workload: {}, database: {}}", "", false},
		{"{workload: {}, database: {secretRef: {name: copy-db-app}}}", "shop-db-app", true},
		{"{workload: {}, database: {secretRef: {name: other}}}", "own", false},
		{"{workload: {}}", "shop-db-app", true},
		{"{workload: {}}", "own", false},
		{"{workload: {envFrom: [{secretRef: {name: shop-db-app}}]}}", "shop-db-app", false},
		{"{workload: {injectCredentials: false}, database: {}}", "shop-db-app", false},
		{"{workload: {" + throughPooler + "}, database: {}}", "pooler", false},
	} {
		if got := spec.WorkloadOf(stewardtest.New(t, c.manifest).App).HasLeftDatabase(c.secret); got != c.want {
			t.Errorf("%s has left Secret %q: %t, want %t", c.manifest, c.secret, got, c.want)
		}
	}
}
