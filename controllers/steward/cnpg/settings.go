package cnpg

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	jsonpatch "github.com/evanphx/json-patch/v5"
	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
)

// AnnotationSettings records the [Settings] of an imported database, and of the databases that are restored from it.
const AnnotationSettings = v1alpha1.Domain + "/imported-settings"

// Settings contains the fields of a Cluster's spec that its data depends on, and that an Application cannot express.
type Settings struct {
	PostgreSQL struct {
		Parameters map[string]string `json:"parameters,omitempty"`
		Libraries  []string          `json:"shared_preload_libraries,omitempty"`
		HBA        []string          `json:"pg_hba,omitempty"`
		Ident      []string          `json:"pg_ident,omitempty"`
	} `json:"postgresql,omitzero"`
	Managed struct {
		// Roles are copied verbatim, because CloudNativePG would revoke an attribute that is left out.
		Roles []map[string]json.RawMessage `json:"roles,omitempty"`
	} `json:"managed,omitzero"`
	Superuser   bool                          `json:"enableSuperuserAccess,omitempty"`
	PullSecrets []corev1.LocalObjectReference `json:"imagePullSecrets,omitempty"`
	UID         int64                         `json:"postgresUID,omitempty"`
	GID         int64                         `json:"postgresGID,omitempty"`
}

// SettingsOf returns the settings that an import copies from the spec of its source. The new Cluster generates the
// password of the owner, so the settings omit that role's Secret. Its name is returned instead, if there is one.
func SettingsOf(sourceSpec any, owner string) (settings *Settings, ownerSecret string) {
	settings = apply.As[Settings](sourceSpec)
	// CloudNativePG changes archive_mode with the promotion, and spec.database.maxConnections sets the other one.
	delete(settings.PostgreSQL.Parameters, "archive_mode")
	delete(settings.PostgreSQL.Parameters, "max_connections")
	for _, role := range settings.Managed.Roles {
		if *apply.As[string](role["name"]) == owner {
			ownerSecret = passwordSecret(role)
			delete(role, "passwordSecret")
		}
	}
	return settings, ownerSecret
}

func passwordSecret(role map[string]json.RawMessage) string {
	return apply.As[corev1.LocalObjectReference](role["passwordSecret"]).Name
}

// String returns the value for [AnnotationSettings].
func (s *Settings) String() string { return string(*apply.As[json.RawMessage](s)) }

// Secrets returns the names of the Secrets that the settings refer to.
func (s *Settings) Secrets() (names []string) {
	for _, role := range s.Managed.Roles {
		if secret := passwordSecret(role); secret != "" {
			names = append(names, secret)
		}
	}
	for _, secret := range s.PullSecrets {
		names = append(names, secret.Name)
	}
	return names
}

// WithSettings returns a Cluster spec that also has the settings from [AnnotationSettings]. Fields that both set keep
// the value from the spec. The spec is returned unchanged if the annotation is empty or damaged.
func WithSettings(spec any, annotation string) any {
	if annotation == "" {
		return spec
	}
	merged, err := jsonpatch.MergePatch([]byte(annotation), *apply.As[json.RawMessage](spec))
	if err != nil {
		return spec
	}
	return json.RawMessage(merged)
}

// carriedOver lists the fields of a source's spec that an import copies, or that are set through spec.database.
var carriedOver = []string{
	"postgresql.parameters", "postgresql.shared_preload_libraries", "postgresql.pg_hba", "postgresql.pg_ident",
	"managed.roles", "enableSuperuserAccess", "imagePullSecrets", "postgresUID", "postgresGID", "imageName",
	"instances", "resources", "storage.size", "bootstrap", "externalClusters", "replica", "description",
}

// specDefaults contains the values that CloudNativePG adds to every Cluster, except for zero values.
var specDefaults = map[string]string{
	"affinity.podAntiAffinityType":                     Preferred,
	"enablePDB":                                        "true",
	"immediateShutdownTimeout":                         "30",
	"logLevel":                                         "info",
	"monitoring.customQueriesConfigMap":                "[map[key:queries name:cnpg-default-monitoring]]",
	"primaryUpdateMethod":                              "restart",
	"primaryUpdateStrategy":                            "unsupervised",
	"probes.liveness.isolationCheck.connectionTimeout": "1000",
	"probes.liveness.isolationCheck.enabled":           "true",
	"probes.liveness.isolationCheck.requestTimeout":    "1000",
	"replicationSlots.highAvailability.enabled":        "true",
	"replicationSlots.highAvailability.slotPrefix":     "_cnpg_",
	"replicationSlots.synchronizeReplicas.enabled":     "true",
	"replicationSlots.updateInterval":                  "30",
	"smartShutdownTimeout":                             "180",
	"startDelay":                                       "3600",
	"stopDelay":                                        "1800",
	"storage.resizeInUseVolumes":                       "true",
	"switchoverDelay":                                  "3600",
}

// LeftBehind returns the fields that the owner of a source has set in its spec, and that an import does not copy. It
// walks the untyped spec, so that it also finds the fields of later CloudNativePG versions.
func LeftBehind(sourceSpec map[string]any) []string {
	return slices.Compact(leftBehind(sourceSpec, nil))
}

func leftBehind(object map[string]any, parent []string) (fields []string) {
	for _, name := range slices.Sorted(maps.Keys(object)) {
		path := append(slices.Clip(parent), name)
		field := strings.Join(path, ".")
		inner, isObject := object[name].(map[string]any)
		switch {
		case slices.Contains(carriedOver, field):
		case isObject:
			fields = append(fields, leftBehind(inner, path)...)
		case !slices.Contains([]string{"", "0", "false", "[]", specDefaults[field]}, fmt.Sprint(object[name])):
			fields = append(fields, strings.Join(path[:min(len(path), 2)], "."))
		}
	}
	return fields
}
