package main

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/mod/semver"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	tend "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/config/crd"
)

const findOperators = "kubectl get deployments -A -l 'app.kubernetes.io/name in (terdut-operator,terdut-operator-steward,terdut-operator-tend)'"

// commands are what to do about the reason of a condition, if it is not to read more about the resource. A reason without
// a command is no mistake: it ends by itself, or the spec asks for it.
var commands = map[string]string{
	"Progressing": "", v1alpha1.ReasonRolloutInProgress: "", v1alpha1.ReasonPaused: "",
	steward.ReasonSuspended: "", steward.ReasonIdle: "", tend.ReasonRequested: "", tend.ReasonInReview: "", tend.ReasonRejected: "", tend.ReasonNoRepository: "", tend.ReasonTelemetryMissing: "",

	v1alpha1.ReasonUnmanagedPolicy: "",

	"NotSeen":                       findOperators,
	v1alpha1.ReasonScaledToZero:     `kubectl -n NS patch KIND NAME --type=merge -p '{"spec":{"replicas":1}}'`,
	v1alpha1.ReasonRefNotPermitted:  "kubectl -n SERVERNS edit tsrv SERVER   # spec.allowedTeams",
	v1alpha1.ReasonWaitingForServer: "kubectl -n NS edit KIND NAME   # spec.serverRef",
	v1alpha1.ReasonWaitingForTeam:   "kubectl -n NS edit KIND NAME   # spec.teamRef",
	v1alpha1.ReasonWaitingForRule:   "kubectl -n NS get tesc",
	v1alpha1.ReasonUserNotFound:     "kubectl -n NS edit KIND NAME   # spec.levels",
	v1alpha1.ReasonNobodyToPage:     "kubectl -n NS get tesc",
	v1alpha1.ReasonSecretNotFound:   "kubectl -n NS get secrets",
	v1alpha1.ReasonSecretKeyMissing: "kubectl -n NS describe secrets",
	v1alpha1.ReasonImagePullFailed:  "kubectl -n NS events --types=Warning",
	v1alpha1.ReasonCrashLooping:     "kubectl -n NS logs -l app.kubernetes.io/instance=NAME --previous",
	v1alpha1.ReasonUnschedulable:    "kubectl describe nodes",
	v1alpha1.ReasonQuotaExceeded:    "kubectl -n NS describe resourcequotas",
	steward.ReasonNoBackupStore:     "kubectl get objectstores.barmancloud.cnpg.io -A",
	tend.ReasonClassNotFound:        "kubectl get appclasses",
	tend.ReasonCapsTooHigh:          "kubectl edit tapp NAME   # spec.resourceCaps",
	tend.ReasonNamespaceTaken:       "kubectl describe namespace tend-app-NAME",
	tend.ReasonForeignPolicy:        "kubectl -n tend-app-NAME get networkpolicies",
}

// reported returns what the operator says about a resource.
func (s *cluster) reported(r *resource) []finding {
	var out []finding
	var reasons []string
	for _, c := range append([]metav1.Condition{r.ready()}, r.Conditions...) {
		command, known := commands[c.Reason]
		good := c.Status == metav1.ConditionTrue && (c.Type != v1alpha1.ConditionCannotPage || r.cannotPage() == nil)
		if good || slices.Contains(reasons, c.Reason) || known && command == "" || s.waits(r, c.Reason) {
			continue
		}
		reasons = append(reasons, c.Reason)
		out = append(out, finding{r.key(), c.Reason + ": " + c.Message, fill(cmp.Or(command, serverCommand(r, c.Reason), "kubectl -n NS describe KIND NAME"), r)})
	}
	if meta.IsStatusConditionTrue(r.Conditions, v1alpha1.ConditionPaused) {
		out = append(out, finding{r.key(), "it is paused: the operator changes nothing", fill("kubectl terdut -n NS resume KIND/NAME", r)})
	}
	return out
}

// serverCommand returns the command for a reason that depends on the server or its database, or "".
func serverCommand(r *resource, reason string) string {
	switch {
	case reason == v1alpha1.ReasonUnexpectedAnswer && r.Kind == "TerdutServer":
		return "kubectl terdut -n NS check-server NAME"
	case reason == v1alpha1.ReasonUnexpectedAnswer && r.Kind == "TerdutTeam":
		return "kubectl terdut -n SERVERNS check-server SERVER"
	case reason == v1alpha1.ReasonClusterNotReady && at(r.object, "spec", "database", "cnpgClusterRef") != nil:
		return "kubectl -n NS get clusters.postgresql.cnpg.io"
	}
	return ""
}

// waits reports whether a resource only waits for one that has findings of its own.
func (s *cluster) waits(r *resource, reason string) bool {
	if reason != v1alpha1.ReasonWaitingForServer && reason != v1alpha1.ReasonWaitingForTeam {
		return false
	}
	parent := kindOf(r.Kind).parent
	return parent != nil && slices.ContainsFunc(s.resources, func(o *resource) bool { return o.key() == parent(r.object) })
}

// fill writes the names of a resource into a command.
func fill(command string, r *resource) string {
	if r.Namespace == "" {
		command = strings.ReplaceAll(command, "-n NS ", "")
	}
	namespace := cmp.Or(text(r.object, "spec", "serverRef", "namespace"), r.Namespace)
	return strings.NewReplacer("SERVERNS", namespace, "SERVER", text(r.object, "spec", "serverRef", "name"),
		"KIND", kindOf(r.Kind).short, "NAME", r.Name, "NS", r.Namespace).Replace(command)
}

// unreported returns what the operator has no opinion about, but people who are on call have.
func (s *cluster) unreported(r *resource) []finding {
	belongs := func(kind string) bool {
		return slices.ContainsFunc(s.resources, func(o *resource) bool { return o.Kind == kind && teamOf(o.object) == r.key() })
	}
	switch {
	case r.Kind == "TerdutServer" && at(r.object, "spec", "passwordLogin") == false && at(r.object, "spec", "oidc", "enabled") != true && at(r.object, "spec", "external") == nil:
		return []finding{{r.key(), "nobody can sign in: passwordLogin is false, and oidc is not enabled", fill(`kubectl -n NS patch KIND NAME --type=merge -p '{"spec":{"passwordLogin":true}}'`, r)}}
	case meta.FindStatusCondition(r.Conditions, v1alpha1.ConditionCannotPage) != nil: // the operator has asked the server
		return nil
	case r.Kind == "TerdutTeam" && belongs("TerdutAlertSource") && !belongs("TerdutEscalationRule"):
		return []finding{{r.key(), "it gets alerts and has no TerdutEscalationRule: nobody is paged, unless its policy was set by hand", "kubectl explain tesc.spec"}}
	case r.Kind == "Application" && at(r.object, "spec", "scaling") != nil && !s.metrics:
		return []finding{{r.key(), "it is not scaled, because the cluster has no metrics-server", "kubectl get apiservices v1beta1.metrics.k8s.io --ignore-not-found"}}
	}
	return nil
}

// operator finds an operator that does not run, and definitions that are older than it.
func (s *cluster) operator() []finding {
	var out []finding
	newest := ""
	for _, o := range s.operators {
		if o.Status.AvailableReplicas == 0 {
			out = append(out, finding{
				key("Deployment", o.GetNamespace(), o.GetName()), "no pod of the operator is available: changes have no effect",
				fmt.Sprintf("kubectl -n %s describe deployment,pods -l %s=%s", o.GetNamespace(), v1alpha1.LabelName, o.Labels[v1alpha1.LabelName]),
			})
		}
		if version := o.GetLabels()["app.kubernetes.io/version"]; semver.Compare(version, newest) > 0 {
			newest = version
		}
	}
	for i := range s.definitions.Items {
		o := &s.definitions.Items[i]
		if version := o.Annotations[v1alpha1.Domain+"/version"]; version != "" && semver.Compare(version, newest) < 0 {
			out = append(out, finding{
				key("CustomResourceDefinition", "", o.Name), fmt.Sprintf("it is of version %s, and the operator of %s: new fields are dropped", version, newest),
				"kubectl apply --server-side --force-conflicts -f charts/terdut-operator/charts/" + crd.Module(o.Name) + "/crds",
			})
		}
	}
	return out
}

// unattended finds modules that have resources, and no operator.
func (s *cluster) unattended() (out []finding) {
	switch {
	case slices.Contains(s.forbidden, operatorDeployments):
		return nil
	case len(s.operators) == 0:
		return []finding{{"Deployment " + v1alpha1.ManagedBy, "the operator is not installed: changes have no effect, and each status may be out of date", findOperators}}
	}
	for _, r := range s.resources {
		module := strings.TrimSuffix("Module "+kindOf(r.Kind).module+" in "+r.Namespace, " in ")
		if len(operatorsOf(s.operators, r.Kind, r.Namespace)) == 0 {
			out = append(out, finding{module, "it has resources, and no operator runs it there: enable the module, and check watchNamespaces", findOperators})
		}
	}
	return out
}

// databases finds those that wait for a volume, and those that run for nobody.
func (s *cluster) databases() []finding {
	classes, known := s.others["StorageClass"]
	lacksClass := known && !slices.ContainsFunc(classes, func(o unstructured.Unstructured) bool {
		return o.GetAnnotations()["storageclass.kubernetes.io/is-default-class"] == "true"
	})
	var out []finding
	for i := range s.others["Cluster"] {
		o := &s.others["Cluster"][i]
		name := key("Cluster", o.GetNamespace(), o.GetName())
		if lacksClass && text(o, "spec", "storage", "storageClass") == "" && !meta.IsStatusConditionTrue(newResource(o).Conditions, "Ready") {
			out = append(out, finding{name, "it waits for a volume: the cluster has no default StorageClass, and the site sets none", "kubectl get storageclasses"})
		}
		if since := o.GetAnnotations()[steward.AnnotationRetained]; since != "" && o.GetAnnotations()["cnpg.io/hibernation"] != "on" {
			out = append(out, finding{
				name, "it was kept at " + since + ", and runs although no Application uses it. This stops it and keeps its data:",
				fmt.Sprintf("kubectl -n %s annotate clusters.postgresql.cnpg.io %s --overwrite cnpg.io/hibernation=on", o.GetNamespace(), o.GetName()),
			})
		}
	}
	return out
}

// selections are objects that have no effect until another object selects them by their labels.
var selections = []struct{ kind, by, selector, without string }{
	{"PrometheusRule", "Prometheus", "rule", "its alerts never fire. Its labels are modules.steward.site.monitoringLabels of the chart"},
	{"ServiceMonitor", "Prometheus", "serviceMonitor", "there are no metrics. Its labels are modules.steward.site.monitoringLabels of the chart"},
	{"Probe", "Prometheus", "probe", "nothing checks the route from outside. Its labels are modules.steward.site.monitoringLabels of the chart"},
	{"AlertmanagerConfig", "Alertmanager", "alertmanagerConfig", "its alerts do not reach the team"},
}

// unselected finds objects that are ignored without a word.
func (s *cluster) unselected() []finding {
	var out []finding
	for _, c := range selections {
		selecting := s.others[c.by]
		for i := range s.others[c.kind] {
			o := &s.others[c.kind][i]
			if len(selecting) == 0 || slices.ContainsFunc(selecting, func(by unstructured.Unstructured) bool { return s.selects(&by, c.selector, o) }) {
				continue
			}
			out = append(out, finding{
				key(c.kind, o.GetNamespace(), o.GetName()), fmt.Sprintf("no %s selects it, so %s", c.by, c.without),
				fmt.Sprintf("kubectl get %s -A -o custom-columns='NAME:.metadata.name,LABELS:.spec.%sSelector,NAMESPACES:.spec.%sNamespaceSelector'", strings.ToLower(c.by), c.selector, c.selector),
			})
		}
	}
	return out
}

// unselectable returns the kinds that should select an object, and of which the cluster has none. Their
// programs may run without the Prometheus operator, so that is no finding.
func (s *cluster) unselectable() (kinds []string) {
	for _, c := range selections {
		if len(s.others[c.kind]) > 0 && len(s.others[c.by]) == 0 && !slices.Contains(s.forbidden, c.by) {
			kinds = append(kinds, c.by)
		}
	}
	return slices.Compact(kinds)
}

// selects reports whether an object is selected by its labels and its namespace. A selector that is missing selects
// nothing, or only the own namespace; an empty one selects everything.
func (s *cluster) selects(by *unstructured.Unstructured, selector string, o *unstructured.Unstructured) bool {
	if !selectorOf(by, selector+"Selector").Matches(labels.Set(o.GetLabels())) {
		return false
	}
	if at(by, "spec", selector+"NamespaceSelector") == nil {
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
