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
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/drill"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/monitoring"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/traffic"
)

// The ports of CloudNativePG's instances and of RabbitMQ.
const (
	postgresMetricsPort  = 9187
	amqpTLSPort          = 5671
	rabbitAPIPort        = 15672
	rabbitAPITLSPort     = 15671
	rabbitMetricsPort    = 15692
	rabbitMetricsTLSPort = 15691
)

// isolatedPods describes one NetworkPolicy: the pods that it selects, and whom they admit.
type isolatedPods struct {
	kinds.Ref
	members map[string]string
	// rules admit Applications and the members themselves.
	rules []*child.IngressRule
	// sitePorts has the ports that each program of the site connects to.
	sitePorts map[site.Role][]intstr.IntOrString
	// after are the policies that must be applied first.
	after []kinds.Ref
}

func (i isolatedPods) needs(role site.Role) bool { return len(i.sitePorts[role]) > 0 }

// Render returns the NetworkPolicies of spec.network. Each admits all that its pods need, so that a missing
// policy cuts nothing off. Their names have a dot, so they cannot collide with the name of a worker or Application.
//
// While the site has not named all peers, no policy is created, and policies that need a missing peer stay as they are.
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
	return status.Stalled("", v1alpha1.ReasonPeersUnknown,
		"spec.network would cut off %s, whose pods the operator does not know: "+
			"ask the platform team to name them in %s, or remove spec.network. Until then, no pod is newly isolated",
		strings.Join(names, ", "), site.PeersValue)
}

// allowedPeers returns the pods of the Applications in allowFrom.
func allowedPeers(app *v1alpha1.Application) (peers []*child.PolicyPeer) {
	for _, allowed := range app.Spec.Network.AllowFrom {
		for _, pods := range child.PodsOfApplications(allowed.Application) {
			peers = append(peers, pods.WithNamespaceSelector(child.InNamespace(cmp.Or(allowed.Namespace, app.Namespace))))
		}
	}
	return peers
}

// isolatedProcesses returns the workload and each worker with ports, as the revision that runs has them. Then come all
// processes but the workload, of any revision.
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
				site.RoleGateway: withTargets(routedPort(app, p), traffic.RoutedPorts(app, snap, p)),
			},
		}
		// No alert reads the metrics of a worker, so its policy does not wait for the site to name Prometheus.
		if p.IsWorkload() || snap.Site.Peers.Has(site.RolePrometheus) {
			pods.sitePorts[site.RolePrometheus] = scrapedPort(app, p)
		}
		if !p.IsWorkload() {
			pods.Name = app.Name + ".worker" + strings.TrimPrefix(p.Label, app.Name)
			rest.after = append(rest.after, pods.Ref) // alone, it would close the ports of the worker
		}
		all = append(all, pods)
	}
	return append(all, rest)
}

// withRoutedWorkers adds the workers that no revision runs any more, and that a route still leads to.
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

// withTargets adds what the ports of a Service target, now or once they are renamed.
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

// byNameAndNumber returns ports as a Service may target them. While a rollout changes one of the two, old pods match
// the other.
func byNameAndNumber(ports ...v1alpha1.Port) (all []intstr.IntOrString) {
	for _, port := range ports {
		all = append(all, intstr.FromString(port.Name), intstr.FromInt32(port.ContainerPort))
	}
	return all
}

// routedPort returns the port of a process that the route should lead to, or nil.
func routedPort(app *v1alpha1.Application, p spec.Process) []intstr.IntOrString {
	ports := spec.PortsOf(p)
	if app.Spec.Route == nil || len(ports) == 0 || traffic.PathOf(p) == "" {
		return nil
	}
	return byNameAndNumber(ports[0])
}

// scrapedPort returns the port of a process that its monitor names, or nil.
func scrapedPort(app *v1alpha1.Application, p spec.Process) []intstr.IntOrString {
	target := monitoring.ScrapeEndpoint(app, p)
	for _, port := range spec.PortsOf(p) {
		if target != nil && port.Name == target.Port {
			return byNameAndNumber(port)
		}
	}
	return nil
}

// isolatedDatabase returns the instances of the database and their Jobs. A database that the spec has dropped stays
// isolated while it exists.
func isolatedDatabase(app *v1alpha1.Application, snap *live.Snapshot) []isolatedPods {
	database := spec.Database(app)
	if !snap.Manages(database) && snap.Database == nil {
		return nil
	}
	members := map[string]string{"cnpg.io/cluster": database.Name}
	clients := append(child.PodsOfApplications(app.Name), otherClients(app, snap, database)...)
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

// isolatedQueue returns the instances of the queue, while it is wanted or exists. Its own Application may also use the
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

// otherClients returns the pods of the Applications that use the Secret of a service, and of those in allowFrom.
func otherClients(app *v1alpha1.Application, snap *live.Snapshot, service spec.DataService) []*child.PolicyPeer {
	return append(child.PodsOfApplications(snap.Network.Clients[spec.NetworkPolicyOf(app, service).Name]...), allowedPeers(app)...)
}

// isolatedDrill returns the copy of the database that a restore drill makes. Its policy exists before each drill.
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
