// This file serves format 0.1: what it has stored, and its field spec.takeOver.

//nolint:staticcheck // it reads what is deprecated
package server

import (
	"context"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// removeConditionsOfFormat01 removes the conditions that nothing would update.
func removeConditionsOfFormat01(server *v1alpha1.TerdutServer) {
	for _, condition := range []string{
		v1alpha1.ConditionCredentialsExposed, v1alpha1.ConditionMirrorsIncomplete, v1alpha1.ConditionNamespaceNotWatched,
		v1alpha1.ConditionAdoptionRequested, v1alpha1.ConditionDuplicateClaim, v1alpha1.ConditionCeded, v1alpha1.ConditionContested,
	} {
		meta.RemoveStatusCondition(&server.Status.Conditions, condition)
	}
}

// withoutDriftOfFormat01 reports the first apply after 0.1 as an update. That version had the
// hashes of the children in the status, so that theirs look as if somebody had removed them.
func withoutDriftOfFormat01(server *v1alpha1.TerdutServer, change *apply.Change) *apply.Change {
	if len(server.Status.Children) > 0 && change.Action == apply.Corrected {
		change.Action, change.Drift = apply.Updated, nil
	}
	return change
}

func forgetChildrenOfFormat01(server *v1alpha1.TerdutServer) { server.Status.Children = nil }

func takesOverFromHelm(server *v1alpha1.TerdutServer) bool {
	return server.Spec.TakeOver == v1alpha1.TakeOverHelm
}

// takeOver applies a child if it belongs to a Helm release, and reports whether it did.
func takeOver(
	ctx context.Context, w *status.Writer, batch *apply.Batch, child runtime.ApplyConfiguration, seen client.Object,
) (taken bool, err error) {
	what, err := batch.TakeOver(ctx, child, seen)
	if what != "" {
		w.Event(v1alpha1.EventTakenOver, "took over %s: do not uninstall that release, delete its storage Secrets", what)
	}
	return what != "", err
}

// mayApply reports whether an object is a child of the server, or is taken over.
func mayApply(server *v1alpha1.TerdutServer, o client.Object) bool {
	return apply.Controls(server, o) || takesOverFromHelm(server) && apply.HelmRelease(o) != ""
}
