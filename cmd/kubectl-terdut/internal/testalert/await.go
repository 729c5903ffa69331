package testalert

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
)

const pollInterval = 2 * time.Second

// Await waits until terdut-server has notified someone of the test alert, and returns a sentence that reports who was
// notified. The begin argument is the time that [Request] returned.
func Await(
	ctx context.Context, c client.Reader, app *steward.Application, begin time.Time, timeout time.Duration, out *terminal.Output,
) (string, error) {
	var seen *v1alpha1.TestAlertStatus
	pending, err := status.Await(ctx, out, pollInterval, timeout, func(ctx context.Context) (string, error) {
		current := &steward.Application{}
		if err := c.Get(ctx, client.ObjectKeyFromObject(app), current); err != nil {
			return "", err
		}
		if current.Annotations[steward.AnnotationTestAlert] != begin.Format(time.RFC3339) {
			return "", status.PermanentErrorf("the test alert ended because its request was replaced or removed")
		}
		source := &v1alpha1.TerdutAlertSource{}
		if err := c.Get(ctx, client.ObjectKeyFromObject(app), source); client.IgnoreNotFound(err) != nil {
			return "", err
		}
		if reported := source.Status.TestAlert; reported != nil && reported.Requested.Time.Equal(begin) {
			seen = reported
		}
		return awaited(current, seen), nil
	})
	switch {
	case err != nil:
		return "", err
	case pending == "":
		return outcome(seen)
	case ctx.Err() != nil:
		return "", fmt.Errorf("stopped %s. The test alert is still active, and will resolve automatically later",
			stage(seen))
	// The wait did not end at a normal stage: either the API server was unreachable, or a problem with the Application
	// blocks the alert.
	case pending != stage(seen):
		return "", fmt.Errorf("could not determine whether the alert arrived: %s", pending)
	}
	return "", fmt.Errorf("after %s, %s", timeout, timeoutAdvice(app, seen))
}

// awaited describes what the test alert is waiting for: a problem with the Application if there is one, and otherwise
// the current stage of delivery. It returns "" once terdut-server has attempted a notification.
func awaited(app *steward.Application, seen *v1alpha1.TestAlertStatus) string {
	if seen != nil && len(seen.Notified)+len(seen.NotifyFailed) > 0 {
		return ""
	}
	if err := Check(app); err != nil {
		return err.Error()
	}
	return stage(seen)
}

// stage returns a progress message that identifies the component that has to handle the test alert next.
func stage(seen *v1alpha1.TestAlertStatus) string {
	switch {
	case seen == nil:
		return "waiting for the operator"
	case seen.Error != "":
		return "waiting for terdut-server: " + seen.Error
	case seen.IncidentID == 0:
		return "waiting for Prometheus and Alertmanager, which take up to 3 minutes"
	}
	return fmt.Sprintf("waiting for terdut-server to send a notification for incident %d", seen.IncidentID)
}

// timeoutAdvice returns the message for a test alert that timed out. It explains how far the alert got and what the
// user should check.
func timeoutAdvice(app *steward.Application, seen *v1alpha1.TestAlertStatus) string {
	switch {
	case seen == nil:
		return fmt.Sprintf("the operator has not reported on the test alert. Run kubectl terdut doctor -n %s. The "+
			"operator and its CRDs must be at least as new as this plugin, and the TerdutAlertSource must not be paused",
			app.Namespace)
	case seen.Error != "":
		return "it is not known whether the alert arrived, so check your pager. The operator cannot read the incident: " + seen.Error
	case seen.IncidentID == 0:
		return fmt.Sprintf("the operator has not found an incident on terdut-server. If no page arrived either, see "+
			"%[4]s,\nand ask the platform team to check whether\n"+
			"  Prometheus shows the alert %[1]s, and selects PrometheusRule %[2]s/%[3]s\n"+
			"  Alertmanager shows the alert as neither silenced nor inhibited, and selects AlertmanagerConfig %[2]s/%[3]s\n"+
			"  the Alertmanager log shows errors when connecting to terdut-server",
			v1alpha1.TestAlertName(app.Name, seen.Requested.Time), app.Namespace, app.Name, resource.Application.Command("status", app))
	}
	return fmt.Sprintf("terdut-server opened incident %d but has not notified anyone. Check that someone is on call "+
		"and that the TerdutServer sets spec.notify.ntfyURL. To check the escalation levels, run "+
		"kubectl -n %s get terdutescalationrules -o yaml",
		seen.IncidentID, app.Namespace)
}

// outcome describes the notifications that terdut-server sent for the test alert. It returns an error if a notification
// failed and no other attempt to notify the same user succeeded.
func outcome(seen *v1alpha1.TestAlertStatus) (string, error) {
	text := fmt.Sprintf("terdut-server opened incident %d", seen.IncidentID)
	if len(seen.Notified) > 0 {
		text += " and notified " + names(seen.Notified)
	}
	failed := slices.DeleteFunc(slices.Clone(seen.NotifyFailed), func(user string) bool { return slices.Contains(seen.Notified, user) })
	if len(failed) > 0 {
		return "", fmt.Errorf("%s, but could not notify %s. Check the user's ntfy topic and spec.notify of the "+
			"TerdutServer. The incident's timeline shows the cause", text, names(failed))
	}
	return text, nil
}

func names(users []string) string {
	var out []string
	for _, user := range users {
		out = append(out, cmp.Or(user, "a topic without a user"))
	}
	return strings.Join(out, ", ")
}
