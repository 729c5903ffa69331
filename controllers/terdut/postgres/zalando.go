package postgres

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

// Zalando is the postgresql kind of the Zalando postgres-operator.
var Zalando = Kind{
	GroupVersionKind: schema.GroupVersionKind{Group: "acid.zalan.do", Version: "v1", Kind: "postgresql"},
	field:            "spec.database.postgresClusterRef", operator: "the Zalando postgres-operator",
}

// ZalandoSecretSuffix is the name suffix of the Secrets that the Zalando postgres-operator creates for each database
// user. The full name is {username}.{cluster}.credentials.postgresql.acid.zalan.do.
const ZalandoSecretSuffix = ".credentials.postgresql.acid.zalan.do"

// servingStates lists the states in which a Zalando cluster may be accepting connections. The failed states are
// included because they do not show whether the database is up. A cluster that has never had a running pod can also be
// SyncFailed, but the only consequence is that terdut-server starts before its database.
var servingStates = []string{"Running", "Updating", "UpdateFailed", "SyncFailed"}

// zalandoState returns the state of a Zalando postgresql object, or "" if its status has not been set yet.
func zalandoState(cluster *unstructured.Unstructured) string {
	// NestedString returns "" if the field is missing.
	state, _, _ := unstructured.NestedString(cluster.Object, "status", "PostgresClusterStatus")
	return state
}

// zalandoLogin returns the connection details for a database in a Zalando cluster.
func zalandoLogin(cluster *unstructured.Unstructured, ref *v1alpha1.DatabaseClusterRef, inUse string) (Login, error) {
	name, state := cluster.GetName(), zalandoState(cluster)
	if !slices.Contains(servingStates, state) {
		return Login{}, databaseProblem(v1alpha1.ReasonClusterNotReady,
			"postgresql %q is not ready (status %q): see kubectl -n %s describe postgresql %[1]s",
			name, state, cluster.GetNamespace()).AtFirst()
	}
	database, user, err := databaseAndUser(cluster, ref, inUse)
	passwordSecret := strings.ReplaceAll(user, "_", "-") + "." + name + ZalandoSecretSuffix
	return Login{Service: name, Database: database, User: user, PasswordSecret: passwordSecret}, err
}

// databaseAndUser returns the database and user to use in a Zalando cluster. If ref does not specify a database, the
// default is the database that the server already uses, or else the cluster's only database. The user defaults to the
// owner of the database.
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
			"postgresql %q does not declare the database %q that the server uses, so the Deployment is not updated. "+
				"Add the database to the cluster's spec.databases, or select another one in "+
				"spec.database.postgresClusterRef.database",
			cluster.GetName(), inUse)
	case !declared:
		return "", "", databaseProblem(v1alpha1.ReasonDatabaseNotFound,
			"cannot determine which database to use in postgresql %q, which declares the databases %q. Select one of "+
				"them in spec.database.postgresClusterRef.database, or add your database to the cluster's spec.databases",
			cluster.GetName(), names)
	case user == "" && owner == "":
		return "", "", databaseProblem(v1alpha1.ReasonDatabaseNotFound,
			"database %q of postgresql %q has no owner that can log in. Enable defaultUsers for that database in the "+
				"postgresql object, or set spec.database.postgresClusterRef.user in the TerdutServer",
			database, cluster.GetName())
	case user == "":
		user = owner
	}
	return database, user, nil
}

// databaseOwners maps each database of a Zalando cluster to the user that can log in as its owner. The owner role of a
// database in spec.preparedDatabases cannot log in. Such a database maps to its default owner user if defaultUsers is
// enabled, and to "" otherwise.
func databaseOwners(cluster *unstructured.Unstructured) map[string]string {
	owners, _, err := unstructured.NestedStringMap(cluster.Object, "spec", "databases")
	if err != nil || owners == nil {
		owners = map[string]string{}
	}
	prepared, _, _ := unstructured.NestedMap(cluster.Object, "spec", "preparedDatabases") // nil if the field is missing
	for name := range prepared {
		if _, twice := owners[name]; twice {
			continue
		}
		owners[name] = ""
		// NestedBool returns false if the field is missing.
		if users, _, _ := unstructured.NestedBool(prepared, name, "defaultUsers"); users {
			owners[name] = name + "_owner_user"
		}
	}
	return owners
}
