package server

import (
	"cmp"
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/secrets"
)

// maxWebhooks is the maximum number of webhooks that checkWebhooks tests in one reconcile.
const maxWebhooks = 3

// checkWebhooks tests whether a server that does not accept the operator's API key still accepts alerts. If it rejects
// alerts too, checkWebhooks returns an error for the Available condition.
//
// A revoked API key does not affect paging. A database that was emptied or restored does, because the webhook keys are
// lost as well. Calling a webhook is the only way to tell the two cases apart.
func (r *Reconciler) checkWebhooks(ctx context.Context, server *v1alpha1.TerdutServer) error {
	sources, err := r.sourcesByAge(ctx, server)
	if err != nil {
		return err
	}
	tried := 0
	// Test the newest webhooks first, because their keys are the most likely to be missing after a database restore.
	for _, source := range slices.Backward(sources) {
		name := types.NamespacedName{Namespace: source.Namespace, Name: source.Status.WebhookURLSecretRef.Name}
		secret, readErr := secrets.Read(ctx, name, r.Client)
		if readErr != nil {
			return readErr
		}
		if recorded := record.Of(source); !secrets.KeyOwnerOf(secret).Is(recorded.ID, record.Time(recorded.CreatedAt)) {
			continue
		}
		if r.Servers.TryWebhook(ctx, server, string(secret.Data[v1alpha1.InternalURLKey]), secrets.Key(secret)) == terdut.WebhookRejected {
			return status.Stalled(v1alpha1.ConditionAvailable, v1alpha1.ReasonAlertsRefused,
				"the server rejects alerts, probably because its database was emptied or restored. The operator will "+
					"create new webhooks once it has a working API key. Check the Bootstrapped condition")
		}
		if tried++; tried == maxWebhooks {
			break
		}
	}
	return nil
}

// sourcesByAge returns the TerdutAlertSources whose integration should exist on the server, sorted from the oldest
// integration to the newest.
func (r *Reconciler) sourcesByAge(ctx context.Context, server *v1alpha1.TerdutServer) ([]*v1alpha1.TerdutAlertSource, error) {
	teams, err := r.attachedTeams(ctx, server, false)
	if err != nil {
		return nil, err
	}
	var all []*v1alpha1.TerdutAlertSource
	for _, team := range teams {
		sources, listErr := r.sourcesOf(ctx, server, team)
		if listErr != nil {
			return nil, listErr
		}
		all = append(all, sources...)
	}
	slices.SortFunc(all, func(a, b *v1alpha1.TerdutAlertSource) int {
		x, y := record.Of(a), record.Of(b)
		return cmp.Or(record.Time(x.CreatedAt).Compare(record.Time(y.CreatedAt)), cmp.Compare(x.ID, y.ID))
	})
	return all, nil
}

// sourcesOf returns the TerdutAlertSources of a team that have published their webhook URL in a Secret. It returns nil
// if the TerdutTeam is being deleted, or if the server does not admit the team's namespace.
func (r *Reconciler) sourcesOf(
	ctx context.Context, server *v1alpha1.TerdutServer, team *v1alpha1.TerdutTeam,
) ([]*v1alpha1.TerdutAlertSource, error) {
	admitted, err := r.Access.Admits(ctx, server, team.Namespace, false)
	if !admitted || team.DeletionTimestamp != nil {
		return nil, err
	}
	sources, err := record.List(ctx, r.Client, &v1alpha1.TerdutAlertSource{}, record.InTeam(client.ObjectKeyFromObject(team)))
	return slices.DeleteFunc(sources, func(source *v1alpha1.TerdutAlertSource) bool {
		return source.DeletionTimestamp != nil || source.Status.WebhookURLSecretRef == nil || record.PlaceOf(source) != record.PlaceOf(team)
	}), err
}
