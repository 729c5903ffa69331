package cnpg

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
)

// An import clones another Cluster, the source, and streams its changes. When the source is demoted to a replica,
// CloudNativePG publishes a token with the position of its last write. A replica that is promoted with this token
// accepts writes only after it has replayed that position.

const (
	// importSourceName is the name of the entry in spec.externalClusters that points to the source of an import.
	importSourceName = "imported-cluster"
	primarySuffix    = "-rw"
)

// Replica makes a whole Cluster a read-only replica of an entry in its spec.externalClusters.
type Replica struct {
	Enabled *bool  `json:"enabled,omitempty"`
	Source  string `json:"source"`
	// Token is the demotion token of the source, with which this Cluster is promoted.
	Token string `json:"promotionToken,omitempty"`
	// Primary and Self are an alternative to Enabled: a Cluster is a replica unless it is the primary one.
	Primary string `json:"primary,omitempty"`
	Self    string `json:"self,omitempty"`
}

// Connection contains the fields of an entry in spec.externalClusters that points to a running Cluster.
type Connection struct {
	Parameters map[string]string `json:"connectionParameters,omitempty"`
	Key        secretKey         `json:"sslKey,omitzero"`
	Cert       secretKey         `json:"sslCert,omitzero"`
	RootCert   secretKey         `json:"sslRootCert,omitzero"`
}

type secretKey struct {
	Name string `json:"name"`
	Key  string `json:"key"`
}

// Certificates names the Secrets with which a replica connects to a Cluster.
type Certificates struct {
	ServerCA    string `json:"serverCASecret"`
	Replication string `json:"replicationTLSSecret"`
}

// replicationEntry returns an entry for spec.externalClusters through which a replica streams from a Cluster.
func replicationEntry(name, cluster string, certificates Certificates) externalCluster {
	replication := cmp.Or(certificates.Replication, cluster+"-replication")
	return externalCluster{Name: name, Connection: Connection{
		Parameters: map[string]string{
			"host": cluster + primarySuffix, "user": "streaming_replica", "dbname": "postgres", "sslmode": "verify-ca",
		},
		Key:      secretKey{replication, "tls.key"},
		Cert:     secretKey{replication, "tls.crt"},
		RootCert: secretKey{cmp.Or(certificates.ServerCA, cluster+"-ca"), "ca.crt"},
	}}
}

// IsReplica reports whether a Cluster, which may be nil, is a read-only replica of another one, or has not finished
// its promotion.
func IsReplica(cluster *Cluster) bool {
	if cluster == nil {
		return false
	}
	switch replica := cluster.Spec.Replica; {
	case replica.Token != "" && replica.Token != cluster.Status.LastPromotionToken:
		return true
	case replica.Enabled != nil:
		return *replica.Enabled
	default:
		return replica.Primary != "" && replica.Primary != cmp.Or(replica.Self, cluster.Name)
	}
}

// IsImporting reports whether a Cluster, which may be nil, is an import that has not been promoted yet.
func IsImporting(cluster *Cluster) bool {
	return IsReplica(cluster) && cluster.Previous().Replica.Source == importSourceName
}

// ImportedFrom returns the name of the Cluster from which this one was cloned, or "" if it is not an import.
func (s *ClusterSpec) ImportedFrom() string {
	i := slices.IndexFunc(s.ExternalClusters, func(e externalCluster) bool { return e.Name == importSourceName })
	if i < 0 {
		return ""
	}
	return strings.TrimSuffix(s.ExternalClusters[i].Parameters["host"], primarySuffix)
}

// CloneFrom configures a new Cluster as a replica of the named source.
func (s *ClusterSpec) CloneFrom(source string, certificates Certificates) {
	s.ExternalClusters = []externalCluster{replicationEntry(importSourceName, source, certificates)}
	s.Bootstrap.Clone.Source = importSourceName
	s.Replica = Replica{Enabled: new(true), Source: importSourceName}
}

// Promote makes a replica writable once it has replayed the position in the demotion token of its source.
func (s *ClusterSpec) Promote(token string) {
	s.Replica = Replica{Enabled: new(false), Source: importSourceName, Token: token}
}

// Detach removes the references to the source's Secrets from a promoted Cluster, whose pods could not start once these
// Secrets are deleted. The source's entry stays, because the bootstrap names it.
func (s *ClusterSpec) Detach(promoted *Cluster) {
	parameters := replicationEntry(importSourceName, s.ImportedFrom(), Certificates{}).Parameters
	s.ExternalClusters = []externalCluster{{Name: importSourceName, Connection: Connection{Parameters: parameters}}}
	s.Replica = Replica{}
	// An administrator who promotes the Cluster without a token comes to own spec.replica.enabled, which is invalid
	// without a source.
	if live := promoted.Spec.Replica; live.Source == importSourceName && live.Token == "" && !IsReplica(promoted) {
		s.Replica.Source = importSourceName
	}
}

// DemotionToken returns the token with which the named Cluster may be promoted. It returns "" unless the source, which
// may be nil, has been demoted to a replica of that Cluster.
func DemotionToken(source *Cluster, successor string) string {
	if !IsReplica(source) || source.Spec.Replica.Source != successor {
		return ""
	}
	return source.Status.DemotionToken
}

// DemotionPatch returns a JSON patch that demotes the source to a replica of its successor. It keeps the source's other
// external clusters, which its bootstrap may name.
func DemotionPatch(source, successor *Cluster) string {
	type operation struct {
		Op    string `json:"op"`
		Path  string `json:"path"`
		Value any    `json:"value"`
	}
	patch := []operation{{"add", "/spec/replica", Replica{Enabled: new(true), Source: successor.Name}}}
	entry := replicationEntry(successor.Name, successor.Name, successor.Status.Certificates)
	switch entries := source.Spec.ExternalClusters; {
	case len(entries) == 0:
		patch = append(patch, operation{"add", "/spec/externalClusters", []externalCluster{entry}})
	case !slices.ContainsFunc(entries, func(e externalCluster) bool { return e.Name == entry.Name }):
		patch = append(patch, operation{"add", "/spec/externalClusters/-", entry})
	}
	content, _ := json.Marshal(patch) // these types always encode
	return string(content)
}
