package server

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/postgres"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
)

// The Zalando postgres-operator rotates a password by writing another user into the same Secret.
func TestUserOfZalandoComesFromItsSecret(t *testing.T) {
	const (
		inDSN      = "postgres://terdut@pg.oncall.svc:5432/terdut?sslmode=require"
		fromSecret = "postgres://pg.oncall.svc:5432/terdut?sslmode=require"
		name       = "terdut.pg" + postgres.ZalandoSecretSuffix
	)
	for title, c := range map[string]struct {
		user, want string
	}{
		"a Secret with a user":    {user: "terdut", want: fromSecret},
		"a rotated user":          {user: "terdut261226", want: fromSecret},
		"a Secret without a user": {want: inDSN},
	} {
		g := NewWithT(t)
		server := &v1alpha1.TerdutServer{ObjectMeta: metav1.ObjectMeta{Namespace: "oncall", Name: "terdut"}}
		server.Spec.Database = v1alpha1.ServerDatabase{PostgresClusterRef: &v1alpha1.DatabaseClusterRef{Name: "pg"}}
		secret := &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: "oncall", Name: name},
			Data:       map[string][]byte{"username": []byte(c.user), "password": []byte("opens nothing")},
		}
		in := &Inputs{Namespace: "oncall", Name: "terdut", Spec: server.Spec}
		in.Database = Database{DSN: inDSN, Password: &SecretKey{name, "password"}}
		r := reader{live: fake.NewClientBuilder().WithObjects(secret).Build()}
		g.Expect(r.hashSecrets(t.Context(), server, in)).To(Succeed())
		env := apply.As[appsv1.Deployment](deployment(in)).Spec.Template.Spec.Containers[0].Env
		g.Expect(env).To(ContainElement(corev1.EnvVar{Name: wire.EnvDatabaseURL, Value: c.want}), title)
		i := slices.IndexFunc(env, func(v corev1.EnvVar) bool { return v.Name == "PGUSER" })
		g.Expect(i >= 0).To(Equal(c.want == fromSecret), title)
		if i >= 0 {
			g.Expect(env[i].ValueFrom.SecretKeyRef).To(And(HaveField("Name", name), HaveField("Key", "username")), title)
		}
	}
}
