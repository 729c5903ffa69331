package postgres

import (
	"cmp"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

// +kubebuilder:rbac:groups=postgresql.cnpg.io,resources=clusters,verbs=get;list;watch

// CNPG is the Cluster kind of CloudNativePG.
var CNPG = Kind{
	GroupVersionKind: schema.GroupVersionKind{Group: "postgresql.cnpg.io", Version: "v1", Kind: "Cluster"},
	field:            "spec.database.cnpgClusterRef", operator: "CloudNativePG",
}

// CloudNativePG names the default Secrets of a Cluster by appending these suffixes to the Cluster's name.
const (
	CNPGOwnerSuffix = "-app"
	CNPGCASuffix    = "-ca"
)

// cnpgCluster contains the fields of a CloudNativePG Cluster that this package reads.
type cnpgCluster struct {
	Spec struct {
		Bootstrap struct {
			InitDB     *cnpgBootstrap `json:"initdb"`
			Recovery   *cnpgBootstrap `json:"recovery"`
			BaseBackup *cnpgBootstrap `json:"pg_basebackup"`
		} `json:"bootstrap"`
		Certificates cnpgCertificates `json:"certificates"`
		Managed      struct {
			Roles []struct {
				Name           string            `json:"name"`
				Ensure         string            `json:"ensure"`
				Login          bool              `json:"login"`
				PasswordSecret v1alpha1.LocalRef `json:"passwordSecret"`
			} `json:"roles"`
		} `json:"managed"`
	} `json:"spec"`
	Status struct {
		Phase          string           `json:"phase"`
		ReadyInstances int              `json:"readyInstances"`
		Certificates   cnpgCertificates `json:"certificates"`
	} `json:"status"`
}

type cnpgBootstrap struct {
	Database string            `json:"database"`
	Owner    string            `json:"owner"`
	Secret   v1alpha1.LocalRef `json:"secret"`
	Import   *struct{}         `json:"import"`
}

type cnpgCertificates struct {
	ServerCASecret string `json:"serverCASecret"`
}

// cnpgLogin returns the connection details for a database in a CloudNativePG Cluster. Unless ref specifies otherwise,
// it selects the database that the Cluster was bootstrapped with, and logs in as the owner of that database.
func cnpgLogin(object *unstructured.Unstructured, ref *v1alpha1.DatabaseClusterRef) (Login, error) {
	name, cluster := object.GetName(), &cnpgCluster{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, cluster); err != nil {
		return Login{}, fmt.Errorf("decode Cluster %s: %w", name, err)
	}
	if cluster.Status.ReadyInstances == 0 {
		return Login{}, databaseProblem(v1alpha1.ReasonClusterNotReady,
			"Cluster %q has no ready instance (phase %q): see kubectl -n %s describe clusters.postgresql.cnpg.io %[1]s",
			name, cluster.Status.Phase, object.GetNamespace()).AtFirst()
	}
	app := cluster.bootstrap()
	l := Login{
		Service: name + "-rw", Database: cmp.Or(ref.Database, app.Database), User: cmp.Or(ref.User, app.Owner),
		PasswordSecret: cmp.Or(app.Secret.Name, name+CNPGOwnerSuffix),
		CASecret:       cmp.Or(cluster.Spec.Certificates.ServerCASecret, cluster.Status.Certificates.ServerCASecret, name+CNPGCASuffix),
	}
	if l.Database == "" || (l.Database != app.Database && ref.User == "") {
		return Login{}, databaseProblem(v1alpha1.ReasonDatabaseNotFound,
			"the database and its owner cannot be determined from spec.bootstrap of Cluster %q. Set both database "+
				"and user in spec.database.cnpgClusterRef", name)
	}
	if l.User != app.Owner {
		l.PasswordSecret = cluster.roleSecret(l.User)
	}
	if l.PasswordSecret == "" {
		return Login{}, databaseProblem(v1alpha1.ReasonDatabaseNotFound,
			"Cluster %q has no role %q with login enabled and a passwordSecret. Add the role to the Cluster's "+
				"spec.managed.roles, or correct spec.database.cnpgClusterRef.user", name, l.User)
	}
	return l, nil
}

// bootstrap returns the database and owner that the Cluster was bootstrapped with, after applying CloudNativePG's
// defaults. Both may be empty if the Cluster was recovered from a backup, cloned or imported.
func (c *cnpgCluster) bootstrap() cnpgBootstrap {
	methods := c.Spec.Bootstrap
	app := *cmp.Or(methods.BaseBackup, methods.Recovery, methods.InitDB, &cnpgBootstrap{})
	if copied := methods.BaseBackup != nil || methods.Recovery != nil || app.Import != nil; !copied || app.Owner != "" {
		app.Database = cmp.Or(app.Database, "app")
	}
	app.Owner = cmp.Or(app.Owner, app.Database)
	return app
}

// roleSecret returns the name of the password Secret for a role in the Cluster's spec.managed.roles. It returns "" if
// there is no such role, or if the role cannot log in.
func (c *cnpgCluster) roleSecret(user string) string {
	for _, role := range c.Spec.Managed.Roles {
		if role.Name == user && role.Login && role.Ensure != "absent" {
			return role.PasswordSecret.Name
		}
	}
	return ""
}
