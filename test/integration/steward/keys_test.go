//go:build integration

package steward_test

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

func TestFormatAppliesOnlyToANewKey(t *testing.T) {
	w := newWorld(t, `{tier: development,
workload: {image: "example.com/shop:1", generate: [{name: TEXT}, {name: HEX, format: hex, length: 33}]}}`).start()
	valueOf := func(key string) string {
		secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: w.Tenant, Name: v1alpha1.KeySecretName("shop", key)}}
		w.Expect(w.Read(secret)).To(Succeed())
		return string(secret.Data[key])
	}
	text := valueOf("TEXT")
	hex := valueOf("HEX")
	w.Expect(text).To(MatchRegexp(`^[A-Z2-7]{64}$`))
	w.Expect(hex).To(MatchRegexp(`^[0-9a-f]{33}$`))

	w.Change(w.app, func() {
		w.app.Spec.Workload.Generate = []v1alpha1.GeneratedKey{{Name: "TEXT", Format: v1alpha1.KeyFormatHex}, {Name: "HEX"}}
	})
	w.Ready(w.app)
	w.Expect(valueOf("TEXT")).To(Equal(text))
	w.Expect(valueOf("HEX")).To(Equal(hex))
}
