package server

import (
	"cmp"
	"context"
	"net"
	"net/url"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/postgres"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
)

// database resolves spec.database to the connection settings for the server's pods.
func (r reader) database(ctx context.Context, server *v1alpha1.TerdutServer) (Database, error) {
	spec := &server.Spec.Database
	_, ref := postgres.ClusterOf(spec)
	if ref == nil && spec.DSN == "" {
		return Database{}, status.Stalled(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonInvalid,
			"spec.database does not specify a database, so the Deployment is not updated. Set dsn, cnpgClusterRef or "+
				"postgresClusterRef. If operator version 0.2 removed cnpgClusterRef from this resource, apply your "+
				"manifest again")
	}
	if ref == nil {
		return dsnDatabase(spec), nil
	}
	cluster, err := postgres.Read(ctx, r.live, server)
	if err != nil {
		return Database{}, err
	}
	inUse, err := r.zalandoDatabaseInUse(ctx, server)
	if err != nil {
		return Database{}, err
	}
	return clusterDatabase(cluster, spec, inUse)
}

// dsnDatabase returns the connection settings for a database that is configured with spec.database.dsn.
func dsnDatabase(spec *v1alpha1.ServerDatabase) Database {
	return Database{DSN: spec.DSN, Password: secretKey(spec.PasswordSecretRef, "password"), CA: secretKey(spec.CASecretRef, caFile)}
}

// clusterDatabase returns the connection settings for a database in a CloudNativePG or Zalando cluster. inUse is the
// database that the Deployment currently uses, as returned by zalandoDatabaseInUse.
func clusterDatabase(cluster *unstructured.Unstructured, spec *v1alpha1.ServerDatabase, inUse string) (Database, error) {
	l, err := postgres.LoginOf(cluster, spec, inUse)
	if err != nil {
		return Database{}, err
	}
	dsn := url.URL{
		Scheme: "postgres", User: url.User(l.User), Host: net.JoinHostPort(l.Service+"."+cluster.GetNamespace()+".svc", "5432"),
		Path: "/" + l.Database, RawPath: "/" + url.PathEscape(l.Database), RawQuery: "sslmode=" + cmp.Or(spec.SSLMode, "require"),
	}
	ca := secretKey(spec.CASecretRef, caFile)
	if ca == nil && l.CASecret != "" && strings.HasPrefix(spec.SSLMode, "verify-") {
		ca = &SecretKey{Secret: l.CASecret, Key: caFile}
	}
	return Database{DSN: dsn.String(), Password: &SecretKey{Secret: l.PasswordSecret, Key: "password"}, CA: ca}, nil
}

// zalandoDatabaseInUse returns the name of the database that the server's Deployment currently uses in the Zalando
// cluster from postgresClusterRef. It returns "" if the spec selects a database explicitly, if there is no Deployment,
// or if the Deployment connects to a different host.
//
// The result keeps the default database stable. Other teams may add databases to the same cluster, so choosing the
// default again in every reconcile could give a different result.
func (r reader) zalandoDatabaseInUse(ctx context.Context, server *v1alpha1.TerdutServer) (string, error) {
	ref := server.Spec.Database.PostgresClusterRef
	if ref == nil || ref.Database != "" || hasExtraEnv(&server.Spec, wire.EnvDatabaseURL) {
		return "", nil
	}
	// Bypass the cache. A stale Deployment could still show the previous database, and the server would then be moved
	// back to that database.
	live := &appsv1.Deployment{}
	if err := r.live.Get(ctx, client.ObjectKeyFromObject(server), live); err != nil || !mayApply(server, live) {
		return "", client.IgnoreNotFound(err)
	}
	return databaseOn(ref.Name, server.Namespace, liveVariable(live, wire.EnvDatabaseURL).Value), nil
}

// databaseOn returns the database name from a DSN if the DSN's host is the given Service. It accepts every form of the
// Service's DNS name that resolves from within the namespace. For any other host, it returns "".
func databaseOn(service, namespace, dsn string) string {
	parsed, err := url.Parse(dsn)
	if err != nil {
		return ""
	}
	host, qualified := parsed.Hostname(), service+"."+namespace
	if host != service && host != qualified && !strings.HasPrefix(host+".", qualified+".svc.") {
		return ""
	}
	return strings.TrimPrefix(parsed.Path, "/")
}
