package wire

// Names of the environment variables that the terdut-server container is assumed to read. The operator sets their
// values in controllers/terdut/server/env.go.
const (
	EnvDatabaseURL = "TERDUT_DATABASE_URL"
	EnvListenAddr  = "TERDUT_LISTEN_ADDR"
	EnvBaseURL     = "TERDUT_BASE_URL"

	EnvStaleAfter   = "TERDUT_STALE_AFTER"
	EnvArchiveAfter = "TERDUT_ARCHIVE_AFTER"

	EnvDeadmanMatchers = "TERDUT_DEADMAN_MATCHERS"
	EnvDeadmanTimeout  = "TERDUT_DEADMAN_TIMEOUT"
	EnvDeadmanSeverity = "TERDUT_DEADMAN_SEVERITY"

	EnvNtfyURL           = "TERDUT_NTFY_URL"
	EnvNtfyFallbackTopic = "TERDUT_NTFY_FALLBACK_TOPIC"
	EnvNtfyRepeatEvery   = "TERDUT_NTFY_REPEAT_EVERY"
	EnvNtfyToken         = "TERDUT_NTFY_TOKEN"

	EnvOIDCEnabled       = "TERDUT_OIDC_ENABLED"
	EnvOIDCIssuer        = "TERDUT_OIDC_ISSUER"
	EnvOIDCClientID      = "TERDUT_OIDC_CLIENT_ID"
	EnvOIDCClientSecret  = "TERDUT_OIDC_CLIENT_SECRET"
	EnvOIDCName          = "TERDUT_OIDC_NAME"
	EnvOIDCScopes        = "TERDUT_OIDC_SCOPES"
	EnvOIDCAllowedGroups = "TERDUT_OIDC_ALLOWED_GROUPS"
	EnvOIDCAdminGroup    = "TERDUT_OIDC_ADMIN_GROUP"
	EnvOIDCSessionMaxAge = "TERDUT_OIDC_SESSION_MAX_AGE"

	EnvPasswordLogin = "TERDUT_PASSWORD_LOGIN"
)
