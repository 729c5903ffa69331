//go:build integration

package plugin_test

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

func TestPlanWarnings(t *testing.T) {
	x := env.New(t, refserver.Options{})
	const (
		uploads   = "volume: {storage: 1Gi, backup: {enabled: false}, paths: {uploads: /data}}, "
		stored    = uploads + "migration: {args: [migrate]}, workload: {image: a, resources: {requests: {memory: 512m}}}"
		waiting   = uploads + "workload: {image: a, resources: {requests: {memory: 256m}}, envFrom: [{secretRef: {name: later}}]}"
		deadAlert = `, observability: {alerts: [{name: Errors, expr: 'requests{exported_namespace="a"} > 0', summary: a}]}`
	)
	app := parse(x, application(x.Tenant, "shop", stored))
	x.Create(app)
	settle(x, app, settledReasons)

	for _, c := range []struct {
		name, spec, want string
		// code is the exit code with --strict=all.
		code int
	}{
		{"the status has the warning", stored, `(?s)nothing changes.*note: Deployment \S+: \S+ is 512m`, 0},
		{"a release keeps it", strings.Replace(stored, "image: a", "image: b", 1), `note: Deployment \S+: \S+ is 512m`, 0},
		{"a new mistake", strings.Replace(stored, "512m", "256m", 1), `Deployment +shop .* is 256m`, 1},
		{"the manifest corrects it", uploads + "workload: {image: a}", `restart +Deployment +shop\n`, 0},
		{"an alert that cannot fire", stored + deadAlert, `Errors probably cannot fire`, 0},
		{"the child waits", waiting, `Deployment +shop +SecretNotFound: .* is 256m`, 1},
		{"the operator refuses a value", uploads + "workload: {image: registry.example.com/Shop:2}", `stall +Deployment +shop +Invalid`, 1},
	} {
		file := write(t, application(x.Tenant, "shop", c.spec))
		x.Expect(terdut(t, nil, 0, "plan --strict -f %s", file)).To(MatchRegexp(c.want), c.name)
		x.Expect(terdut(t, nil, c.code, "plan --strict=all -f %s", file)).To(MatchRegexp(c.want), c.name)
	}
}

func TestPlanFailsForHarmThatAReleaseSetsOff(t *testing.T) {
	const spec = "migration: {args: [migrate]}, workload: {image: 'shop:%s'}, database: {secretRef: {name: %s-db-app}}"
	r := &releases{Install: env.New(t, refserver.Options{}), t: t}
	for _, name := range []string{"old", "new"} {
		r.Create(&corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: r.Tenant, Name: name + "-db-app"},
			StringData: map[string]string{"uri": "postgres://" + name + ".example.com/shop"},
		})
	}
	r.app = parse(r.Install, application(r.Tenant, "shop", fmt.Sprintf(spec, "1", "old")))
	r.Create(r.app)
	settle(r.Install, r.app, "Ready")
	r.change("{workload: {image: 'shop:fails'}, database: {secretRef: {name: new-db-app}}}", "MigrationFailed")

	fix := write(t, application(r.Tenant, "shop", fmt.Sprintf(spec, "2", "new")))
	r.Expect(terdut(t, nil, 1, "plan --strict=all -f %s", fix)).To(MatchRegexp(`(?s)fails --strict=all.*Secret new-db-app`))
	revert := write(t, application(r.Tenant, "shop", fmt.Sprintf(spec, "1", "old")))
	terdut(t, nil, 0, "plan --strict=all -f %s", revert)
}
