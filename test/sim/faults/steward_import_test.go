package faults

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	jsonpatch "github.com/evanphx/json-patch/v5"
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

const (
	// forgeData is the name of an archive and of a Cluster whose data is in the database gitea, which forge owns. All
	// other data is in the database app.
	forgeData     = "gitea-pg"
	sourceCluster = "Cluster platform/" + forgeData
	dataCheck     = "Job platform/shop-db.check"
	databaseOfPod = `{..env[?(@.name=="DATABASE_URL")].valueFrom.secretKeyRef.name}`

	sourceClusterYAML = `
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: gitea-pg, namespace: platform}
spec:
  instances: 3
  imageName: example.com/postgis:16.4
  storage: {size: 20Gi}
  resources: {limits: {memory: 1Gi}}
  bootstrap: {initdb: {database: gitea, owner: forge}}
  postgresql: {parameters: {timezone: Europe/Stockholm}, shared_preload_libraries: [postgis]}`
)

// loginOfData returns the database and the owner in which a Cluster's data really is.
func loginOfData(cluster *cnpg.Cluster) string {
	_, isClone := cluster.Spec.Bootstrap["pg_basebackup"]
	if cluster.Name == forgeData || cluster.Source() == forgeData || isClone {
		return "gitea forge"
	}
	return "app app"
}

// runDataCheck simulates the Job that checks restored data or the source of an import.
func (r *run) runDataCheck(job *unstructured.Unstructured) {
	env := map[string]corev1.EnvVar{}
	for _, variable := range as[batchv1.Job](job).Spec.Template.Spec.Containers[0].Env {
		env[variable.Name] = variable
	}
	cluster := r.find("Cluster " + job.GetNamespace() + "/" + strings.TrimSuffix(env["PGHOST"].Value, "-rw"))
	login := secretData(r.find("Secret " + job.GetNamespace() + "/" + env["PGUSER"].ValueFrom.SecretKeyRef.Name))
	if cluster == nil || login["username"] == "" {
		return
	}
	report := func(exitCode int, result string) {
		r.addPod(job, string(job.GetUID()), map[string]string{batchv1.ControllerUidLabel: string(job.GetUID())}, fmt.Sprintf(
			"{containerStatuses: [{name: postgres, state: {terminated: {exitCode: %d, message: %q}}}]}", exitCode, result))
	}
	if env["PGDATABASE"].Value+" "+env["OWNER"].Value != loginOfData(world.Decode[cnpg.Cluster](cluster)) {
		report(3, "databases=gitea (owner forge)\nproblem=empty\n")
		failed := batchv1.JobCondition{Type: batchv1.JobFailed, Status: corev1.ConditionTrue}
		r.world.SetTypedStatus(world.IDOf(job), &batchv1.JobStatus{Conditions: []batchv1.JobCondition{failed}})
		return
	}
	report(0, "slots=cdc\nunlogged=gitea\tpublic.sessions\n")
	r.completeJob(job)
}

// checkRestoredData requires that no pod is given the credentials of a restored database unless they lead to its data.
func checkRestoredData(r *run, c change) string {
	if (c.Kind != "Deployment" && c.String() != migrationJob) || c.after == nil || c.keepsSpec() {
		return ""
	}
	var variables []corev1.EnvVar
	for _, container := range as[appsv1.Deployment](c.after).Spec.Template.Spec.Containers {
		variables = append(variables, container.Env...)
	}
	for _, variable := range variables {
		if variable.Name != "DATABASE_URL" || variable.ValueFrom == nil {
			continue
		}
		secret := variable.ValueFrom.SecretKeyRef.Name
		cluster := r.find("Cluster " + c.Namespace + "/" + strings.TrimSuffix(secret, "-app"))
		if cluster == nil || world.Decode[cnpg.Cluster](cluster).Source() != forgeData || r.saved["accepted empty"] != nil {
			continue
		}
		if login := secretData(r.find("Secret " + c.Namespace + "/" + secret)); login["dbname"]+" "+login["username"] != "gitea forge" {
			return "uses a restored database that lacks the data"
		}
	}
	return ""
}

// checkImportSource requires that the operator never writes to the source of an import, and never makes the new
// database writable while the source is.
func checkImportSource(r *run, c change) string {
	if c.Kind != "Cluster" {
		return ""
	}
	writesToSource := func(request string) bool { return strings.Contains(request, "platform/"+forgeData) }
	if slices.ContainsFunc(r.writes, writesToSource) {
		return "is the source of an import, and the operator has written to it or to one of its objects"
	}
	source := r.find(sourceCluster)
	if c.String() != databaseCluster || c.after == nil || source == nil {
		return ""
	}
	after := world.Decode[cnpg.Cluster](c.after)
	_, isClone := after.Spec.Bootstrap["pg_basebackup"]
	wasWritable := c.before != nil && !world.Decode[cnpg.Cluster](c.before).Spec.Replica.Enabled
	if isClone && !wasWritable && !after.Spec.Replica.Enabled && !world.Decode[cnpg.Cluster](source).Spec.Replica.Enabled {
		return "became writable while its source accepts writes"
	}
	return ""
}

// restoreCheckScenarios cover the restore of an archive whose database is not named app.
func restoreCheckScenarios() []scenario {
	empty := steps{together(apply(namespacesYAML), apply(storeYAML))}
	restoreShop := applyApplication("shop",
		webSpec+", migration: {args: [migrate]}, database: {extensions: [citext], restore: {archive: gitea-pg}}")
	expectStalled := together(
		expectCondition(shopApplication, "Stalled", "True WrongDatabase"),
		expectMessage("DatabaseReady", "database app has no tables. The databases are gitea (owner forge)"),
		expectAbsent(shopDeployment, migrationJob, firstBackup, "Database platform/shop-db"),
	)
	correct := patch(shopApplication, "spec: {database: {name: gitea, user: forge}}")
	acceptEmpty := action(func(r *run) error { r.saved["accepted empty"] = true; return nil })
	restored := empty.and(restoreShop, correct, patch(shopApplication, "spec: {database: {restore: null}}"))
	return []scenario{
		{name: "restore-with-wrong-names", before: empty, steps: steps{
			restoreShop, expectStalled,
			patch(shopApplication, "spec: {database: {name: gitea}}"), expectCondition(shopApplication, "Stalled", "True WrongDatabase"),
			correct, expectReady(shopApplication), expectCreations(databaseCluster, 1), expectAbsent(dataCheck),
			expectField("Database platform/shop-db", "{.spec.name} {.spec.owner}", "gitea forge"),
			patch(shopApplication, "spec: {database: {user: other}}"), expectMessage("Stalled", "cannot be renamed"),
			patch(shopApplication, "spec: {database: {name: null, user: null}}"), expectReady(shopApplication),
		}},
		{name: "restore-accepted-empty", before: empty.and(restoreShop), steps: steps{
			expectStalled, acceptEmpty, confirmEmptyStart(), expectReady(shopApplication),
		}},
		{name: "restore-used-through-secretref", before: empty.and(restoreShop), steps: steps{
			applyApplication("worker", webSpec+", database: {secretRef: {name: shop-db-app}}"),
			expectAbsent("Deployment platform/worker"),
			correct, expectReady(shopApplication, otherApplication),
		}},
		{name: "restore-of-own-archive-is-not-checked", before: restored, steps: steps{
			patch(shopApplication, "spec: {database: {name: null, user: null}}"),
			deleteByAccident(databaseCluster), applySuggestedRestore(), expectReady(shopApplication),
			expectField(databaseCluster, "{.spec.bootstrap.recovery.database} {.spec.bootstrap.recovery.owner}", "gitea forge"),
			expectCreations(dataCheck, 0),
		}},
	}
}

// demoteSource applies the patch that the status prints.
func demoteSource() step {
	return withObject(sourceCluster, func(r *run, source *unstructured.Unstructured) error {
		match := regexp.MustCompile(`-p '(.*?)'`).FindStringSubmatch(shopMessage(r, "DatabaseReady"))
		if match == nil {
			return fmt.Errorf("%q contains no patch", shopMessage(r, "DatabaseReady"))
		}
		operations, err := jsonpatch.DecodePatch([]byte(match[1]))
		if err != nil {
			return err
		}
		before, _ := source.MarshalJSON()
		after, err := operations.Apply(before)
		if err != nil {
			return err
		}
		return patch(sourceCluster, string(after)).do(r)
	})
}

// importScenarios cover the move of a running service from an existing Cluster to a managed database.
func importScenarios() []scenario {
	shopWith := func(database string) step {
		return applyApplication("shop", webSpec+", migration: {args: [migrate]}, database: "+database)
	}
	const fields = "importFrom: gitea-pg, name: gitea, user: forge, size: medium, storage: 20Gi, highAvailability: true"
	useSource, importSource := shopWith("{secretRef: {name: gitea-pg-app}}"), shopWith("{"+fields+"}")
	running := steps{together(apply(namespacesYAML), apply(storeYAML), apply(sourceClusterYAML)), useSource}
	expectPodsOn := func(secret string) step {
		return expectField(shopDeployment, databaseOfPod+" {.spec.replicas}", secret+" 2")
	}
	expectCaughtUp := together(
		expectCondition(shopApplication, "DatabaseReady", "False WaitingForDemotion"), expectPodsOn("gitea-pg-app"),
		expectField(databaseCluster, "{.spec.replica.enabled} {.spec.instances}", "true 1"),
	)
	const copied = "{.spec.imageName} {.spec.postgresql.parameters.timezone} {.spec.postgresql.shared_preload_libraries[0]}"
	expectSettings := func(cluster string) step {
		return expectField(cluster, copied, "example.com/postgis:16.4 Europe/Stockholm postgis")
	}
	caughtUp := running.and(importSource)
	imported := caughtUp.and(demoteSource(), runFor(time.Minute))
	restoreCopy := action(func(r *run) error {
		archive := world.Decode[cnpg.Cluster](r.find(databaseCluster)).Archive()
		return applyApplication("copy", "database: {restore: {archive: "+archive+"}}").do(r)
	})
	return []scenario{
		{name: "import", before: running, steps: steps{
			importSource, expectCaughtUp, expectAbsent(firstBackup),
			expectMessage("DatabaseReady", "the rows of the unlogged tables public.sessions in database gitea"),
			expectMessage("DatabaseReady", "the replication slots cdc"),
			demoteSource(), runFor(time.Minute), expectReady(shopApplication), expectPodsOn("shop-db-app"),
			expectField(databaseCluster, "{.spec.instances}{.spec.replica}{.spec.externalClusters..sslKey}", "3"),
			expectSettings(databaseCluster), expectCreations(databaseCluster, 1), expectAbsent(dataCheck),
			deleteByAccident(sourceCluster), patch(shopApplication, "spec: {database: {importFrom: null}}"),
			expectReady(shopApplication), expectSettings(databaseCluster),
		}},
		{name: "import-is-held", before: running, steps: steps{
			shopWith("{importFrom: gitea}"), expectCondition(shopApplication, "Ready", "False DatabaseNotFound"),
			shopWith("{importFrom: gitea-pg, version: '17'}"), expectMessage("Stalled", "it runs PostgreSQL 16"),
			shopWith("{importFrom: gitea-pg}"), expectMessage("Stalled", "Set spec.database.size (it has 1Gi of memory), "+
				"spec.database.storage (it has 20Gi), spec.database.highAvailability (it has 3 instances). An explicit"),
			patch(sourceCluster, "spec: {tablespaces: [{name: cold}]}"), expectMessage("Stalled", "it has tablespaces"),
			patch(sourceCluster, "spec: {tablespaces: null}"),
			shopWith("{importFrom: gitea-pg, size: small, storage: 5Gi, highAvailability: false}"),
			expectCondition(shopApplication, "Stalled", "True WrongDatabase"),
			expectAbsent(databaseCluster), expectPodsOn("gitea-pg-app"),
			importSource, expectCaughtUp,
		}},
		{name: "import-ignores-another-demotion", before: caughtUp, steps: steps{
			patch(sourceCluster, "spec: {replica: {enabled: true, source: elsewhere}}"),
			expectField(databaseCluster, "{.spec.replica.enabled}", "true"),
			deleteByAccident(sourceCluster), expectMessage("Stalled", "was deleted before it was demoted"),
			expectField(databaseCluster, "{.spec.replica.enabled}", "true"),
		}},
		{name: "import-abandoned", before: caughtUp, steps: steps{
			useSource, expectReady(shopApplication), expectRetained(databaseCluster), expectPodsOn("gitea-pg-app"),
			importSource, expectCaughtUp, expectCreations(databaseCluster, 0),
		}},
		{name: "import-into-existing-database", before: running.and(shopWith("{}"), useSource), steps: steps{
			importSource, expectMessage("Stalled", "spec.database.importFrom has no effect"), expectPodsOn("gitea-pg-app"),
		}},
		{name: "import-and-back", before: imported, steps: steps{
			patch(databaseCluster, "spec: {replica: {enabled: true, source: gitea-pg}}"),
			expectMessage("Stalled", "was demoted to a replica"),
			useSource, expectMessage("WorkloadReady", "Cluster gitea-pg to be ready"), expectPodsOn("shop-db-app"),
			patch(sourceCluster, "spec: {replica: {enabled: false}}"), runFor(time.Minute),
			expectReady(shopApplication), expectPodsOn("gitea-pg-app"),
			expectField(databaseCluster, "{.spec.replica.enabled}", "true"),
		}},
		{name: "import-source-writable-again", before: imported, steps: steps{
			patch(sourceCluster, "spec: {replica: null}"), expectMessage("DatabaseReady", "Cluster gitea-pg accepts writes again"),
			deleteByAccident(databaseCluster), expectCondition(shopApplication, "Stalled", "True DataLost"),
			expectAbsent(databaseCluster),
		}},
		{name: "import-is-restored", before: imported, steps: steps{
			restoreCopy, expectReady("Application platform/copy"), expectSettings(copyCluster),
			expectCreations("Job platform/copy-db.check", 0),
			deleteByAccident(databaseCluster), patch(shopApplication, "spec: {database: {importFrom: null}}"),
			applySuggestedRestore(), expectReady(shopApplication), expectSettings(databaseCluster),
		}},
	}
}
