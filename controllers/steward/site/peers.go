package site

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/validation"
)

// Role is what a program of the site does for Applications. Its value is the key in the chart.
type Role string

// The programs that connect to the pods of Applications.
const (
	RoleGateway          Role = "gateway"
	RolePrometheus       Role = "prometheus"
	RoleDatabaseOperator Role = "databaseOperator"
	RoleCacheOperator    Role = "cacheOperator"
	RoleQueueOperator    Role = "queueOperator"
)

var Roles = []Role{RoleGateway, RolePrometheus, RoleDatabaseOperator, RoleCacheOperator, RoleQueueOperator}

// Peer are the pods of a program. Labels alone would not do, because each team can set any on its own pods.
type Peer struct {
	Namespace string
	Labels    labels.Set
}

// Peers has the pods of each role that the site has named. An entry without pods says that none are to be admitted.
// A pointer to it is the value of a flag that may be repeated.
type Peers map[Role][]Peer

// noPeers stands for the pods of a role that has none.
const noPeers = "none"

// peersUsage describes the flag.
const peersUsage = "pods that may connect to isolated Applications, as role:namespace:label=value,... or role:none; " +
	"may be repeated. Roles: gateway, prometheus, databaseOperator, cacheOperator, queueOperator"

// AssumedPeers returns peers for a site whose settings are not known. Each role counts as named.
func AssumedPeers() Peers {
	peers := Peers{}
	for _, role := range Roles {
		peers[role] = []Peer{{Namespace: "unknown", Labels: labels.Set{"app.kubernetes.io/name": "unknown"}}}
	}
	return peers
}

// Set adds a value in the format of [peersUsage].
func (p *Peers) Set(value string) error {
	name, pods, _ := strings.Cut(value, ":")
	role := Role(name)
	if !slices.Contains(Roles, role) {
		return fmt.Errorf("there is no role %q: begin with one of %v", name, Roles)
	}
	all := (*p)[role]
	if pods != noPeers {
		namespace, podLabels, _ := strings.Cut(pods, ":")
		set, err := labels.ConvertSelectorToLabelsMap(podLabels)
		if err != nil || len(set) == 0 || len(validation.IsDNS1123Label(namespace)) > 0 {
			return fmt.Errorf("write a namespace and at least one label, such as %s:infra:app=example, or write %[1]s:%s", role, noPeers)
		}
		all = append(all, Peer{Namespace: namespace, Labels: set})
	}
	if *p == nil {
		*p = Peers{}
	}
	(*p)[role] = all
	return nil
}

// String returns the values that were set, separated by spaces.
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

// Type names the value in the help of the plugin.
func (*Peers) Type() string { return "peer" }

// Has reports whether the site has named a role, with or without pods.
func (p *Peers) Has(role Role) bool {
	_, found := (*p)[role]
	return found
}

// PeersValue is the value of the chart that sets [Settings.Peers].
const PeersValue = "modules.steward.site.peers"
