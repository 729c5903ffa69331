package oneoff

import (
	"errors"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/util/exec"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/podstream"
)

func TestConsoleIsNotTheMainProcess(t *testing.T) {
	for name, c := range map[string]struct {
		missingProgram string
		wantCommand    []string
	}{
		"image with a shell":    {"", idleShell},
		"image without a shell": {"sh", []string{idleProgram, "idle"}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newWorld(t)
				w.missingProgram = c.missingProgram
				shared := &corev1.ConfigMap{Namespace: "prod", Name: "shop"}
				shared.Annotations = map[string]string{steward.Domain + "/wait-image": "example.com/operator:1"}
				w.Expect(w.Client.Create(t.Context(), shared)).To(Succeed())
				w.program = func(streams podstream.IO) error {
					w.Expect(streams.TTY).To(BeTrue())
					w.Expect(w.jobs()).To(HaveLen(1))
					w.Expect(w.jobs()[0].Spec.Template.Spec.Containers[0].Command).To(Equal(c.wantCommand))
					return exec.CodeExitError{Code: 3, Err: errors.New("failed")}
				}
				err := w.runner.Run(t.Context(), Command{Args: []string{"irb"}, Stdin: true, TTY: true})
				w.Expect(err).To(Equal(&ExitError{Code: 3}))
				w.Expect(w.jobs()).To(BeEmpty())
			})
		})
	}
}

func TestConsoleWithoutShellOrWaitImage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.missingProgram = "sh"
		err := w.runner.Run(t.Context(), Command{Args: []string{"irb"}, Stdin: true, TTY: true})
		w.Expect(err).To(MatchError(ContainSubstring("needs the site setting waitImage")))
		w.Expect(w.jobs()).To(BeEmpty())
	})
}
