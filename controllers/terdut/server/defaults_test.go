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
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
)

func TestNewDefaultsComeWithARestart(t *testing.T) {
	for name, c := range map[string]struct {
		change func(in *Inputs, live *appsv1.Deployment)
		keeps  bool
	}{
		"nothing changes": {func(*Inputs, *appsv1.Deployment) {}, true},
		"admission has changed the image": {func(_ *Inputs, live *appsv1.Deployment) {
			live.Spec.Template.Spec.Containers[0].Image = "mirror.example.com/terdut-server:" + defaultTag + "@sha256:01"
		}, true},
		"a new image":       {func(in *Inputs, _ *appsv1.Deployment) { in.Spec.Image = &v1alpha1.ServerImage{Tag: "v1"} }, false},
		"a new Secret":      {func(in *Inputs, _ *appsv1.Deployment) { in.SecretsHash = "other" }, false},
		"a start from zero": {func(_ *Inputs, live *appsv1.Deployment) { live.Spec.Replicas = new(int32) }, false},
	} {
		g := NewWithT(t)
		in := &Inputs{Namespace: "oncall", Name: "terdut", SecretsHash: "hash", OldDefaults: true}
		live := apply.As[appsv1.Deployment](deployment(in))
		c.change(in, live)
		// The second iteration checks that the decision is stable once it has been applied.
		for range 2 {
			in.OldDefaults = keepsOldDefaults(live, in)
			live = apply.As[appsv1.Deployment](deployment(in))
			g.Expect(len(live.Spec.Template.Spec.Tolerations) == 0).To(Equal(c.keeps), name)
		}
	}
}

// The Zalando postgres-operator rotates a password by writing another user into the same Secret.
func TestUserOfZalandoComesFromItsSecret(t *testing.T) {
	const (
		inDSN      = "postgres://terdut@pg.oncall.svc:5432/terdut?sslmode=require"
		fromSecret = "postgres://pg.oncall.svc:5432/terdut?sslmode=require"
		name       = "terdut.pg" + zalandoSecretSuffix
	)
	for title, c := range map[string]struct {
		user                       string
		upgraded, noRestart, ready bool
		want                       string
	}{
		"a new server":                        {user: "terdut", want: fromSecret},
		"a Secret without a user":             {want: inDSN},
		"an upgrade":                          {user: "terdut", upgraded: true, ready: true, want: inDSN},
		"an upgrade of a locked-out server":   {user: "terdut261226", upgraded: true, ready: true, want: fromSecret},
		"a pod that runs with the old login":  {user: "terdut261226", upgraded: true, noRestart: true, ready: true, want: inDSN},
		"that pod, once it has been replaced": {user: "terdut261226", upgraded: true, noRestart: true, want: fromSecret},
	} {
		g := NewWithT(t)
		server := &v1alpha1.TerdutServer{ObjectMeta: metav1.ObjectMeta{Namespace: "oncall", Name: "terdut"}}
		server.Spec.Database = v1alpha1.ServerDatabase{PostgresClusterRef: &v1alpha1.DatabaseClusterRef{Name: "pg"}, RestartOnRotation: new(!c.noRestart)}
		secret := &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: "oncall", Name: name},
			Data:       map[string][]byte{"username": []byte(c.user), "password": []byte("opens nothing")},
		}
		in := &Inputs{Namespace: "oncall", Name: "terdut", Spec: server.Spec, OldDefaults: true}
		in.Database = Database{DSN: inDSN, Password: &SecretKey{name, "password"}}
		r := reader{live: fake.NewClientBuilder().WithObjects(secret).Build()}
		g.Expect(r.hashSecrets(t.Context(), server, in)).To(Succeed())
		var live *appsv1.Deployment
		if c.upgraded {
			live = apply.As[appsv1.Deployment](deployment(in))
		}
		if c.ready {
			live.Status.ReadyReplicas = 1
		}
		in.OldDefaults = keepsOldDefaults(live, in)
		env := apply.As[appsv1.Deployment](deployment(in)).Spec.Template.Spec.Containers[0].Env
		g.Expect(env).To(ContainElement(corev1.EnvVar{Name: wire.EnvDatabaseURL, Value: c.want}), title)
		i := slices.IndexFunc(env, func(v corev1.EnvVar) bool { return v.Name == "PGUSER" })
		g.Expect(i >= 0).To(Equal(c.want == fromSecret), title)
		if i >= 0 {
			g.Expect(env[i].ValueFrom.SecretKeyRef).To(And(HaveField("Name", name), HaveField("Key", "username")), title)
		}
	}
}

func TestBareMatchersComeWithARestart(t *testing.T) {
	const written = `alertname="Watchdog"`
	for name, c := range map[string]struct {
		change func(in *Inputs)
		want   string
	}{
		"an upgrade":      {func(*Inputs) {}, written},
		"a new image":     {func(in *Inputs) { in.Spec.Image = &v1alpha1.ServerImage{Tag: "v1"} }, "alertname=Watchdog"},
		"another matcher": {func(in *Inputs) { in.Spec.Deadman.Matchers = `alertname="Other"` }, "alertname=Other"},
	} {
		in := &Inputs{Namespace: "oncall", Name: "terdut", WrittenMatchers: true}
		in.Spec.Deadman = &v1alpha1.ServerDeadman{Matchers: written}
		live := apply.As[appsv1.Deployment](deployment(in))
		c.change(in)
		// The second iteration checks that the decision is stable once it has been applied.
		for range 2 {
			in.WrittenMatchers = keepsWrittenMatchers(live, in)
			live = apply.As[appsv1.Deployment](deployment(in))
			NewWithT(t).Expect(live.Spec.Template.Spec.Containers[0].Env).
				To(ContainElement(corev1.EnvVar{Name: wire.EnvDeadmanMatchers, Value: c.want}), name)
		}
	}
}
