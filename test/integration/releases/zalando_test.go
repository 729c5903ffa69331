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

// zalandoConnectionsAreKept checks each way to name a Zalando cluster: a reference without a database, a DSN with a user,
// and a DSN whose user comes from extraEnv.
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
