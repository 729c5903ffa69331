//go:build integration

package releases_test

import (
	"cmp"
	"fmt"
	"maps"
	"strings"

	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/workload"
)

// where returns the objects for which a function returns true.
func (all objects) where(is func(*unstructured.Unstructured) bool) objects {
	out := maps.Clone(all)
	maps.DeleteFunc(out, func(_ string, o *unstructured.Unstructured) bool { return !is(o) })
	return out
}

// application converts an unstructured object to an Application.
func (u upgrade) application(o *unstructured.Unstructured) *steward.Application {
	app := &steward.Application{}
	u.Expect(convert(o, app)).To(Succeed())
	return app
}

// condition returns a condition of a resource of any kind, or nil.
func (u upgrade) condition(o *unstructured.Unstructured, conditionType string) *metav1.Condition {
	var conditions []metav1.Condition
	u.Expect(convert(field(o, "status", "conditions"), &conditions)).To(Succeed())
	return meta.FindStatusCondition(conditions, conditionType)
}

// readiness returns the status and reason of the Ready condition, such as "False DataLost", or "" if it is outdated.
func (u upgrade) readiness(o *unstructured.Unstructured) string {
	ready := u.condition(o, steward.ConditionReady)
	if ready == nil || ready.ObservedGeneration != o.GetGeneration() {
		return ""
	}
	return fmt.Sprint(ready.Status, " ", ready.Reason)
}

// image returns the image of a Deployment or a CronJob.
func (u upgrade) image(o *unstructured.Unstructured) string {
	template := field(o, "spec", "template")
	if o.GetKind() == "CronJob" {
		template = field(o, "spec", "jobTemplate", "spec", "template")
	}
	pod := &corev1.PodTemplateSpec{}
	u.Expect(convert(template, pod)).To(Succeed())
	return pod.Spec.Containers[0].Image
}

// processImages returns the images of the Deployments and CronJobs of an Application.
func (u upgrade) processImages(all objects, app *unstructured.Unstructured) (images []string) {
	for _, o := range all.ofKind("Deployment", "CronJob") {
		if metav1.IsControlledBy(o, app) {
			images = append(images, u.image(o))
		}
	}
	return images
}

// hasServices reports whether the fixture's operator version supported migrations, restores, volumes and generated
// keys.
func (u upgrade) hasServices() bool {
	return u.isAtLeast("0.3")
}

const migrationFailed = "False " + steward.ReasonMigrationFailed

// heldApplications returns the stored Applications whose migration had failed.
func (u upgrade) heldApplications() objects {
	held := u.stored.Cluster.ofKind("Application").where(func(o *unstructured.Unstructured) bool {
		return u.readiness(o) == migrationFailed
	})
	u.Expect(len(held) > 0).To(Equal(u.hasServices()), "the fixture has an Application whose migration has failed")
	return held
}

// reconcileHeld waits for each held Application to be reconciled, and checks that it is still held. Setting the
// `reconcile` annotation would retry the failed step. Instead, it removes status.phase and waits for the operator to
// restore it.
func (u upgrade) reconcileHeld(held objects) {
	withoutPhase := client.RawPatch(types.MergePatchType, []byte(`{"status": {"phase": null}}`))
	for key, app := range held {
		u.Expect(u.Admin.Status().Patch(u.t.Context(), app.DeepCopy(), withoutPhase)).To(Succeed())
		u.eventually(func(now *fixture, problem report) {
			o := now.Cluster[key]
			if phase := field(o, "status", "phase"); phase != "Failed" || u.readiness(o) != u.readiness(app) {
				problem("%s is not held: phase %v, Ready %s: %s", key, phase, u.readiness(o), readyMessage(o))
			}
		})
		images := u.processImages(u.current().Cluster, app)
		u.Expect(images).To(ConsistOf(u.processImages(u.stored.Cluster, app)))
		u.Expect(images).To(HaveEach(Not(Equal(u.application(app).Spec.Workload.Image))))
	}
}

// failedMigrationCanBeRetried requests a retry of each failed migration and makes it succeed. All processes must then
// switch to the new image.
func (u upgrade) failedMigrationCanBeRetried() {
	// A migration waits briefly after a change of its database. The API server has dated the upgrade's change in real
	// time, so the operator's clock must catch up.
	u.clockOffset.Store(max(0, u.clockOffset.Load()))
	for key, app := range u.heldApplications() {
		jobKey := fmt.Sprintf("/registry/jobs/%s/%s", app.GetNamespace(), steward.MigrationName(app.GetName()))
		failed := u.stored.Cluster[jobKey].GetUID()
		u.Expect(u.current().Cluster[jobKey].GetUID()).To(Equal(failed), "it has not run again so far")

		u.annotate(app, "reconcile", "another-attempt")
		u.eventually(func(now *fixture, problem report) {
			if job := now.Cluster[jobKey]; job == nil || job.GetUID() == failed {
				problem("%s is not replaced: %s", jobKey, readyMessage(now.Cluster[key]))
			}
		})
		u.answerJob(u.current().Cluster[jobKey], nil)
		u.completeJob(client.ObjectKeyFromObject(u.stored.Cluster[jobKey]))
		u.eventually(func(now *fixture, problem report) {
			if o := now.Cluster[key]; u.readiness(o) != "True "+steward.ReasonReady {
				problem("%s is not Ready: %s", key, readyMessage(o))
			}
		})
		u.Expect(u.processImages(u.current().Cluster, app)).To(HaveEach(u.application(app).Spec.Workload.Image))
	}
}

// completeJob writes the status of a Job that has succeeded.
func (u upgrade) completeJob(name client.ObjectKey) {
	job := &batchv1.Job{}
	u.Expect(u.Admin.Get(u.t.Context(), name, job)).To(Succeed())
	running := client.MergeFrom(job.DeepCopy())
	now := metav1.Now()
	job.Status = workload.Completed(*cmp.Or(job.Status.StartTime, &now), now)
	u.Expect(u.Admin.Status().Patch(u.t.Context(), job, running)).To(Succeed())
}

// usedRestoreIsSpent deletes a retained database that the earlier operator version restored from a backup. The spec still
// contains that restore, but the operator must not repeat it, because that would revert the data to the old backup.
func (u upgrade) usedRestoreIsSpent() {
	restored := u.stored.Cluster.ofKind("Application").where(func(o *unstructured.Unstructured) bool {
		return field(o, "spec", "database", "restore") != nil && field(o, "status", "protected") != nil
	})
	u.Expect(len(restored) > 0).To(Equal(u.hasServices()), "the fixture has a restored database")
	for key, app := range restored {
		clusterKey := fmt.Sprintf("/registry/postgresql.cnpg.io/clusters/%s/%s", app.GetNamespace(), steward.DatabaseName(app.GetName()))
		u.Expect(u.Admin.Delete(u.t.Context(), u.stored.Cluster[clusterKey].DeepCopy())).To(Succeed())
		u.eventually(func(now *fixture, problem report) {
			if o := now.Cluster[key]; u.readiness(o) != "False "+steward.ReasonDataLost {
				problem("%s does not report the loss: %s", key, readyMessage(o))
			}
		})
		now := u.current().Cluster
		u.Expect(now[clusterKey]).To(BeNil())
		u.Expect(readyMessage(now[key])).To(ContainSubstring(u.application(app).Status.Database.Archive), "it names the newer archive")
	}
}

// applicationSecrets returns the fixture's Secrets that must survive the deletion of their Application: the Secret for
// user-provided values, and the generated keys.
func (u upgrade) applicationSecrets() objects {
	secrets := objects{}
	for _, o := range u.stored.Cluster.ofKind("Application") {
		app := u.application(o)
		// A sandbox's Secrets are deleted with its namespace.
		if app.Spec.Workload == nil || strings.HasPrefix(app.Namespace, "tend-app-") {
			continue
		}
		names := []string{app.Name}
		for _, key := range app.Spec.Workload.Generate {
			names = append(names, steward.KeySecretName(app.Name, key.Name))
		}
		for _, name := range names {
			key := strings.Join([]string{"/registry/secrets", app.Namespace, name}, "/")
			u.Expect(u.stored.Cluster[key]).NotTo(BeNil(), key)
			secrets[key] = u.stored.Cluster[key]
		}
	}
	return secrets
}

// retainedData returns the databases, queues and claims whose deletion policy is Retain.
func (all objects) retainedData() objects {
	return all.ofKind("Cluster", "RabbitmqCluster", "PersistentVolumeClaim").where(func(o *unstructured.Unstructured) bool {
		return o.GetAnnotations()[steward.AnnotationDeletionPolicy] == string(steward.RetentionRetain)
	})
}

// areKept checks that the objects still exist with the same data, are not being deleted, and have no owner references.
func (u upgrade) areKept(want objects) {
	now := u.current().Cluster
	for key, before := range want {
		switch after := now[key]; {
		case after == nil || after.GetUID() != before.GetUID() || after.GetDeletionTimestamp() != nil:
			u.t.Errorf("%s was deleted", key)
		case len(after.GetOwnerReferences()) > 0:
			u.t.Errorf("%s has an owner, with which it would be deleted", key)
		case difference(before, after, "data") != "":
			u.t.Errorf("%s has other data", key)
		}
	}
}
