// This file handles the password rotation of the Zalando postgres-operator. By default, a rotation writes a new user, such
// as terdut270103, and its password into the Secret of the role terdut.

package server

import (
	"context"
	"fmt"
	"net/url"
	"regexp"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
)

// readZalandoUser makes the pods read the user from the Secret that holds the password, if Zalando manages that Secret.
// After a rotation, a pod that takes the user from elsewhere cannot log in.
func readZalandoUser(in *Inputs, secret *corev1.Secret) {
	const key = "username"
	user := string(secret.Data[key])
	if user == "" || !strings.HasSuffix(secret.Name, clusterSecrets) {
		return
	}
	inDSN, _ := cutUser(in.Database.DSN)
	if in.Spec.Database.PostgresClusterRef == nil && !dsnFollowsSecret(&in.Spec, inDSN, user) {
		return
	}
	in.Database.User = &SecretKey{Secret: secret.Name, Key: key}
	in.Database.RotatedUser = inDSN != user
}

// dsnFollowsSecret reports whether the user in Zalando's Secret may replace the user in spec.database.dsn. Both must
// belong to the same role, apart from the date that a rotation appends, and extraEnv must not choose the user.
func dsnFollowsSecret(spec *v1alpha1.TerdutServerSpec, inDSN, inSecret string) bool {
	if hasExtraEnv(spec, envUser) || hasExtraEnv(spec, wire.EnvDatabaseURL) {
		return false
	}
	const digits = "0123456789"
	return strings.TrimRight(inDSN, digits) == strings.TrimRight(inSecret, digits)
}

// keepsUserOfDSN reports whether the pods still get the user that spec.database.dsn names. They switch to the user in the
// Secret with the first rotation that renames it, so that an upgrade restarts nothing, and they do not switch back. live
// may be nil.
func keepsUserOfDSN(live *appsv1.Deployment, in *Inputs) bool {
	if in.Spec.Database.PostgresClusterRef != nil {
		return false
	}
	readsSecret := live != nil && liveVariable(live, envUser).ValueFrom != nil
	return !readsSecret && !needsRotatedUser(live, in)
}

// needsRotatedUser reports whether a rotation has renamed the user, and the pods must get the new name now. With
// restartOnRotation: false, a ready pod keeps running with the previous login. live may be nil.
func needsRotatedUser(live *appsv1.Deployment, in *Inputs) bool {
	if !in.Database.RotatedUser {
		return false
	}
	return in.Spec.Database.RestartsOnRotation() || restartsAnyway(live, in) || live.Status.ReadyReplicas == 0
}

// userBeforeHost matches the scheme and the user of a DSN. Package url rejects some DSNs with several hosts.
var userBeforeHost = regexp.MustCompile(`^(\w+://)([^/?#]*)@`)

// cutUser returns the user that a DSN names, and the DSN without it. As in PostgreSQL clients, the parameter user takes
// precedence over the user before the host.
func cutUser(dsn string) (user, rest string) {
	rest, query, _ := strings.Cut(dsn, "?")
	if match := userBeforeHost.FindStringSubmatch(rest); match != nil {
		user, rest = match[2], match[1]+rest[len(match[0]):]
	}
	separator := "?"
	for parameter := range strings.SplitSeq(query, "&") {
		if value, isUser := strings.CutPrefix(parameter, "user="); isUser {
			user = value
		} else if parameter != "" {
			rest += separator + parameter
			separator = "&"
		}
	}
	if unescaped, err := url.PathUnescape(user); err == nil {
		user = unescaped
	}
	return user, rest
}

// warnOfFailedSync adds a warning to DatabaseReady while the server's Zalando cluster is SyncFailed. Zalando updates the
// Secret at the start of a sync and the role at its end, so a rotation can then restart the pods with a password that the
// database does not have.
func (r *Reconciler) warnOfFailedSync(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer) error {
	name := types.NamespacedName{Namespace: server.Namespace, Name: zalandoClusterName(&server.Spec.Database)}
	if name.Name == "" {
		return nil
	}
	cluster := &unstructured.Unstructured{}
	cluster.SetGroupVersionKind(zalando.GroupVersionKind)
	err := r.Live.Get(ctx, name, cluster)
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) || apply.NotServed(err) {
		return nil // a DSN does not need the object, and read reports these errors for a reference
	}
	if err != nil {
		return fmt.Errorf("read %s %s: %w", zalando.Kind, name, err)
	}
	if zalandoState(cluster) == syncFailed {
		w.Warn(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonClusterNotReady, warning.Hint(
			"postgresql %q is %s, so a rotated password may not reach the database, and a restarted server could not log in: "+
				"see kubectl -n %s describe postgresql %[1]s", name.Name, syncFailed, name.Namespace))
	}
	return nil
}

// zalandoClusterName returns the name of the Zalando cluster that the reference or the password Secret names, or "".
func zalandoClusterName(spec *v1alpha1.ServerDatabase) string {
	if spec.PostgresClusterRef != nil {
		return spec.PostgresClusterRef.Name
	}
	if spec.PasswordSecretRef == nil {
		return ""
	}
	userAndCluster, isZalandos := strings.CutSuffix(spec.PasswordSecretRef.Name, clusterSecrets)
	if !isZalandos {
		return ""
	}
	return userAndCluster[strings.LastIndex(userAndCluster, ".")+1:] // a user may contain dots
}
