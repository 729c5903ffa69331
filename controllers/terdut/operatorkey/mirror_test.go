package operatorkey_test

import (
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

func TestWithdrawnKeyIsRevokedOrReported(t *testing.T) {
	for name, c := range map[string]struct {
		capabilities refserver.Capabilities
		staysValid   bool
	}{
		"the server issues keys":       {refserver.AllCapabilities(), false},
		"the server cannot issue keys": {refserver.Capabilities{}, true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				g := NewWithT(t)
				w := newWorld(t, refserver.Options{Capabilities: &c.capabilities})
				w.spec.Spec.Bootstrap = &v1alpha1.ServerBootstrap{AdminKeySecretRef: w.give("admin", w.givenKey())}
				w.mirrors = []string{"ns"}
				w.settle()
				copied := string(w.secret().Data[v1alpha1.KeyKey])

				w.recorder.Events = make(chan string, 100)
				w.mirrors = nil
				w.settle()

				g.Expect(w.server.KeyID(copied) != 0).To(Equal(c.staysValid), "whether the copied key is valid")
				warning := HavePrefix("Warning " + v1alpha1.ReasonSharedIdentity)
				if c.staysValid {
					g.Expect(w.recorder.Events).To(Receive(warning))
				}
				close(w.recorder.Events)
				for event := range w.recorder.Events {
					g.Expect(event).NotTo(warning)
				}
			})
		})
	}
}
