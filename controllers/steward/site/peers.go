package site

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/validation"
)

// Role identifies a kind of infrastructure component that connects to the pods of Applications, such as the gateway or
// Prometheus. Its value is the corresponding key in the Helm chart's values.
type Role string

// The roles of the infrastructure components that connect to the pods of Applications.
const (
	RoleGateway          Role = "gateway"
	RolePrometheus       Role = "prometheus"
	RoleDatabaseOperator Role = "databaseOperator"
	RoleCacheOperator    Role = "cacheOperator"
	RoleQueueOperator    Role = "queueOperator"
)

// Roles lists all roles.
var Roles = []Role{RoleGateway, RolePrometheus, RoleDatabaseOperator, RoleCacheOperator, RoleQueueOperator}

// Peer selects the pods of an infrastructure component by namespace and labels. Labels alone would not be safe, because
// any team can put any label on its own pods.
type Peer struct {
	Namespace string
	Labels    labels.Set
}

// Peers maps each configured role to the pods that NetworkPolicies should admit for it. A role with an empty list was
// explicitly configured to admit no pods, whereas a missing role is not configured. A pointer to Peers implements
// [flag.Value] for a repeatable flag.
type Peers map[Role][]Peer

// noPeers is the keyword in the flag's value that configures a role without any pods.
const noPeers = "none"

// peersUsage is the help text of the --steward-peer flag.
const peersUsage = "pods that may connect to isolated Applications, as role:namespace:label=value,... or role:none; " +
	"may be repeated. Roles: gateway, prometheus, databaseOperator, cacheOperator, queueOperator"

// AssumedPeers returns a placeholder peer for every role, so that all roles count as configured. A plan uses it when
// the real site settings are unknown.
func AssumedPeers() Peers {
	peers := Peers{}
	for _, role := range Roles {
		peers[role] = []Peer{{Namespace: "unknown", Labels: labels.Set{"app.kubernetes.io/name": "unknown"}}}
	}
	return peers
}

// Set parses one value of the --steward-peer flag and adds it to the map. [peersUsage] describes the format.
func (p *Peers) Set(value string) error {
	name, pods, _ := strings.Cut(value, ":")
	role := Role(name)
	if !slices.Contains(Roles, role) {
		return fmt.Errorf("unknown role %q: the value must begin with one of %v", name, Roles)
	}
	all := (*p)[role]
	if pods != noPeers {
		namespace, podLabels, _ := strings.Cut(pods, ":")
		set, err := labels.ConvertSelectorToLabelsMap(podLabels)
		if err != nil || len(set) == 0 || len(validation.IsDNS1123Label(namespace)) > 0 {
			return fmt.Errorf("specify a namespace and at least one label, such as %s:infra:app=example, or use "+
				"%[1]s:%s to allow no pods", role, noPeers)
		}
		all = append(all, Peer{Namespace: namespace, Labels: set})
	}
	if *p == nil {
		*p = Peers{}
	}
	(*p)[role] = all
	return nil
}

// String returns the configured peers in the format of the flag, separated by spaces.
func (p *Peers) String() string {
	var values []string
	for _, role := range Roles {
		if p.Has(role) && len((*p)[role]) == 0 {
			values = append(values, fmt.Sprintf("%s:%s", role, noPeers))
		}
		for _, peer := range (*p)[role] {
			values = append(values, fmt.Sprintf("%s:%s:%s", role, peer.Namespace, peer.Labels))
		}
	}
	return strings.Join(values, " ")
}

// Type returns the placeholder that the kubectl plugin's help shows for the flag's value.
func (*Peers) Type() string { return "peer" }

// Has reports whether a role is configured. A role that is configured as "none" counts as configured.
func (p *Peers) Has(role Role) bool {
	_, found := (*p)[role]
	return found
}

// PeersValue is the path of the Helm chart value that sets [Settings.Peers].
const PeersValue = "modules.steward.site.peers"
