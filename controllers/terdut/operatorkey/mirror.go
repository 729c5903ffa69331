package operatorkey

import (
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/secrets"
)

// maxMirrorNamespaces is the maximum length of status.credentials.mirrorNamespaces.
const maxMirrorNamespaces = 50

// Mirror copies the operator's API key into a Secret in each namespace that the "wanted" callback returns, and deletes
// the copies in all other namespaces. After the copies have been updated to the current key, it revokes the old keys
// whose grace period has ended. Finally, it reports the keys and the copies in the status.
//
// Mirror first invokes the callback with live=false, which allows cached reads. Before it changes a copy or revokes a
// key, it invokes the callback again with live=true.
func (k *Keeper) Mirror(
	ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, wanted func(live bool) ([]string, error),
) error {
	ring, err := k.read(ctx, w, server)
	if err != nil {
		return err
	}
	copies, err := copiesOf(ctx, k.Client, server)
	if err != nil {
		return err
	}
	namespaces, err := wanted(false)
	if err != nil {
		return err
	}
	outdated := func(namespace string) bool {
		return copies[namespace] == nil || !apply.SecretSettled(copies[namespace], renderMirror(server, ring, namespace))
	}
	if w.Deleting() || ring.hasDueKey(k.Now()) || len(copies) != len(namespaces) || slices.ContainsFunc(namespaces, outdated) {
		if namespaces, err = wanted(true); err != nil {
			return err
		}
		if copies, err = k.syncMirrors(ctx, w, server, ring, namespaces); err != nil {
			return err
		}
	}
	report(w, server, ring, slices.Sorted(maps.Keys(copies)))
	return nil
}

// report writes the state of the operator's keys and their copies to status.credentials. It also schedules a reconcile
// for the time at which the next old key must be revoked.
func report(w *status.Writer, server *v1alpha1.TerdutServer, ring *keyring, mirrors []string) {
	before := ptr.Deref(server.Status.Credentials, v1alpha1.ServerCredentialsStatus{})
	server.Status.Credentials = &v1alpha1.ServerCredentialsStatus{
		Mode:             before.Mode,
		Rotated:          ring.rotated,
		Mirrors:          int32(len(mirrors)),
		MirrorNamespaces: mirrors[:min(len(mirrors), maxMirrorNamespaces)],
	}
	for _, old := range ring.retiring {
		server.Status.Credentials.Retiring = &old
		w.RequeueAfter(old.RevokeAfter.Sub(w.Now()))
	}
}

// syncMirrors writes and deletes the copies of the operator's key, and revokes the old keys that are due. It reads
// directly from the API server instead of the cache. It returns the remaining copies, indexed by namespace.
func (k *Keeper) syncMirrors(
	ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, ring *keyring, namespaces []string,
) (map[string]*corev1.Secret, error) {
	copies, err := copiesOf(ctx, k.Live, server)
	if err == nil {
		err = k.refresh(ctx, server, ring)
	}
	if err != nil {
		return nil, err
	}
	isWanted := func(one *corev1.Secret) bool { return slices.Contains(namespaces, one.Namespace) }
	surplus := slices.DeleteFunc(slices.Collect(maps.Values(copies)), isWanted)
	if err = k.withdraw(ctx, w, server, ring, surplus); err != nil {
		return nil, err
	}
	left := map[string]*corev1.Secret{}
	for _, namespace := range namespaces {
		if left[namespace], err = k.mirror(ctx, w, copies[namespace], renderMirror(server, ring, namespace)); err != nil {
			return nil, err
		}
	}
	maps.DeleteFunc(left, func(_ string, one *corev1.Secret) bool { return one == nil })
	if err = k.revokeRetired(ctx, w, server, ring); err != nil {
		return nil, err
	}
	for _, one := range surplus {
		if err = apply.Delete(ctx, k.Client, one); err != nil {
			return nil, err
		}
	}
	return left, nil
}

// withdraw handles namespaces that are about to lose their copy of the operator's key. It schedules every key that
// those namespaces may have read for immediate revocation. If one of their copies contains the current key, withdraw
// rotates that key first, or records a Warning Event if the server cannot issue a new key. It does nothing if the
// Secret with the operator's key is read-only.
func (k *Keeper) withdraw(
	ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, ring *keyring, surplus []*corev1.Secret,
) error {
	if len(surplus) == 0 || ring.key == "" || ring.readOnly() {
		return nil
	}
	exposed := ring.key
	if ring.earlier.key != "" {
		ring.exposeEarlier(k.Now())
		if err := k.write(ctx, server, ring); err != nil {
			return err
		}
	}
	if !slices.ContainsFunc(surplus, func(one *corev1.Secret) bool { return secrets.Key(one) == exposed }) {
		ring.endGrace(k.Now())
		return k.write(ctx, server, ring)
	}
	if err := k.renew(ctx, w, server, ring, 0, exposedReason); err != nil {
		return err
	}
	if ring.key == exposed {
		w.Warning(v1alpha1.ReasonSharedIdentity,
			"the operator is removing the copy of its API key from a namespace. Users of that namespace may have "+
				"read the key, so the key should be replaced. However, the server cannot issue a new key, and the "+
				"old key stays valid. Put a new administrator key into the Secret that adminKeySecretRef refers to, "+
				"and then revoke the old key on the server")
	}
	return nil
}

// copiesOf returns the Secrets that contain a copy of the operator's key for a server, indexed by namespace.
func copiesOf(ctx context.Context, from client.Reader, server *v1alpha1.TerdutServer) (map[string]*corev1.Secret, error) {
	copies := &corev1.SecretList{}
	if err := from.List(ctx, copies, client.MatchingLabels{v1alpha1.LabelCredentials: v1alpha1.CredentialsMirror}); err != nil {
		return nil, fmt.Errorf("list the copies of the operator's key: %w", err)
	}
	mine := map[string]*corev1.Secret{}
	for i := range copies.Items {
		if one := &copies.Items[i]; one.Annotations[v1alpha1.AnnotationMirrorOf] == client.ObjectKeyFromObject(server).String() &&
			one.Name == v1alpha1.MirrorSecretName(server.Name, server.Namespace) {
			mine[one.Namespace] = one
		}
	}
	return mine, nil
}

func renderMirror(server *v1alpha1.TerdutServer, ring *keyring, namespace string) *corev1ac.SecretApplyConfiguration {
	return secrets.New(types.NamespacedName{Namespace: namespace, Name: v1alpha1.MirrorSecretName(server.Name, server.Namespace)}).
		WithLabels(map[string]string{v1alpha1.LabelCredentials: v1alpha1.CredentialsMirror}).
		WithAnnotations(map[string]string{v1alpha1.AnnotationMirrorOf: client.ObjectKeyFromObject(server).String()}).
		WithData(secrets.APIKeyData(server, ring.key))
}

// mirror writes the copy of the operator's key to one namespace. It returns the Secret, or nil if the copy could not be
// written.
//
// A failure that a tenant can cause, such as a name conflict or an immutable Secret, is only reported as an Event.
// Otherwise a tenant could block the reconcile of the TerdutServer, and keep the operator from revoking its old keys.
func (k *Keeper) mirror(
	ctx context.Context, w *status.Writer, live *corev1.Secret, want *corev1ac.SecretApplyConfiguration,
) (*corev1.Secret, error) {
	applied, err := apply.Secret(ctx, k.Client, live, want)
	if status.IsNamespaceTerminating(err) {
		return applied, nil
	}
	switch {
	case live != nil && !ptr.Deref(live.Immutable, false):
		return applied, err
	case apierrors.IsConflict(err):
		w.Warning(v1alpha1.ReasonApplyFailed,
			"cannot copy the operator's API key to namespace %q because a different Secret named %q already exists there",
			*want.Namespace, *want.Name)
	case err != nil:
		w.Warning(v1alpha1.ReasonApplyFailed,
			"cannot copy the operator's API key to namespace %q: %s", *want.Namespace, status.Shorten(err.Error()))
	case live == nil:
		w.Warning(v1alpha1.EventCredentialsMirrored,
			"copied the operator's API key to namespace %q. Anyone who can read Secret %q there has administrator "+
				"access to the whole server",
			*want.Namespace, *want.Name)
	}
	return applied, nil
}
