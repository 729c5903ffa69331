package doctor

import (
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

const monitoringGroup = "monitoring.coreos.com"

// delivery checks that Prometheus and kube-state-metrics are running, because alerts cannot fire without them.
func (s *cluster) delivery() []Finding {
	if len(s.others["PrometheusRule"]) == 0 {
		return nil
	}
	out := require("kube-state-metrics", kubeStateMetrics(s), "alerts about pods, Jobs and nodes cannot fire",
		"kubectl get deployments,statefulsets -A -l app.kubernetes.io/name=kube-state-metrics"+forPlatform)
	if s.otherRuler() != "" {
		return out
	}
	return append(out, require("Prometheus", prometheus(s), "the alerts of Applications cannot fire",
		"kubectl get prometheus -A"+forPlatform)...)
}

// otherRuler returns the name of a program other than Prometheus, such as Thanos Ruler, that may evaluate the
// PrometheusRules and send their alerts. It returns "" if there is no sign of one, if a Prometheus sends alerts, or if
// the user cannot list Prometheus objects.
func (s *cluster) otherRuler() string {
	switch {
	case s.isForbidden("Prometheus"), slices.ContainsFunc(s.others["Prometheus"], sendsAlerts):
		return ""
	case len(s.others["ThanosRuler"]) > 0:
		return "a Thanos Ruler"
	case vmalert(s) == Yes:
		return "VictoriaMetrics"
	case api(monitoringGroup, "Prometheus")(s) == No:
		return "a program other than Prometheus"
	}
	return ""
}

// mayHaveOtherAlertmanager reports whether the cluster has no Alertmanager custom resource, but alerts may still reach
// an Alertmanager that is deployed in another way.
func (s *cluster) mayHaveOtherAlertmanager() bool {
	switch {
	case alertmanager(s) != No:
		return false
	// VictoriaMetrics also reads AlertmanagerConfig objects.
	case api(monitoringGroup, "Alertmanager")(s) == No, vmalert(s) == Yes:
		return true
	}
	return len(s.others["AlertmanagerConfig"]) == 0 && (s.otherRuler() != "" || image("alertmanager")(s) == Yes)
}

// deliveryGaps returns a message for each stage of alert delivery that doctor cannot check, because a program other
// than the Prometheus operator may provide it.
func (s *cluster) deliveryGaps() []string {
	if len(s.others["PrometheusRule"])+len(s.others["AlertmanagerConfig"]) == 0 {
		return nil
	}
	var out []string
	if ruler := s.otherRuler(); ruler != "" {
		out = append(out, "could not check whether the alerts of Applications fire, because "+ruler+" may evaluate the PrometheusRules")
	}
	if s.mayHaveOtherAlertmanager() {
		out = append(out, "could not check whether an Alertmanager receives the alerts, because the cluster has no "+
			"Alertmanager that is managed by the Prometheus operator")
	}
	return out
}

// paging checks that an Alertmanager is running, and that Prometheus is configured to send its alerts to one.
func (s *cluster) paging() []Finding {
	hasRules := len(s.others["PrometheusRule"]) > 0
	hasReceivers := len(s.others["AlertmanagerConfig"]) > 0
	var out []Finding
	// The AlertmanagerConfigs that route alerts to terdut-server require an Alertmanager in this cluster. Other alerts
	// can also go to an external Alertmanager.
	mayBeExternal := s.isForbidden("Prometheus") || slices.ContainsFunc(s.others["Prometheus"], hasExternalAlertmanager)
	needsAlertmanager := hasReceivers || (hasRules && !mayBeExternal)
	if needsAlertmanager && !s.mayHaveOtherAlertmanager() {
		out = require("Alertmanager", alertmanager(s), "alerts cannot page anyone",
			"kubectl get alertmanager -A"+forPlatform)
	}
	if all := s.others["Prometheus"]; hasRules && len(all) > 0 && !slices.ContainsFunc(all, sendsAlerts) && s.otherRuler() == "" {
		out = append(out, Finding{
			"Prometheus", "no Prometheus sends its alerts to an Alertmanager, so alerts cannot page anyone. Set " +
				"spec.alerting.alertmanagers in the Prometheus",
			"kubectl get prometheus -A -o custom-columns='NAME:.metadata.name,ALERTING:.spec.alerting'" + forPlatform,
		})
	}
	return out
}

// require returns a finding if the named program is missing or not running. The `without` parameter describes what
// fails as a result.
func require(name string, found Presence, without, command string) []Finding {
	switch found {
	case No:
		return []Finding{{name, "not found in the cluster, so " + without, command}}
	case NotRunning:
		return []Finding{{name, "none of its pods are available, so " + without, command}}
	}
	return nil
}

func sendsAlerts(prometheus unstructured.Unstructured) bool {
	receivers, _ := resource.At(&prometheus, "spec", "alerting", "alertmanagers").([]any)
	return len(receivers) > 0 || hasExternalAlertmanager(prometheus)
}

func hasExternalAlertmanager(prometheus unstructured.Unstructured) bool {
	return resource.At(&prometheus, "spec", "additionalAlertManagerConfigs") != nil
}

// isRoutedBySite reports whether a resource sets spec.onCall without a teamRef. The routing of its alerts then depends
// on the cluster's own Alertmanager configuration.
func isRoutedBySite(r *resource.Resource) bool {
	return resource.At(r.Object, "spec", "onCall") != nil && resource.At(r.Object, "spec", "onCall", "teamRef") == nil
}

const siteLabels = ". The labels on this object come from the chart value modules.steward.site.monitoringLabels"

// selections lists the monitoring kinds that take effect only if a Prometheus or an Alertmanager selects them by label.
var selections = []struct{ kind, by, selector, without string }{
	{"PrometheusRule", "Prometheus", "rule", "its alerts never fire" + siteLabels},
	{"ServiceMonitor", "Prometheus", "serviceMonitor", "its metrics are not collected" + siteLabels},
	{"PodMonitor", "Prometheus", "podMonitor", "its metrics are not collected" + siteLabels},
	{"Probe", "Prometheus", "probe", "the route is not probed from outside" + siteLabels},
	{"AlertmanagerConfig", "Alertmanager", "alertmanagerConfig", "its alerts do not reach the team"},
}

// unselected returns a finding for each required monitoring object that no Prometheus or Alertmanager selects.
func (s *cluster) unselected() []Finding {
	return s.unselectedAmong(func(name string) bool { return !isExtraMonitor(name) })
}

// isExtraMonitor reports whether name is the name of the monitor for a queue or a worker. If such a monitor is not
// selected, doctor gives advice instead of a finding, because an operator upgrade adds these monitors to Applications
// that already work.
func isExtraMonitor(name string) bool {
	return strings.HasSuffix(name, ".queue") || strings.Contains(name, ".worker.")
}

// unselectedAmong returns a finding for each monitoring object that is silently ignored because no Prometheus or
// Alertmanager selects it. The `includes` function chooses which objects to check, by name. If the cluster has no
// Prometheus or Alertmanager at all, other checks report that instead.
func (s *cluster) unselectedAmong(includes func(name string) bool) []Finding {
	var out []Finding
	for _, c := range selections {
		selecting := s.others[c.by]
		if c.kind == "PrometheusRule" && !s.isForbidden(c.by) {
			selecting = slices.Concat(selecting, s.others["ThanosRuler"])
		}
		for i := range s.others[c.kind] {
			o := &s.others[c.kind][i]
			selectsIt := func(by unstructured.Unstructured) bool { return s.selects(&by, c.selector, o) }
			if len(selecting) == 0 || !includes(o.GetName()) || slices.ContainsFunc(selecting, selectsIt) {
				continue
			}
			out = append(out, Finding{
				resource.Key(c.kind, o.GetNamespace(), o.GetName()), fmt.Sprintf("no %s selects this object, so %s",
					c.by, c.without),
				fmt.Sprintf("kubectl get %s -A -o custom-columns='NAME:.metadata.name,LABELS:.spec.%sSelector,"+
					"NAMESPACES:.spec.%sNamespaceSelector'"+
					forPlatform, strings.ToLower(c.by), c.selector, c.selector),
			})
		}
	}
	return out
}

// selects reports whether a Prometheus, ThanosRuler or Alertmanager (the `by` parameter) selects the object o. Both its
// label selector and its namespace selector must match. A missing label selector matches nothing, and a missing
// namespace selector matches only the selecting object's own namespace. An empty selector matches everything.
func (s *cluster) selects(by *unstructured.Unstructured, selector string, o *unstructured.Unstructured) bool {
	if !selectorOf(by, selector+"Selector").Matches(labels.Set(o.GetLabels())) {
		return false
	}
	if resource.At(by, "spec", selector+"NamespaceSelector") == nil {
		return by.GetNamespace() == o.GetNamespace()
	}
	namespaces, known := s.others["Namespace"]
	return !known || slices.ContainsFunc(namespaces, func(n unstructured.Unstructured) bool {
		return n.GetName() == o.GetNamespace() && selectorOf(by, selector+"NamespaceSelector").Matches(labels.Set(n.GetLabels()))
	})
}

func selectorOf(o *unstructured.Unstructured, name string) labels.Selector {
	parsed := &metav1.LabelSelector{}
	fields, found, err := unstructured.NestedMap(o.Object, "spec", name)
	if err == nil {
		err = runtime.DefaultUnstructuredConverter.FromUnstructured(fields, parsed)
	}
	selector, invalid := metav1.LabelSelectorAsSelector(parsed)
	if !found || err != nil || invalid != nil {
		return labels.Nothing()
	}
	return selector
}
