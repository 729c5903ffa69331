package team

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/secrets"
)

// When a deleted TerdutTeam leaves its team on the server, a Secret records which namespace may adopt the team again.
// That Secret is in the server's namespace, so that tenants cannot forge it. It has no owner, because a prune may remove
// the TerdutServer too.

// These are the annotations of that Secret, in addition to the team's ID and creation time.
const (
	keptForAnnotation  = v1alpha1.Domain + "/kept-for-namespace"
	keptNameAnnotation = v1alpha1.Domain + "/kept-team-name"
)

func (k *kind) keptName(id int64) types.NamespacedName {
	return types.NamespacedName{Namespace: k.at.Object.Namespace, Name: v1alpha1.KeptTeamSecretName(k.at.Object.Name, id)}
}

// recordKept lets the namespace of a deleted TerdutTeam regain the team that stays on the server. The server's own
// namespace needs no record, because it may adopt any team.
func (k *kind) recordKept(ctx context.Context) error {
	recorded := record.Of(k.team)
	if recorded == nil || !k.Desired().Keep || k.team.Namespace == k.at.Object.Namespace {
		return nil
	}
	name := k.keptName(recorded.ID)
	live, err := secrets.Read(ctx, name, k.w.Live)
	if err != nil {
		return err
	}
	identity := secrets.KeyOwner{ID: recorded.ID, CreatedAt: record.Time(recorded.CreatedAt)}
	kept := secrets.New(name).
		WithAnnotations(identity.Annotations()).
		WithAnnotations(map[string]string{keptForAnnotation: k.team.Namespace, keptNameAnnotation: recorded.Name})
	_, err = apply.Secret(ctx, k.w.Client, live, kept)
	if apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) {
		return nil
	}
	return err
}

// regains reports whether a deleted TerdutTeam of the same namespace left the given team on the server. If a creation
// time is unknown, the name must match too, because a restored server reuses IDs.
func (k *kind) regains(ctx context.Context, o remote.Object) (bool, error) {
	kept, err := secrets.Read(ctx, k.keptName(o.ID), k.w.Live)
	if kept == nil || kept.Annotations[keptForAnnotation] != k.team.Namespace {
		return false, err
	}
	identity := secrets.ObjectOf(kept)
	hasTimes := !identity.CreatedAt.IsZero() && !o.CreatedAt.IsZero()
	return identity.Is(o.ID, o.CreatedAt) && (hasTimes || kept.Annotations[keptNameAnnotation] == o.Name), nil
}

// forgetKept deletes the record of a kept team that this TerdutTeam has adopted.
func (k *kind) forgetKept(ctx context.Context) error {
	recorded := record.Of(k.team)
	kept, err := secrets.Read(ctx, k.keptName(recorded.ID), k.w.Client)
	if kept == nil || kept.Annotations[keptForAnnotation] == "" {
		return err
	}
	// The record may belong to a team with the same ID in the server's earlier database.
	if !secrets.ObjectOf(kept).Is(recorded.ID, record.Time(recorded.CreatedAt)) {
		return nil
	}
	// Another operator instance may have written the record, because this TerdutTeam has just been deleted.
	if err = k.w.CheckFresh(ctx); err != nil {
		return err
	}
	return apply.Delete(ctx, k.w.Client, kept)
}
