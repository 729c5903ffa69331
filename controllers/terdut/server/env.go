package server

import (
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
)

// envUser is the variable from which PostgreSQL clients read the user if the DSN has none.
const envUser = "PGUSER"

// setting is one environment variable of the container and the field that it comes from.
// Either text or secret returns its value; "" and nil mean that the field is not set.
type setting struct {
	variable, field string
	text            func(in *Inputs) string
	secret          func(in *Inputs) *SecretKey
}

// settings is the contract with the image. PGPASSWORD is known, and PGUSER comes from the same
// conventions of PostgreSQL clients; all other names are assumed.
var settings = []setting{
	{variable: wire.EnvDatabaseURL, field: "spec.database", text: databaseURL},
	{variable: "PGPASSWORD", field: "spec.database", secret: func(in *Inputs) *SecretKey { return in.Database.Password }},
	{variable: envUser, field: "spec.database", secret: databaseUser},
	{variable: wire.EnvListenAddr, field: "spec.networking.servicePort", text: listenAddress},
	{variable: wire.EnvBaseURL, field: "spec.networking.hostname", text: baseURL},

	{variable: wire.EnvStaleAfter, field: "spec.sweeper.staleAfter",
		text: sweeper(func(s *v1alpha1.ServerSweeper) string { return string(s.StaleAfter) })},
	{variable: wire.EnvArchiveAfter, field: "spec.sweeper.archiveAfter",
		text: sweeper(func(s *v1alpha1.ServerSweeper) string { return string(s.ArchiveAfter) })},

	{variable: wire.EnvDeadmanMatchers, field: "spec.deadman.matchers", text: deadmanMatchers},
	{variable: wire.EnvDeadmanTimeout, field: "spec.deadman.timeout",
		text: deadman(func(d *v1alpha1.ServerDeadman) string { return string(d.Timeout) })},
	{variable: wire.EnvDeadmanSeverity, field: "spec.deadman.severity",
		text: deadman(func(d *v1alpha1.ServerDeadman) string { return d.Severity })},

	{variable: wire.EnvNtfyURL, field: "spec.notify.ntfyURL", text: notify(func(n *v1alpha1.ServerNotify) string { return n.NtfyURL })},
	{variable: wire.EnvNtfyFallbackTopic, field: "spec.notify.fallbackTopic",
		text: notify(func(n *v1alpha1.ServerNotify) string { return n.FallbackTopic })},
	{variable: wire.EnvNtfyRepeatEvery, field: "spec.notify.repeatEvery",
		text: notify(func(n *v1alpha1.ServerNotify) string { return string(n.RepeatEvery) })},
	{variable: wire.EnvNtfyToken, field: "spec.notify.tokenSecretRef", secret: func(in *Inputs) *SecretKey { return tokenKey(&in.Spec) }},

	{variable: wire.EnvOIDCEnabled, field: "spec.oidc.enabled", text: oidcEnabled},
	{variable: wire.EnvOIDCIssuer, field: "spec.oidc.issuer", text: oidc(func(o *v1alpha1.ServerOIDC) string { return o.Issuer })},
	{variable: wire.EnvOIDCClientID, field: "spec.oidc.clientID", text: oidc(func(o *v1alpha1.ServerOIDC) string { return o.ClientID })},
	{variable: wire.EnvOIDCClientSecret, field: "spec.oidc.clientSecretRef",
		secret: func(in *Inputs) *SecretKey { return clientSecretKey(&in.Spec) }},
	{variable: wire.EnvOIDCName, field: "spec.oidc.name", text: oidc(func(o *v1alpha1.ServerOIDC) string { return o.Name })},
	{variable: wire.EnvOIDCScopes, field: "spec.oidc.scopes", text: oidc(func(o *v1alpha1.ServerOIDC) string { return o.Scopes })},
	{variable: wire.EnvOIDCAllowedGroups, field: "spec.oidc.allowedGroups",
		text: oidc(func(o *v1alpha1.ServerOIDC) string { return strings.Join(o.AllowedGroups, ",") })},
	{variable: wire.EnvOIDCAdminGroup, field: "spec.oidc.adminGroup",
		text: oidc(func(o *v1alpha1.ServerOIDC) string { return o.AdminGroup })},
	{variable: wire.EnvOIDCSessionMaxAge, field: "spec.oidc.sessionMaxAge",
		text: oidc(func(o *v1alpha1.ServerOIDC) string { return string(o.SessionMaxAge) })},

	{variable: wire.EnvPasswordLogin, field: "spec.passwordLogin", text: passwordLogin},
}

// environment returns the operator's variables, without those that have no value or that
// extraEnv replaces.
func environment(in *Inputs) []*corev1ac.EnvVarApplyConfiguration {
	var out []*corev1ac.EnvVarApplyConfiguration
	for _, s := range settings {
		if hasExtraEnv(&in.Spec, s.variable) {
			continue
		}
		if s.secret != nil {
			if key := s.secret(in); key != nil {
				out = append(out, corev1ac.EnvVar().WithName(s.variable).WithValueFrom(corev1ac.EnvVarSource().
					WithSecretKeyRef(corev1ac.SecretKeySelector().WithName(key.Secret).WithKey(key.Key))))
			}
			continue
		}
		if text := s.text(in); text != "" {
			out = append(out, corev1ac.EnvVar().WithName(s.variable).WithValue(literal(text)))
		}
	}
	return out
}

// hasExtraEnv reports whether spec.extraEnv sets a variable.
func hasExtraEnv(spec *v1alpha1.TerdutServerSpec, name string) bool {
	return slices.ContainsFunc(spec.ExtraEnv, func(v v1alpha1.ServerEnvVar) bool { return v.Name == name })
}

// liveVariable returns a variable of the server's container in a Deployment, or the zero value if it is not set.
func liveVariable(live *appsv1.Deployment, name string) corev1.EnvVar {
	for _, c := range live.Spec.Template.Spec.Containers {
		i := slices.IndexFunc(c.Env, func(v corev1.EnvVar) bool { return v.Name == name })
		if c.Name == containerName && i >= 0 {
			return c.Env[i]
		}
	}
	return corev1.EnvVar{}
}

// literal escapes $(NAME), which the kubelet would replace.
func literal(text string) string { return strings.ReplaceAll(text, "$(", "$$(") }

// databaseURL returns the DSN, with the mounted certificate authority if there is one. Such a
// DSN always has a query: validation requires its sslmode.
func databaseURL(in *Inputs) string {
	dsn := in.Database.DSN
	if databaseUser(in) != nil {
		_, dsn = cutUser(dsn) // the user of the DSN would take precedence over PGUSER
	}
	if in.Database.CA == nil {
		return dsn
	}
	return dsn + "&sslrootcert=" + caMount + "/" + caFile
}

// databaseUser returns where the pods read the user from, or nil if the DSN has it.
func databaseUser(in *Inputs) *SecretKey {
	if in.OldDefaults {
		return nil
	}
	return in.Database.User
}

func listenAddress(in *Inputs) string { return ":" + strconv.Itoa(int(port(&in.Spec))) }

func passwordLogin(in *Inputs) string {
	if in.Spec.PasswordLogin == nil {
		return ""
	}
	return strconv.FormatBool(*in.Spec.PasswordLogin)
}

func oidcEnabled(in *Inputs) string {
	if in.Spec.OIDC == nil {
		return ""
	}
	return strconv.FormatBool(in.Spec.OIDC.Enabled)
}

func sweeper(get func(*v1alpha1.ServerSweeper) string) func(*Inputs) string {
	return func(in *Inputs) string {
		if in.Spec.Sweeper == nil {
			return ""
		}
		return get(in.Spec.Sweeper)
	}
}

func deadman(get func(*v1alpha1.ServerDeadman) string) func(*Inputs) string {
	return func(in *Inputs) string {
		if in.Spec.Deadman == nil {
			return ""
		}
		return get(in.Spec.Deadman)
	}
}

func deadmanMatchers(in *Inputs) string {
	switch {
	case in.Spec.Deadman == nil:
		return ""
	case in.WrittenMatchers:
		return in.Spec.Deadman.Matchers
	}
	return terdut.BareMatcher(in.Spec.Deadman.Matchers)
}

func notify(get func(*v1alpha1.ServerNotify) string) func(*Inputs) string {
	return func(in *Inputs) string {
		if in.Spec.Notify == nil {
			return ""
		}
		return get(in.Spec.Notify)
	}
}

// oidc reads a field that has a meaning only if OIDC is enabled.
func oidc(get func(*v1alpha1.ServerOIDC) string) func(*Inputs) string {
	return func(in *Inputs) string {
		if in.Spec.OIDC == nil || !in.Spec.OIDC.Enabled {
			return ""
		}
		return get(in.Spec.OIDC)
	}
}

// baseURL is the address that the server uses in links.
func baseURL(in *Inputs) string {
	return terdut.PublicURL(&v1alpha1.TerdutServer{ObjectMeta: metav1.ObjectMeta{Namespace: in.Namespace, Name: in.Name}, Spec: in.Spec})
}

// secretKey returns where a reference leads, or nil if it is not set.
func secretKey(ref *v1alpha1.SecretKeyRef, defaultKey string) *SecretKey {
	if ref == nil || ref.Name == "" {
		return nil
	}
	if ref.Key != "" {
		defaultKey = ref.Key
	}
	return &SecretKey{Secret: ref.Name, Key: defaultKey}
}

// tokenKey is the access token for ntfy.
func tokenKey(spec *v1alpha1.TerdutServerSpec) *SecretKey {
	if spec.Notify == nil {
		return nil
	}
	return secretKey(spec.Notify.TokenSecretRef, "token")
}

// clientSecretKey is the secret of the OIDC client.
func clientSecretKey(spec *v1alpha1.TerdutServerSpec) *SecretKey {
	if spec.OIDC == nil || !spec.OIDC.Enabled {
		return nil
	}
	return secretKey(spec.OIDC.ClientSecretRef, "client-secret")
}
