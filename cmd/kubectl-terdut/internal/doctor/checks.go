package doctor

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	tend "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/operators"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
)

// These are the shell comments that doctor appends to a suggested command. forPlatform marks a command that the
// built-in edit role does not permit. orManifest marks a command that changes a spec, because a GitOps tool would
// revert the change unless the manifest is updated too.
const (
	forPlatform = "   # for the platform team"
	orManifest  = "; under GitOps, change the manifest"
)

// commands maps the reason of a condition to the command that doctor suggests for it. For a reason that is not listed,
// doctor normally suggests kubectl describe. An empty command means that the reason is not a problem, because the state
// is temporary or the spec requests it.
var commands = map[string]string{
	v1alpha1.ReasonProgressing: "", v1alpha1.ReasonRolloutInProgress: "", steward.ReasonMigrationInProgress: "", v1alpha1.ReasonPaused: "",
	steward.ReasonSuspended: "", steward.ReasonIdle: "",
	tend.ReasonRequested: "", tend.ReasonInReview: "", tend.ReasonRejected: "",
	tend.ReasonNoRepository: "", tend.ReasonTelemetryMissing: "",

	v1alpha1.ReasonUnmanagedPolicy: "",

	resource.ReasonNotSeen:          findOperators,
	v1alpha1.ReasonScaledToZero:     `kubectl -n NS patch tsrv NAME --type=merge -p '{"spec":{"replicas":1}}'` + forPlatform + orManifest,
	v1alpha1.ReasonRefNotPermitted:  "kubectl -n SERVERNS edit tsrv SERVER" + forPlatform + ": spec.allowedTeams" + orManifest,
	v1alpha1.ReasonWaitingForServer: "kubectl -n NS edit KIND NAME   # spec.serverRef" + orManifest,
	v1alpha1.ReasonWaitingForTeam:   "kubectl -n NS edit KIND NAME   # spec.teamRef" + orManifest,
	v1alpha1.ReasonWaitingForRule:   "kubectl -n NS get tesc",
	v1alpha1.ReasonUserNotFound:     editLevels,
	v1alpha1.ReasonSecretNotFound:   "kubectl -n NS get secrets",
	v1alpha1.ReasonSecretKeyMissing: "kubectl -n NS describe secrets",
	v1alpha1.ReasonImagePullFailed:  "kubectl -n NS events --types=Warning",
	v1alpha1.ReasonCrashLooping:     "kubectl -n NS logs -l app.kubernetes.io/instance=NAME --previous",
	v1alpha1.ReasonUnschedulable:    "kubectl describe nodes" + forPlatform,
	v1alpha1.ReasonQuotaExceeded:    "kubectl -n NS describe resourcequotas",
	steward.ReasonNoBackupStore:     "kubectl -n NS get objectstores.barmancloud.cnpg.io",
	tend.ReasonClassNotFound:        "kubectl get appclasses",
	tend.ReasonCapsTooHigh:          "kubectl edit tapp NAME   # spec.resourceCaps" + orManifest,
	tend.ReasonNamespaceTaken:       "kubectl describe namespace tend-app-NAME" + forPlatform,
	tend.ReasonForeignPolicy:        "kubectl -n tend-app-NAME get networkpolicies",
}

// reported returns findings for the problems that the operator reports in the conditions of a resource.
func (s *cluster) reported(r *resource.Resource) []Finding {
	var out []Finding
	var reasons []string
	for _, c := range append([]metav1.Condition{r.Ready()}, r.Conditions...) {
		command, known := commands[c.Reason]
		isHarmless := known && command == ""
		if isGood(r, c) || slices.Contains(reasons, c.Reason) || isHarmless || s.waits(r, c.Reason) {
			continue
		}
		reasons = append(reasons, c.Reason)
		command = cmp.Or(command, serverCommand(r, c.Reason), describe)
		out = append(out, Finding{r.Key(), c.Reason + ": " + c.Message, fill(command, r)})
	}
	if meta.IsStatusConditionTrue(r.Conditions, v1alpha1.ConditionPaused) {
		out = append(out, Finding{r.Key(), "reconciliation is paused, so the operator does not apply changes to this " +
			"resource", fill("kubectl terdut -n NS resume KIND/NAME", r)})
	}
	return out
}

const (
	describe   = "kubectl -n NS describe KIND NAME"
	editLevels = "kubectl -n NS edit tesc NAME   # spec.levels" + orManifest
)

// isGood reports whether a condition is True, and True indicates a healthy state for that condition.
func isGood(r *resource.Resource, c metav1.Condition) bool {
	isBad := c.Type == v1alpha1.ConditionDegraded || (c.Type == v1alpha1.ConditionCannotPage && r.CannotPage() != nil)
	return c.Status == metav1.ConditionTrue && !isBad
}

// serverCommand returns the command to suggest for a condition reason that points to a problem with terdut-server or
// its database. It returns "" for other reasons.
func serverCommand(r *resource.Resource, reason string) string {
	switch {
	case reason == v1alpha1.ReasonUnexpectedAnswer && r.Kind == "TerdutServer":
		return "kubectl terdut -n NS check-server NAME" + forPlatform
	case reason == v1alpha1.ReasonUnexpectedAnswer && r.Kind == "TerdutTeam":
		return "kubectl terdut -n SERVERNS check-server SERVER" + forPlatform
	case reason == v1alpha1.ReasonClusterNotReady && resource.At(r.Object, "spec", "database", "cnpgClusterRef") != nil:
		return "kubectl -n NS get clusters.postgresql.cnpg.io"
	}
	return ""
}

// waits reports whether a condition reason only means that r is waiting for its server or team, and that server or team
// is among the resources that doctor checks. The problem is then reported for the server or team instead of r.
func (s *cluster) waits(r *resource.Resource, reason string) bool {
	if reason != v1alpha1.ReasonWaitingForServer && reason != v1alpha1.ReasonWaitingForTeam {
		return false
	}
	return s.keys.Has(r.Parent())
}

// fill replaces the placeholders in a command, such as NS, KIND and NAME, with the values for the given resource.
func fill(command string, r *resource.Resource) string {
	if r.Namespace == "" {
		command = strings.ReplaceAll(command, "-n NS ", "")
	}
	namespace := cmp.Or(resource.Text(r.Object, "spec", "serverRef", "namespace"), r.Namespace)
	return strings.NewReplacer("SERVERNS", namespace, "SERVER", resource.Text(r.Object, "spec", "serverRef", "name"),
		"KIND", resource.KindOf(r.Kind).Short, "NAME", r.Name, "NS", r.Namespace).Replace(command)
}

// unreported returns findings for problems that the operator does not report in the status, but that matter to the
// people on call.
func (s *cluster) unreported(r *resource.Resource) []Finding {
	var out []Finding
	check := func(isWrong bool, problem, command string) {
		if isWrong {
			out = append(out, Finding{r.Key(), problem, fill(command, r)})
		}
	}
	has := func(k *resource.Kind) bool { return s.childKinds.Has(childKind{r.Key(), k.Kind}) }
	check(r.Awaits(resource.Rotate), "a key rotation was requested, but the operator has not created the new key "+
		"yet. The old key still works", describe)
	switch {
	case r.Is(resource.Server):
		check(signInOf(r) == No, "nobody can sign in, because spec.passwordLogin is false and spec.oidc is not enabled",
			`kubectl -n NS patch tsrv NAME --type=merge -p '{"spec":{"passwordLogin":true}}'`+forPlatform+orManifest)
		check(ntfyOf(r) == No, "this server cannot page anyone because no ntfy server is configured",
			"kubectl -n NS edit tsrv NAME"+forPlatform+": spec.notify.ntfyURL"+orManifest)
	case r.Is(resource.Team) && meta.FindStatusCondition(r.Conditions, v1alpha1.ConditionCannotPage) == nil:
		// This check is only for teams without a CannotPage condition. If the condition exists, the operator already
		// reports whether the team can page, and its report takes the policy on terdut-server into account.
		check(has(resource.Source) && !has(resource.Rule) && !s.isForbidden(resource.Rule.Kind),
			"this team receives alerts but has no TerdutEscalationRule. Nobody is paged unless an escalation policy "+
				"was set manually on terdut-server",
			"kubectl explain tesc.spec")
	case r.Is(resource.Application):
		check(scales(r) && metricsServer(s) == No, "autoscaling does not work because metrics-server is not "+
			"installed in the cluster",
			"kubectl get apiservices v1beta1.metrics.k8s.io --ignore-not-found"+forPlatform)
	}
	return out
}

// scales reports whether an Application configures autoscaling for its workload or for any worker.
func scales(app *resource.Resource) bool {
	workers, _ := resource.At(app.Object, "spec", "workers").([]any)
	return resource.At(app.Object, "spec", "scaling") != nil || slices.ContainsFunc(workers, func(worker any) bool {
		fields, _ := worker.(map[string]any)
		return fields["scaling"] != nil
	})
}

// storage returns a finding for each StorageClass in an operator's site settings that does not exist.
func (s *cluster) storage() []Finding {
	classes, known := s.others["StorageClass"]
	var out []Finding
	check := func(o operators.Operator, name, subject string) {
		isNamed := func(class unstructured.Unstructured) bool { return class.GetName() == name }
		if known && name != "" && !slices.ContainsFunc(classes, isNamed) {
			problem := fmt.Sprintf("%s cannot be provisioned because the operator is configured to use "+
				"StorageClass %s, which does not exist", subject, name)
			out = append(out, Finding{o.Key(), problem, "kubectl get storageclasses" + forPlatform})
		}
	}
	for _, o := range s.operators {
		check(o, o.StorageClass, "new volumes")
		check(o, o.DatabaseStorageClass, "new databases")
	}
	return out
}

// isDefaultClass reports whether a StorageClass is marked as the default, with either the current or the beta
// annotation.
func isDefaultClass(class unstructured.Unstructured) bool {
	annotations := class.GetAnnotations()
	return annotations["storageclass.kubernetes.io/is-default-class"] == "true" ||
		annotations["storageclass.beta.kubernetes.io/is-default-class"] == "true"
}

// databases returns a finding for each CloudNativePG Cluster that cannot start because it specifies no StorageClass and
// there is no default one.
func (s *cluster) databases() []Finding {
	classes, known := s.others["StorageClass"]
	lacksClass := known && !slices.ContainsFunc(classes, isDefaultClass)
	var out []Finding
	for i := range s.others["Cluster"] {
		o := &s.others["Cluster"][i]
		name := resource.Key("Cluster", o.GetNamespace(), o.GetName())
		database := &cnpg.Cluster{}
		// The API server has already validated the types of the fields.
		_ = decode.Readable(o.Object, database)
		if lacksClass && database.Spec.Storage.StorageClass == "" && !cnpg.HasStarted(database) {
			const problem = "this database is waiting for a volume, because the cluster has no default StorageClass " +
				"and the operator's site settings do not specify one"
			out = append(out, Finding{name, problem, "kubectl get storageclasses" + forPlatform})
		}
	}
	return out
}
