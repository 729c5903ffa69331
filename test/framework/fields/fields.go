// Package fields provides test cases that change each field of an Application's spec, together with the expected
// effect. The tests in this package check that each field has a change, and that each change is rendered. The tests of
// `kubectl terdut plan` and `history`, and the simulation in test/sim/histories, apply the same changes.
package fields

import (
	"maps"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"
)

// Sequence is a test case that consists of an initial spec for an Application named shop, and a series of changes to
// that spec.
//
// The test must provide two Secrets named "own" and "other", a [ConfigMap] and a [Claim], which the spec may refer to.
// It must also configure the operator with a backup store and a Secret named "restic" for that store.
type Sequence struct {
	// Spec is the initial spec in YAML.
	Spec string
	// Changes are applied in order, each on top of the previous ones.
	Changes []Change
}

// Change is one edit of an Application's spec, together with its expected effect:
//   - Path is the field to set, relative to the spec. "[]" in the path stands for the items of a list. In that case,
//     Value replaces the whole list.
//   - Value is the new value in YAML.
//   - Object identifies the Kubernetes object to inspect afterwards, as "apiVersion Kind name".
//   - JSONPath is a template to evaluate on that object, and Want is the expected result.
type Change struct{ Path, Value, Object, JSONPath, Want string }

// Patch returns the change as a JSON merge patch.
func (c Change) Patch() ([]byte, error) {
	path, _, _ := strings.Cut("spec."+c.Path, "[]")
	patch := c.Value
	for _, key := range slices.Backward(strings.Split(path, ".")) {
		patch = "{" + key + ": " + patch + "}"
	}
	return yaml.YAMLToJSON([]byte(patch))
}

// RouteAnnotation is the annotation key that the test cases use in spec.route.annotations. The test must allow this key
// in the operator's site settings.
const RouteAnnotation = "login"

// ConfigMap and Claim are the names of the ConfigMap and the PersistentVolumeClaim that the test cases mount.
const (
	ConfigMap = "mounted"
	Claim     = "media"
)

const web = "workload: {image: example.com/shop:1, ports: [{name: http, containerPort: 8080}]}"

const (
	workload  = "apps/v1 Deployment shop"
	container = "{.spec.template.spec.containers[0]"
	initial   = "{.spec.template.spec.initContainers[*]"
	readOnly  = "{..containers[0].securityContext.readOnlyRootFilesystem}"
	postgres  = "postgresql.cnpg.io/v1 Cluster shop-db"
	rabbit    = "rabbitmq.com/v1beta1 RabbitmqCluster shop-queue"
	policy    = `{.metadata.annotations.platform\.steward\.sh/deletion-policy}`
	scaler    = "autoscaling/v2 HorizontalPodAutoscaler shop"
	routes    = "gateway.networking.k8s.io/v1 HTTPRoute shop"
	ingress   = "networking.k8s.io/v1 Ingress shop"
	monitor   = "monitoring.coreos.com/v1 ServiceMonitor shop"
	rules     = "monitoring.coreos.com/v1 PrometheusRule shop"
	migration = "batch/v1 Job shop-migration"
	worker    = "apps/v1 Deployment shop-mail"
	cronJob   = "batch/v1 CronJob shop-tidy"
	volume    = "v1 PersistentVolumeClaim shop-data"
	snapshots = "batch/v1 CronJob shop.backup"
	isolation = "networking.k8s.io/v1 NetworkPolicy shop.workload"
	allowed   = "{.spec.ingress[1].from[0]"
	itself    = "platform.steward.sh/v1alpha1 Application shop"
)

// All contains the sequences by name. Together, they change each field of an Application's spec once.
var All = map[string]Sequence{
	"workload": Workload, "sidecars": Sidecars, "mounts": Mounts, "data": Data, "processes": Processes,
	"route": Route, "ingress": Ingress, "volume": Volume,
}

// Changes returns the changes of all sequences, in a fixed order.
func Changes() (changes []Change) {
	for _, name := range slices.Sorted(maps.Keys(All)) {
		changes = append(changes, All[name].Changes...)
	}
	return changes
}

// sidecar returns a list with one sidecar that has the given additional fields.
func sidecar(fields string) string { return "[{name: proxy, image: 'proxy:2', " + fields + "}]" }

var (
	// Workload changes the main workload and the general settings, such as the tier and observability.
	Workload = Sequence{"{tier: development, " + web + ", database: {secretRef: {name: own}}, cache: {secretRef: {name: own}}, queue: {secretRef: {name: own}}}", []Change{
		{"team", "billing", "v1 ConfigMap shop", "{.data.APP_TEAM}", "billing"},
		{"owner", "billing", "v1 ConfigMap shop", `{.metadata.labels.platform\.steward\.sh/owner}`, "billing"},
		{"workload.image", "example.com/shop:2", workload, container + ".image}", "example.com/shop:2"},
		{"workload.command", "[serve]", workload, container + ".command[*]}", "serve"},
		{"workload.args", "[--fast]", workload, container + ".args[*]}", "--fast"},
		{"workload.envFrom", "[{configMapRef: {name: more, optional: true}}]", workload, container + ".envFrom[*].configMapRef.name}", "shop more"},
		{"workload.resources", "{requests: {cpu: 2}}", workload, container + ".resources.requests.cpu}", "2"},
		{"workload.imagePullSecrets", "[{name: registry}]", workload, "{.spec.template.spec.imagePullSecrets[*].name}", "registry"},
		{"workload.ports[].name", "[{name: web, containerPort: 8080}]", "v1 Service shop", "{.spec.ports[*].name}", "web"},
		{"workload.ports[].containerPort", "[{name: web, containerPort: 9090}, {name: admin, containerPort: 9091}]", "v1 Service shop", "{.spec.ports[*].port}", "9090 9091"},
		{"workload.ports[].appProtocol", "[{name: web, containerPort: 9090, appProtocol: kubernetes.io/h2c}, " +
			"{name: admin, containerPort: 9091}]",
			"v1 Service shop", "{.spec.ports[*].appProtocol}", "kubernetes.io/h2c"},
		{"workload.ports[].servicePort", "[{name: web, containerPort: 9090, servicePort: 80}, " +
			"{name: admin, containerPort: 9091}]",
			"v1 Service shop", "{.spec.ports[*].port}", "9090 80 9091"},
		{"workload.healthCheck.path", "/healthz", workload, container + ".readinessProbe.httpGet.path}", "/healthz"},
		{"workload.healthCheck.port", "9091", workload, container + ".readinessProbe.httpGet.port}", "9091"},
		{"workload.healthCheck.host", "shop.example.com", workload, container + ".readinessProbe.httpGet.httpHeaders[*].value}", "shop.example.com"},
		{"workload.healthCheck.timeoutSeconds", "7", workload, container + ".readinessProbe.timeoutSeconds}", "7"},
		{"workload.healthCheck.periodSeconds", "7", workload, container + ".readinessProbe.periodSeconds}", "7"},
		{"workload.healthCheck.initialDelaySeconds", "7", workload, container + ".readinessProbe.initialDelaySeconds}", "7"},
		{"workload.healthCheck.failureThreshold", "7", workload, container + ".readinessProbe.failureThreshold}", "7"},
		{"workload.healthCheck.liveness", "true", workload, container + ".livenessProbe.httpGet.path}", "/healthz"},
		{"workload.healthCheck.livenessPath", "/livez", workload, container + ".livenessProbe.httpGet.path}", "/livez"},
		{"workload.healthCheck.livenessSeconds", "70", workload, container + ".livenessProbe.failureThreshold}", "10"},
		{"workload.healthCheck.startupSeconds", "60", workload, container + ".startupProbe.failureThreshold}", "12"},
		{"workload.strategy", "Recreate", workload, "{.spec.strategy.type}", "Recreate"},
		{"workload.files", "{/etc/shop: '1'}", workload, container + ".volumeMounts[*].mountPath}", "/etc/shop"},
		{"workload.securityProfile", "Restricted", workload, container + ".securityContext.capabilities.drop[*]}", "ALL"},
		{"database.secretRef.name", "other", workload, container + `.env[?(@.name=="DATABASE_URL")].valueFrom.secretKeyRef.name}`, "other"},
		{"cache.secretRef.name", "other", workload, container + `.env[?(@.name=="REDIS_URL")].valueFrom.secretKeyRef.name}`, "other"},
		{"queue.secretRef.name", "other", workload, container + `.env[?(@.name=="AMQP_URL")].valueFrom.secretKeyRef.name}`, "other"},
		{"workload.env", "[{name: LEVEL, value: debug}]", workload, container + `.env[?(@.name=="LEVEL")].value}`, "debug"},
		{"workload.injectCredentials", "false", workload, container + ".env[*].name}", "LEVEL"},
		{"observability.objectives.availability", "'99'", itself, "{.status.effective.availability}", "99"},
		{"observability.objectives.latencyP99", "300ms", rules, `{.spec.groups[0].rules[?(@.alert=="RequestsAreSlow")].alert}`, "RequestsAreSlow"},
		{
			"observability.alerts", "[{name: Idle, expr: paid == 0, for: 5m, summary: a, description: b, urgent: true}]",
			rules + ".alerts", "{..expr} {..for} {..summary} {..description}", `paid{namespace=""} == 0 5m a b`,
		},
		{"observability.metrics.requestCounter", "calls_total", rules, "{.spec.groups[0].rules[0].expr}", `sum(increase({__name__="calls_total",namespace="",job="shop",code!=""}[5m])) / 5`},
		{"observability.metrics.statusLabel", "result", rules, "{.spec.groups[0].rules[0].expr}", `sum(increase({__name__="calls_total",namespace="",job="shop",result!=""}[5m])) / 5`},
		{"observability.metrics.durationHistogram", "call_seconds", rules, `{.spec.groups[0].rules[?(@.record=="application:http_pod_buckets:increase1m")].expr}`, `sum by (pod, le) (increase({__name__="call_seconds_bucket",namespace="",job="shop",le!~".*[eE]-.*|0|0[.][0-2].*"}[5m])) / 5`},
		{"observability.metrics.port", "admin", monitor, "{.spec.endpoints[*].port}", "admin"},
		{"observability.metrics.path", "/stats", monitor, "{.spec.endpoints[*].path}", "/stats"},
		{"observability.metrics.enabled", "false", monitor, "{.kind}", ""},
		{"onCall.teamRef.name", "billing", "terdut.ryuvia.com/v1alpha1 TerdutAlertSource shop", "{.spec.teamRef.name}", "billing"},
		{"workload.runAsUser", "991", workload, "{..runAsUser}", "991"},
		{"workload.runAsGroup", "992", workload, "{..runAsGroup}", "992"},
		{"workload.readOnlyRootFilesystem", "true", workload, readOnly, "true"},
		{"workload.terminationGracePeriodSeconds", "60", workload, "{..terminationGracePeriodSeconds}", "65"},
		{"workload.drainSeconds", "25", workload, "{..preStop.sleep.seconds} {..terminationGracePeriodSeconds}", "25 85"},
		{"workload.apiToken", "true", workload, "{..automountServiceAccountToken}", "true"},
		{"workload.secretFiles", "{/etc/tls: own}", workload, "{..secretName}", "own"},
		{"workload.podLabels", "{a: b}", workload, "{.spec.template.metadata.labels.a}", "b"},
		{"workload.podAnnotations", "{a: b}", workload, "{.spec.template.metadata.annotations.a}", "b"},
		{"workload.nodeSelector", "{a: b}", workload, "{..nodeSelector.a}", "b"},
		{"workload.tolerations", "[{key: a, operator: Exists}]", workload, "{..tolerations[*].key}", "a"},
		{"workload.priorityClassName", "high", workload, "{..priorityClassName}", "high"},
		{"workload.generate", "[{name: SECRET_KEY, format: hex}]", workload, container + ".envFrom[-1].secretRef.name}", "shop.secret-key"},
		{"workload.scratch", "[{name: shm, path: /dev/shm, memory: true, size: 64Mi}]", workload, "{..emptyDir.sizeLimit}", "64Mi"},
		{"workload.serviceAccountAnnotations", "{a: b}", "v1 ServiceAccount shop", "{.metadata.annotations.a}", "b"},
		{"network.allowFrom[].application", "[{application: web}]", isolation, allowed + ".podSelector.matchLabels.*}", "web"},
		{"network.allowFrom[].namespace", "[{application: web, namespace: hr}]", isolation, allowed + ".namespaceSelector.*.*}", "hr"},
		{"rollout.timeout", "5m", workload, "{.spec.progressDeadlineSeconds}", "300"},
		{"rollout.onFailure", "Rollback", itself, "{.spec.rollout.onFailure}", "Rollback"},
		{"workload.replicas", "2", workload, "{.spec.replicas}", "2"},
		{"tier", "standard", "v1 ConfigMap shop", "{.data.APP_TIER}", "standard"},
		{"suspended", "true", workload, "{.spec.replicas}", "0"},
	}}
	// Sidecars changes each field of a sidecar of the workload. The sidecars of the other processes have the same type,
	// and are changed as a whole in [Processes].
	Sidecars = Sequence{"{tier: development, " + web + "}", []Change{
		{"workload.sidecars[].name", "[{name: proxy, image: 'proxy:1'}]", workload, initial + ".name}", "proxy"},
		{"workload.sidecars[].image", sidecar(""), workload, initial + ".image}", "proxy:2"},
		{"workload.sidecars[].command", sidecar("command: [run]"), workload, initial + ".command[*]}", "run"},
		{"workload.sidecars[].args", sidecar("args: [now]"), workload, initial + ".args[*]}", "now"},
		{"workload.sidecars[].env", sidecar("env: [{name: A, value: b}]"), workload, initial + ".env[*].value}", "b"},
		{"workload.sidecars[].resources", sidecar("resources: {requests: {cpu: 2}}"),
			workload, initial + ".resources.requests.cpu}", "2"},
		{"workload.sidecars[].ports", sidecar("ports: [{name: front, containerPort: 88}]"),
			"v1 Service shop", "{.spec.ports[*].port}", "8080 88"},
		{"workload.sidecars[].healthCheck", sidecar("healthCheck: {command: [ping]}"),
			workload, initial + ".startupProbe.exec.command[*]}", "ping"},
		{"workload.sidecars[].files", sidecar("files: {/etc/proxy: a}"), workload, "{..mountPath}", "/etc/proxy"},
		{"workload.sidecars[].secretFiles", sidecar("secretFiles: {/tls: own}"), workload, "{..secretName}", "own"},
		{"workload.sidecars[].runAsUser", sidecar("runAsUser: 33"), workload, initial + "..runAsUser}", "33"},
		{"workload.sidecars[].runAsGroup", sidecar("runAsGroup: 34"), workload, initial + "..runAsGroup}", "34"},
		{"workload.sidecars[].envFrom", sidecar("envFrom: [{secretRef: {name: own}}]"),
			workload, initial + ".envFrom[*].secretRef.name}", "own"},
		{"workload.sidecars[].readOnlyRootFilesystem", sidecar("readOnlyRootFilesystem: true"),
			workload, initial + "..readOnlyRootFilesystem}", "true"},
		{"workload.sidecars[].runOnce", sidecar("runOnce: true"), workload, initial + ".name}" + initial + ".restartPolicy}", "proxy"},
	}}
	// Mounts changes each field of a mount.
	Mounts = Sequence{"{tier: development, " + web + "}", []Change{
		{"workload.mounts[].path", "[{path: /a, secret: own}]", workload, "{..mountPath}", "/a"},
		{"workload.mounts[].secret", "[{path: /a, secret: other}]", workload, "{..secretName}", "other"},
		{"workload.mounts[].subPath", "[{path: /a, secret: other, subPath: uri}]", workload, "{..items[*].key} {..subPath}", "uri uri"},
		{"workload.mounts[].configMap", "[{path: /a, configMap: " + ConfigMap + "}]", workload, "{..configMap.name}", ConfigMap},
		{"workload.mounts[].mode", "[{path: /a, configMap: " + ConfigMap + ", mode: '0755'}]",
			workload, "{..configMap.defaultMode}", "493"},
		{"workload.mounts[].claim", "[{path: /a, claim: " + Claim + "}]", workload, "{..claimName}", Claim},
		{"workload.mounts[].writable", "[{path: /a, claim: " + Claim + ", writable: true}]", workload, "{..readOnly}", ""},
		{"workload.mounts[].secretProviderClass", "[{path: /a, secretProviderClass: vault}]",
			workload, "{..volumeAttributes.secretProviderClass}", "vault"},
	}}
	// Data changes the database, the cache and the queue.
	Data = Sequence{"{tier: development, database: {deletionPolicy: Delete}, cache: {deletionPolicy: Delete}, queue: {deletionPolicy: Delete}}", []Change{
		{"database.version", "'17'", postgres, "{.spec.imageName}", "ghcr.io/cloudnative-pg/postgresql:17-standard-trixie"},
		{"database.size", "medium", postgres, "{.spec.resources.limits.memory}", "2Gi"},
		{"database.storage", "20Gi", postgres, "{.spec.storage.size}", "20Gi"},
		{"database.maxConnections", "300", postgres, "{.spec.postgresql.parameters.max_connections}", "300"},
		{"database.highAvailability", "true", postgres, "{.spec.instances}", "3"},
		{"database.antiAffinity", "Required", postgres, "{.spec.affinity.podAntiAffinityType}", "required"},
		{"database.backup.schedule", "0 1 * * *", "postgresql.cnpg.io/v1 ScheduledBackup shop-db", "{.spec.schedule}", "0 0 1 * * *"},
		{"database.backup.drill.schedule", "0 6 * * 1", rules, `{..rules[?(@.alert=="RestoreDrillOverdue")].for}`, "1h"},
		{"database.backup.drill.query", "select 1 = 1", itself, "{.spec.database.backup.drill.query}", "select 1 = 1"},
		{"database.backup.drill.timeout", "30m", itself, "{.spec.database.backup.drill.timeout}", "30m"},
		{"database.backup.enabled", "false", "postgresql.cnpg.io/v1 ScheduledBackup shop-db", "{.kind}", ""},
		{"database.deletionPolicy", "Retain", postgres, policy, "Retain"},
		{"cache.size", "medium", "apps/v1 Deployment shop-cache", container + ".resources.limits.memory}", "2Gi"},
		{"cache.evictionPolicy", "noeviction", "apps/v1 Deployment shop-cache", container + ".args[-1]}", "noeviction"},
		{"cache.storage", "1Gi", "v1 PersistentVolumeClaim shop-cache", "{.spec.resources.requests.storage}", "1Gi"},
		{"cache.deletionPolicy", "Retain", "v1 PersistentVolumeClaim shop-cache", policy, "Retain"},
		{"database.additionalDatabases", "[job_queue]", "postgresql.cnpg.io/v1 Database shop-db.job-queue", "{.spec.name}", "job_queue"},
		{"database.extensions", "[vector, postgis]", "postgresql.cnpg.io/v1 Database shop-db", "{.spec.extensions[*].name}", "postgis vector"},
		{"queue.size", "medium", rabbit, "{.spec.resources.limits.memory}", "2Gi"},
		{"queue.highAvailability", "true", rabbit, "{.spec.replicas}", "3"},
		{"queue.deletionPolicy", "Retain", rabbit, policy, "Retain"},
	}}
	// Processes changes the migration, the workers, the scheduled jobs and the volume.
	Processes = Sequence{"{tier: development, " + web + ", migration: {args: [migrate]}, volume: {storage: 1Gi, paths: {media: /media}, deletionPolicy: Delete}}", []Change{
		{"migration.image", "other:1", migration, "{..containers[0].image}", "other:1"},
		{"migration.command", "[run]", migration, "{..containers[0].command[*]}", "run"},
		{"migration.args", "[now]", migration, "{..containers[0].args[*]}", "now"},
		{"migration.env", "[{name: A, value: b}]", migration, "{..containers[0].env[*].value}", "b"},
		{"migration.resources", "{requests: {cpu: 2}}", migration, "{..containers[0].resources.requests.cpu}", "2"},
		{"migration.podLabels", "{a: b}", migration, "{.spec.template.metadata.labels.a}", "b"},
		{"migration.podAnnotations", "{a: b}", migration, "{.spec.template.metadata.annotations.a}", "b"},
		{"migration.sidecars", "[{name: proxy, image: 'proxy:1'}]", migration, "{..initContainers[*].image}", "proxy:1"},
		{"migration.runAsUser", "33", migration, "{..runAsUser}", "33"},
		{"migration.runAsGroup", "34", migration, "{..containers[0].securityContext.runAsGroup}", "34"},
		{"migration.readOnlyRootFilesystem", "true", migration, readOnly, "true"},
		{"migration.nodeSelector", "{c: d}", migration, "{..nodeSelector.c}", "d"},
		{"migration.tolerations", "[{key: c, operator: Exists}]", migration, "{..tolerations[*].key}", "c"},
		{"migration.priorityClassName", "high", migration, "{..priorityClassName}", "high"},
		{"migration.timeout", "5m", migration, "{..activeDeadlineSeconds}", "300"},
		{"workers[].name", "[{name: mail}]", worker, "{.kind}", "Deployment"},
		{"workers[].image", "[{name: mail, image: 'other:1'}]", worker, "{..containers[0].image}", "other:1"},
		{"workers[].command", "[{name: mail, command: [run]}]", worker, "{..containers[0].command[*]}", "run"},
		{"workers[].args", "[{name: mail, args: [now]}]", worker, "{..containers[0].args[*]}", "now"},
		{"workers[].env", "[{name: mail, env: [{name: A, value: b}]}]", worker, "{..containers[0].env[*].value}", "b"},
		{"workers[].resources", "[{name: mail, resources: {requests: {cpu: 2}}}]", worker, "{..containers[0].resources.requests.cpu}", "2"},
		{"workers[].podLabels", "[{name: mail, podLabels: {a: b}}]", worker, "{.spec.template.metadata.labels.a}", "b"},
		{"workers[].podAnnotations", "[{name: mail, podAnnotations: {a: b}}]", worker, "{.spec.template.metadata.annotations.a}", "b"},
		{"workers[].sidecars", "[{name: mail, sidecars: [{name: proxy, image: 'proxy:1'}]}]", worker, "{..initContainers[*].image}", "proxy:1"},
		{"workers[].runAsUser", "[{name: mail, runAsUser: 33}]", worker, "{..runAsUser}", "33"},
		{"workers[].runAsGroup", "[{name: mail, runAsGroup: 34}]", worker, "{..runAsGroup}", "34"},
		{"workers[].preStop", "[{name: mail, preStop: [quit]}]", worker, "{..preStop.exec.command[*]}", "quit"},
		{"workers[].readOnlyRootFilesystem", "[{name: mail, readOnlyRootFilesystem: true}]", worker, readOnly, "true"},
		{"workers[].nodeSelector", "[{name: mail, nodeSelector: {c: d}}]", worker, "{..nodeSelector.c}", "d"},
		{"workers[].tolerations", "[{name: mail, tolerations: [{key: c, operator: Exists}]}]", worker, "{..tolerations[*].key}", "c"},
		{"workers[].priorityClassName", "[{name: mail, priorityClassName: high}]", worker, "{..priorityClassName}", "high"},
		{"workers[].scaling", "[{name: mail, scaling: {maxReplicas: 8}}]", scaler + "-mail", "{.spec.maxReplicas}", "8"},
		{"workers[].replicas", "[{name: mail, replicas: 2}]", worker, "{.spec.replicas}", "2"},
		{"workers[].ports", "[{name: mail, ports: [{name: metrics, containerPort: 81}]}]", worker, "{..containerPort}", "81"},
		{"workers[].healthCheck", "[{name: mail, healthCheck: {path: /up, port: 81}}]", worker, "{..httpGet.path}", "/up"},
		{"workers[].terminationGracePeriodSeconds", "[{name: mail, terminationGracePeriodSeconds: 90}]", worker, "{..terminationGracePeriodSeconds}", "90"},
		{"workload.healthCheck.command", "[ping]", workload, container + ".readinessProbe.exec.command[*]}", "ping"},
		{"workload.preStop", "[drain]", workload, "{..preStop.exec.command[*]}", "drain"},
		{"jobs[].name", "[{name: tidy, schedule: '@daily'}]", cronJob, "{.kind}", "CronJob"},
		{"jobs[].schedule", "[{name: tidy, schedule: '0 3 * * 7'}]", cronJob, "{.spec.schedule}", "0 3 * * 0"},
		{"jobs[].image", "[{name: tidy, schedule: '@daily', image: 'other:1'}]", cronJob, "{..containers[0].image}", "other:1"},
		{"jobs[].command", "[{name: tidy, schedule: '@daily', command: [run]}]", cronJob, "{..containers[0].command[*]}", "run"},
		{"jobs[].args", "[{name: tidy, schedule: '@daily', args: [now]}]", cronJob, "{..containers[0].args[*]}", "now"},
		{"jobs[].env", "[{name: tidy, schedule: '@daily', env: [{name: A, value: b}]}]", cronJob, "{..containers[0].env[*].value}", "b"},
		{"jobs[].resources", "[{name: tidy, schedule: '@daily', resources: {requests: {cpu: 2}}}]", cronJob, "{..containers[0].resources.requests.cpu}", "2"},
		{"jobs[].podLabels", "[{name: tidy, schedule: '@daily', podLabels: {a: b}}]", cronJob, "{..template.metadata.labels.a}", "b"},
		{"jobs[].podAnnotations", "[{name: tidy, schedule: '@daily', podAnnotations: {a: b}}]", cronJob, "{..annotations.a}", "b"},
		{"jobs[].sidecars", "[{name: tidy, schedule: '@daily', sidecars: [{name: proxy, image: 'proxy:1'}]}]", cronJob, "{..initContainers[*].image}", "proxy:1"},
		{"jobs[].runAsUser", "[{name: tidy, schedule: '@daily', runAsUser: 33}]", cronJob, "{..runAsUser}", "33"},
		{"jobs[].runAsGroup", "[{name: tidy, schedule: '@daily', runAsGroup: 34}]", cronJob, "{..runAsGroup}", "34"},
		{"jobs[].readOnlyRootFilesystem", "[{name: tidy, schedule: '@daily', readOnlyRootFilesystem: true}]", cronJob, readOnly, "true"},
		{"jobs[].nodeSelector", "[{name: tidy, schedule: '@daily', nodeSelector: {c: d}}]", cronJob, "{..nodeSelector.c}", "d"},
		{"jobs[].tolerations", "[{name: tidy, schedule: '@daily', tolerations: [{key: c, operator: Exists}]}]", cronJob, "{..tolerations[*].key}", "c"},
		{"jobs[].priorityClassName", "[{name: tidy, schedule: '@daily', priorityClassName: high}]", cronJob, "{..priorityClassName}", "high"},
		{"jobs[].timeZone", "[{name: tidy, schedule: '@daily', timeZone: Europe/Stockholm}]", cronJob, "{.spec.timeZone}", "Europe/Stockholm"},
		{"jobs[].timeout", "[{name: tidy, schedule: '@daily', timeout: 5m}]", cronJob, "{..activeDeadlineSeconds}", "300"},
		{"jobs[].suspend", "[{name: tidy, schedule: '@daily', timeout: 5m, suspend: true}]", cronJob, "{.spec.suspend}", "true"},
		{"volume.storage", "2Gi", volume, "{.spec.resources.requests.storage}", "2Gi"},
		{"volume.paths", "{media: /files}", workload, "{..mountPath}", "/files"},
		{"volume.deletionPolicy", "Retain", volume, policy, "Retain"},
		{"database.restore", "{archive: old, time: '2020-01-01T00:00:00Z'}", postgres, "{.spec.externalClusters..serverName} {..targetTime}", "old 2020-01-01T00:00:00Z"},
		// This change must come last. No Redis operator runs in the tests, so the cache never becomes ready, and any
		// later migration would wait for it forever.
		{"cache.highAvailability", "true", "databases.spotahome.com/v1 RedisFailover shop-cache", "{.spec.sentinel.replicas}", "3"},
	}}
	// Ingress changes a route that is implemented as an Ingress.
	Ingress = Sequence{"{tier: development, " + web + ", route: {hostnames: [shop.example.com], ingressClass: nginx}}", []Change{
		{"route.ingressClass", "traefik", ingress, "{.spec.ingressClassName}", "traefik"},
		{"route.certificateIssuer", "acme", ingress, `{.metadata.annotations.cert-manager\.io/cluster-issuer} {..secretName}`, "acme shop.route.tls"},
		{"route.annotations", "{" + RouteAnnotation + ": staff}", ingress, "{.metadata.annotations." + RouteAnnotation + "}", "staff"},
		{"database.name", "gitea", postgres, "{.spec.bootstrap.initdb.database} {.spec.bootstrap.initdb.owner}", "gitea gitea"},
		{"database.importFrom", "gitea-pg", itself, `{.status.conditions[?(@.type=="DatabaseReady")].reason}`, "RestoreIgnored"},
	}}
	// Volume changes the backup, sharing and restore settings of the volume.
	Volume = Sequence{"{tier: standard, " + web + ", volume: {storage: 1Gi, paths: {media: /media}, shared: true}}", []Change{
		{"volume.backup.schedule", "0 1 * * 7", snapshots, "{.spec.schedule}", "0 1 * * 0"},
		{"volume.backup.keep", "3", snapshots, `{..env[?(@.name=="KEEP")].value}`, "3"},
		{"workload.fsGroup", "2899", snapshots, "{..fsGroup}", "2899"},
		{"volume.backup.enabled", "false", snapshots, "{.kind}", ""},
		{"volume.shared", "false", workload, "{.spec.strategy.type} {.spec.replicas}", "Recreate 1"},
		{"database.user", "forge", postgres, "{.spec.bootstrap.initdb.database} {.spec.bootstrap.initdb.owner}", "app forge"},
		{"volume.restore", "{repository: old, time: '2020-01-01T00:00:00Z'}", itself, `{.status.conditions[?(@.type=="VolumeReady")].reason}`,
			"RestoreIgnored"},
	}}
	// Route changes a route that is implemented as an HTTPRoute, and the autoscaling settings.
	Route = Sequence{"{tier: development, " + web + ", scaling: {minReplicas: 1, maxReplicas: 3}, route: {hostnames: [shop.example.com], gateway: {name: public}}}", []Change{
		{"workers[].path", "[{name: stream, path: /stream, ports: [{name: http, containerPort: 81}]}]", routes, "{..path.value}", "/ /stream"},
		{"route.hostnames", "[pay.example.com]", routes, "{.spec.hostnames[*]}", "pay.example.com"},
		{"route.gateway.name", "private", routes, "{.spec.parentRefs[*].name}", "private"},
		{"route.gateway.namespace", "infra", routes, "{.spec.parentRefs[*].namespace}", "infra"},
		{"route.listener", "https", routes, "{.spec.parentRefs[*].sectionName}", "https"},
		{"workload.healthCheck.grpc", "true", workload, container + ".readinessProbe.grpc.port}", "8080"},
		{"route.timeout", "10m", routes, "{..timeouts.request}", "10m 10m"},
		{"route.path", "/shop", routes, "{..path.value}", "/shop /stream"},
		{"route.filters", "[{group: traefik.io, kind: Middleware, name: office}]", routes, "{..extensionRef.name}", "office office"},
		{"scaling.minReplicas", "2", scaler, "{.spec.minReplicas}", "2"},
		{"scaling.maxReplicas", "4", scaler, "{.spec.maxReplicas}", "4"},
		{"scaling.metrics[].type", "[{type: memory, target: 70}]", scaler, "{.spec.metrics[*].resource.name}", "memory"},
		{"scaling.metrics[].target", "[{type: memory, target: 50}]", scaler, "{.spec.metrics[*].resource.target.averageUtilization}", "50"},
		{"database.locale", "sv_SE.UTF-8", postgres, "{.spec.bootstrap.initdb.localeCollate}", "sv_SE.UTF-8"},
	}}
)
