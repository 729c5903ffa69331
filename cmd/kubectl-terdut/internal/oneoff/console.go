package oneoff

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/util/exec"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/podstream"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
)

// The volume into which the operator's binary is copied for an image without a shell, and the path of that copy.
const (
	idleVolume    = "terdut-idle"
	idleDirectory = "/.terdut"
	idleProgram   = idleDirectory + "/idle"
)

// idleShell waits for input that never arrives, so it needs no other program.
var idleShell = []string{"sh", "-c", "trap exit TERM; read -r line"}

// console runs an interactive command with exec in an idle container, so that the session does not reach the pod's log.
// The template is the pod of the command, and shared is the ConfigMap that has the same name as the Application.
func (r *Runner) console(ctx context.Context, template *corev1.PodTemplateSpec, shared *corev1.ConfigMap, args []string) error {
	work := func(ctx context.Context, s *session) error { return s.interact(ctx, args) }
	pod := &template.Spec
	main := &pod.Containers[0]
	main.Command = idleShell
	if err := r.inPod(ctx, "run", template, work); !errors.Is(err, errNoProgram) {
		return err
	}

	helper := process.CommandHelper(shared, main.Resources)
	if helper == nil {
		return errors.New("the image has no shell, so a console needs the site setting waitImage. Ask the platform team " +
			"to set it, or use -i without -t, whose output is also written to the pod's log")
	}
	r.Status.Say("The image has no shell, so the pod is started again with a helper.")
	mount := corev1.VolumeMount{Name: idleVolume, MountPath: idleDirectory}
	helper.Name = idleVolume
	helper.Args = []string{"idle", idleProgram}
	helper.VolumeMounts = []corev1.VolumeMount{mount}
	main.Command = []string{idleProgram, "idle"}
	main.VolumeMounts = append(main.VolumeMounts, mount)
	pod.InitContainers = append(pod.InitContainers, *helper)
	pod.Volumes = append(pod.Volumes, corev1.Volume{Name: idleVolume, EmptyDir: &corev1.EmptyDirVolumeSource{}})
	return r.inPod(ctx, "run", template, work)
}

// interact connects the user's terminal to a command in the session's pod, and returns the command's result.
func (s *session) interact(ctx context.Context, args []string) error {
	s.Status.Say("Connected to pod %s for at most %s.", s.pod.Name, s.Limit)
	err := s.Streams.Exec(ctx, s.container(), args, podstream.IO{In: s.In, Out: s.output(), TTY: true})
	if stopped := cmp.Or(ctx.Err(), s.refresh(ctx)); stopped != nil {
		return stopped
	}
	exit, hasExited := errors.AsType[exec.ExitError](err)
	switch {
	case hasExited && exit.ExitStatus() == exitCodeKilled:
		return errors.New("the command was killed, possibly for lack of memory. Its limit comes from spec.workload.resources")
	case hasExited:
		return &ExitError{Code: exit.ExitStatus()}
	case err != nil:
		return fmt.Errorf("run the console: %w", err)
	}
	return nil
}
