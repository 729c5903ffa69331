package server

import (
	"bytes"
	"context"
	_ "crypto/sha256" // package reference accepts only digests whose algorithm is linked
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/distribution/reference"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// reader reads what a server is rendered from: for the operator, or for a preview with the client of a user.
type reader struct {
	cached, live   client.Reader
	defaultGateway string
}

// read returns what the children are rendered from. If something is missing, nothing is
// applied: the strategy is Recreate, so a Deployment that refers to a missing Secret would
// stop the running pod and start none.
func (r reader) read(ctx context.Context, server *v1alpha1.TerdutServer) (Inputs, error) {
	in := Inputs{Namespace: server.Namespace, Name: server.Name, Spec: *server.Spec.DeepCopy(), Route: routeWanted(server)}
	in.Spec.Networking.GatewayListener = gatewayListener(server, r.defaultGateway)
	if name := server.Spec.Networking.GatewayListener; name != "" && in.Spec.Networking.GatewayListener == "" {
		return in, status.Stalled(v1alpha1.ConditionRouteReady, v1alpha1.ReasonInvalid,
			"networking.gatewayListener names only a listener, and the operator has no default Gateway: write <namespace>/<gateway>/%s, or set --default-gateway (chart value modules.terdut.defaultGateway)", name)
	}
	if _, err := reference.ParseNormalizedNamed(image(&in.Spec)); err != nil {
		return in, status.Stalled(v1alpha1.ConditionReady, v1alpha1.ReasonInvalid,
			"spec.image gives %q, which is not an image reference: write the repository in lower case, and put the tag into spec.image.tag", image(&in.Spec))
	}
	var err error
	if in.Database, err = r.database(ctx, server); err != nil {
		return in, err
	}
	live, err := r.liveDeployment(ctx, server)
	if err != nil {
		return in, err
	}
	if live != nil { // a selector cannot change, so a Deployment that was taken over keeps that of its chart
		in.Selector = live.Spec.Selector
	}
	err = r.hashSecrets(ctx, server, &in)
	if keepsUserOfDSN(live, &in) {
		in.Database.User = nil
	}
	in.OldDefaults = keepsOldDefaults(live, &in)
	in.WrittenMatchers = keepsWrittenMatchers(live, &in)
	if in.Spec.Database.CNPGClusterRef != nil {
		err = status.RetryAfter(err, missingKindPause) // a Secret that only the Cluster names is not watched
	}
	return in, err
}

// liveDeployment returns the server's Deployment, or nil if there is none yet.
func (r reader) liveDeployment(ctx context.Context, server *v1alpha1.TerdutServer) (*appsv1.Deployment, error) {
	d := &appsv1.Deployment{}
	err := r.cached.Get(ctx, client.ObjectKeyFromObject(server), d)
	if apierrors.IsNotFound(err) {
		err = r.live.Get(ctx, client.ObjectKeyFromObject(server), d)
	}
	if err == nil && mayApply(server, d) {
		return d, nil
	}
	return nil, client.IgnoreNotFound(err)
}

// secretUse is one Secret value that the pods read.
type secretUse struct {
	SecretKey
	// field of the spec that names it, and the condition that it belongs to.
	field, condition string
	// trimmed values cannot have white space around them: they travel in a header.
	trimmed, optional bool
	// noRestart is true if a new value does not restart the pods.
	noRestart bool
}

// hashSecrets checks the Secret values that the pods read, and sets their hashes. SecretsHash
// stands in the pod template, so that a changed password, token or client secret restarts
// them: with an old token nobody would be paged, and everything would look Ready.
func (r reader) hashSecrets(ctx context.Context, server *v1alpha1.TerdutServer, in *Inputs) error {
	var all, password string
	secrets := map[string]*corev1.Secret{}
	for _, use := range secretUses(in) {
		secret := secrets[use.Secret]
		if secret == nil {
			secret = &corev1.Secret{}
			err := r.live.Get(ctx, types.NamespacedName{Namespace: server.Namespace, Name: use.Secret}, secret)
			if err != nil && !apierrors.IsNotFound(err) {
				return fmt.Errorf("read Secret %s/%s: %w", server.Namespace, use.Secret, err)
			}
			secrets[use.Secret] = secret
		}
		value := secret.Data[use.Key]
		if err := use.check(server.Namespace, secret.Name != "", value); err != nil {
			return err
		}
		entry := fmt.Sprintf("%s/%s=%d:%s;", use.Secret, use.Key, len(value), value)
		if !use.noRestart {
			all += entry
		}
		if ptr.Equal(&use.SecretKey, in.Database.Password) {
			password = entry
			readZalandoUser(in, secret)
		}
	}
	salt := server.Namespace + "/" + server.Name
	var err error
	if in.SecretsHash, err = pods.SecretsHash(all, salt); err != nil {
		return err
	}
	in.Database.PasswordHash, err = pods.SecretsHash(password, salt)
	return err
}

func (u *secretUse) check(namespace string, exists bool, value []byte) error {
	switch {
	case u.optional:
		return nil
	case !exists && strings.HasSuffix(u.Secret, clusterSecrets): // creating this Secret would create no role
		return status.Waiting(u.condition, v1alpha1.ReasonSecretNotFound,
			"%s: Secret %q does not exist: add the user to spec.users of the postgresql object, and Zalando creates it. "+
				"If Zalando names or places its Secrets differently, use dsn, and name a Secret of this namespace in passwordSecretRef",
			u.field, u.Secret)
	case !exists:
		return status.Waiting(u.condition, v1alpha1.ReasonSecretNotFound,
			"%s: Secret %q does not exist: create it with the key %q", u.field, u.Secret, u.Key)
	case len(value) == 0:
		return status.Waiting(u.condition, v1alpha1.ReasonSecretKeyMissing, "%s: Secret %q has no key %q: add it", u.field, u.Secret, u.Key)
	case u.trimmed && len(bytes.TrimSpace(value)) != len(value):
		return status.Stalled(u.condition, v1alpha1.ReasonInvalid,
			`%[1]s: the value of %[3]q in Secret %[2]q has white space around it, which no service accepts. `+
				`Repair it in its manifest, or if it has none: kubectl -n %[4]s patch secret %[2]s -p "{\"stringData\":{\"%[3]s\":`+
				`\"$(kubectl -n %[4]s get secret %[2]s -o jsonpath='{.data.%[3]s}' | base64 -d | tr -d '[:space:]')\"}}"`,
			u.field, u.Secret, u.Key, namespace)
	}
	return nil
}

// secretUses returns the Secret values that the pods read, each once.
func secretUses(in *Inputs) []secretUse {
	uses := map[SecretKey]secretUse{}
	add := func(key *SecretKey, use secretUse) {
		if key != nil {
			use.SecretKey = *key
			uses[*key] = use
		}
	}
	for i := range in.Spec.ExtraEnv {
		if from := in.Spec.ExtraEnv[i].ValueFrom; from != nil && from.SecretKeyRef != nil {
			add(&SecretKey{Secret: from.SecretKeyRef.Name, Key: from.SecretKeyRef.Key}, secretUse{
				field: "spec.extraEnv", condition: v1alpha1.ConditionAvailable, optional: ptr.Deref(from.SecretKeyRef.Optional, false),
			})
		}
	}
	add(clientSecretKey(&in.Spec), secretUse{field: "spec.oidc.clientSecretRef", condition: v1alpha1.ConditionAvailable, trimmed: true})
	add(tokenKey(&in.Spec), secretUse{field: "spec.notify.tokenSecretRef", condition: v1alpha1.ConditionAvailable, trimmed: true})
	database := secretUse{field: "spec.database", condition: v1alpha1.ConditionDatabaseReady, noRestart: !in.Spec.Database.RestartsOnRotation()}
	add(in.Database.Password, database)
	add(in.Database.CA, database)
	return slices.SortedFunc(maps.Values(uses), func(a, b secretUse) int {
		return slices.Compare([]string{a.Secret, a.Key}, []string{b.Secret, b.Key})
	})
}

// secretsOf returns the names of the Secrets that a server depends on.
func secretsOf(server *v1alpha1.TerdutServer) []string {
	in := &Inputs{Spec: server.Spec, Database: dsnDatabase(&server.Spec.Database)}
	var names []string
	for _, use := range secretUses(in) {
		names = append(names, use.Secret)
	}
	if ref := server.Spec.Database.CNPGClusterRef; ref != nil {
		names = append(names, ref.Name+cnpgOwnerSuffix, ref.Name+cnpgCASuffix)
	}
	if db := server.Status.Database; db != nil {
		names = append(names, db.PasswordSecretRef.Name)
	}
	if b := server.Spec.Bootstrap; b != nil && b.AdminKeySecretRef != nil {
		names = append(names, b.AdminKeySecretRef.Name)
	}
	if e := server.Spec.External; e != nil {
		names = append(names, e.AdminKeySecretRef.Name)
		if e.CASecretRef != nil {
			names = append(names, e.CASecretRef.Name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
