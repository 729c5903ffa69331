package isolation

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/intstr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/drill"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/monitoring"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Render returns the NetworkPolicies of spec.network. Each admits all that its pods need, so that one that is
// missing cuts nothing off. Their names have a dot, as that of no worker or Application can.
//
// While the site has not named all peers, none is created, and those that need the missing ones stay as they are.
func Render(app *v1alpha1.Application, snap *live.Snapshot, running []spec.Process) (children []child.Child) {
	if !snap.Isolates(app) {
		return nil
	}
	all := slices.Concat(isolatedProcesses(app, running), isolatedDatabase(app, snap), isolatedDrill(app), isolatedQueue(app, snap))
	missing := missingPeers(app, snap, all)
	for _, pods := range all {
		c := child.Child{Ref: pods.Ref, After: pods.after}
		rules := pods.rules
		for _, role := range site.Roles {
			rules = append(rules, child.Admit(child.SitePeers(snap, role), pods.site[role]...))
		}
		c.Object = child.NetworkPolicy(app, snap, pods.Name, app.Name, pods.members, rules...)
		if len(missing) > 0 {
			c.NotReady = peersUnknown(missing)
		}
		if !snap.Existing.Has(c.Ref) || slices.ContainsFunc(missing, pods.needs) {
			c.SkipApply = c.NotReady
		}
		children = append(children, c)
	}
	return children
}

// The ports of CloudNativePG's instances and of RabbitMQ.
const (
	postgresMetricsPort  = 9187
	amqpTLSPort          = 5671
	rabbitAPIPort        = 15672
	rabbitAPITLSPort     = 15671
	rabbitMetricsPort    = 15692
	rabbitMetricsTLSPort = 15691
)

// isolatedPods are pods with a policy of spec.network.
type isolatedPods struct {
	kinds.Ref
	members map[string]string
	// rules admit Applications and the members themselves, and site has the ports of each program of the site.
	rules []*child.IngressRule
	site  map[site.Role][]intstr.IntOrString
	after []kinds.Ref
}

func (i isolatedPods) needs(role site.Role) bool { return len(i.site[role]) > 0 }

// missingPeers returns the roles that the Application needs and the site has not named.
func missingPeers(app *v1alpha1.Application, snap *live.Snapshot, all []isolatedPods) []site.Role {
	cache := spec.Cache(app)
	return slices.DeleteFunc(slices.Clone(site.Roles), func(role site.Role) bool {
		isNeeded := slices.ContainsFunc(all, func(pods isolatedPods) bool { return pods.needs(role) }) ||
			role == site.RoleCacheOperator && cache.Managed && cache.Kind == kinds.RedisFailover
		return !isNeeded || snap.Site.Peers.Has(role)
	})
}

func peersUnknown(missing []site.Role) *status.Error {
	var names []string
	for _, role := range missing {
		names = append(names, string(role))
	}
	return status.Stalled("", v1alpha1.ReasonPeersUnknown, "spec.network would cut off %s, whose pods the operator does not know: "+
		"ask the platform team to name them in %s, or remove spec.network. Until then, no pod is newly isolated",
		strings.Join(names, ", "), site.PeersValue)
}

// allowedPeers returns the pods of the Applications in allowFrom.
func allowedPeers(app *v1alpha1.Application) (peers []*child.PolicyPeer) {
	for _, from := range app.Spec.Network.AllowFrom {
		for _, pods := range child.PodsOfApplications(from.Application) {
			peers = append(peers, pods.WithNamespaceSelector(child.InNamespace(cmp.Or(from.Namespace, app.Namespace))))
		}
	}
	return peers
}

// isolatedProcesses returns the workload and each worker with ports, as the revision that runs has them. Then come all
// processes but the workload, of any revision.
func isolatedProcesses(app *v1alpha1.Application, running []spec.Process) (all []isolatedPods) {
	if len(running) == 0 {
		return nil
	}
	own := child.AdmitAll(child.PodsOfApplications(app.Name)...)
	rest := isolatedPods{
		Ref:     kinds.NetworkPolicy.Named(app.Name + ".processes"),
		members: map[string]string{v1alpha1.LabelProcessOf: app.Name},
		rules:   []*child.IngressRule{own},
	}
	for _, p := range running {
		ports := spec.PortsOf(p)
		if !p.IsWorkload() && len(ports) == 0 {
			continue
		}
		pods := isolatedPods{
			Ref:     kinds.NetworkPolicy.Named(app.Name + ".workload"),
			members: spec.Selector(p.Label),
			rules:   []*child.IngressRule{own, child.Admit(allowedPeers(app), byNameAndNumber(ports...)...)},
			site:    map[site.Role][]intstr.IntOrString{site.RoleGateway: routedPort(app, p), site.RolePrometheus: scrapedPort(app, running, p)},
		}
		if !p.IsWorkload() {
			pods.Name = app.Name + ".worker" + strings.TrimPrefix(p.Label, app.Name)
			rest.after = append(rest.after, pods.Ref) // alone, it would close the ports of the worker
		}
		all = append(all, pods)
	}
	return append(all, rest)
}

// byNameAndNumber returns ports as a Service may target them. While a rollout changes one of the two, old pods match the other.
func byNameAndNumber(ports ...v1alpha1.Port) (all []intstr.IntOrString) {
	for _, port := range ports {
		all = append(all, intstr.FromString(port.Name), intstr.FromInt32(port.ContainerPort))
	}
	return all
}

// routedPort returns the port of a process that the route leads to, or nil.
func routedPort(app *v1alpha1.Application, p spec.Process) []intstr.IntOrString {
	path := p.Path
	if p.Workload == nil {
		path = p.Earlier.Path
	}
	ports := spec.PortsOf(p)
	if app.Spec.Route == nil || len(ports) == 0 || !p.IsWorkload() && path == "" {
		return nil
	}
	return byNameAndNumber(ports[0])
}

// scrapedPort returns the port of a process that its monitor names, or nil.
func scrapedPort(app *v1alpha1.Application, running []spec.Process, p spec.Process) []intstr.IntOrString {
	target := monitoring.ScrapeEndpoint(app, running)
	for _, port := range spec.PortsOf(p) {
		if p.IsWorkload() && target != nil && port.Name == target.Port {
			return byNameAndNumber(port)
		}
	}
	return nil
}

// isolatedDatabase returns the instances of the database and their Jobs. One that the spec has dropped stays isolated while it exists.
func isolatedDatabase(app *v1alpha1.Application, snap *live.Snapshot) []isolatedPods {
	s := spec.Database(app)
	if !snap.Manages(s) && snap.Database == nil {
		return nil
	}
	members := map[string]string{"cnpg.io/cluster": s.Name}
	return []isolatedPods{{
		Ref:     spec.PolicyOf(app, s),
		members: members,
		rules: []*child.IngressRule{
			child.AdmitAll(child.PodPeer(members)),
			child.Admit(append(child.PodsOfApplications(app.Name), otherClients(app, snap, s)...), child.PortNumbers(spec.PostgresPort)...),
		},
		site: map[site.Role][]intstr.IntOrString{
			site.RoleDatabaseOperator: child.PortNumbers(spec.PostgresStatusPort, spec.PostgresPort),
			site.RolePrometheus:       child.PortNumbers(postgresMetricsPort),
		},
	}}
}

// isolatedQueue is the same for the queue. Its own Application may also use the management API and the protocols of plugins.
func isolatedQueue(app *v1alpha1.Application, snap *live.Snapshot) []isolatedPods {
	s := spec.Queue(app)
	if !snap.Manages(s) && snap.Queue == nil {
		return nil
	}
	return []isolatedPods{{
		Ref:     spec.PolicyOf(app, s),
		members: spec.QueuePods(app),
		rules: []*child.IngressRule{
			child.AdmitAll(append(child.PodsOfApplications(app.Name), child.PodPeer(spec.QueuePods(app)))...),
			child.Admit(otherClients(app, snap, s), child.PortNumbers(spec.AmqpPort, amqpTLSPort)...),
		},
		site: map[site.Role][]intstr.IntOrString{
			site.RoleQueueOperator: child.PortNumbers(rabbitAPIPort, rabbitAPITLSPort),
			site.RolePrometheus:    child.PortNumbers(rabbitMetricsPort, rabbitMetricsTLSPort),
		},
	}}
}

// otherClients returns the pods of the Applications that use the Secret of a service, and of those in allowFrom.
func otherClients(app *v1alpha1.Application, snap *live.Snapshot, s spec.DataService) []*child.PolicyPeer {
	return append(child.PodsOfApplications(snap.Network.Clients[spec.PolicyOf(app, s).Name]...), allowedPeers(app)...)
}

// isolatedDrill returns the copy, which has the data of the database. Its policy is there before each drill.
func isolatedDrill(app *v1alpha1.Application) []isolatedPods {
	if !spec.HasDrill(app) {
		return nil
	}
	members := drill.CopyLabels(app)
	return []isolatedPods{{
		Ref:     kinds.NetworkPolicy.Named(drill.Label(app)),
		members: members,
		rules:   []*child.IngressRule{child.Admit([]*child.PolicyPeer{child.PodPeer(spec.Selector(drill.Label(app)))}, child.PortNumbers(spec.PostgresPort)...)},
		site:    map[site.Role][]intstr.IntOrString{site.RoleDatabaseOperator: child.PortNumbers(spec.PostgresStatusPort, spec.PostgresPort)},
	}}
}
