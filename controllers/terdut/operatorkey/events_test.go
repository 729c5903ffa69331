package operatorkey_test

import (
	"net/http"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"
	"k8s.io/client-go/tools/events"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

// settleEvents reconciles like settle, and returns the Events of those reconciles.
func (w *world) settleEvents() (all []string) {
	w.recorder = *events.NewFakeRecorder(20)
	w.settle()
	for len(w.recorder.Events) > 0 {
		all = append(all, <-w.recorder.Events)
	}
	return all
}

// revoke deletes an API key on the server. entry names the field of the operator's Secret that holds the key.
func (w *world) revoke(entry string) {
	id := w.server.KeyID(string(w.secret().Data[entry]))
	NewWithT(w.t).Expect(w.server.Admin().DeleteAPIKey(w.t.Context(), w.server.Users()[0].ID, id)).To(Succeed())
}

func TestEveryChangeOfTheKeyHasATrueEvent(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*world)
		want   []any
	}{
		"the bootstrap key is used instead": {
			func(w *world) { w.revoke(v1alpha1.KeyKey) },
			[]any{MatchRegexp("^Warning KeyRejected .*used the bootstrap key instead, which is still valid"), HavePrefix("Normal Rotated")},
		},
		"a key within its grace period is used instead": {
			func(w *world) {
				w.spec.Spec.Credentials = &v1alpha1.ServerCredentials{GracePeriod: new(v1alpha1.Grace("24h"))}
				rotate(w)
				w.settle()
				w.revoke(v1alpha1.KeyKey)
			},
			[]any{
				And(HavePrefix("Warning KeyRejected"), Not(ContainSubstring("bootstrap"))),
				And(HavePrefix("Normal Rotated"), Not(ContainSubstring("first administrator"))),
			},
		},
		"the administrator's key is used instead": {
			func(w *world) {
				w.revoke(v1alpha1.KeyKey)
				w.revoke("previous-key")
				w.spec.Spec.Bootstrap = &v1alpha1.ServerBootstrap{AdminKeySecretRef: w.give("admin", w.givenKey())}
			},
			[]any{MatchRegexp("^Warning KeyRejected .*spec.bootstrap.adminKeySecretRef")},
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newWorld(t, refserver.Options{Capabilities: &refserver.Capabilities{Me: true}})
				w.settle()
				c.change(w)
				NewWithT(t).Expect(w.settleEvents()).To(HaveExactElements(c.want...))
			})
		})
	}
}

func TestKeysStayWithTheHostThatIssuedThem(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		w := newWorld(t, refserver.Options{})
		w.settle()
		first, issued := w.server, w.secret().Data

		// The second server already has users, and later rejects the operator's key. This makes the operator try every
		// key that it considers valid for that server.
		var err error
		w.server, err = refserver.New(refserver.Options{SkipValidation: true})
		g.Expect(err).NotTo(HaveOccurred())
		var sent []string
		isRejecting := false
		w.server.SetFault(func(r *http.Request, _ string) refserver.Fault {
			sent = append(sent, r.Header.Get("Authorization"))
			if isRejecting {
				return refserver.JSONError(http.StatusUnauthorized, "invalid API key")
			}
			return nil
		})
		w.spec.Spec.External = &v1alpha1.ServerExternal{URL: "https://other.example.com", AdminKeySecretRef: *w.give("admin", w.givenKey())}
		g.Expect(w.settle()).To(Equal(v1alpha1.ReasonBootstrapped))
		isRejecting = true
		g.Expect(w.settle()).To(Equal(v1alpha1.ReasonKeyRejected))
		for _, key := range issued {
			g.Expect(sent).NotTo(ContainElement("Bearer " + string(key)))
		}

		w.server, w.spec.Spec.External = first, nil
		g.Expect(w.settle()).To(Equal(v1alpha1.ReasonBootstrapped))
		g.Expect(w.secret().Data).To(Equal(issued))
	})
}

func TestFirstKeyFromAnAdministratorHasAnEvent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, refserver.Options{})
		w.spec.Spec.Bootstrap = &v1alpha1.ServerBootstrap{AdminKeySecretRef: w.give("admin", w.givenKey())}
		NewWithT(t).Expect(w.settleEvents()).
			To(ConsistOf(HavePrefix("Normal Bootstrapped obtained an API key through spec.bootstrap.adminKeySecretRef")))
	})
}
