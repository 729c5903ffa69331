package operatorkey

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/secrets"
)

const (
	// Keys of the Secret with the operator's key.
	previousKey = "previous-key"
	answerKey   = "bootstrap-answer"

	// Its annotations.
	sourceAnnotation   = v1alpha1.Domain + "/key-source"
	keyIDAnnotation    = v1alpha1.Domain + "/key-id"
	ownerAnnotation    = v1alpha1.Domain + "/key-owner-id"
	accountAnnotation  = v1alpha1.Domain + "/service-account-id"
	issuedAnnotation   = v1alpha1.Domain + "/key-issued-at"
	rotatedAnnotation  = v1alpha1.Domain + "/rotated"
	retiringAnnotation = v1alpha1.Domain + "/retiring-keys"
	attemptAnnotation  = v1alpha1.Domain + "/bootstrap-attempt"
	problemAnnotation  = v1alpha1.Domain + "/bootstrap-problem"
	// bootstrappedAnnotation is written with the key of a bootstrap, so that no crash can come between the two.
	bootstrappedAnnotation = v1alpha1.Domain + "/bootstrapped-at"

	attemptRefused = "refused"

	// Sources of a key. The key of a bootstrap has no known ID, and is replaced at once.
	sourceBootstrap = "Bootstrap"
	sourceMinted    = "Minted"
	sourceProvided  = "Provided"
)

// apiKey is a key of the operator.
type apiKey struct {
	key, source string
	// id of the key, and of the user or the service account that it belongs to; 0 if not known.
	id, owner, account int64
}

// retire returns what is needed to revoke the key later.
func (k *apiKey) retire(at time.Time) v1alpha1.RetiringKey {
	return v1alpha1.RetiringKey{
		KeyID:          k.id,
		UserID:         cmp.Or(k.account, k.owner),
		ServiceAccount: k.account != 0,
		RevokeAfter:    metav1.NewTime(at.Truncate(time.Second)),
	}
}

// keyring is the content of the Secret with the operator's key.
type keyring struct {
	name types.NamespacedName
	// live is the Secret that it was read from, or nil.
	live *corev1.Secret

	apiKey
	// issuer is the host that the keys may be sent to, and issued is when the key was created.
	issuer, issued string
	// rotated is the last value of the annotation rotate that was handled.
	rotated string
	// previous is the key before the last rotation: a server that is restored from a backup
	// may know only that one.
	previous string
	// retiring are the keys that were replaced and are not revoked yet.
	retiring []v1alpha1.RetiringKey
	// attempt is the time of the first bootstrap call, or attemptRefused.
	attempt string
	// bootstrapped is the time of the operator's last successful bootstrap. Releases before 0.7 did not record it.
	bootstrapped string
	// answer is a successful bootstrap that could not be read, and problem says why.
	answer, problem string
}

func keyringName(server *v1alpha1.TerdutServer) types.NamespacedName {
	return types.NamespacedName{Namespace: server.Namespace, Name: v1alpha1.CredentialsSecretName(server.Name)}
}

// parseKeyring returns the content of a Secret, which may be nil.
func parseKeyring(server *v1alpha1.TerdutServer, secret *corev1.Secret) *keyring {
	if secret == nil {
		return &keyring{name: keyringName(server)}
	}
	a := secret.Annotations
	ring := &keyring{
		name: keyringName(server),
		live: secret,
		apiKey: apiKey{
			key:     string(secret.Data[v1alpha1.KeyKey]),
			source:  a[sourceAnnotation],
			id:      secrets.ParseID(a[keyIDAnnotation]),
			owner:   secrets.ParseID(a[ownerAnnotation]),
			account: secrets.ParseID(a[accountAnnotation]),
		},
		issuer:   a[v1alpha1.AnnotationIssuer],
		issued:   a[issuedAnnotation],
		rotated:  a[rotatedAnnotation],
		previous: string(secret.Data[previousKey]),
		attempt:  a[attemptAnnotation],
		answer:   string(secret.Data[answerKey]),
		problem:  a[problemAnnotation],

		bootstrapped: a[bootstrappedAnnotation],
	}
	if json.Unmarshal([]byte(a[retiringAnnotation]), &ring.retiring) != nil {
		ring.retiring = nil
	}
	convertKeyring(server, ring)
	if ring.readOnly() { // their revocation could not be recorded
		ring.retiring = nil
	}
	return ring
}

// render returns the Secret.
func (r *keyring) render() *corev1ac.SecretApplyConfiguration {
	annotations := map[string]string{
		sourceAnnotation:          r.source,
		keyIDAnnotation:           secrets.FormatID(r.id),
		ownerAnnotation:           secrets.FormatID(r.owner),
		accountAnnotation:         secrets.FormatID(r.account),
		v1alpha1.AnnotationIssuer: r.issuer,
		issuedAnnotation:          r.issued,
		rotatedAnnotation:         r.rotated,
		attemptAnnotation:         r.attempt,
		problemAnnotation:         r.problem,
		bootstrappedAnnotation:    r.bootstrapped,
	}
	if raw, err := json.Marshal(r.retiring); err == nil && len(r.retiring) > 0 {
		annotations[retiringAnnotation] = string(raw)
	}
	data := map[string][]byte{v1alpha1.KeyKey: []byte(r.key), previousKey: []byte(r.previous), answerKey: []byte(r.answer)}
	maps.DeleteFunc(annotations, func(_, value string) bool { return value == "" })
	maps.DeleteFunc(data, func(_ string, value []byte) bool { return len(value) == 0 })
	return secrets.New(r.name).WithAnnotations(annotations).WithData(data)
}

// isFor reports whether the keys may be sent to the host that the server has now.
func (r *keyring) isFor(server *v1alpha1.TerdutServer) bool {
	return r.issuer == "" || r.issuer == terdut.Host(server)
}

// readOnly reports whether the Secret belongs to somebody else, such as a tool that syncs
// it from a vault. Its key is used, and never replaced.
func (r *keyring) readOnly() bool {
	return r.live != nil && (ptr.Deref(r.live.Immutable, false) || metav1.GetControllerOf(r.live) != nil && !ownedByServer(r.live))
}

// read returns the operator's keys, from the cache or live. A Secret that does not exist is
// returned empty, and one that disappeared is created again.
func (k *Keeper) read(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer) (*keyring, error) {
	secret, err := secrets.Read(ctx, keyringName(server), k.Client)
	if err == nil && secrets.Key(secret) == "" {
		secret, err = secrets.Read(ctx, keyringName(server), k.Live)
	}
	if err != nil {
		return nil, err
	}
	last, known := k.copies.Load(keyringName(server))
	if secret != nil || !known {
		return k.remember(server, secret), nil
	}
	ring := parseKeyring(server, last.(*corev1.Secret))
	if ring.readOnly() {
		return parseKeyring(server, nil), nil
	}
	ring.live = nil
	if err = k.write(ctx, server, ring); err != nil {
		return nil, err
	}
	w.Warning(v1alpha1.EventCreated, "somebody deleted Secret %q with the operator's key: created it again", ring.name.Name)
	return ring, nil
}

// LastBootstrap returns a text that changes each time the operator bootstraps a server, or "" if no bootstrap is recorded.
func LastBootstrap(ctx context.Context, from client.Reader, server *v1alpha1.TerdutServer) (string, error) {
	secret, err := secrets.Read(ctx, keyringName(server), from)
	return parseKeyring(server, secret).bootstrapped, err
}

// refresh reads the keys live, in place. They stay as they are if the Secret does not exist.
func (k *Keeper) refresh(ctx context.Context, server *v1alpha1.TerdutServer, ring *keyring) error {
	secret, err := secrets.Read(ctx, ring.name, k.Live)
	switch {
	case secret != nil:
		*ring = *k.remember(server, secret)
	case err == nil:
		ring.live = nil
	}
	return err
}

// remember keeps a copy of a Secret with a key, and returns its content.
func (k *Keeper) remember(server *v1alpha1.TerdutServer, secret *corev1.Secret) *keyring {
	if secrets.Key(secret) != "" {
		k.copies.Store(keyringName(server), secret)
	}
	return parseKeyring(server, secret)
}

// write applies the Secret. A conflict is returned as such: another instance was faster.
func (k *Keeper) write(ctx context.Context, server *v1alpha1.TerdutServer, ring *keyring) error {
	if ring.readOnly() {
		return notWritable(ring)
	}
	ring.issuer = cmp.Or(ring.issuer, terdut.Host(server))
	secret, err := apply.Secret(ctx, k.Client, ring.live, ring.render())
	if err != nil {
		return status.Refused(err, v1alpha1.ConditionBootstrapped, fmt.Sprintf("Secret %q with the operator's key", ring.name.Name))
	}
	*ring = *k.remember(server, secret)
	return nil
}

func notWritable(ring *keyring) error {
	return status.Stalled(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonNameConflict,
		"Secret %q belongs to another controller or is immutable, and the server rejects its key: "+
			"put a valid key into it, or let the operator have a Secret of this name", ring.name.Name)
}

// Restore creates the Secret with the operator's key again if somebody has deleted it, and
// takes over the Secrets of earlier releases. It makes no call to the server.
func (k *Keeper) Restore(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer) error {
	ring, err := k.read(ctx, w, server)
	if err != nil || ring.live == nil || ring.readOnly() || ring.live.Labels[v1alpha1.LabelManagedBy] != v1alpha1.ManagedBy {
		return err
	}
	return k.migrate(ctx, server, ring)
}
