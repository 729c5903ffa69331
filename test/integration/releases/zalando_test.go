//go:build integration

package releases_test

import (
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
)

const servers = "/registry/" + v1alpha1.Domain + "/terdutservers/" + serverNamespace + "/"

// zalandoConnectionsAreKept checks that the upgrade does not change how a server connects to a Zalando cluster. It
// covers a cluster reference without a database name, a DSN with a user, and a DSN whose user comes from extraEnv.
func (u upgrade) zalandoConnectionsAreKept() {
	now := u.current().Cluster
	for name, dsn := range map[string]string{
		"database": "postgres://postgres.oncall.svc:5432/terdut?sslmode=require",
		"dsn":      "postgres://pager@shared.oncall.svc:5432/pager?sslmode=require",
		"pguser":   "postgres://shared.oncall.svc:5432/standby?sslmode=require",
	} {
		u.Expect(u.serverEnv(now, name)).To(ContainElement(corev1.EnvVar{Name: wire.EnvDatabaseURL, Value: dsn}), name)
		u.Expect(u.serverEnv(now, name)).To(Equal(u.serverEnv(u.stored.Cluster, name)), name)
		u.Expect(u.condition(now[servers+name], v1alpha1.ConditionDatabaseReady).Reason).To(Equal(v1alpha1.ReasonConnected), name)
	}
}

// serverEnv returns the environment variables of a server's container.
func (u upgrade) serverEnv(cluster objects, name string) []corev1.EnvVar {
	deployment := &appsv1.Deployment{}
	u.Expect(convert(cluster["/registry/deployments/"+serverNamespace+"/"+name], deployment)).To(Succeed())
	return deployment.Spec.Template.Spec.Containers[0].Env
}

// zalandoDatabaseIsKept adds a second database to a Zalando cluster. A server whose cluster reference does not specify
// a database must keep using the same one.
func (u upgrade) zalandoDatabaseIsKept() {
	const key, token = servers + "database", "after-a-second-database"
	cluster := u.stored.Cluster["/registry/acid.zalan.do/postgresqls/"+serverNamespace+"/postgres"]
	before := u.serverEnv(u.current().Cluster, "database")
	u.patch(cluster, `{"spec": {"databases": {"grafana": "grafana"}}}`)
	u.annotate(u.stored.Cluster[key], "reconcile", token)
	u.eventually(func(now *fixture, problem report) {
		if server := now.Cluster[key]; field(server, "status", "reconciled") != token || u.readiness(server) != isReady {
			problem("%s is not reconciled and Ready: %s", key, readyMessage(server))
		}
	})
	u.Expect(u.serverEnv(u.current().Cluster, "database")).To(Equal(before))
}

// dsnFollowsARenamedUser simulates a Zalando credential rotation that changes the user name. A server whose DSN
// contains the old user name must switch to the new one.
func (u upgrade) dsnFollowsARenamedUser() {
	secret := u.stored.Cluster["/registry/secrets/"+serverNamespace+"/pager.shared.credentials.postgresql.acid.zalan.do"]
	u.patch(secret, `{"stringData": {"username": "pager270103", "password": "rotated-password-of-pager"}}`)
	u.Eventually(func() []corev1.EnvVar { return u.serverEnv(u.current().Cluster, "dsn") }).Should(ContainElements(
		corev1.EnvVar{Name: wire.EnvDatabaseURL, Value: "postgres://shared.oncall.svc:5432/pager?sslmode=require"},
		HaveField("Name", "PGUSER"),
	))
}
