package cnpg

import "cmp"

// DefaultName is the name of the database that CloudNativePG creates in a new Cluster, unless the bootstrap names
// another one.
const DefaultName = "app"

// LoginSuffix is appended to the name of a Cluster to form the name of its generated credentials Secret.
const LoginSuffix = "-app"

// Names identifies the database that a Cluster's service uses, and the role that owns it. CloudNativePG creates both if
// they are missing, even after a restore, and writes them into the credentials Secret.
type Names struct {
	Database string `json:"database,omitempty"`
	Owner    string `json:"owner,omitempty"`
}

// WithDefaults fills in the names that are empty, as CloudNativePG does.
func (n Names) WithDefaults() Names {
	database := cmp.Or(n.Database, DefaultName)
	return Names{Database: database, Owner: cmp.Or(n.Owner, database)}
}

// WithoutDefaults returns the zero value if both names are the default ones.
func (n Names) WithoutDefaults() Names {
	if n.WithDefaults() == (Names{}).WithDefaults() {
		return Names{}
	}
	return n
}

// Login contains the fields that all bootstrap methods have.
type Login struct {
	Names `json:",inline"`
	// Secret replaces the credentials Secret that CloudNativePG generates. The operator never sets it.
	Secret struct {
		Name string `json:"name"`
	} `json:"secret,omitzero"`
}

func (s *ClusterSpec) login() Login {
	return cmp.Or(s.Bootstrap.Recovery.Login, s.Bootstrap.Clone.Login, s.Bootstrap.InitDB.Login)
}

// Names returns the service's database and its owner.
func (s *ClusterSpec) Names() Names { return s.login().WithDefaults() }

// LoginSecret returns the name of the Secret with the username and the password of a Cluster's [ClusterSpec.Names].
func LoginSecret(cluster *Cluster) string {
	return cmp.Or(cluster.Spec.login().Secret.Name, cluster.Name+LoginSuffix)
}
