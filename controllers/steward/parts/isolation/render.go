package isolation

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/drill"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/monitoring"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/traffic"
)

// The ports on which CloudNativePG instances and RabbitMQ listen.
const (
	postgresMetricsPort  = 9187
	amqpTLSPort          = 5671
	rabbitAPIPort        = 15672
	rabbitAPITLSPort     = 15671
	rabbitMetricsPort    = 15692
	rabbitMetricsTLSPort = 15691
)

// isolatedPods describes one NetworkPolicy: the pods that it selects, and the clients that may connect to them.
type isolatedPods struct {
	kinds.Ref
	members map[string]string
	// rules are the ingress rules that admit traffic from Applications and between the selected pods.
	rules []*child.IngressRule
	// sitePorts lists the ports that each infrastructure component, such as the gateway or Prometheus, needs to connect
	// to.
	sitePorts map[site.Role][]intstr.IntOrString
	// after lists the NetworkPolicies that must be applied before this one.
	after []kinds.Ref
}

func (i isolatedPods) needs(role site.Role) bool { return len(i.sitePorts[role]) > 0 }

// Render returns the NetworkPolicies that implement spec.network. Each policy admits all the traffic that its pods
// need, so that no connection is blocked if another policy is missing. The policy names contain a dot, so they cannot
// collide with the name of a worker or an Application.
//
// The policies must admit infrastructure components such as the gateway, whose pods are identified by the peers in the
// site settings. If a required peer is not configured, no new policy is created, and the existing policies that need
// that peer are left unchanged.
func Render(app *v1alpha1.Application, snap *live.Snapshot, running []spec.Process) (children []child.Child) {
	if !snap.Isolates(app) {
		return nil
	}
	all := slices.Concat(
		isolatedProcesses(app, snap, running),
		isolatedDatabase(app, snap),
		isolatedDrill(app),
		isolatedQueue(app, snap),
	)
	missing := missingPeers(app, snap, all)
	for _, pods := range all {
		policy := child.Child{Ref: pods.Ref, After: pods.after}
		rules := pods.rules
		for _, role := range site.Roles {
			rules = append(rules, child.Admit(child.SitePeers(snap, role), pods.sitePorts[role]...))
		}
		policy.Object = child.NetworkPolicy(app, snap, pods.Name, app.Name, pods.members, rules...)
		if len(missing) > 0 {
			policy.NotReady = peersUnknown(missing)
		}
		if !snap.Existing.Has(policy.Ref) || slices.ContainsFunc(missing, pods.needs) {
			policy.SkipApply = policy.NotReady
		}
		children = append(children, policy)
	}
	return children
}

// missingPeers returns the infrastructure roles that must be able to connect to the Application's pods, but that are
// not configured in the site settings.
func missingPeers(app *v1alpha1.Application, snap *live.Snapshot, all []isolatedPods) []site.Role {
	cache := spec.Cache(app)
	return slices.DeleteFunc(slices.Clone(site.Roles), func(role site.Role) bool {
		isNeeded := slices.ContainsFunc(all, func(pods isolatedPods) bool { return pods.needs(role) }) ||
			(role == site.RoleCacheOperator && cache.Managed && cache.Kind == kinds.RedisFailover)
		return !isNeeded || snap.Site.Peers.Has(role)
	})
}

func peersUnknown(missing []site.Role) *status.Error {
	var names []string
	for _, role := range missing {
		names = append(names, string(role))
	}
	return status.Stalled("", v1alpha1.ReasonPeersUnknown,
		"spec.network would block connections from %s, because the site settings do not identify their pods. Ask the "+
			"platform team to add those pods to %s, or remove spec.network. Until then, the operator creates no new "+
			"NetworkPolicies for this Application. If the Application is new, it does not start",
		strings.Join(names, ", "), site.PeersValue)
}

// allowedPeers returns the NetworkPolicy peers for the Applications listed in spec.network.allowFrom.
func allowedPeers(app *v1alpha1.Application) (peers []*child.PolicyPeer) {
	for _, allowed := range app.Spec.Network.AllowFrom {
		for _, pods := range child.PodsOfApplications(allowed.Application) {
			peers = append(peers, pods.WithNamespaceSelector(child.InNamespace(cmp.Or(allowed.Namespace, app.Namespace))))
		}
	}
	return peers
}

// isolatedProcesses describes the NetworkPolicies for an Application's processes. There is one policy for the workload
// and one for each worker that has ports, based on the running revision. A final catch-all policy selects all processes
// except the workload, whichever revision they belong to.
func isolatedProcesses(app *v1alpha1.Application, snap *live.Snapshot, running []spec.Process) (all []isolatedPods) {
	if len(running) == 0 {
		return nil
	}
	own := child.AdmitAll(child.PodsOfApplications(app.Name)...)
	rest := isolatedPods{
		Ref:     kinds.NetworkPolicy.Named(app.Name + ".processes"),
		members: map[string]string{v1alpha1.LabelProcessOf: app.Name},
		rules:   []*child.IngressRule{own},
	}
	for _, p := range withRoutedWorkers(app, snap, running) {
		ports := withTargets(byNameAndNumber(spec.PortsOf(p)...), traffic.KeptPorts(app, snap, p))
		if !p.IsWorkload() && len(ports) == 0 {
			continue
		}
		pods := isolatedPods{
			Ref:     kinds.NetworkPolicy.Named(app.Name + ".workload"),
			members: spec.Selector(p.Label),
			rules:   []*child.IngressRule{own, child.Admit(allowedPeers(app), ports...)},
			sitePorts: map[site.Role][]intstr.IntOrString{
				site.RoleGateway: withTargets(routedPort(app, snap, p), traffic.RoutedPorts(app, snap, p)),
			},
		}
		// A worker's policy admits Prometheus only if that peer is configured. No alert depends on the metrics of a
		// worker, so a missing peer should not block the policy.
		if p.IsWorkload() || snap.Site.Peers.Has(site.RolePrometheus) {
			pods.sitePorts[site.RolePrometheus] = scrapedPort(app, p)
		}
		if !p.IsWorkload() {
			pods.Name = app.Name + ".worker" + strings.TrimPrefix(p.Label, app.Name)
			// Apply the worker's policy first. On its own, the catch-all policy would block the worker's ports.
			rest.after = append(rest.after, pods.Ref)
		}
		all = append(all, pods)
	}
	return append(all, rest)
}

// withRoutedWorkers returns the running processes, plus the workers that are no longer part of the running revision but
// still receive requests from a route.
func withRoutedWorkers(app *v1alpha1.Application, snap *live.Snapshot, running []spec.Process) []spec.Process {
	all := slices.Clip(running)
	for _, name := range traffic.Backends(app, snap) {
		ref := kinds.Deployment.Named(name)
		if !slices.ContainsFunc(running, func(p spec.Process) bool { return p.Ref == ref }) {
			all = append(all, spec.Process{Ref: ref, Application: app, Label: spec.ProcessLabel(app, name)})
		}
	}
	return all
}

// withTargets appends the target ports of the given Service ports to a list, skipping duplicates. For a named target
// port, it also appends the port number, which still matches after the port has been renamed.
func withTargets(ports []intstr.IntOrString, ofService []corev1.ServicePort) []intstr.IntOrString {
	for _, port := range ofService {
		targets := []intstr.IntOrString{port.TargetPort}
		if port.TargetPort.Type == intstr.String {
			targets = append(targets, intstr.FromInt32(port.Port))
		}
		for _, target := range targets {
			if !slices.Contains(ports, target) {
				ports = append(ports, target)
			}
		}
	}
	return ports
}

// byNameAndNumber returns both the name and the number of each port, because a Service may target either. If a rollout
// changes the name, the old pods still match by number, and vice versa.
func byNameAndNumber(ports ...v1alpha1.Port) (all []intstr.IntOrString) {
	for _, port := range ports {
		all = append(all, intstr.FromString(port.Name), intstr.FromInt32(port.ContainerPort))
	}
	return all
}

// routedPort returns the name and number of the port to which the route should send a process's requests. It returns
// nil if the route does not lead to the process.
func routedPort(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) []intstr.IntOrString {
	ports := spec.PortsOf(p)
	if app.Spec.Route == nil || len(ports) == 0 || traffic.PathOf(p) == "" {
		return nil
	}
	return byNameAndNumber(traffic.RoutePort(snap, p.Name, ports))
}

// scrapedPort returns the name and number of the port from which Prometheus scrapes a process's metrics. It returns nil
// if the process is not scraped.
func scrapedPort(app *v1alpha1.Application, p spec.Process) []intstr.IntOrString {
	target := monitoring.ScrapeEndpoint(app, p)
	for _, port := range spec.PortsOf(p) {
		if target != nil && port.Name == target.Port {
			return byNameAndNumber(port)
		}
	}
	return nil
}

// isolatedDatabase describes the NetworkPolicy for the pods of the CloudNativePG Cluster, including the pods of its
// Jobs. A database that was removed from the spec stays isolated for as long as it exists.
func isolatedDatabase(app *v1alpha1.Application, snap *live.Snapshot) []isolatedPods {
	database := spec.Database(app)
	if !snap.Manages(database) && snap.Database == nil {
		return nil
	}
	members := map[string]string{"cnpg.io/cluster": database.Name}
	clients := append(child.PodsOfApplications(app.Name), otherClients(app, snap, database)...)
	// The demoted source of an import streams from this database, which is the way back.
	if source := spec.ImportFrom(app); source != "" {
		clients = append(clients, child.PodPeer(map[string]string{cnpg.LabelCluster: source}))
	}
	return []isolatedPods{{
		Ref:     spec.NetworkPolicyOf(app, database),
		members: members,
		rules: []*child.IngressRule{
			child.AdmitAll(child.PodPeer(members)),
			child.Admit(clients, child.PortNumbers(spec.PostgresPort)...),
		},
		sitePorts: map[site.Role][]intstr.IntOrString{
			site.RoleDatabaseOperator: child.PortNumbers(spec.PostgresStatusPort, spec.PostgresPort),
			site.RolePrometheus:       child.PortNumbers(postgresMetricsPort),
		},
	}}
}

// isolatedQueue describes the NetworkPolicy for the RabbitMQ pods, as long as the queue is in the spec or still exists.
// Other Applications may use only the AMQP ports. The queue's own Application may use all ports, including the
// management API and the protocols of plugins.
func isolatedQueue(app *v1alpha1.Application, snap *live.Snapshot) []isolatedPods {
	queue := spec.Queue(app)
	if !snap.Manages(queue) && snap.Queue == nil {
		return nil
	}
	return []isolatedPods{{
		Ref:     spec.NetworkPolicyOf(app, queue),
		members: spec.QueuePods(app),
		rules: []*child.IngressRule{
			child.AdmitAll(append(child.PodsOfApplications(app.Name), child.PodPeer(spec.QueuePods(app)))...),
			child.Admit(otherClients(app, snap, queue), child.PortNumbers(spec.AMQPPort, amqpTLSPort)...),
		},
		sitePorts: map[site.Role][]intstr.IntOrString{
			site.RoleQueueOperator: child.PortNumbers(rabbitAPIPort, rabbitAPITLSPort),
			site.RolePrometheus:    child.PortNumbers(rabbitMetricsPort, rabbitMetricsTLSPort),
		},
	}}
}

// otherClients returns the NetworkPolicy peers for the other Applications that may connect to a data service: those
// that use the service's Secret, and those listed in spec.network.allowFrom.
func otherClients(app *v1alpha1.Application, snap *live.Snapshot, service spec.DataService) []*child.PolicyPeer {
	return append(child.PodsOfApplications(snap.Network.Clients[spec.NetworkPolicyOf(app, service).Name]...), allowedPeers(app)...)
}

// isolatedDrill describes the NetworkPolicy for the temporary database into which a restore drill restores the backups.
// The policy is rendered whenever drills are enabled, so it already exists when a drill starts.
func isolatedDrill(app *v1alpha1.Application) []isolatedPods {
	if !spec.HasDrill(app) {
		return nil
	}
	members := drill.CopyLabels(app)
	jobs := []*child.PolicyPeer{child.PodPeer(spec.Selector(drill.Label(app)))}
	return []isolatedPods{{
		Ref:     kinds.NetworkPolicy.Named(drill.Label(app)),
		members: members,
		rules:   []*child.IngressRule{child.Admit(jobs, child.PortNumbers(spec.PostgresPort)...)},
		sitePorts: map[site.Role][]intstr.IntOrString{
			site.RoleDatabaseOperator: child.PortNumbers(spec.PostgresStatusPort, spec.PostgresPort),
		},
	}}
}
