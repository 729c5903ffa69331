package server

import (
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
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
		for range 2 { // the choice stays once it is applied
			in.OldDefaults = keepsOldDefaults(live, in)
			live = apply.As[appsv1.Deployment](deployment(in))
			g.Expect(len(live.Spec.Template.Spec.Tolerations) == 0).To(Equal(c.keeps), name)
		}
	}
}
