package monitoring

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/alerts"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// selectedKinds are the kinds of objects that Prometheus and Alertmanager discover through the monitoring labels in the
// site settings.
var selectedKinds = []*kinds.Kind{kinds.PrometheusRule, kinds.ServiceMonitor, kinds.PodMonitor, kinds.Probe, kinds.AlertmanagerConfig}

// Facts contains the cluster state that only package monitoring reads.
type Facts struct {
	// TeamRules are the existing Prometheus rules for the team's custom alerts. They are read only while one of the
	// alerts in the spec is invalid, so that this alert can keep its previous rule.
	TeamRules []alerts.Rule
}

// Read reads the cluster state that this package needs into facts. It also adds the TerdutAlertSource to the snapshot.
// If the site settings have no monitoring labels, it fills them in from the existing objects.
func Read(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	if err := keepLabels(ctx, reader, app, snap); err != nil {
		return err
	}
	if err := readTeamRules(ctx, reader, app, snap, facts); err != nil {
		return err
	}
	return reader.LoadChild(ctx, app, snap, kinds.AlertSource.Named(app.Name), hasTeam(app))
}

// readTeamRules reads the existing rules for the team's custom alerts, so that an invalid alert can keep its previous
// rule. It reads them only if an alert is invalid. The read costs an API request, because only the metadata of
// PrometheusRules is cached.
func readTeamRules(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	hasMistake := func(alert v1alpha1.Alert) bool {
		_, err := checkAlert(alert, app.Namespace)
		return err != nil
	}
	if !slices.ContainsFunc(app.Spec.Observability.GetAlerts(), hasMistake) || !getsTeamRules(app, snap) {
		return nil
	}
	ref := teamRulesRef(app)
	if installed, err := reader.Watches.Ensure(ctx, ref.Kind); !installed {
		return err
	}
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(ref.Kind.GroupVersionKind)
	switch err := reader.API.Get(ctx, live.Key(app, ref.Name), object); {
	case apierrors.IsNotFound(err), apply.NotServed(err):
		return nil
	case err != nil:
		return fmt.Errorf("read %s: %w", ref, err)
	}
	var existing *kinds.Object[alerts.File, struct{}]
	// Ignore a PrometheusRule that cannot be decoded after a manual edit, such as one with a number as expr. Returning
	// an error would block the Application's releases.
	if isUsable := live.IsChild(app, object) && live.Decode(object, &existing) == nil; isUsable {
		for _, group := range existing.Spec.Groups {
			facts.TeamRules = append(facts.TeamRules, group.Rules...)
		}
	}
	return nil
}

// keepLabels copies the monitoring labels from the existing rules and monitors into the snapshot if the site settings
// have none. Prometheus selects these objects by their labels, so removing the labels would disable every alert of the
// Application.
func keepLabels(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	if len(snap.Site.MonitoringLabels) > 0 || reader.SiteUnknown {
		return nil
	}
	kept := map[string]string{}
	for ref, object := range snap.Children {
		if slices.Contains(selectedKinds, ref.Kind) {
			addSiteLabels(kept, app, object)
		}
	}
	// Read some objects directly, because snap.Children does not cover every case. The monitoring objects of a retained
	// database are not children, and no children are read while the Application is being deleted.
	for _, ref := range append(RetainedRefs(app), kinds.PrometheusRule.Named(app.Name)) {
		if !reader.Watches.Has(ref.Kind) {
			continue
		}
		object, err := reader.Get(ctx, app, ref, reader.Cached)
		if err != nil {
			return err
		}
		if object != nil {
			addSiteLabels(kept, app, object)
		}
	}
	snap.Site.MonitoringLabels = kept
	return nil
}

// addSiteLabels copies an object's monitoring labels into the kept map. These are the labels that the operator has
// applied to the object, other than the standard labels of all children.
func addSiteLabels(kept map[string]string, app *v1alpha1.Application, object client.Object) {
	common := child.Labels(app)
	for key, value := range object.GetLabels() {
		if _, isCommon := common[key]; !isCommon && apply.Owns(object, "metadata", "labels", key) {
			// If the objects have different values for a label, take the greatest, so that the result does not depend
			// on the order of the objects.
			kept[key] = max(kept[key], value)
		}
	}
}
