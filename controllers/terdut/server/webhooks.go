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

// maxWebhooks is the number of webhooks that one reconcile tries.
const maxWebhooks = 3

// checkWebhooks returns an error in the condition Available if a server that accepts no key of the operator refuses alerts too.
// A revoked key stops no page, but a database that was emptied or restored does, and only a webhook shows the difference.
func (r *Reconciler) checkWebhooks(ctx context.Context, server *v1alpha1.TerdutServer) error {
	sources, err := r.sourcesByAge(ctx, server)
	if err != nil {
		return err
	}
	tried := 0
	for _, source := range slices.Backward(sources) { // a restore loses the newest keys first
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
				"the server refuses alerts, probably because its database was emptied or restored. "+
					"The operator creates new webhooks once it has a key: see the condition Bootstrapped")
		}
		if tried++; tried == maxWebhooks {
			break
		}
	}
	return nil
}

// sourcesByAge returns the alert sources whose integration should be on the server, with the oldest integration first.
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

// sourcesOf returns the sources that have published a webhook of a team. A team that is not admitted has none, and nor has a team
// that is being deleted.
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
