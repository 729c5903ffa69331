// This file handles password rotation by the Zalando postgres-operator. By default, a rotation creates a new database
// user with a date suffix. For example, it writes the user terdut270103 and its password into the Secret of the role
// terdut.

package server

import (
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/postgres"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
)

// readZalandoUser configures the pods to read the database user name from the password Secret, if Zalando manages that
// Secret. A Zalando password rotation also changes the user name, so a pod that kept the user from the DSN could no
// longer log in.
func readZalandoUser(in *Inputs, secret *corev1.Secret) {
	const key = "username"
	user := string(secret.Data[key])
	if user == "" || !strings.HasSuffix(secret.Name, postgres.ZalandoSecretSuffix) {
		return
	}
	inDSN, _ := cutUser(in.Database.DSN)
	if in.Spec.Database.PostgresClusterRef == nil && !dsnFollowsSecret(&in.Spec, inDSN, user) {
		return
	}
	in.Database.User = &SecretKey{Secret: secret.Name, Key: key}
	in.Database.RotatedUser = inDSN != user
}

// dsnFollowsSecret reports whether the user name in Zalando's Secret may replace the user in spec.database.dsn. The two
// names must be the same apart from the date suffix that a rotation appends. In addition, spec.extraEnv must not
// override the user or the DSN.
func dsnFollowsSecret(spec *v1alpha1.TerdutServerSpec, inDSN, inSecret string) bool {
	if hasExtraEnv(spec, envUser) || hasExtraEnv(spec, wire.EnvDatabaseURL) {
		return false
	}
	const digits = "0123456789"
	return strings.TrimRight(inDSN, digits) == strings.TrimRight(inSecret, digits)
}

// keepsUserOfDSN reports whether the pods should keep logging in as the user in spec.database.dsn, instead of the user
// in Zalando's Secret. They change to the user in the Secret only when a rotation first renames that user, and never
// change back. live may be nil.
func keepsUserOfDSN(live *appsv1.Deployment, in *Inputs) bool {
	if in.Spec.Database.PostgresClusterRef != nil {
		return false
	}
	readsSecret := live != nil && liveVariable(live, envUser).ValueFrom != nil
	return !readsSecret && !needsRotatedUser(live, in)
}

// needsRotatedUser reports whether a Zalando password rotation has renamed the database user and the pods must be given
// the new name now. If restartOnRotation is false, a ready pod keeps running with the previous credentials until it is
// restarted for another reason. live may be nil.
func needsRotatedUser(live *appsv1.Deployment, in *Inputs) bool {
	if !in.Database.RotatedUser {
		return false
	}
	return in.Spec.Database.RestartsOnRotation() || restartsAnyway(live, in) || live.Status.ReadyReplicas == 0
}

// userBeforeHost matches the scheme and the user at the start of a DSN. A regular expression is used because net/url
// cannot parse some DSNs that list several hosts.
var userBeforeHost = regexp.MustCompile(`^(\w+://)([^/?#]*)@`)

// cutUser returns the user name in a DSN, and the DSN with the user removed. As in PostgreSQL clients, the "user" query
// parameter takes precedence over the user in front of the host.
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

// restartsAnyway reports whether applying the spec starts new pods regardless of the database user. That is the case if
// the Deployment does not exist or is scaled to zero, if the image changes, or if the value of a Secret changes.
func restartsAnyway(live *appsv1.Deployment, in *Inputs) bool {
	if live == nil || ptr.Deref(live.Spec.Replicas, 1) == 0 {
		return true
	}
	template := &live.Spec.Template
	sameImage := slices.ContainsFunc(template.Spec.Containers, func(c corev1.Container) bool {
		// Compare only the last path element of the image, because an admission webhook may have changed the registry
		// or added a digest.
		return strings.Contains(c.Image, path.Base(image(&in.Spec)))
	})
	return !sameImage || template.Annotations[v1alpha1.AnnotationSecretsHash] != in.SecretsHash
}
