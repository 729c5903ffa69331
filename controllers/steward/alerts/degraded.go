package alerts

import (
	"fmt"
	"slices"
	"strings"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// This file contains the alerts for components that still work but have fewer pods than they should, and the alerts for
// lost nodes.

const (
	describeApplication = "kubectl -n $namespace describe application.platform.steward.sh $app"
	seeCause            = "The output of " + describeApplication + " shows the cause."
	seeCauseAndFix      = "The output of " + describeApplication + " shows the cause and what to do next."
)

// degradedAfter is how long a component must be short of pods before an alert fires. It is longer than a node drain or
// a rolling restart takes.
const degradedAfter = "15m"

func podsDegraded(deployment string, labels map[string]string) rule {
	selector := `{namespace="$namespace",deployment="` + deployment + `"}`
	return rule{
		name: "PodsDegraded", severity: warning, lasting: degradedAfter, labels: labels,
		expr: "0 < max(kube_deployment_status_replicas_ready" + selector + ")" +
			" < max(kube_deployment_spec_replicas" + selector + ")",
		summary:     deployment + " has fewer ready pods than desired",
		description: seeCause,
	}
}

func statefulSetDegraded(alert, what, statefulSet string) rule {
	selector := `{namespace="$namespace",statefulset="` + statefulSet + `"}`
	readyShare := "max(kube_statefulset_status_replicas_ready" + selector + ") / max(kube_statefulset_replicas" + selector + ")"
	return rule{
		name: alert, severity: warning, lasting: degradedAfter,
		expr:        "0.5 < " + readyShare + " < 1",
		summary:     what + " has fewer ready instances than desired",
		description: seeCause,
	}
}

// standbyAlerts returns the alerts on the standby instances of a highly available database. A standby that is still
// being cloned counts as streaming, so creating a database does not page anyone, however long the cloning takes.
func standbyAlerts(app *v1alpha1.Application, instances int32, apart bool) []rule {
	if instances <= 1 {
		return nil
	}
	const streaming = "max(cnpg_pg_replication_streaming_replicas{$instances}" +
		" and on (pod) cnpg_pg_replication_in_recovery{$instances} == 0)"
	// This template lists the missing instances in the alert's summary. Their names are not labels of the alert,
	// because a change of its labels would restart the alert.
	const missing = `{{ range query ` + "`" + `max by (pod) (label_replace(kube_persistentvolumeclaim_created` + volumes +
		`, "pod", "$1", "persistentvolumeclaim", "(.+)")) unless on (pod) (cnpg_pg_replication_in_recovery{$instances} == 0` +
		` or cnpg_pg_replication_is_wal_receiver_up{$instances} == 1)` + "`" + ` | sortByLabel "pod" }} ({{ .Labels.pod }}){{ end }}`
	rules := []rule{{
		name: "DatabaseDegraded", severity: warning, lasting: degradedAfter, labels: map[string]string{"standbys": "some"},
		expr:    fmt.Sprintf("0 < %s < %d", streaming, instances-1),
		summary: "database $db is missing a standby" + missing + ", and cannot tolerate the loss of another instance",
		description: seeCause + " If the standby does not recover, rebuild it as described in " +
			"docs/operate/availability.md.",
	}, {
		name: "DatabaseDegraded", severity: urgent(app), lasting: "3m", labels: map[string]string{"standbys": "none"},
		expr:        streaming + " == 0",
		summary:     "database $db has no standby" + missing,
		description: "Writes are blocked until a standby is available again. " + seeCause,
	}}
	if !apart {
		return rules
	}
	return append(rules, rule{
		name: "DatabaseSharesNode", severity: warning, lasting: degradedAfter,
		expr:    `count by (node) (max by (node, pod) (kube_pod_info{$instances,node!=""})) > 1`,
		summary: "instances of database $db share node {{ $labels.node }}",
		description: "If that node fails, writes to the database are blocked. If the cluster has at least three " +
			"nodes, set spec.database.antiAffinity of Application $namespace/$app to Required. To accept the risk " +
			"instead, set it to Preferred.",
	})
}

// nodeAlerts returns the alerts for unresponsive nodes that run pods of the Application. They fire sooner than the
// general alerts for a component that is down, which allow time for new pods to start. Waiting would not help here,
// because Kubernetes replaces the pods of a lost node only after five minutes.
func nodeAlerts(app *v1alpha1.Application, parts Parts) (rules []rule) {
	const advice = "Jobs and pods that use a volume cannot move to another node until this node recovers or is " +
		"removed. If the node will not recover, ask the platform team to power it off, and then to delete the Node " +
		"or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute."
	const hasEnded = `kube_pod_status_phase{namespace="$namespace",phase=~"Succeeded|Failed"} == 1`
	var deployments, pods []string
	if parts.Workload {
		deployments = append(deployments, app.Name)
	}
	for _, worker := range parts.Workers {
		deployments = append(deployments, app.Name+"-"+worker)
	}
	if parts.Cache {
		deployments = append(deployments, v1alpha1.CacheName(app.Name))
		pods = append(pods, "rfr-$cache-[0-9]")
	}
	for _, deployment := range deployments {
		pods = append(pods, podsOf(deployment))
	}
	if parts.Database {
		pods = append(pods, "$db-[0-9]+")
	}
	if parts.Queue {
		pods = append(pods, "$queue-server-[0-9]+")
	}
	// The migration needs no pattern of its own, because the names of its pods match the workload's pattern.
	for _, job := range parts.Jobs {
		pods = append(pods, podsOfCronJob(app.Name+"-"+job))
	}
	if len(pods) == 0 {
		return nil
	}
	rules = append(rules, rule{
		name: "NodeLost", severity: warning, lasting: "1m",
		expr:        "count by (node) (" + onLostNode(`pod=~"`+strings.Join(pods, "|")+`"`) + " unless on (pod) " + hasEnded + ")",
		summary:     "node {{ $labels.node }}, which runs pods of $app, is not responding",
		description: advice,
	})
	deployments = slices.DeleteFunc(deployments, func(name string) bool { return parts.isStopped(app, name) })
	if len(deployments) == 0 {
		return rules
	}
	names := strings.Join(deployments, "|")
	lost := onLostNode(`created_by_kind="ReplicaSet",created_by_name=~"(` + names + `)-[a-z0-9]+"`)
	return append(rules, rule{
		name: "DownOnLostNode", severity: urgent(app), lasting: "1m",
		expr: `count by (deployment, node) (label_replace(` + lost + `, "deployment", "$1", "created_by_name", "(.+)-[a-z0-9]+"))` +
			` and on (deployment) kube_deployment_status_replicas_ready{namespace="$namespace"} == 0` +
			` and on (deployment) kube_deployment_spec_replicas{namespace="$namespace"} > 0`,
		summary:     "{{ $labels.deployment }} is down, because node {{ $labels.node }} is not responding",
		description: advice,
	})
}

const nodeIsLost = `kube_node_status_condition{condition="Ready",status="true"} == 0`

// onLostNode returns a PromQL expression that selects the pods that match the given label matchers and run on a node
// that is not ready.
func onLostNode(labels string) string {
	return `kube_pod_info{namespace="$namespace",` + labels + `} and on (node) ` + nodeIsLost
}
