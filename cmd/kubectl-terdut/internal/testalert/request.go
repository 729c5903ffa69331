// Package testalert triggers a test alert for an Application and tracks it until someone is notified.
//
// The alert is requested with an annotation on the Application, because users may lack permission to write
// PrometheusRules. The operator adds the alerting rule, looks up the resulting incident on terdut-server, and reports
// it in the status of the TerdutAlertSource. If the Application does not reference a TerdutTeam, the alert can only be
// tracked until the rule exists.
package testalert

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/doctor"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

// Check returns an error if the Application's metadata, spec or status shows that an alert would not page anyone.
func Check(app *steward.Application) error {
	onCall := meta.FindStatusCondition(app.Status.Conditions, steward.ConditionOnCallReady)
	switch {
	case app.DeletionTimestamp != nil:
		return fmt.Errorf("%s is being deleted, together with its alerts", app.Name)
	case app.Spec.OnCall == nil:
		return fmt.Errorf("%s does not page anyone because spec.onCall is not set. Add onCall: {} to use the "+
			"cluster's Alertmanager routing, or onCall: {teamRef: {name: TEAM}} to page a TerdutTeam", app.Name)
	case v1alpha1.IsOn(app, steward.Domain+"/paused"):
		return fmt.Errorf("%s is paused, so the operator would not add the test alert. To resume it, run "+
			"kubectl terdut resume -n %s %[1]s", app.Name, app.Namespace)
	case onCall == nil:
		return fmt.Errorf("the operator has not processed spec.onCall of %s yet. See %s",
			app.Name, resource.Application.Command("status", app))
	// With these reasons, the page may be delivered even though the condition is not True.
	case onCall.Reason == v1alpha1.ReasonOperatorKeyRejected, onCall.Reason == v1alpha1.ReasonNobodyToPage:
		return nil
	case onCall.Status != metav1.ConditionTrue:
		return fmt.Errorf("the alerts of %s cannot reach anyone (%s): %s", app.Name, onCall.Reason, onCall.Message)
	}
	return nil
}

// CheckPath checks the delivery path of an alert. It returns an error if the team appears to have nobody to page, or if
// the checks of `kubectl terdut doctor` find that Prometheus or Alertmanager would not forward the alert. Objects that
// the user has no permission to read do not cause an error, because the test alert itself reveals whether they work.
func CheckPath(ctx context.Context, c client.Client, app *steward.Application) error {
	onCall := meta.FindStatusCondition(app.Status.Conditions, steward.ConditionOnCallReady)
	if onCall != nil && onCall.Reason == v1alpha1.ReasonNobodyToPage {
		return fmt.Errorf("an alert of %s may not reach anyone (%s): %s\nFix this problem, or use --force to send "+
			"the alert anyway",
			app.Name, onCall.Reason, onCall.Message)
	}
	report, err := doctor.Examine(ctx, c, app.Namespace, "")
	if err != nil {
		return fmt.Errorf("check the alert's delivery path (use --force to skip this check): %w", err)
	}
	path := []string{
		"Prometheus", "Alertmanager",
		resource.Key("PrometheusRule", app.Namespace, app.Name), resource.Key("AlertmanagerConfig", app.Namespace, app.Name),
	}
	var lines []string
	for _, f := range slices.Concat(report.Findings, report.Advice) {
		if slices.Contains(path, f.Resource) {
			lines = append(lines, fmt.Sprintf("  %s: %s\n    %s", f.Resource, f.Problem, f.Command))
		}
	}
	if len(lines) > 0 {
		return fmt.Errorf("an alert of %s would not be delivered:\n%s\nAsk the platform team for help, or use "+
			"--force to send the alert anyway",
			app.Name, strings.Join(lines, "\n"))
	}
	return nil
}

// Request annotates the Application to trigger a test alert, and returns the time at which the alert begins. That time
// comes from the API server's clock. If it came from a local clock that runs behind, the alert could expire before it
// fires.
func Request(ctx context.Context, c client.Client, app *steward.Application, manager string) (time.Time, error) {
	annotate := func(value string, options ...client.PatchOption) (*steward.Application, error) {
		changed := app.DeepCopy()
		metav1.SetMetaDataAnnotation(&changed.ObjectMeta, steward.AnnotationTestAlert, value)
		err := c.Patch(ctx, changed, client.MergeFrom(app), append(options, client.FieldOwner(manager))...)
		return changed, err
	}
	// Use a dry-run patch to read the API server's clock. The API server records the time of each change in
	// managedFields, even for a dry run.
	tried, err := annotate("dry run at "+time.Now().Format(time.RFC3339Nano), client.DryRunAll)
	if err != nil {
		return time.Time{}, err
	}
	i := slices.IndexFunc(tried.ManagedFields, func(e metav1.ManagedFieldsEntry) bool {
		return e.Manager == manager && e.Operation == metav1.ManagedFieldsOperationUpdate && e.Subresource == "" && e.Time != nil
	})
	// Fall back to the local clock. The API server does not add managedFields entries to an object whose managedFields
	// were cleared.
	begin := time.Now().UTC().Truncate(time.Second)
	if i >= 0 {
		begin = tried.ManagedFields[i].Time.UTC()
	}
	_, err = annotate(begin.Format(time.RFC3339))
	return begin, err
}
