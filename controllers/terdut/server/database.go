package server

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"net/url"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// unwatchedPollInterval is the polling interval while the TerdutServer waits for something that may not be watched,
// such as an object whose CRD is not installed yet.
const unwatchedPollInterval = 30 * time.Second

// clusterKind describes the custom resource with which a PostgreSQL operator represents a database cluster.
type clusterKind struct {
	schema.GroupVersionKind
	// field is the path of the TerdutServer field that refers to the cluster, and operator is the name of the
	// PostgreSQL operator. Both are used in messages.
	field, operator string
}

// login contains the connection details for one database, as derived from a CloudNativePG or Zalando cluster object.
type login struct {
	service, database, user string
	// passwordSecret and caSecret are the names of Secrets. caSecret is empty if the cluster does not specify a
	// certificate authority.
	passwordSecret, caSecret string
}

// clusterOf returns the kind of PostgreSQL cluster that spec.database refers to, and the reference. The reference is
// nil if the spec does not refer to a cluster.
func clusterOf(spec *v1alpha1.ServerDatabase) (clusterKind, *v1alpha1.DatabaseClusterRef) {
	if spec.CNPGClusterRef != nil {
		return cnpg, spec.CNPGClusterRef
	}
	return zalando, spec.PostgresClusterRef
}

// database resolves spec.database to the connection settings for the server's pods.
func (r reader) database(ctx context.Context, server *v1alpha1.TerdutServer) (Database, error) {
	spec := &server.Spec.Database
	kind, ref := clusterOf(spec)
	if ref == nil && spec.DSN == "" {
		return Database{}, status.Stalled(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonInvalid,
			"spec.database does not specify a database, so the Deployment is not updated. Set dsn, cnpgClusterRef or "+
				"postgresClusterRef. If operator version 0.2 removed cnpgClusterRef from this resource, apply your "+
				"manifest again")
	}
	if ref == nil {
		return dsnDatabase(spec), nil
	}
	cluster := &unstructured.Unstructured{}
	cluster.SetGroupVersionKind(kind.GroupVersionKind)
	name := types.NamespacedName{Namespace: server.Namespace, Name: ref.Name}
	switch err := r.live.Get(ctx, name, cluster); {
	case apply.NotServed(err):
		return Database{}, databaseProblem(v1alpha1.ReasonCRDNotInstalled,
			"%s requires %s, which is not installed. Install it, or set spec.database.dsn instead",
			kind.field, kind.operator)
	case apierrors.IsNotFound(err):
		return Database{}, databaseProblem(v1alpha1.ReasonClusterNotReady,
			"%s %q does not exist in this namespace: create it, or correct %s.name", kind.Kind, ref.Name, kind.field)
	case err != nil:
		return Database{}, fmt.Errorf("read %s %s: %w", kind.Kind, name, err)
	}
	inUse, err := r.zalandoDatabaseInUse(ctx, server)
	if err != nil {
		return Database{}, err
	}
	return clusterDatabase(cluster, spec, inUse)
}

// databaseProblem returns a DatabaseReady error that is retried at a fixed interval. Polling is necessary because the
// operator may not be watching the database cluster yet, if its CRD was installed after the operator started.
func databaseProblem(reason, format string, args ...any) *status.Error {
	e := status.Waiting(v1alpha1.ConditionDatabaseReady, reason, format, args...)
	e.After = unwatchedPollInterval
	return e
}

// dsnDatabase returns the connection settings for a database that is configured with spec.database.dsn.
func dsnDatabase(spec *v1alpha1.ServerDatabase) Database {
	return Database{DSN: spec.DSN, Password: secretKey(spec.PasswordSecretRef, "password"), CA: secretKey(spec.CASecretRef, caFile)}
}

// clusterLogin returns the connection details for the CloudNativePG or Zalando cluster that the spec refers to.
func clusterLogin(cluster *unstructured.Unstructured, spec *v1alpha1.ServerDatabase, inUse string) (login, error) {
	if spec.CNPGClusterRef != nil {
		return cnpgLogin(cluster, spec.CNPGClusterRef)
	}
	return zalandoLogin(cluster, spec.PostgresClusterRef, inUse)
}

// clusterDatabase returns the connection settings for a database in a CloudNativePG or Zalando cluster. inUse is the
// database that the Deployment currently uses, as returned by zalandoDatabaseInUse.
func clusterDatabase(cluster *unstructured.Unstructured, spec *v1alpha1.ServerDatabase, inUse string) (Database, error) {
	l, err := clusterLogin(cluster, spec, inUse)
	if err != nil {
		return Database{}, err
	}
	dsn := url.URL{
		Scheme: "postgres", User: url.User(l.user), Host: net.JoinHostPort(l.service+"."+cluster.GetNamespace()+".svc", "5432"),
		Path: "/" + l.database, RawPath: "/" + url.PathEscape(l.database), RawQuery: "sslmode=" + cmp.Or(spec.SSLMode, "require"),
	}
	ca := secretKey(spec.CASecretRef, caFile)
	if ca == nil && l.caSecret != "" && strings.HasPrefix(spec.SSLMode, "verify-") {
		ca = &SecretKey{Secret: l.caSecret, Key: caFile}
	}
	return Database{DSN: dsn.String(), Password: &SecretKey{Secret: l.passwordSecret, Key: "password"}, CA: ca}, nil
}
