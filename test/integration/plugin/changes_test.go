//go:build integration

package plugin_test

// bases contains the base manifest for each kind in the `changes` table.
var bases = map[string]string{
	"Application": `{apiVersion: platform.steward.sh/v1alpha1, metadata: {namespace: TENANT}, spec: {
		team: payments, owner: alice, tier: development, workload: {image: "example.com/shop:1", ports: [{name: http, containerPort: 8080}]}}}`,
	"TerdutServer": `{apiVersion: terdut.ryuvia.com/v1alpha1, metadata: {namespace: PLATFORM}, spec: {
		database: {dsn: "postgres://terdut@db:5432/terdut", passwordSecretRef: {name: db}}}}`,
	"TerdutDeadmanSwitch": `{apiVersion: terdut.ryuvia.com/v1alpha1, metadata: {namespace: TENANT}, spec: {
		teamRef: {name: payments}, name: second, matcher: alertname=Watchdog, timeout: 15m, severity: critical}}`,
	"TerdutAlertSource": `{apiVersion: terdut.ryuvia.com/v1alpha1, metadata: {namespace: TENANT}, spec: {teamRef: {name: payments}, kind: alertmanager}}`,
	"App":               `{apiVersion: tendtech.io/v1alpha1, spec: {classRef: {name: plan}, owner: {user: alice}}}`,
}

// changes lists spec changes and their expected plans. Each resource starts as the base manifest of its kind merged
// with `before`, and is then patched with `after`. `want` is a substring of the plan, or "" if the change has no
// effect.
var changes = []struct{ kind, name, before, after, want string }{
	{"Application", "image", "{}", "{workload: {image: 'example.com/shop:2'}}", "Deployment NAME is restarted"},
	{"Application", "env", "{}", "{workload: {env: [{name: A, value: hunter2}]}}", "Deployment NAME is restarted"},
	{"Application", "files", "{workload: {files: {/etc/a: b}}}", "{workload: {files: {/etc/a: hunter2}}}", "Deployment NAME is restarted"},
	{"Application", "team", "{}", "{team: other}", "Deployment NAME is changed: metadata.labels"},
	{"Application", "owner", "{cache: {}}", "{owner: bob}", "Deployment NAME-cache is changed"},
	{"Application", "tier", "{database: {}}", "{tier: critical}", "NAME-db is restarted: instances 1 -> 3"},
	{"Application", "replicas", "{}", "{workload: {replicas: 3}}", "NAME is changed: replicas 1 -> 3"},
	{"Application", "scaling", "{scaling: {minReplicas: 1, maxReplicas: 2}}", "{scaling: {maxReplicas: 5}}", "Autoscaler NAME is changed: spec.maxReplicas"},
	{"Application", "suspended", "{database: {}, jobs: [{name: tidy, schedule: '0 3 1 1 *'}]}", "{suspended: true}", "NAME-db is stopped"},
	{"Application", "resumed", "{suspended: true}", "{suspended: null}", "NAME is started"},
	{"Application", "cache", "{}", "{cache: {}}", "Deployment NAME is restarted"},
	{"Application", "cachesize", "{cache: {}}", "{cache: {size: large}}", "NAME-cache is restarted: the keys in its memory are lost"},
	{"Application", "database", "{}", "{database: {}}", "NAME-db is created: it starts empty"},
	{"Application", "version", "{database: {version: '17'}}", "{database: {version: '18'}}", "NAME-db is restarted: PostgreSQL is upgraded"},
	{"Application", "noversion", "{database: {version: '17'}}", "{database: {version: null}}", ""},
	{"Application", "size", "{database: {}}", "{database: {size: medium}}", "NAME-db is restarted"},
	{"Application", "backup", "{database: {}}", "{database: {backup: {enabled: true}}}", "NAME-db is restarted"},
	{"Application", "available", "{database: {}}", "{database: {highAvailability: true}}", "NAME-db is restarted: instances 1 -> "},
	{"Application", "policy", "{database: {deletionPolicy: Retain}}", "{database: {deletionPolicy: Delete}}", "its data will be destroyed when it is removed from the spec"},
	{"Application", "queuesize", "{queue: {}}", "{queue: {size: large}}", "NAME-queue is restarted"},
	{"Application", "kept", "{database: {deletionPolicy: Retain, backup: {enabled: true}}}", "{database: null}", "NAME-db is kept with its data"},
	{"Application", "destroyed", "{database: {deletionPolicy: Delete, backup: {enabled: true}}}", "{database: null}", "Cluster NAME-db is deleted"},
	{"Application", "noqueue", "{queue: {deletionPolicy: Delete}}", "{queue: null}", "RabbitmqCluster NAME-queue is deleted"},
	{"Application", "notinjected", "{workload: {injectCredentials: false}}", "{database: {}}", "NAME-db is created"},
	{"Application", "objectives", "{}", "{observability: {objectives: {availability: '99.9'}}}", "PrometheusRule NAME is changed"},
	{"Application", "nothing", "{database: {}}", "{}", ""},
	{"Application", "noworkload", "{database: {}}", "{workload: null}", "Deployment NAME is deleted"},
	{"Application", "shared", "{workload: null, database: {}}", "{database: null}", "NAME-db is kept with its data: Application inject uses it"},
	{"Application", "inject", "{database: {secretRef: {name: shared-db-app}}}", "{workload: {injectCredentials: false}}", "Deployment NAME is restarted"},
	{"Application", "oncall", "{onCall: {teamRef: {name: payments}}}", "{onCall: null}", "TerdutAlertSource NAME is deleted"},
	{"Application", "migrate", "{migration: {args: [migrate]}, database: {}, cache: {storage: 1Gi, deletionPolicy: Delete}, workers: [{name: mail}], jobs: [{name: tidy, schedule: '0 3 1 1 *'}]}", "{workload: {image: 'example.com/shop:2'}, cache: null}", "NAME-mail is restarted after the migration"},
	{"Application", "migration", "{}", "{migration: {args: [migrate]}}", "Job NAME-migration runs the migration"},
	{"Application", "migrated", "{migration: {args: [migrate]}, database: {}}", "{workload: {args: [serve]}}", "Deployment NAME is restarted\n"},
	{"Application", "failed", "{migration: {args: [a], image: 'example.com/shop:fails'}}", "{workload: {command: [serve]}}",
		"Deployment NAME is stalled: MigrationFailed"},
	{"Application", "workers", "{workers: [{name: a}, {name: b}]}", "{workers: [{name: b, args: [b]}, {name: c}]}", "Deployment NAME-a is deleted"},
	{"Application", "jobs", "{jobs: [{name: a, schedule: '0 3 1 1 *'}]}", "{jobs: [{name: a, schedule: '0 4 1 1 *'}]}", "CronJob NAME-a is changed: spec.schedule"},
	{"Application", "claim", "{}", "{volume: {storage: 1Gi, paths: {a: /a}}}", "is created"},
	{"Application", "noclaim", "{volume: {storage: 1Gi, paths: {a: /a}, deletionPolicy: Delete}}", "{volume: null}", "is deleted"},
	{"Application", "keptclaim", "{volume: {storage: 1Gi, paths: {a: /a}, deletionPolicy: Retain}}", "{volume: null}", "is kept with its data"},
	{"Application", "generate", "{database: {}}", "{workload: {generate: [{name: KEY}]}}", "Deployment NAME is restarted"},
	{"Application", "restore", "{}", "{database: {restore: {archive: a-20260101t0000-17}}}", "NAME-db is created: it is restored from a-20260101t0000-17"},
	{"Application", "downgrade", "{workload: null, database: {version: '17'}}", "{database: {version: '16'}}", "NAME-db is stalled: Invalid"},
	{"Application", "extensions", "{workload: null, database: {}}", "{database: {extensions: [vector]}}", "Database NAME-db is created"},
	{"Application", "failover", "{workload: null, cache: {}}", "{cache: {highAvailability: true}}", "RedisFailover NAME-cache is created"},
	{"Application", "route", "{}", "{route: {hostnames: [a.example.com], gateway: {name: a}}}", "HTTPRoute NAME is waiting: DependencyNotInstalled"},
	{"Application", "nosecret", "{}", "{workload: {secretFiles: {/a: nosuch}}}", "NAME is waiting: SecretNotFound"},
	{"Application", "ports", "{}", "{workload: {ports: [{name: http, containerPort: 9090}]}}", "Service NAME is changed: spec.ports"},
	{"Application", "strategy", "{}", "{workload: {strategy: Recreate}}", "NAME is changed: spec.strategy"},
	{"Application", "account", "{}", "{workload: {serviceAccountAnnotations: {a: b}}}", "ServiceAccount NAME is changed"},
	{"TerdutServer", "release", "{}", "{image: {tag: v9}}", "Deployment NAME is restarted: nobody is paged until the server runs again"},
	{"TerdutServer", "repeat", "{}", "{notify: {repeatEvery: 15m}}", "Deployment NAME is restarted: nobody is paged until the server runs again"},
	{"TerdutServer", "rotation", "{}", "{credentials: {rotateAfter: 720h}, allowedTeams: {namespaces: {from: All}}}", ""},
	{"TerdutServer", "stopped", "{}", "{replicas: 0}", "NAME is stopped: replicas 1 -> 0; nobody is paged"},
	{"TerdutServer", "args", "{}", "{args: [serve]}", "Deployment NAME is restarted: nobody is paged until the server runs again"},
	{"TerdutServer", "norestart", "{}", "{database: {restartOnRotation: false}}", "Deployment NAME is restarted: nobody is paged until the server runs again"},
	{"TerdutServer", "defaults", "{}", "{database: {restartOnRotation: true}, takeOver: Helm, credentials: {gracePeriod: 1h}}", ""},
	{"TerdutAlertSource", "moved", "{name: moved}", "{webhookSecretName: elsewhere}", "the webhook URL and key move to a different Secret. Update everything that reads the old Secret"},
	{"TerdutAlertSource", "grace", "{name: grace}", "{webhookSecretName: grace-terdut-webhook, rotationGrace: 0s}", ""},
	{"TerdutDeadmanSwitch", "timer", "{}", "{timeout: 20m}", "the dead man's switch is recreated, which resets its timer"},
	{"App", "idea", "{}", "{suspended: true}", "stops or starts everything in the sandbox"},
}

var (
	// destructive lists the changes that destroy data.
	destructive = []string{"destroyed", "noqueue", "migrate", "noclaim"}
	// neverReady lists the changes after which the resource waits for something that this test never provides.
	neverReady = []string{"downgrade", "extensions", "failover", "route", "nosecret"}
	// needRights lists the changes that can only be planned with permission to read an object that the spec and the
	// status do not describe.
	needRights = []string{"nosecret"}
)
