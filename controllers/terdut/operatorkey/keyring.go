package operatorkey

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"strings"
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
	// Data keys of the Secret that stores the operator's API key.
	previousKey = "previous-key"
	responseKey = "bootstrap-answer"

	// Annotations of the Secret that stores the operator's API key.
	sourceAnnotation   = v1alpha1.Domain + "/key-source"
	keyIDAnnotation    = v1alpha1.Domain + "/key-id"
	ownerAnnotation    = v1alpha1.Domain + "/key-owner-id"
	accountAnnotation  = v1alpha1.Domain + "/service-account-id"
	issuedAnnotation   = v1alpha1.Domain + "/key-issued-at"
	rotatedAnnotation  = v1alpha1.Domain + "/rotated"
	retiringAnnotation = v1alpha1.Domain + "/retiring-keys"
	attemptAnnotation  = v1alpha1.Domain + "/bootstrap-attempt"
	problemAnnotation  = v1alpha1.Domain + "/bootstrap-problem"
	sinceAnnotation    = v1alpha1.Domain + "/in-use-since"
	// previousSourceAnnotation records the source of the previous key.
	previousSourceAnnotation = v1alpha1.Domain + "/previous-key-source"
	// bootstrappedAnnotation records when the operator last bootstrapped the server. It is stored in the same write as
	// the bootstrap key, so that a crash cannot leave one without the other.
	bootstrappedAnnotation = v1alpha1.Domain + "/bootstrapped-at"

	attemptRejected = "refused"

	// The possible sources of the operator's key. A Bootstrap key comes from the response to the bootstrap request. Its
	// ID is unknown, so the operator replaces it immediately. A Minted key was created by the operator, and a Provided
	// key is the administrator's key that the spec refers to.
	sourceBootstrap = "Bootstrap"
	sourceMinted    = "Minted"
	sourceProvided  = "Provided"
	// These sources also cause an immediate rotation. A Previous key is one that the operator fell back to after the
	// server had rejected a newer key. An Exposed key was copied to a namespace that must no longer have access.
	sourcePrevious = "Previous"
	sourceExposed  = "Exposed"
)

// apiKey is one of the operator's API keys, with the IDs that are needed to revoke it.
type apiKey struct {
	key, source string
	// id is the ID of the key. owner and account are the IDs of the user or the service account that the key belongs
	// to. Each is 0 if it is unknown.
	id, owner, account int64
}

// retire returns a list entry that schedules the key for revocation at the given time.
func (k *apiKey) retire(at time.Time) v1alpha1.RetiringKey {
	return v1alpha1.RetiringKey{
		KeyID:          k.id,
		UserID:         cmp.Or(k.account, k.owner),
		ServiceAccount: k.account != 0,
		RevokeAfter:    metav1.NewTime(at.Truncate(time.Second)),
	}
}

// database contains the operator's keys for one database of a terdut-server, and their metadata.
type database struct {
	apiKey
	// issuer is the host that issued the keys, and the only host that they may be sent to. issued is the creation time
	// of the current key.
	issuer, issued string
	// rotated is the last value of the TerdutServer's `rotate` annotation that the operator has handled.
	rotated string
	// previous is the key that was in use before the last rotation. It is kept because a server that is restored from a
	// backup may accept only that key. Operator versions before 0.11 did not record its source.
	previous, previousSource string
	// retiring lists the keys that have been replaced but not revoked yet.
	retiring []v1alpha1.RetiringKey
	// bootstrapped is the time of the operator's last successful bootstrap. Operator versions before 0.7 did not record
	// it.
	bootstrapped string
	// since is the time at which this database replaced another one. It is empty for a server's first database.
	since string
}

// keyring is the parsed content of the Secret that stores the operator's API key for one server.
type keyring struct {
	name types.NamespacedName
	// live is the Secret that the keyring was parsed from, or nil if the Secret does not exist.
	live *corev1.Secret

	// database is the database that the server currently uses.
	database
	// earlier is a database that the server used before, or the zero value if none is remembered. leftAt is the time at
	// which the operator noticed that the server had left it. See earlier.go.
	earlier database
	leftAt  string
	// attempt is the time of the operator's first bootstrap request. It is attemptRejected if the server rejected that
	// request because it already had users.
	attempt string
	// response is the raw response to a successful bootstrap request that the operator could not parse. problem
	// describes why parsing failed.
	response, problem string
}

func keyringName(server *v1alpha1.TerdutServer) types.NamespacedName {
	return types.NamespacedName{Namespace: server.Namespace, Name: v1alpha1.CredentialsSecretName(server.Name)}
}

// parseKeyring parses the Secret that stores the operator's API key. It returns an empty keyring if secret is nil.
func parseKeyring(server *v1alpha1.TerdutServer, secret *corev1.Secret) *keyring {
	if secret == nil {
		return &keyring{name: keyringName(server)}
	}
	ring := &keyring{
		name:     keyringName(server),
		live:     secret,
		database: parseDatabase(secret, ""),
		attempt:  secret.Annotations[attemptAnnotation],
		response: string(secret.Data[responseKey]),
		problem:  secret.Annotations[problemAnnotation],
	}
	// A user who removes the earlier key from the Secret also discards the remaining entries of that database.
	if earlier := parseDatabase(secret, earlierPrefix); earlier.key != "" {
		ring.earlier = earlier
		ring.leftAt = secret.Annotations[terdut.LeftAtAnnotation]
	}
	convertKeyring(server, ring)
	// Do not revoke old keys if the Secret is read-only, because the operator could not record that they have been
	// revoked.
	if ring.readOnly() {
		ring.retiring = nil
	}
	return ring
}

// parseDatabase parses the entries and annotations of the Secret whose names have the given prefix.
func parseDatabase(secret *corev1.Secret, prefix string) database {
	annotation := func(name string) string { return secret.Annotations[withPrefix(name, prefix)] }
	d := database{
		apiKey: apiKey{
			key:     string(secret.Data[prefix+v1alpha1.KeyKey]),
			source:  annotation(sourceAnnotation),
			id:      secrets.ParseID(annotation(keyIDAnnotation)),
			owner:   secrets.ParseID(annotation(ownerAnnotation)),
			account: secrets.ParseID(annotation(accountAnnotation)),
		},
		issuer:         annotation(v1alpha1.AnnotationIssuer),
		issued:         annotation(issuedAnnotation),
		rotated:        annotation(rotatedAnnotation),
		previous:       string(secret.Data[prefix+previousKey]),
		previousSource: annotation(previousSourceAnnotation),
		bootstrapped:   annotation(bootstrappedAnnotation),
		since:          annotation(sinceAnnotation),
	}
	if json.Unmarshal([]byte(annotation(retiringAnnotation)), &d.retiring) != nil {
		d.retiring = nil
	}
	return d
}

// addTo adds the database's keys and metadata to the data and annotations of a Secret, under names with the given
// prefix.
func (d *database) addTo(data map[string][]byte, annotations map[string]string, prefix string) {
	data[prefix+v1alpha1.KeyKey] = []byte(d.key)
	data[prefix+previousKey] = []byte(d.previous)
	values := map[string]string{
		sourceAnnotation:          d.source,
		keyIDAnnotation:           secrets.FormatID(d.id),
		ownerAnnotation:           secrets.FormatID(d.owner),
		accountAnnotation:         secrets.FormatID(d.account),
		v1alpha1.AnnotationIssuer: d.issuer,
		issuedAnnotation:          d.issued,
		rotatedAnnotation:         d.rotated,
		previousSourceAnnotation:  d.previousSource,
		bootstrappedAnnotation:    d.bootstrapped,
		sinceAnnotation:           d.since,
	}
	if raw, err := json.Marshal(d.retiring); err == nil && len(d.retiring) > 0 {
		values[retiringAnnotation] = string(raw)
	}
	for name, value := range values {
		annotations[withPrefix(name, prefix)] = value
	}
}

// withPrefix inserts a prefix after the domain of an annotation name.
func withPrefix(annotation, prefix string) string {
	return strings.Replace(annotation, "/", "/"+prefix, 1)
}

// render returns the apply configuration of the Secret that stores the keyring.
func (r *keyring) render() *corev1ac.SecretApplyConfiguration {
	annotations := map[string]string{
		attemptAnnotation:       r.attempt,
		problemAnnotation:       r.problem,
		terdut.LeftAtAnnotation: r.leftAt,
	}
	data := map[string][]byte{responseKey: []byte(r.response)}
	r.addTo(data, annotations, "")
	r.earlier.addTo(data, annotations, earlierPrefix)
	maps.DeleteFunc(annotations, func(_, value string) bool { return value == "" })
	maps.DeleteFunc(data, func(_ string, value []byte) bool { return len(value) == 0 })
	return secrets.New(r.name).WithAnnotations(annotations).WithData(data)
}

// isFor reports whether the stored keys may be sent to the host that the TerdutServer currently points to. That is the
// case if the same host issued them, or if no issuer is recorded.
func (d *database) isFor(server *v1alpha1.TerdutServer) bool {
	return d.issuer == "" || d.issuer == terdut.Host(server)
}

// readOnly reports whether the operator must not modify the Secret, because it is immutable or belongs to another
// controller, such as a tool that syncs it from a vault. The operator uses the key in a read-only Secret, but never
// replaces it.
func (r *keyring) readOnly() bool {
	if r.live == nil {
		return false
	}
	hasOtherController := metav1.GetControllerOf(r.live) != nil && !ownedByServer(r.live)
	return ptr.Deref(r.live.Immutable, false) || hasOtherController
}

// read returns the operator's keys for a server. It reads the Secret from the cache, and falls back to the API server
// if the cache contains no key. If the Secret has been deleted, read recreates it from the copy in memory, unless it
// was read-only. In all other cases, a missing Secret yields an empty keyring.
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
	w.Warning(v1alpha1.EventCreated, "recreated Secret %q, which contains the operator's API key, because it had "+
		"been deleted", ring.name.Name)
	return ring, nil
}

// LastBootstrap returns an opaque value that changes each time the operator bootstraps the server. It returns "" if no
// bootstrap is recorded.
func LastBootstrap(ctx context.Context, from client.Reader, server *v1alpha1.TerdutServer) (string, error) {
	secret, err := secrets.Read(ctx, keyringName(server), from)
	return parseKeyring(server, secret).bootstrapped, err
}

// refresh reloads ring from the API server, bypassing the cache. If the Secret does not exist, the keys in ring are
// left unchanged.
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

// remember parses a Secret into a keyring. If the Secret contains a key, remember also keeps a copy in memory, so that
// the Secret can be recreated if it is deleted.
func (k *Keeper) remember(server *v1alpha1.TerdutServer, secret *corev1.Secret) *keyring {
	if secrets.Key(secret) != "" {
		k.copies.Store(keyringName(server), secret)
	}
	return parseKeyring(server, secret)
}

// write applies the Secret that stores the keyring, and updates ring from the result. A conflict error is returned
// unchanged. It means that another instance of the operator wrote the Secret first.
func (k *Keeper) write(ctx context.Context, server *v1alpha1.TerdutServer, ring *keyring) error {
	if ring.readOnly() {
		return notWritable(ring)
	}
	ring.issuer = cmp.Or(ring.issuer, terdut.Host(server))
	secret, err := apply.Secret(ctx, k.Client, ring.live, ring.render())
	if err != nil {
		return status.Rejected(err, v1alpha1.ConditionBootstrapped, fmt.Sprintf("Secret %q with the operator's key", ring.name.Name))
	}
	*ring = *k.remember(server, secret)
	return nil
}

func notWritable(ring *keyring) error {
	return status.Stalled(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonNameConflict,
		"the server rejects the API key in Secret %q, and the operator cannot replace the key because the Secret is "+
			"immutable or belongs to another controller. Store a valid key in the Secret, or let the operator manage "+
			"a Secret with this name", ring.name.Name)
}

// Restore recreates the Secret with the operator's API key if it has been deleted. It also migrates the Secrets that
// earlier operator versions wrote. It does not send any request to terdut-server.
func (k *Keeper) Restore(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer) error {
	ring, err := k.read(ctx, w, server)
	if err != nil || ring.live == nil || ring.readOnly() || ring.live.Labels[v1alpha1.LabelManagedBy] != v1alpha1.ManagedBy {
		return err
	}
	return k.migrate(ctx, server, ring)
}
