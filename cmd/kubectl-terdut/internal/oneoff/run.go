package oneoff

import (
	"context"
	"fmt"
	"io"
	"sync/atomic"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/logs"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/podstream"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
)

// Run runs a one-off command with the image, environment variables, files and volume of the Application's running
// revision. Unless the command has a terminal, it is the container's main process, and its output is the pod's log.
func (r *Runner) Run(ctx context.Context, command Command) error {
	if err := checkRunning(r.App); err != nil {
		return err
	}
	if err := r.checkCutover(ctx, "run"); err != nil {
		return err
	}
	workload, err := r.runningTemplate(ctx)
	if err != nil {
		return err
	}
	if err = r.checkVolume(ctx, workload); err != nil {
		return err
	}
	shared := &corev1.ConfigMap{}
	if err = r.Client.Get(ctx, client.ObjectKeyFromObject(r.App), shared); client.IgnoreNotFound(err) != nil {
		return err
	}
	template, err := commandPod(r.App, workload, shared, command)
	if err != nil {
		return err
	}
	if command.TTY {
		return r.console(ctx, template, shared, command.Args)
	}
	var detached string
	err = r.inPod(ctx, "run", template, func(ctx context.Context, s *session) error {
		switch {
		case command.Detach:
			s.isDetached = true
			detached = s.job.Name
			return nil
		case command.Stdin:
			return s.feedAndFollow(ctx)
		}
		return s.follow(ctx)
	})
	if err != nil || !command.Detach {
		return err
	}
	r.Status.Say("The command runs in the background for at most %s. Its output and exit code are kept for a day.", r.Limit)
	r.Status.Say("  kubectl terdut logs -n %s %s --process run -f", r.App.Namespace, r.App.Name)
	r.Status.Say("  kubectl delete -n %s job/%s", r.App.Namespace, detached)
	_, err = fmt.Fprintf(r.Out, "job/%s\n", detached)
	return err
}

// runningTemplate returns the pod template of the revision that is currently serving. During a rollout, the Deployment
// already contains the template of the next revision, so the template is taken from the old ReplicaSet if that still
// has pods.
func (r *Runner) runningTemplate(ctx context.Context) (*corev1.PodTemplateSpec, error) {
	app := r.App
	d := &appsv1.Deployment{}
	switch err := r.Client.Get(ctx, client.ObjectKeyFromObject(app), d); {
	case client.IgnoreNotFound(err) != nil:
		return nil, err
	case err != nil || !metav1.IsControlledBy(d, app):
		return nil, fmt.Errorf("%s has no running workload. See %s", app.Name, resource.Application.Command("status", app))
	}
	running := ptr.Deref(app.Status.Revision, steward.RevisionStatus{}).Running
	next := revision.KeyOf(d.Annotations).Number
	if running == 0 || running == next {
		return &d.Spec.Template, nil
	}
	list := &appsv1.ReplicaSetList{}
	selector := client.MatchingLabels(d.Spec.Selector.MatchLabels)
	if err := r.Client.List(ctx, list, client.InNamespace(app.Namespace), selector); err != nil {
		return nil, err
	}
	for i := range list.Items {
		set := &list.Items[i]
		if metav1.IsControlledBy(set, d) && set.Status.Replicas > 0 && revision.KeyOf(set.Annotations).Number == running {
			r.Status.Say("Revision %d has not finished rolling out, so the command runs with revision %d.", next, running)
			return &set.Spec.Template, nil
		}
	}
	return &d.Spec.Template, nil
}

// checkVolume returns an error if the pod would mount a PersistentVolumeClaim that is missing, being deleted or being
// restored. A pod that mounts the claim before its files are restored would block or corrupt the restore.
func (r *Runner) checkVolume(ctx context.Context, template *corev1.PodTemplateSpec) error {
	name := template.Labels[steward.LabelVolume]
	if name == "" {
		return nil
	}
	claim := &corev1.PersistentVolumeClaim{}
	var state string
	switch err := r.Client.Get(ctx, client.ObjectKey{Namespace: r.App.Namespace, Name: name}, claim); {
	case apierrors.IsNotFound(err):
		state = "does not exist"
	case err != nil:
		return err
	case claim.DeletionTimestamp != nil:
		state = "is being deleted"
	case guard.AwaitsFiles(claim):
		state = "is being restored"
	default:
		return nil
	}
	return fmt.Errorf("the volume of %s %s, so the command cannot mount it. See %s",
		r.App.Name, state, resource.Application.Command("status", r.App))
}

// follow prints the log of the command until the command terminates, and returns its result. If the log stream breaks,
// follow reconnects.
func (s *session) follow(ctx context.Context) error {
	var cursor logs.Cursor
	worked := time.Now()
	for {
		hasEnded := s.state().Terminated != nil
		began := time.Now()
		err := s.printLog(ctx, &cursor, true)
		switch {
		case err == nil && hasEnded:
			return s.outcome()
		case err == nil, time.Since(began) > shortTimeout:
			worked = time.Now()
		case apierrors.IsForbidden(err), time.Since(worked) > maxOutage:
			return s.broken(ctx, err)
		}
		if err = pause(ctx, pollInterval); err != nil {
			return err
		}
		if err = s.refresh(ctx); err != nil {
			return err
		}
	}
}

func (s *session) printLog(ctx context.Context, cursor *logs.Cursor, follow bool) error {
	out := s.output()
	return cursor.Read(ctx, s.Streams, s.container(), corev1.PodLogOptions{Follow: follow}, func(line logs.Line) error {
		_, err := io.WriteString(out, line.Text)
		return err
	})
}

// feedAndFollow sends the user's input to the command while it prints the command's log. The output is read from the
// log instead of the attached stream, because the log also contains the output from before the plugin attached.
func (s *session) feedAndFollow(ctx context.Context) error {
	// Give the goroutine its own copy of the session, because both sides update the pod field.
	own := *s
	fed := make(chan struct{})
	go func() {
		defer close(fed)
		if err := own.feed(ctx); err != nil {
			own.abort(err)
		}
	}()
	result := s.follow(ctx)
	// Wait briefly for the goroutine to report an error. If the input stream broke, the command may have mistaken that
	// for the end of its input and exited normally.
	if s.state().Terminated != nil {
		select {
		case <-fed:
		case <-time.After(shortTimeout):
		}
	}
	return result
}

// feed connects the user's input to the command until either of them ends. It returns nil if the command had already
// terminated.
func (s *session) feed(ctx context.Context) error {
	input := &watchedReader{Reader: s.In}
	switch err := s.Streams.Attach(ctx, s.container(), podstream.IO{In: input, Out: io.Discard, Err: io.Discard}); {
	case err == nil:
		return nil
	case input.wasRead.Load(), apierrors.IsForbidden(err):
		return s.broken(ctx, err)
	default:
		return s.awaitEnd(ctx, err)
	}
}

// watchedReader records whether Read has been called, which shows that the stream to the container was established.
type watchedReader struct {
	io.Reader
	wasRead atomic.Bool
}

func (w *watchedReader) Read(data []byte) (int, error) {
	w.wasRead.Store(true)
	return w.Reader.Read(data)
}
