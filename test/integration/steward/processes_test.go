//go:build integration

package steward_test

import (
	"testing"

	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

const service = `
tier: development
workload: {image: example.com/shop:1, ports: [{name: http, containerPort: 8080}], files: {/a: b}, generate: [{name: SECRET_KEY, length: 32}]}
migration: {args: [migrate]}
workers: [{name: mail}]
jobs: [{name: tidy, schedule: "@daily"}]
volume: {storage: 1Gi, paths: {media: /media}, deletionPolicy: Delete}
database: {deletionPolicy: Delete}`

// endMigrationPod waits for a running migration pod and marks it as failed, with the given pod conditions.
func (w *world) endMigrationPod(conditions ...corev1.PodCondition) {
	w.t.Helper()
	running := &corev1.PodList{}
	w.Eventually(func() ([]corev1.Pod, error) {
		err := env.Admin.List(w.t.Context(), running, client.InNamespace(w.Tenant), client.MatchingLabels{batchv1.JobNameLabel: "shop-migration"}, client.MatchingFields{"status.phase": "Running"})
		return running.Items, err
	}).Should(HaveLen(1))
	pod := &running.Items[0]
	w.ChangeStatus(pod, func() {
		pod.Status.Phase, pod.Status.Conditions = corev1.PodFailed, conditions
		// Use a finish time far in the past, because the Job controller measures its backoff from that time.
		pod.Status.ContainerStatuses[0].State = corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 3, Reason: "Error", FinishedAt: metav1.Unix(1e9, 0)}}
	})
}

// This test uses the real Job controller, which must replace an evicted migration pod but not a failed one.
func TestFailedMigration(t *testing.T) {
	w := newWorld(t, service).start()
	w.Expect(w.writes()).To(BeEmpty())
	key := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: w.Tenant, Name: "shop.secret-key"}}
	w.Expect(w.Read(key)).To(Succeed())
	w.Expect(string(key.Data["SECRET_KEY"])).To(MatchRegexp(`^[A-Z0-9]{32}$`))
	templates := func() string {
		return w.get("apps/v1", "Deployment", "shop", "{.spec.template}") + w.get("apps/v1", "Deployment", "shop-mail", "{.spec.template}") +
			w.get("batch/v1", "CronJob", "shop-tidy", "{.spec.jobTemplate}")
	}
	before := templates()

	w.Change(w.app, func() { w.app.Spec.Workload.Image, w.app.Spec.Workload.Files["/a"] = slowImage, "c" })
	w.endMigrationPod(corev1.PodCondition{Type: corev1.DisruptionTarget, Status: corev1.ConditionTrue})
	w.endMigrationPod()
	w.AwaitCondition(w.app, "Stalled",
		"True MigrationFailed: this version is not rolled out: the migration for "+slowImage+" has failed with exit code 3")
	w.AwaitCondition(w.app, "WorkloadReady", "True Ready")
	w.Expect(templates()).To(Equal(before))

	hash := func() string { return w.deployment().Spec.Template.Annotations[v1alpha1.AnnotationSecretsHash] }
	oldHash, password := hash(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: w.Tenant, Name: "shop-db-app"}}
	w.Change(password, func() { password.StringData = map[string]string{"password": "another-password-" + w.Tenant} })
	w.Eventually(hash).ShouldNot(Equal(oldHash), "the old version gets new credentials")
	w.Expect(templates()).NotTo(ContainSubstring(slowImage))

	w.Reconcile(w.app)
	w.AwaitCondition(w.app, "Ready", "False MigrationInProgress: the migration is running")
	w.AwaitCondition(w.app, "WorkloadReady", "True Ready")
	w.AwaitCondition(w.app, "WorkersReady", "True Ready")
	w.Expect(w.writes()).To(BeEmpty())
	w.endMigrationPod()

	w.Change(w.app, func() { w.app.Spec.Workload.Image, w.app.Spec.Jobs, w.app.Spec.Volume = "example.com/shop:2", nil, nil })
	w.Ready(w.app)
	w.Gone(w.object("batch/v1", "CronJob", "shop-tidy"), w.object("v1", "PersistentVolumeClaim", "shop-data"))
	w.Expect(templates()).NotTo(ContainSubstring("shop:1"))
	w.Expect(w.Events(w.app)).NotTo(ContainElement(ContainSubstring("Drift")))
}

func TestRefusedJobLeavesThePods(t *testing.T) {
	w := newWorld(t, web+"\njobs: [{name: tidy, schedule: '@daily', timeZone: Europe/Atlantis}]")
	w.Create(w.app)
	w.AwaitCondition(w.app, "Stalled", "True ApplyFailed")
	w.Expect(w.Condition(w.app, "JobsReady")).To(ContainSubstring("timeZone"))
	w.AwaitCondition(w.app, "WorkloadReady", "True Ready")
}

// applyDatabase simulates CloudNativePG by marking a Database as applied, and returns the Database.
func (w *world) applyDatabase(name string) *unstructured.Unstructured {
	database := w.object("postgresql.cnpg.io/v1", "Database", name)
	w.ChangeStatus(database, func() {
		w.Expect(unstructured.SetNestedField(database.Object, true, "status", "applied")).To(Succeed())
		w.Expect(unstructured.SetNestedField(database.Object, database.GetGeneration(), "status", "observedGeneration")).To(Succeed())
	})
	return database
}

func TestMigrationWaitsForAdditionalDatabases(t *testing.T) {
	w := newWorld(t, web+"\nmigration: {args: [migrate]}\ndatabase: {additionalDatabases: [job_queue]}")
	w.Create(w.app)
	w.AwaitCondition(w.app, "Ready", "False Progressing: Database shop-db.job-queue is not ready: the database has not been created yet")
	w.AwaitCondition(w.app, "MigrationReady", "False Progressing: waiting for the database")
	w.applyDatabase("shop-db.job-queue")
	w.Ready(w.app)
}

func TestMigrationWaitsForExtensions(t *testing.T) {
	w := newWorld(t, web+"\nmigration: {args: [migrate]}\ndatabase: {extensions: [vector]}")
	w.Create(w.app)
	w.AwaitCondition(w.app, "Ready", "False Progressing: Database shop-db is not ready: the extensions are not installed")
	w.AwaitCondition(w.app, "MigrationReady", "False Progressing: waiting for the database")
	extensions := w.applyDatabase("shop-db")
	w.Ready(w.app)
	w.Change(w.app, func() { w.app.Spec.Database.Extensions = nil })
	w.Gone(extensions)
}
