package testalert

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/alerts"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

// AwaitRule waits until the operator has added the test alert to the Application's PrometheusRule.
func AwaitRule(
	ctx context.Context, c client.Reader, app *steward.Application, begin time.Time, timeout time.Duration, out *terminal.Output,
) error {
	// There is no point in waiting longer than the test alert lasts, because a rule that is added later would never
	// fire.
	timeout = min(timeout, alerts.TestDuration)
	pending, err := status.Await(ctx, out, pollInterval, timeout, func(ctx context.Context) (string, error) {
		if found, err := hasAlert(ctx, c, app, v1alpha1.TestAlertName(app.Name, begin)); found || err != nil {
			return "", err
		}
		return "waiting for the operator", nil
	})
	switch {
	case pending != "" && ctx.Err() != nil:
		return errors.New("stopped waiting for the operator. The test alert is still active, and will resolve " +
			"automatically later")
	case pending != "":
		return fmt.Errorf("after %s, the operator has not created the alert rule (%s). See %s",
			timeout, pending, resource.Application.Command("status", app))
	case err != nil:
		return fmt.Errorf("the test alert was requested, but its PrometheusRule could not be read: %w", err)
	}
	return nil
}

func hasAlert(ctx context.Context, c client.Reader, app *steward.Application, name string) (bool, error) {
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(kinds.PrometheusRule.GroupVersionKind)
	if err := c.Get(ctx, client.ObjectKeyFromObject(app), object); err != nil {
		return false, client.IgnoreNotFound(err)
	}
	var rules struct {
		Spec alerts.File `json:"spec"`
	}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, &rules); err != nil {
		return false, err
	}
	return slices.ContainsFunc(rules.Spec.Groups, func(group alerts.Group) bool {
		return slices.ContainsFunc(group.Rules, func(rule alerts.Rule) bool { return rule.Alert == name })
	}), nil
}
