package application_test

import (
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/yaml"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestEffective(t *testing.T) {
	for text, want := range map[string]v1alpha1.Effective{
		"{tier: development, workload: {}, database: {}}": {
			Replicas: 1, DatabaseInstances: 1, ScrapeInterval: "60s", DataDeletionPolicy: "Delete"},
		"{workload: {}, database: {}}": {
			Replicas: 2, DatabaseInstances: 1, BackupSchedule: "0 3 * * *", ScrapeInterval: "30s", Availability: "99.5", DataDeletionPolicy: "Retain"},
		"{tier: critical, workload: {}, database: {}}": {
			Replicas: 3, DatabaseInstances: 3, BackupSchedule: "0 3 * * *", ScrapeInterval: "15s", Availability: "99.9", DataDeletionPolicy: "Retain"},
		"{workload: {replicas: 7}, observability: {objectives: {availability: '99'}}}":           {Replicas: 7, ScrapeInterval: "30s", Availability: "99"},
		"{workload: {}, scaling: {minReplicas: 4, maxReplicas: 9}}":                              {Replicas: 4, ScrapeInterval: "30s", Availability: "99.5"},
		"{workload: {}, scaling: {minReplicas: 1, maxReplicas: 1}}":                              {Replicas: 1, ScrapeInterval: "30s", Availability: "99.5"},
		"{workload: {replicas: 7}, suspended: true}":                                             {ScrapeInterval: "30s", Availability: "99.5"},
		"{tier: development, database: {backup: {schedule: 0 1 * * *}, deletionPolicy: Retain}}": {DatabaseInstances: 1, BackupSchedule: "0 1 * * *", DataDeletionPolicy: "Retain"},
		"{database: {backup: {enabled: false, schedule: 0 1 * * *}, highAvailability: true}}":    {DatabaseInstances: 3, DataDeletionPolicy: "Retain"},
		"{database: {secretRef: {name: own}}}":                                                   {},
	} {
		NewWithT(t).Expect(*spec.Effective(stewardtest.New(t, text).App)).To(Equal(want), text)
	}
}

const (
	withMetrics  = "workload: {ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 81}]}\n"
	monitorChild = "ServiceMonitor shop"
	scraped      = "{.spec.endpoints[*].port}{.spec.endpoints[*].path}"
	imagePrefix  = "ghcr.io/cloudnative-pg/postgresql:"
	archivePath  = "{.spec.plugins[*].parameters.serverName}"
)

// TestFields has what the golden files do not show. inputs are added to those of the fixture.
func TestFields(t *testing.T) {
	existing := func(manifest string) string { return "database: {metadata: {name: shop-db}, spec: " + manifest + "}\n" }
	archiving := existing("{imageName: 'pg:17', plugins: [{name: " + cnpg.BackupPlugin + ", parameters: {barmanObjectName: backups, serverName: first}}]}")
	const catalog, source = "site: {imageCatalog: site}\n", "{.spec.imageName}{.spec.imageCatalogRef.name}{.spec.imageCatalogRef.major}"
	for name, c := range map[string]struct{ spec, inputs, child, path, want string }{
		"port of the health check": {"workload: {healthCheck: {path: /, port: 81}}", "", stewardtest.Workload, stewardtest.ContainerPath + ".readinessProbe.httpGet.port}", "81"},
		"liveness after startup":   {"workload: {healthCheck: {path: /, port: 81, liveness: true}}", "", stewardtest.Workload, stewardtest.ContainerPath + ".startupProbe.failureThreshold}", "120"},
		"request below the limit":  {"workload: {resources: {requests: {cpu: 2, memory: 1Gi}, limits: {memory: 2Gi}}}", "", stewardtest.Workload, stewardtest.ContainerPath + ".resources.requests}", `{"cpu":"2","memory":"1Gi"}`},
		"pull secret twice":        {"workload: {imagePullSecrets: [{name: a}, {name: a}]}", "", stewardtest.Workload, "{..imagePullSecrets[*].name}", "a"},
		"default pull secrets":     {stewardtest.Web, "pullSecrets: [{name: a}]", "ServiceAccount shop", "{.imagePullSecrets[*].name}", "a"},
		"queue with TLS":           {stewardtest.Web + "queue: {}", "queue: {spec: {tls: {secretName: tls}}}", stewardtest.Workload, stewardtest.ContainerPath + ".env[0].valueFrom.secretKeyRef.key}", "connection_string"},

		"no probe without a port":        {"workload: {}", "", stewardtest.Workload, stewardtest.ContainerPath + ".readinessProbe}", ""},
		"probe of the first port":        {stewardtest.Web, "", stewardtest.Workload, stewardtest.ContainerPath + ".readinessProbe.tcpSocket.port}", "http"},
		"health check of the first port": {"workload: {healthCheck: {path: /healthz}, " + stewardtest.TwoPorts + "}", "", stewardtest.Workload, stewardtest.ContainerPath + ".readinessProbe.httpGet}", `{"path":"/healthz","port":"http"}`},
		"health check of another port":   {"workload: {healthCheck: {path: /healthz, port: 81}, " + stewardtest.TwoPorts + "}", "", stewardtest.Workload, stewardtest.ContainerPath + ".readinessProbe.httpGet}", `{"path":"/healthz","port":81}`},

		"scrape the first port":       {stewardtest.Web, "", monitorChild, scraped, "http/metrics"},
		"scrape the metrics port":     {withMetrics, "", monitorChild, scraped, "metrics/metrics"},
		"scrape the port of the spec": {withMetrics + "observability: {metrics: {port: http, path: /prometheus}}", "", monitorChild, scraped, "http/prometheus"},

		"no budget for one instance": {"{tier: development, database: {}}", "", stewardtest.Cluster, "{.spec.enablePDB}", "false"},
		"a budget for three":         {"{tier: critical, database: {}}", "", stewardtest.Cluster, "{.spec.enablePDB}", "true"},

		"listener of the site":        {stewardtest.Web + "route: {}", "site: {gatewayListener: https}", "HTTPRoute shop", "{..sectionName}", "https"},
		"listener of another Gateway": {stewardtest.Web + "route: {gateway: {name: own}}", "site: {gatewayListener: https}", "HTTPRoute shop", "{..sectionName}", ""},

		"alerts without a port":     {"{workload: {}, onCall: {}}", "", "PrometheusRule shop", stewardtest.CriticalAlerts, "NoReadyPod DownOnLostNode"},
		"alerts without metrics":    {stewardtest.Web + "onCall: {}\nobservability: {metrics: {enabled: false}}", "", "PrometheusRule shop", stewardtest.CriticalAlerts, "NoReadyPod DownOnLostNode"},
		"alerts without a workload": {"{database: {}, onCall: {}}", "", "PrometheusRule shop", stewardtest.CriticalAlerts, "DatabaseDown DatabaseVolumeFull DatabaseArchivingFails"},
		"our labels win":            {stewardtest.Web, "site: {monitoringLabels: {app.kubernetes.io/managed-by: Helm}}", "PrometheusRule shop", `{.metadata.labels.app\.kubernetes\.io/managed-by}`, "terdut-operator"},

		"new, with a version":             {"database: {version: '16'}", "", stewardtest.Cluster, source, imagePrefix + "16-standard-trixie"},
		"new, with a catalog":             {"database: {}", catalog, stewardtest.Cluster, source, "site18"},
		"new, with both":                  {"database: {version: '16'}", catalog, stewardtest.Cluster, source, "site16"},
		"no version":                      {"database: {}", existing("{imageName: 'pg:17.2'}"), stewardtest.Cluster, source, "pg:17.2"},
		"the same version":                {"database: {version: '18'}", existing("{imageName: 'pg:18.4-system-trixie'}"), stewardtest.Cluster, source, "pg:18.4-system-trixie"},
		"the site gets a catalog":         {"database: {}", catalog + existing("{imageName: 'pg:17.2'}"), stewardtest.Cluster, source, "pg:17.2"},
		"the site drops its catalog":      {"database: {}", existing("{imageCatalogRef: {name: old, major: 17}}"), stewardtest.Cluster, source, "old17"},
		"an older version in the catalog": {"database: {}", catalog + existing("{imageCatalogRef: {name: site, major: 17}}"), stewardtest.Cluster, source, "site17"},
		"upgrade of a bare tag":           {"database: {version: '18'}", catalog + existing("{imageName: 'pg:17.2'}"), stewardtest.Cluster, source, "pg:18"},
		"upgrade of a pinned image":       {"database: {version: '18'}", existing("{imageName: 'host:5000/pg:17.6-202509090953-minimal-bookworm@sha256:01'}"), stewardtest.Cluster, source, "host:5000/pg:18-minimal-bookworm"},
		"storage stays":                   {"database: {}", existing("{storage: {size: 50Gi, storageClass: old}}"), stewardtest.Cluster, "{.spec.storage}", `{"size":"50Gi","storageClass":"old"}`},
		"a queue does not shrink":         {"queue: {}", "queue: {spec: {replicas: 3}}", "RabbitmqCluster shop-queue", "{.spec.replicas}", "3"},

		"scrape a port by its number": {stewardtest.Web + "observability: {metrics: {port: 81}}", "", monitorChild, scraped, "admin/metrics"},
		"the first number of pods":    {"{workload: {replicas: 5}, scaling: {maxReplicas: 9}}", "", stewardtest.Workload, "{.spec.replicas}", "5"},
		"the user's key wins":         {"workload: {generate: [{name: A}, {name: B}, {name: uri}], env: [{name: A, value: a}]}", "", stewardtest.Workload, stewardtest.ContainerPath + ".envFrom[*].secretRef.name}", "shop.b shop"},
		"a lost store pages":          {"{database: {}, onCall: {}}", archiving + "backupStoreExists: false", "PrometheusRule shop", stewardtest.CriticalAlerts, "DatabaseDown DatabaseVolumeFull DatabaseArchivingFails BackupStoreLost"},

		"no store":            {"database: {}", "backupStoreExists: false", stewardtest.Cluster, "{.spec.plugins}", ""},
		"the store is gone":   {"database: {}", archiving + "backupStoreExists: false", stewardtest.Cluster, archivePath, "first"},
		"backups begin later": {"database: {}", existing("{imageName: 'pg:17'}"), stewardtest.Cluster, archivePath, "prod-shop-db-20261203t091200-17"},
		"a major upgrade":     {"database: {version: '18'}", archiving, stewardtest.Cluster, archivePath, "prod-shop-db-20261203t091200-18"},
		"Sunday":              {"database: {backup: {schedule: '7 3 * * 7'}}", "", "ScheduledBackup shop-db", "{.spec.schedule}", "0 7 3 * * 0"},
		"until Sunday":        {"database: {backup: {schedule: '0 3 * * MON,6-7,3-7/2'}}", "", "ScheduledBackup shop-db", "{.spec.schedule}", "0 0 3 * * MON,6,0,3,5,0"},
	} {
		t.Run(name, func(t *testing.T) {
			f := stewardtest.New(t, c.spec)
			f.Given(c.inputs)
			f.Expect(f.Child(c.child).Object).NotTo(BeNil())
			f.Expect(f.Field(c.child, c.path)).To(Equal(c.want))
		})
	}
}

func TestOptionalChildren(t *testing.T) {
	const budget = "PodDisruptionBudget shop"
	for _, c := range []struct {
		spec, child string
		want        bool
	}{
		{"{tier: critical, workload: {}}", budget, true},
		{"{tier: development, workload: {}}", budget, false}, // a budget for one pod would block every drain of its node
		{"{workload: {}, workers: [{name: work, replicas: 2}]}", budget + "-work", true},
		{"{workload: {}, workers: [{name: work, replicas: 2}], volume: {storage: 1Gi}}", budget + "-work", false}, // they move together
		{stewardtest.Web, monitorChild, true},
		{stewardtest.Web + "observability: {metrics: {enabled: false}}", monitorChild, false},
		{"workload: {}", monitorChild, false},
		{"database: {}", monitorChild, false},
	} {
		f := stewardtest.New(t, c.spec)
		f.Expect(f.Child(c.child).Object != nil).To(Equal(c.want), "%s of %s", c.child, c.spec)
	}
}

func TestChangedFileRestartsThePods(t *testing.T) {
	const template = "{.spec.template}"
	f := stewardtest.New(t, "workload: {files: {/etc/shop/a b.yaml: '1', /etc/shop/c: '2'}}")
	f.Expect(f.Field(stewardtest.Workload, stewardtest.ContainerPath+".volumeMounts[?(@.subPath)].mountPath}")).To(Equal("/etc/shop/a b.yaml /etc/shop/c"))
	before := f.Field(stewardtest.Workload, template)
	f.Applied()
	f.Expect(f.Field(stewardtest.Workload, template)).To(Equal(before))
	f.App.Spec.Workload.Files["/etc/shop/c"] = "3"
	f.Expect(f.Field(stewardtest.Workload, template)).NotTo(Equal(before))
}

// TestWarnings changes a spec that was applied.
func TestWarnings(t *testing.T) {
	for _, c := range []struct{ before, after, child, want string }{
		{"{tier: critical, database: {}}", "tier: development", stewardtest.Cluster, "loses its standbys"},
		{"{tier: critical, database: {}}", "tier: development", stewardtest.Cluster, "no longer backed up"},
		{"{tier: critical, queue: {}}", "tier: standard", "RabbitmqCluster shop-queue", "keeps its 3 instances"},
		{"database: {version: '17'}", "database: {version: '18'}", stewardtest.Cluster, "new archive"},
		{"database: {storage: 50Gi}", "database: {storage: 20Gi}", stewardtest.Cluster, "keeps its 50Gi"},
		{"", "database: {storage: 100Mi}", stewardtest.Cluster, "at least 1Gi"},
		{"", "workload: {healthCheck: {path: /}}", stewardtest.Workload, "no effect without a port"},
		{"", "{workload: {env: [{name: A, value: $(PGHOST)}]}, database: {secretRef: {name: own}}}", stewardtest.Workload, `Secret "own" has no key "host"`},
	} {
		f := stewardtest.New(t, c.before)
		f.Snap.Keys[kinds.Secret.Named("own")] = sets.New("uri")
		f.Facts.Database.Nodes = database.NodesForStandbys
		f.Applied()
		f.Expect(f.Child(c.child).Warnings).To(BeEmpty())
		f.Expect(yaml.UnmarshalStrict([]byte(c.after), &f.App.Spec)).To(Succeed())
		f.Expect(f.Child(c.child).Warnings).To(ContainElement(ContainSubstring(c.want)))
	}
}

func TestDowngrade(t *testing.T) {
	f := stewardtest.New(t, "database: {version: '18'}")
	f.Applied()
	f.App.Spec.Database.Version = "16"
	f.Expect(f.Child(stewardtest.Cluster).SkipApply.Message).To(ContainSubstring("If it has never started, create it again"))
	f.Expect(f.Child(stewardtest.Cluster).SkipApply).To(And(HaveField("Stalled", true), HaveField("Message", ContainSubstring(`set it to "18"`))))
	f.Snap.Database.Status.Data.MajorVersion = 16
	f.Expect(f.Child(stewardtest.Cluster).SkipApply).To(BeNil(), "a failed upgrade is taken back")
}

func TestParametersFollowTheImage(t *testing.T) {
	f := stewardtest.New(t, "{tier: critical, database: {version: '17'}}")
	f.Applied()
	f.App.Spec.Database = &v1alpha1.Database{Version: "18", Size: "large"}
	for _, want := range []string{"128MB", "2048MB"} {
		f.Expect(f.Field(stewardtest.Cluster, "{..shared_buffers}")).To(Equal(want))
		f.Applied()
	}
}

func TestRenamedPort(t *testing.T) {
	const ports, during = "{range .spec.ports[*]}{.name}:{.port}>{.targetPort} {end}", "http:80>80 web:65535>80 admin:81>admin "
	f, rolledOut := stewardtest.New(t, stewardtest.Web), appsv1.DeploymentStatus{Replicas: 2, UpdatedReplicas: 2}
	f.Applied()
	f.Snap.Workload.Deployment.Status, f.App.Spec.Workload.Ports[0].Name = rolledOut, "web"
	f.Expect(f.Field("Service shop", ports)).To(Equal(during))
	f.Applied()
	f.Expect(f.Field("Service shop", ports)).To(Equal(during))
	f.Snap.Workload.Deployment.Status = rolledOut
	f.Expect(f.Field("Service shop", ports)).To(Equal("web:80>web admin:81>admin "))
}

func TestImpossibleRestore(t *testing.T) {
	for _, c := range []struct{ database, inputs, want string }{
		{"{restore: {archive: a}}", "backupStoreExists: false", "needs a backup store"},
		{"{restore: {archive: a-20261103t0912-17}, version: '18'}", "", `set it to "17"`},
		{"{restore: {archive: a, time: '2027-01-01T00:00:00Z'}}", "", "in the future"},
	} {
		f := stewardtest.New(t, "database: "+c.database)
		f.Given(c.inputs)
		f.Expect(f.Child(stewardtest.Cluster).SkipApply).To(HaveField("Message", ContainSubstring(c.want)))
	}
}

func TestLostDataPages(t *testing.T) {
	for _, lost := range []*kinds.Kind{kinds.Cluster, kinds.Claim} {
		f := stewardtest.New(t, stewardtest.Web+"database: {}\nvolume: {storage: 1Gi}\nonCall: {}")
		f.Expect(f.Field("PrometheusRule shop", stewardtest.CriticalAlerts)).NotTo(ContainSubstring("DataLost"))
		f.App.Status.Protected = []v1alpha1.ProtectedData{{Kind: lost.Kind, UID: "lost"}}
		f.Expect(f.Field("PrometheusRule shop", stewardtest.CriticalAlerts)).To(ContainSubstring("DataLost"))
	}
}

// CloudNativePG drops this extension when its parameter goes.
func TestRemovedExtensionStays(t *testing.T) {
	f := stewardtest.New(t, "database: {extensions: [pg_stat_statements]}")
	f.Applied()
	f.App.Spec.Database.Extensions = nil
	f.Expect(f.Field(stewardtest.Cluster, "{.spec.postgresql.parameters}")).To(ContainSubstring("pg_stat_statements.track"))
}

func TestAdditionalDatabasesGetTheExtensions(t *testing.T) {
	f := stewardtest.New(t, "database: {extensions: [earthdistance], additionalDatabases: [job_queue]}")
	const nameAndExtensions = "{.spec.name}: {.spec.extensions[*].name}"
	f.Expect(f.Field("Database shop-db", nameAndExtensions)).To(Equal("app: cube earthdistance"))
	f.Expect(f.Field("Database shop-db.job-queue", nameAndExtensions)).To(Equal("job_queue: cube earthdistance"))
}
