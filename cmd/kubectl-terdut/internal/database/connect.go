package database

import (
	"context"
	"fmt"
	"net"
	"slices"

	"github.com/jackc/pgx/v5"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/podstream"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

const postgresPort = 5432

// Primary is the PostgreSQL instance that accepts the writes of an Application.
type Primary struct {
	// Secret is the name of the Secret with the credentials.
	Secret string
	app    *steward.Application
	pod    *corev1.Pod
}

// FindPrimary returns the primary of the database that an Application selects. It fails during a cutover, when the
// Application has two databases, and for a database that does not run in the namespace.
func FindPrimary(ctx context.Context, c client.Reader, app *steward.Application) (*Primary, error) {
	usage, err := Read(ctx, c, app)
	secret := spec.Database(app).Secret
	status := resource.Application.Command("status", app)
	switch {
	case err != nil:
		return nil, err
	case secret == "":
		return nil, fmt.Errorf("%s has no database. Specify an Application that sets spec.database", app.Name)
	case app.DeletionTimestamp != nil:
		return nil, fmt.Errorf("%s is being deleted", app.Name)
	case app.Spec.Suspended:
		return nil, fmt.Errorf("%s is suspended: %s", app.Name, spec.ResumeAdvice(app))
	case usage.Running != "":
		return nil, fmt.Errorf("%s is in a cutover from %s to %s. Finish or revert the cutover first. See %s",
			app.Name, Name(usage.Running), Name(secret), status)
	case spec.Provider(secret) == "":
		return nil, fmt.Errorf("the database of %s is external, so it cannot be reached. Use its provider's tools", app.Name)
	}
	pods := &corev1.PodList{}
	labels := spec.DatabasePods(&steward.Application{ObjectMeta: metav1.ObjectMeta{Name: spec.Provider(secret)}})
	labels["cnpg.io/instanceRole"] = "primary"
	if err = c.List(ctx, pods, client.InNamespace(app.Namespace), client.MatchingLabels(labels)); err != nil {
		return nil, err
	}
	running := slices.DeleteFunc(pods.Items, func(pod corev1.Pod) bool { return pod.Status.Phase != corev1.PodRunning })
	if len(running) != 1 {
		return nil, fmt.Errorf("the database of %s has no running primary. See %s", app.Name, status)
	}
	return &Primary{Secret: secret, app: app, pod: &running[0]}, nil
}

// Connect connects to the primary through a port-forward, as the Application's database user. The caller must first
// remove the PG variables from the environment, because pgx has no option to ignore them.
func (p *Primary) Connect(ctx context.Context, c client.Reader, access *rest.Config) (*pgx.Conn, error) {
	secret := &corev1.Secret{}
	if err := c.Get(ctx, client.ObjectKey{Namespace: p.app.Namespace, Name: p.Secret}, secret); err != nil {
		return nil, err
	}
	config, err := pgx.ParseConfig("host=" + p.pod.Name + " sslmode=prefer sslrootcert='' sslcert='' sslkey='' " +
		"connect_timeout=30 application_name=kubectl-terdut")
	if err != nil {
		return nil, err
	}
	config.User = string(secret.Data["username"])
	config.Password = string(secret.Data["password"])
	config.Database = string(secret.Data["dbname"])
	config.LookupFunc = func(_ context.Context, host string) ([]string, error) { return []string{host}, nil }
	config.DialFunc = func(context.Context, string, string) (net.Conn, error) {
		return podstream.Dial(access, p.pod, postgresPort)
	}
	conn, err := pgx.ConnectConfig(ctx, config)
	if err != nil {
		return nil, fmt.Errorf("cannot connect to the database of %s. See %s. The cause: %w",
			p.app.Name, resource.Application.Command("status", p.app), err)
	}
	return conn, nil
}
