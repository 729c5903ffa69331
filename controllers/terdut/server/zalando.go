package server

import (
	"maps"
	"net/url"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

var zalando = clusterKind{
	GroupVersionKind: schema.GroupVersionKind{Group: "acid.zalan.do", Version: "v1", Kind: "postgresql"},
	field:            "spec.database.postgresClusterRef", operator: "the Zalando postgres-operator", login: zalandoLogin,
}

// clusterSecrets ends the names of the Secrets that the postgres-operator makes, each for
// one user: {username}.{cluster}.credentials.postgresql.acid.zalan.do.
const clusterSecrets = ".credentials.postgresql.acid.zalan.do"

// servingStates are the states in which a cluster accepts connections. In the failed ones,
// a change has failed.
var servingStates = []string{"Running", "Updating", "UpdateFailed", "SyncFailed"}

// zalandoLogin returns how to connect to a database of a postgresql object.
func zalandoLogin(cluster *unstructured.Unstructured, ref *v1alpha1.DatabaseClusterRef) (login, error) {
	name := cluster.GetName()
	state, _, _ := unstructured.NestedString(cluster.Object, "status", "PostgresClusterStatus") // "" if it is not there
	if !slices.Contains(servingStates, state) {
		return login{}, databaseProblem(v1alpha1.ReasonClusterNotReady,
			"postgresql %q is not ready (status %q): see kubectl -n %s describe postgresql %[1]s",
			name, state, cluster.GetNamespace()).AtFirst()
	}
	database, user, err := databaseAndUser(cluster, ref)
	return login{service: name, database: database, user: user, passwordSecret: strings.ReplaceAll(user, "_", "-") + "." + name + clusterSecrets}, err
}

// readZalandoUser has the pods read the user from the Secret with the password. A rotation writes a new user into
// it, so a pod that starts with one of the two from elsewhere cannot log in.
func readZalandoUser(in *Inputs, secret *corev1.Secret) {
	const key = "username"
	user := string(secret.Data[key])
	if in.Spec.Database.PostgresClusterRef == nil || user == "" {
		return
	}
	in.Database.User = &SecretKey{Secret: secret.Name, Key: key}
	dsn, err := url.Parse(in.Database.DSN)
	in.Database.RotatedUser = err == nil && dsn.User.Username() != user
}

// databaseAndUser returns the names that are meant: those of the reference, else the only
// database of the cluster and its owner.
func databaseAndUser(cluster *unstructured.Unstructured, ref *v1alpha1.DatabaseClusterRef) (database, user string, err error) {
	owners := databaseOwners(cluster)
	names := slices.Sorted(maps.Keys(owners))
	database, user = ref.Database, ref.User
	if database == "" && len(names) == 1 {
		database = names[0]
	}
	owner, declared := owners[database]
	switch {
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
