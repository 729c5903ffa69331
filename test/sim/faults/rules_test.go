package faults

import (
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	tend "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/workload"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// change is one change to an object on the API server. The before field is nil if the object was created, and the after
// field is nil if it was removed.
type change struct {
	world.ID
	before, after *unstructured.Unstructured
}

// startsDeletion reports whether the change removes the object or sets its deletionTimestamp, and the object was not
// already being deleted.
func (c change) startsDeletion() bool {
	return c.before != nil && c.before.GetDeletionTimestamp() == nil &&
		(c.after == nil || c.after.GetDeletionTimestamp() != nil)
}

// keepsSpec reports whether the change is an update that leaves the spec unchanged.
func (c change) keepsSpec() bool {
	return c.before != nil && c.after != nil && world.Equal(c.before.Object["spec"], c.after.Object["spec"])
}

// invariants are checked after every change on the API server, because a run with a correct final state may still have
// deleted data or reported a wrong status along the way. Each function returns a description of the violation, or "" if
// there is none.
var invariants = []func(*run, change) string{
	checkDataDeletion, checkSandboxDeletion, checkReadyIsJustified, checkWebhookSecret, checkKeyOverlap,
	checkPodCredentials, checkAutoscaledReplicas, checkApplicationRemoval, checkOwnerAccess,
	checkMigrationOrder, checkRunningMigration, checkOneTurn, checkRestoredData, checkImportSource,
}

// checkDataDeletion requires that a database, queue, volume or generated key is deleted only if the user has allowed
// it.
func checkDataDeletion(r *run, c change) string {
	if c.Kind == "Application" && c.after != nil {
		r.recordDeletionPolicies(get[steward.Application](r, c.NamespacedName.String()))
	}
	if (c.Kind == "Cluster" || c.Kind == "RabbitmqCluster" || c.Kind == "PersistentVolumeClaim" ||
		c.String() == generatedKeySecret) &&
		c.startsDeletion() && !r.deletable[c.String()] && !r.disposable[c.String()] && !r.isTerminating(c.Namespace) &&
		!r.isOwnerClusterDeleted(c.before) {
		return "was deleted with its data, although the deletion policy does not allow that"
	}
	return ""
}

// isOwnerClusterDeleted reports whether an object's controller is a Cluster that is gone or being deleted. The deletion
// of that Cluster has already been checked.
func (r *run) isOwnerClusterDeleted(o *unstructured.Unstructured) bool {
	owner := metav1.GetControllerOf(o)
	if owner == nil || owner.Kind != "Cluster" {
		return false
	}
	cluster := r.find("Cluster " + o.GetNamespace() + "/" + owner.Name)
	return cluster == nil || cluster.GetUID() != owner.UID || cluster.GetDeletionTimestamp() != nil
}

// recordDeletionPolicies records which of an Application's databases, queues and volumes the operator may delete.
func (r *run) recordDeletionPolicies(app *steward.Application) {
	allow := func(data string, policy steward.RetentionPolicy) {
		r.deletable[data] = policy == steward.RetentionDelete
	}
	if d := app.Spec.Database; d != nil {
		allow("Cluster "+app.Namespace+"/"+steward.DatabaseName(app.Name), d.DeletionPolicy)
	}
	if v := app.Spec.Volume; v != nil {
		allow("PersistentVolumeClaim "+app.Namespace+"/"+steward.VolumeName(app.Name), v.DeletionPolicy)
	}
	if c := app.Spec.Cache; c != nil {
		allow("PersistentVolumeClaim "+app.Namespace+"/"+steward.CacheName(app.Name), c.DeletionPolicy)
	}
	if q := app.Spec.Queue; q != nil {
		allow("RabbitmqCluster "+app.Namespace+"/"+steward.QueueName(app.Name), q.DeletionPolicy)
	}
}

// checkMigrationOrder requires that no process is updated to a new image before that image's migration has succeeded.
func checkMigrationOrder(r *run, c change) string {
	if c.String() == migrationJob && conditionOf(c.after, "Complete") != "" {
		r.saved["migrated "+imageOf(c.after)] = true
	}
	if c.Kind == "Pod" && c.after != nil && r.hasMigrated() {
		r.saved["migrated "+imageOf(r.find(migrationJob))] = true
	}
	if !slices.Contains(shopProcesses, c.String()) || c.after == nil || imageOf(c.after) == imageOf(c.before) {
		return ""
	}
	if app := get[steward.Application](r, "platform/shop"); app != nil && app.Spec.Migration != nil &&
		r.saved["migrated "+imageOf(c.after)] == nil {
		return "was updated to an image whose migration has not succeeded"
	}
	return ""
}

// hasMigrated reports whether the migration container has exited with code 0, regardless of the Job's status.
func (r *run) hasMigrated() bool {
	pod := get[corev1.Pod](r, "platform/shop-migration-0")
	return pod != nil && slices.ContainsFunc(pod.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool {
		return c.Name == "shop-migration" && c.State.Terminated != nil && c.State.Terminated.ExitCode == 0
	})
}

// checkRunningMigration requires that the operator neither deletes a running migration nor stops its database.
func checkRunningMigration(r *run, c change) string {
	runs := func(job *unstructured.Unstructured) bool {
		return workload.FlawOf(imageOf(job)) == workload.Hangs && !isJobFinished(job) && !r.hasMigrated()
	}
	switch {
	case c.String() == migrationJob && c.startsDeletion() && runs(c.before) && r.saved["deleted by a person"] == nil:
		return "was deleted while the migration was running"
	case c.String() == databaseCluster && runs(r.find(migrationJob)) &&
		(c.after == nil || c.after.GetAnnotations()["cnpg.io/hibernation"] == "on"):
		return "was stopped while a migration was running"
	}
	return ""
}

// checkSandboxDeletion requires that a sandbox namespace is deleted only when its own App is deleted with the Delete
// policy. Deleting the CRD also deletes every App, but does not mean that the user wants to delete the sandboxes.
func checkSandboxDeletion(r *run, c change) string {
	name, sandbox := strings.CutPrefix(c.Name, tend.NamespaceName(""))
	if c.Kind != "Namespace" || !sandbox || !c.startsDeletion() {
		return ""
	}
	app, definition := get[tend.App](r, name), r.find("CustomResourceDefinition apps."+tend.Domain)
	if app == nil || app.DeletionTimestamp == nil || app.Spec.DeletionPolicy != tend.Delete || definition == nil ||
		definition.GetDeletionTimestamp() != nil ||
		c.before.GetAnnotations()[tend.AnnotationApp] != name+"/"+string(app.UID) {
		return "was deleted, although the user did not request that"
	}
	return ""
}

// checkReadyIsJustified requires that a custom resource becomes Ready only when its pods, keys, policies or server
// objects are in place.
func checkReadyIsJustified(r *run, c change) string {
	if c.before == nil || c.after == nil || c.after.GetDeletionTimestamp() != nil || !isReady(c.after) ||
		isReady(c.before) {
		return ""
	}
	switch name := c.NamespacedName.String(); c.Kind {
	case "TerdutServer":
		key := r.find("Secret " + v1alpha1.CredentialsSecretName(name))
		if !strings.HasPrefix(r.describeSecretValue(secretData(key)["key"]), "a live key") {
			return "became Ready without a valid key"
		}
		if as[v1alpha1.TerdutServer](c.after).Spec.External == nil && !r.isRolledOut(name, "") {
			return "became Ready before its Deployment was rolled out"
		}
	case "Application":
		if w := as[steward.Application](c.after).Spec.Workload; w != nil && !r.isRolledOut(name, w.Image) {
			return "became Ready before its Deployment was rolled out"
		}
	case "App":
		if lacks := r.missingProtection(c.Name); lacks != "" {
			return "became Ready without " + lacks
		}
	case "TerdutAlertSource":
		if ref := as[v1alpha1.TerdutAlertSource](c.after).Status.WebhookURLSecretRef; ref == nil ||
			!strings.HasPrefix(r.describeSecretValue(secretData(r.find("Secret " + c.Namespace + "/" + ref.Name))["key"]), "the live key") {
			return "became Ready without a valid key"
		}
		fallthrough
	default:
		if !slices.Contains(r.remoteObjects(), recordedRemote(c.after)) && !r.hasProvisionalName(c.after) {
			return "became Ready although its object does not exist on the server"
		}
	}
	return ""
}

// isRolledOut reports whether the Deployment controller has observed the current spec of a Deployment. Unless image is
// empty, the spec must also use that image.
func (r *run) isRolledOut(name, image string) bool {
	d := get[appsv1.Deployment](r, name)
	if d == nil {
		return false
	}
	unobserved := d.Generation - d.Status.ObservedGeneration
	// Tolerate the autoscaler's latest change, which may not have reached the operator's cache yet.
	if r.autoscaled[d.UID] == d.Generation {
		unobserved--
	}
	return unobserved <= 0 && (image == "" || d.Spec.Template.Spec.Containers[0].Image == image)
}

// checkWebhookSecret requires that a webhook Secret contains either both the URL and the key, or neither.
func checkWebhookSecret(_ *run, c change) string {
	if c.Kind != "Secret" || c.after == nil || !strings.HasSuffix(c.Name, "-webhook") {
		return ""
	}
	if data := secretData(c.after); (data[v1alpha1.URLKey] == "") != (data[v1alpha1.KeyKey] == "") {
		return "contains only one of the URL and the key"
	}
	return ""
}

// checkKeyOverlap requires that the operator revokes a key only after it has stored the replacement in the Secret. This
// does not apply while the TerdutServer is being deleted.
func checkKeyOverlap(r *run, c change) string {
	server := r.find(terdutServer)
	if c.Kind != "Secret" || c.before == nil || c.after == nil || server == nil ||
		server.GetDeletionTimestamp() != nil {
		return ""
	}
	if was := secretData(c.before)["key"]; r.revokedKeys[was] && secretData(c.after)["key"] != was {
		return "the old key was revoked before the new one was stored"
	}
	return ""
}

// checkPodCredentials requires that an Application's Deployment is created with the credentials of all its data
// services, and that its environment variables refer only to Secret keys that exist.
func checkPodCredentials(r *run, c change) string {
	if c.Kind != "Deployment" || c.after == nil || c.keepsSpec() {
		return ""
	}
	app := get[steward.Application](r, c.NamespacedName.String())
	if app == nil {
		return ""
	}
	now, given := as[appsv1.Deployment](c.after).Spec.Template, map[string]bool{}
	if c.before != nil && equality.Semantic.DeepEqual(now, as[appsv1.Deployment](c.before).Spec.Template) {
		return ""
	}
	for _, v := range now.Spec.Containers[0].Env {
		given[v.Name] = true
		if v.ValueFrom != nil && v.ValueFrom.SecretKeyRef != nil &&
			secretData(r.find("Secret " + c.Namespace + "/" + v.ValueFrom.SecretKeyRef.Name))[v.ValueFrom.SecretKeyRef.Key] == "" {
			return "refers to a missing Secret or Secret key: " + v.ValueFrom.SecretKeyRef.Name
		}
	}
	if c.before == nil &&
		(app.Spec.Database != nil && !given["DATABASE_URL"] || app.Spec.Cache != nil && !given["REDIS_URL"] ||
			app.Spec.Queue != nil && !given["AMQP_URL"]) {
		return "was created without the credentials of its data services"
	}
	return ""
}

// checkAutoscaledReplicas requires that the replica count of an autoscaled Deployment is never reduced, except to zero.
func checkAutoscaledReplicas(r *run, c change) string {
	if c.Kind != "Deployment" || c.before == nil || c.after == nil ||
		r.find("HorizontalPodAutoscaler "+c.NamespacedName.String()) == nil {
		return ""
	}
	if now := replicasOf(c.after); now > 0 && now < replicasOf(c.before) {
		return "was scaled below the replica count that its autoscaler set"
	}
	return ""
}

// checkApplicationRemoval requires that an Application is removed only after its database and queue are either deleted
// or marked as retained.
func checkApplicationRemoval(r *run, c change) string {
	if c.Kind != "Application" || c.after != nil {
		return ""
	}
	for _, name := range []string{
		"Cluster " + c.Namespace + "/" + steward.DatabaseName(c.Name),
		"RabbitmqCluster " + c.Namespace + "/" + steward.QueueName(c.Name),
	} {
		if data := r.find(name); data != nil && data.GetAnnotations()[steward.AnnotationRetained] == "" {
			return "was removed before " + name + " was retained or deleted"
		}
	}
	return ""
}

// checkOwnerAccess requires that a sandbox's RoleBindings are created only after its policies and its quota are in
// force.
func checkOwnerAccess(r *run, c change) string {
	app, sandbox := strings.CutPrefix(c.Namespace, tend.NamespaceName(""))
	if c.Kind != "RoleBinding" || c.before != nil || !sandbox {
		return ""
	}
	if lacks := r.missingProtection(app); lacks != "" {
		return "was created without " + lacks
	}
	return ""
}

// missingProtection describes the first policy or quota that is not yet in force in an App's sandbox. It returns "" if
// the sandbox is safe to use.
func (r *run) missingProtection(app string) string {
	namespace, class := tend.NamespaceName(app), get[tend.AppClass](r, get[tend.App](r, app).Spec.ClassRef.Name)
	var policies []tend.Policy
	switch {
	case class != nil:
		policies = class.Spec.Policies
	// An operator whose cache lags behind cannot know that the class has just been deleted.
	case r.cache.Lag == 0:
		return "an AppClass"
	}
	for _, policy := range policies {
		if name := policy.Kind + " " + namespace + "/" + policy.Name; r.find(name) == nil {
			return name
		}
	}
	if quota := get[corev1.ResourceQuota](r, namespace+"/tend-caps"); quota == nil ||
		!equality.Semantic.DeepEqual(quota.Status.Hard, quota.Spec.Hard) {
		return "an enforced quota"
	}
	return ""
}

func (r *run) isTerminating(namespace string) bool {
	o := r.find("Namespace " + namespace)
	return o == nil || o.GetDeletionTimestamp() != nil
}
