package postgres

import (
	"errors"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

func TestCNPGLogin(t *testing.T) {
	const roles = `managed: {roles: [{name: pager, login: true, passwordSecret: {name: role}}, {name: group, passwordSecret: {name: role}},
  {name: gone, ensure: absent, login: true, passwordSecret: {name: role}}, {name: cert, login: true}]}`
	for name, c := range map[string]struct {
		spec, database, user string
		// want is empty if the lookup must fail with DatabaseNotFound.
		want Login
	}{
		"defaults":         {want: Login{"pg-rw", "app", "app", "pg-app", "pg-ca"}},
		"initdb":           {spec: "bootstrap: {initdb: {database: d}}", want: Login{"pg-rw", "d", "d", "pg-app", "pg-ca"}},
		"own Secrets":      {spec: "bootstrap: {initdb: {owner: o, secret: {name: s}}}, certificates: {serverCASecret: ca}", want: Login{"pg-rw", "app", "o", "s", "ca"}},
		"recovered":        {spec: "bootstrap: {recovery: {database: d, owner: o}}", want: Login{"pg-rw", "d", "o", "pg-app", "pg-ca"}},
		"managed role":     {spec: roles, database: "d", user: "pager", want: Login{"pg-rw", "d", "pager", "role", "pg-ca"}},
		"copied":           {spec: "bootstrap: {pg_basebackup: {source: other}}"},
		"imported":         {spec: "bootstrap: {initdb: {import: {type: monolith}}}"},
		"unknown owner":    {database: "d"},
		"unknown role":     {spec: roles, user: "other"},
		"without login":    {spec: roles, user: "group"},
		"absent role":      {spec: roles, user: "gone"},
		"without password": {spec: roles, user: "cert"},
	} {
		cluster := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte("{kind: Cluster, metadata: {name: pg}, status: {readyInstances: 1}, spec: {"+c.spec+"}}"), cluster); err != nil {
			t.Fatal(err)
		}
		got, err := cnpgLogin(cluster, &v1alpha1.DatabaseClusterRef{Database: c.database, User: c.user})
		var known *status.Error
		notFound := errors.As(err, &known) && known.Reason == v1alpha1.ReasonDatabaseNotFound
		if got != c.want || notFound != (c.want == Login{}) {
			t.Errorf("%s: got %+v, %v, want %+v", name, got, err, c.want)
		}
	}
}
