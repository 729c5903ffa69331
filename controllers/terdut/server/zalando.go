package server

import (
	"cmp"
	"context"
	"maps"
	"net/url"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
)

var zalando = clusterKind{
	GroupVersionKind: schema.GroupVersionKind{Group: "acid.zalan.do", Version: "v1", Kind: "postgresql"},
	field:            "spec.database.postgresClusterRef", operator: "the Zalando postgres-operator",
}

// clusterSecrets ends the names of the Secrets that the postgres-operator makes, each for
// one user: {username}.{cluster}.credentials.postgresql.acid.zalan.do.
const clusterSecrets = ".credentials.postgresql.acid.zalan.do"

// syncFailed is the state of a cluster whose last periodic sync ended with an error.
const syncFailed = "SyncFailed"

// servingStates are the states in which a cluster may accept connections. The failed states do not show whether it
// does: a cluster that has never had a running pod is also SyncFailed, which only starts the server early.
var servingStates = []string{"Running", "Updating", "UpdateFailed", syncFailed}

// zalandoState returns the state of a postgresql object, or "" if it has none yet.
func zalandoState(cluster *unstructured.Unstructured) string {
	state, _, _ := unstructured.NestedString(cluster.Object, "status", "PostgresClusterStatus") // "" if it is not there
	return state
}

// zalandoLogin returns how to connect to a database of a postgresql object. inUse is the result of zalandoDatabaseInUse.
func zalandoLogin(cluster *unstructured.Unstructured, ref *v1alpha1.DatabaseClusterRef, inUse string) (login, error) {
	name, state := cluster.GetName(), zalandoState(cluster)
	if !slices.Contains(servingStates, state) {
		return login{}, databaseProblem(v1alpha1.ReasonClusterNotReady,
			"postgresql %q is not ready (status %q): see kubectl -n %s describe postgresql %[1]s",
			name, state, cluster.GetNamespace()).AtFirst()
	}
	database, user, err := databaseAndUser(cluster, ref, inUse)
	return login{service: name, database: database, user: user, passwordSecret: strings.ReplaceAll(user, "_", "-") + "." + name + clusterSecrets}, err
}

// zalandoDatabaseInUse returns the database that the server's Deployment uses on the cluster of postgresClusterRef. It
// returns "" if the reference names a database itself, if there is no Deployment, or if the Deployment connects to another host.
//
// Other teams add databases to a cluster, so a default that was chosen again at each reconcile would not be stable.
func (r reader) zalandoDatabaseInUse(ctx context.Context, server *v1alpha1.TerdutServer) (string, error) {
	ref := server.Spec.Database.PostgresClusterRef
	if ref == nil || ref.Database != "" || hasExtraEnv(&server.Spec, wire.EnvDatabaseURL) {
		return "", nil
	}
	// A stale cache could still show the previous database, and the server would be moved back to it.
	live := &appsv1.Deployment{}
	if err := r.live.Get(ctx, client.ObjectKeyFromObject(server), live); err != nil || !mayApply(server, live) {
		return "", client.IgnoreNotFound(err)
	}
	return databaseOn(ref.Name, server.Namespace, liveVariable(live, wire.EnvDatabaseURL).Value), nil
}

// databaseOn returns the database of a DSN if its host is a Service, in any of the forms that resolve in the Service's
// namespace. Otherwise it returns "".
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

// databaseAndUser returns the database and the user of a reference. The database defaults to the one in use, and then to
// the cluster's only database. The user defaults to the database's owner.
func databaseAndUser(
	cluster *unstructured.Unstructured, ref *v1alpha1.DatabaseClusterRef, inUse string,
) (database, user string, err error) {
	owners := databaseOwners(cluster)
	names := slices.Sorted(maps.Keys(owners))
	database, user = cmp.Or(ref.Database, inUse), ref.User
	if database == "" && len(names) == 1 {
		database = names[0]
	}
	owner, declared := owners[database]
	switch {
	case !declared && inUse != "":
		return "", "", databaseProblem(v1alpha1.ReasonDatabaseNotFound,
			"postgresql %q does not declare the database %q that the server uses, so the Deployment is not updated: "+
				"add the database to the cluster's spec.databases, or name another in spec.database.postgresClusterRef.database",
			cluster.GetName(), inUse)
	case !declared:
		return "", "", databaseProblem(v1alpha1.ReasonDatabaseNotFound,
			"postgresql %q has the databases %q: name one of them in spec.database.postgresClusterRef.database, or add yours to its spec.databases", cluster.GetName(), names)
	case user == "" && owner == "":
		return "", "", databaseProblem(v1alpha1.ReasonDatabaseNotFound,
			"database %q of postgresql %q has no owner that can log in: set defaultUsers there, or spec.database.postgresClusterRef.user here", database, cluster.GetName())
	case user == "":
		user = owner
	}
	return database, user, nil
}

// databaseOwners returns the databases of a cluster with their owners. The owner of a
// prepared database cannot log in; its default user, if there is one, can.
func databaseOwners(cluster *unstructured.Unstructured) map[string]string {
	owners, _, err := unstructured.NestedStringMap(cluster.Object, "spec", "databases")
	if err != nil || owners == nil {
		owners = map[string]string{}
	}
	prepared, _, _ := unstructured.NestedMap(cluster.Object, "spec", "preparedDatabases") // nil if it is not there
	for name := range prepared {
		if _, twice := owners[name]; twice {
			continue
		}
		owners[name] = ""
		if users, _, _ := unstructured.NestedBool(prepared, name, "defaultUsers"); users { // false if it is not there
			owners[name] = name + "_owner_user"
		}
	}
	return owners
}
