package oneoff

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/exec"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/podstream"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

const (
	// connectRetryPeriod is how long a new pod keeps retrying its connection to the database. Some network plugins need
	// a moment before they allow traffic from a new pod.
	connectRetryPeriod = 30 * time.Second
	// exitCodeKilled is the exit code that a shell reports for a program that was terminated by SIGKILL.
	exitCodeKilled = 137
	// minClientCheckVersion is the first PostgreSQL version, in the format of server_version_num, that can cancel a
	// query after its client has disconnected.
	minClientCheckVersion = 140000
)

// Database contains the options for running psql or pg_dump.
type Database struct {
	// Image is the container image that provides psql and pg_dump. If it is empty, the image of the database is used.
	Image string
	// Args are additional arguments for psql or pg_dump.
	Args []string
}

// PSQL runs psql in a temporary pod, connected as the Application's database user. If tty is false, the input is run as
// a script that stops at the first error.
func (r *Runner) PSQL(ctx context.Context, options Database, tty bool) error {
	psql := append([]string{"psql", "--no-psqlrc", "--no-password", "--set=ON_ERROR_STOP=1", "--pset=pager=off"}, options.Args...)
	return r.inDatabasePod(ctx, "psql", options.Image, func(ctx context.Context, s *session, settings []string) error {
		if tty {
			return s.exec(ctx, append(settings, psql...), podstream.IO{In: s.In, Out: s.output(), Err: s.Err, TTY: true})
		}
		framed, input := io.Pipe()
		// Closing a pipe never fails.
		defer func() { _ = framed.Close() }()
		go func() {
			err := frame(input, s.In, !readsOnlyInput(options.Args))
			if err != nil && !errors.Is(err, io.ErrClosedPipe) {
				s.abort(err)
			}
			// Closing a pipe never fails.
			_ = input.Close()
		}()
		return s.exec(ctx, script(unframing, append(settings, psql...)...), podstream.IO{In: framed, Out: s.output(), Err: s.Err})
	})
}

// readsOnlyInput reports whether psql with these arguments is certain to take its commands from stdin only. In that
// case, empty input is treated as an error.
func readsOnlyInput(args []string) bool {
	return !slices.ContainsFunc(args, func(arg string) bool {
		return !slices.Contains([]string{"-1", "--single-transaction", "-q", "--quiet"}, arg)
	})
}

// Dump runs pg_dump in a temporary pod, connected as the Application's database user. Unless verbatim is true, the dump
// omits owners, privileges and comments (including comments on extensions), because that user could not restore them in
// another database.
func (r *Runner) Dump(ctx context.Context, options Database, verbatim bool) error {
	dump := []string{"pg_dump", "--no-password"}
	if !verbatim {
		dump = append(dump, "--no-owner", "--no-privileges", "--no-comments")
	}
	return r.inDatabasePod(ctx, "dump", options.Image, func(ctx context.Context, s *session, settings []string) error {
		return s.exec(ctx, slices.Concat(settings, dump, options.Args), podstream.IO{Out: s.output(), Err: s.Err})
	})
}

// inDatabasePod starts a pod with the PostgreSQL client tools, waits until it can connect to the Application's
// database, and then calls the work function. That function's settings parameter is a command prefix that sets
// connection options, and may be empty.
func (r *Runner) inDatabasePod(
	ctx context.Context, kind, image string, work func(_ context.Context, _ *session, settings []string) error,
) error {
	if err := checkRunning(r.App); err != nil {
		return err
	}
	if err := r.checkCutover(ctx, kind); err != nil {
		return err
	}
	app := r.App
	database := spec.Database(app)
	if database.Secret == "" {
		return fmt.Errorf("%s has no database. Specify an Application that sets spec.database", app.Name)
	}
	instance, instanceImage, err := r.instance(ctx, spec.Provider(database.Secret))
	if err != nil {
		return err
	}
	image = cmp.Or(image, instanceImage)
	if image == "" {
		if database.Managed {
			return fmt.Errorf("the database of %s has no PostgreSQL pod. See %s",
				app.Name, resource.Application.Command("status", app))
		}
		return fmt.Errorf("the database of %s is not managed by the operator, so its PostgreSQL version is unknown. "+
			"Use --image to specify an image with the same PostgreSQL version",
			app.Name)
	}
	return r.inPod(ctx, kind, databasePod(image, database.Secret, instance, r.Limit), func(ctx context.Context, s *session) error {
		version, awaitErr := s.awaitDatabase(ctx)
		if awaitErr != nil {
			return awaitErr
		}
		var settings []string
		// Have PostgreSQL cancel the query if the client disconnects. This is limited to databases that the operator
		// runs, because an external database may be behind a connection pooler that rejects the option.
		if instanceImage != "" && version >= minClientCheckVersion {
			settings = script(`export PGOPTIONS="-c client_connection_check_interval=2s"; exec "$@"`)
		}
		return work(ctx, s, settings)
	})
}

// instance returns the pod spec and the image of a PostgreSQL instance, preferably the primary. The owner parameter is
// the name of the Application that manages the database. Both results are empty if there is no instance.
//
// It reads pods instead of the CloudNativePG Cluster for two reasons. The built-in `edit` role cannot read Clusters,
// and the pod shows the actual image after image catalogs and defaults have been applied.
func (r *Runner) instance(ctx context.Context, owner string) (_ *corev1.PodSpec, image string, _ error) {
	found := &corev1.PodSpec{}
	if owner == "" {
		return found, "", nil
	}
	list := &corev1.PodList{}
	members := spec.DatabasePods(&steward.Application{ObjectMeta: metav1.ObjectMeta{Name: owner}})
	if err := r.Client.List(ctx, list, client.InNamespace(r.App.Namespace), client.MatchingLabels(members)); err != nil {
		return nil, "", err
	}
	for i := range list.Items {
		pod := &list.Items[i]
		j := slices.IndexFunc(pod.Spec.Containers, func(c corev1.Container) bool { return c.Name == postgresContainer })
		if j >= 0 && (image == "" || pod.Labels["cnpg.io/instanceRole"] == "primary") {
			found = &pod.Spec
			image = pod.Spec.Containers[j].Image
		}
	}
	return found, image, nil
}

// awaitDatabase retries until the pod can connect to the database, and returns the PostgreSQL version as
// server_version_num.
func (s *session) awaitDatabase(ctx context.Context) (int, error) {
	defer s.Status.Clear()
	query := []string{"psql", "--no-psqlrc", "--no-password", "--tuples-only", "--command=show server_version_num"}
	for since := time.Now(); ; {
		var out, stderr strings.Builder
		err := s.exec(ctx, query, podstream.IO{Out: &out, Err: &stderr})
		exit := &ExitError{}
		switch {
		case err == nil:
			// If the version cannot be parsed, it is 0, and the caller does not set version-specific options.
			version, _ := strconv.Atoi(strings.TrimSpace(out.String()))
			return version, nil
		case !errors.As(err, &exit):
			return 0, err
		// Retry only on exit code 2, which psql uses for a failed connection.
		case exit.Code != 2 || time.Since(since) >= connectRetryPeriod:
			return 0, fmt.Errorf("the pod cannot connect to the database. See %s. psql reported: %s",
				resource.Application.Command("status", s.App), strings.TrimSpace(stderr.String()))
		}
		s.Status.Progress("waiting for the database")
		if err = pause(ctx, pollInterval); err != nil {
			return 0, err
		}
	}
}

// exec runs a program in the session's pod. It returns nil only if the program succeeded and all of its output was
// received.
func (s *session) exec(ctx context.Context, command []string, streams podstream.IO) error {
	marked := &markedWriter{out: streams.Out}
	streams.Out = marked
	wrapper := marking
	if !streams.TTY {
		in, release := heldOpen(streams.In)
		defer release()
		stopReleaseOnCancel := context.AfterFunc(ctx, release)
		defer stopReleaseOnCancel()
		wrapper = lingering
		streams.In = in
		streams.Out = releasingWriter{marked, release}
	}
	err := s.Streams.Exec(ctx, s.container(), script(wrapper, command...), streams)
	var exit exec.ExitError
	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case errors.As(err, &exit) && exit.ExitStatus() != exitCodeKilled:
		return &ExitError{Code: exit.ExitStatus()}
	case exit != nil:
		if stopped := s.refresh(ctx); stopped != nil {
			return stopped
		}
		return errors.New("the command was killed, either because its input was interrupted or because it needed " +
			"more than 512 MiB of memory")
	case !marked.isComplete():
		return s.broken(ctx, err)
	}
	return nil
}
