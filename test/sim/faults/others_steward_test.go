package faults

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/workload"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// runJob simulates the Job controller and the Job's pod. For a migration Job, a suffix of the image tag such as "fails"
// or "hangs" selects the outcome. Package workload defines these suffixes.
func (r *run) runJob(o *unstructured.Unstructured) {
	if o.GetLabels()[steward.LabelDrillOf] != "" && !isJobFinished(o) {
		r.runDrillJob(o)
	}
	if imageCheckName.MatchString(o.GetName()) && !isJobFinished(o) {
		r.runImageCheck(o)
	}
	if strings.HasSuffix(o.GetName(), "-db.check") && !isJobFinished(o) {
		r.runDataCheck(o)
	}
	if !strings.HasSuffix(o.GetName(), "-migration") || isJobFinished(o) {
		return
	}
	labelled := map[string]string{batchv1.ControllerUidLabel: string(o.GetUID()), batchv1.JobNameLabel: o.GetName()}
	maps.Copy(labelled, o.GetLabels())
	flaw := workload.FlawOf(imageOf(o))
	if r.saved[migrationsHangKey] != nil {
		flaw = workload.Hangs
	}
	switch flaw {
	case workload.Hangs:
		r.addPod(o, "0", labelled,
			"{containerStatuses: [{name: shop-migration, state: {running: {}}}, {name: sidecar, "+
				"state: {waiting: {reason: ErrImagePull}}}]}")
	case workload.Unpullable:
		r.addPod(o, "0", labelled,
			"{containerStatuses: [{name: shop-migration, state: {waiting: {reason: ErrImagePull}}}]}")
	case workload.Fails:
		r.addPod(o, "0", labelled,
			"{phase: Failed, containerStatuses: [{state: {terminated: {exitCode: 3, reason: Error}}}]}")
		must(finishMigrationJob("Failed", "BackoffLimitExceeded").do(r))
	default:
		r.addPod(o, "0", labelled, succeededPodStatus)
		r.completeJob(o)
	}
}

var imageCheckName = regexp.MustCompile(`-db[-.]image$`)

// runImageCheck simulates the Job that tests a PostgreSQL image. The image for version 81 cannot be pulled, and
// others_instances_test.go lists the digests that select other outcomes.
func (r *run) runImageCheck(o *unstructured.Unstructured) {
	if strings.HasSuffix(imageOf(o), incompleteImage) {
		failed := batchv1.JobCondition{Type: batchv1.JobFailed, Status: corev1.ConditionTrue}
		r.world.SetTypedStatus(world.IDOf(o), &batchv1.JobStatus{Conditions: []batchv1.JobCondition{failed}})
		return
	}
	if strings.Contains(imageOf(o), ":81") || strings.HasSuffix(imageOf(o), unpullableImage) {
		labelled := map[string]string{batchv1.ControllerUidLabel: string(o.GetUID())}
		r.addPod(o, "0", labelled, "{containerStatuses: [{name: postgres, state: {waiting: {reason: ErrImagePull}}}]}")
		return
	}
	r.completeJob(o)
}

// completeJob marks a Job as succeeded.
func (r *run) completeJob(job *unstructured.Unstructured) {
	r.world.SetTypedStatus(world.IDOf(job), new(workload.Completed(metav1.Now(), metav1.Now())))
}

const (
	migrationPod = "Pod platform/shop-migration-0"
	// succeededPodStatus is the status of the migration's pod after it has exited with code 0.
	succeededPodStatus = "{phase: Succeeded, containerStatuses: [{name: shop-migration, " +
		"state: {terminated: {exitCode: 0}}}]}"
)

func isJobFinished(job *unstructured.Unstructured) bool {
	return conditionOf(job, "Complete") != "" || conditionOf(job, "Failed") != ""
}

// imageOf returns the image of the first container of a Deployment, Job or CronJob. It returns "" if o is nil.
func imageOf(o *unstructured.Unstructured) string {
	if o == nil {
		return ""
	}
	path := []string{"spec", "template", "spec", "containers"}
	if o.GetKind() == "CronJob" {
		path = append([]string{"spec", "jobTemplate"}, path...)
	}
	containers, _, _ := unstructured.NestedFieldNoCopy(o.Object, path...)
	if containers == nil {
		return ""
	}
	image, _ := containers.([]any)[0].(map[string]any)["image"].(string)
	return image
}

// runCluster simulates CloudNativePG. It marks a Cluster as healthy, unless the Cluster is restored from an archive
// named "missing" or "unknown-image", which simulate failed restores.
func (r *run) runCluster(o *unstructured.Unstructured) {
	cluster := world.Decode[cnpg.Cluster](o)
	if cluster.IsIgnored() {
		return
	}
	source := cluster.Source()
	r.world.EnsureChildren(o, cluster.Children(source != "missing" && source != "unknown-image")...)
	switch source {
	case "missing":
		r.setField(o, "Cluster is unrecoverable and needs manual intervention", "status", "phase")
	case "unknown-image":
		r.addPod(o, "1", map[string]string{"cnpg.io/cluster": o.GetName()},
			"{containerStatuses: [{state: {waiting: {reason: ErrImagePull}}}]}")
	default:
		status := cluster.Healthy()
		if r.hasCatalog() {
			r.runInstances(o, cluster, status)
		}
		r.world.SetTypedStatus(world.IDOf(o), status)
	}
}

// runBackup completes a CloudNativePG Backup and records it in the ObjectStore. The Backup fails if the ObjectStore has
// the annotation down=true.
func (r *run) runBackup(o *unstructured.Unstructured) {
	cluster := r.find(databaseCluster)
	if cluster == nil {
		return
	}
	switch store := r.find("ObjectStore platform/" + world.Decode[cnpg.Cluster](cluster).Store()); {
	case store == nil, o.Object["status"] != nil:
	case store.GetAnnotations()["down"] == "true":
		r.setField(o, "failed", "status", "phase")
	default:
		promoted, _, _ := unstructured.NestedString(cluster.Object, "status", "currentPrimaryTimestamp")
		at, err := time.Parse(time.RFC3339, max(backupTime, promoted))
		must(err)
		r.world.CompleteBackup(o, store, world.Decode[cnpg.Cluster](cluster).Archive(), at)
	}
}

const (
	backupTime = "1999-12-31T00:00:00Z"
	backupID   = "19991231T000000"
)

// syncClaimPod maintains one pod that mounts the Deployment's PersistentVolumeClaims, as long as the Deployment has
// replicas. The Deployment's other pods exist only as counts in its status.
func (r *run) syncClaimPod(o *unstructured.Unstructured, d *appsv1.Deployment) {
	id := world.IDOf(o)
	id.Kind = "Pod"
	claims := workload.Claims(&d.Spec.Template.Spec)
	if replicasOf(o) == 0 || d.DeletionTimestamp != nil {
		claims = nil
	}
	if old := world.View[corev1.Pod](r.world, id); old != nil && !slices.Equal(workload.Claims(&old.Spec), claims) {
		r.world.Erase(id)
	}
	if len(claims) > 0 {
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: id.Namespace, Name: id.Name}}
		pod.Spec.Volumes = d.Spec.Template.Spec.Volumes
		r.world.EnsureChildren(o, pod)
		r.world.Schedule(id)
	}
}

func (r *run) runRedisFailover(o *unstructured.Unstructured) {
	for i, role := range []string{"master", "slave", "slave", "", "", ""} {
		r.addPod(o, fmt.Sprint(i),
			map[string]string{"redisfailovers.databases.spotahome.com/name": o.GetName(), "redisfailovers-role": role},
			"{conditions: [{type: Ready, status: 'True'}]}")
	}
}

// addPod creates a pod with the given owner and status. It does nothing if the pod exists or the owner is being
// deleted.
func (r *run) addPod(owner *unstructured.Unstructured, suffix string, podLabels map[string]string, podStatus string) {
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
		Namespace: owner.GetNamespace(), Name: owner.GetName() + "-" + suffix, Labels: podLabels,
		OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(owner, owner.GroupVersionKind())},
	}}
	if name := "Pod " + pod.Namespace + "/" + pod.Name; r.find(name) == nil && owner.GetDeletionTimestamp() == nil {
		must(r.user.Create(ctx, pod))
		must(patch(name, "status: "+podStatus).do(r))
	}
}

// runDeployment simulates the Deployment controller. If the image tag ends in "starting" or "broken", the new pods
// never become ready, and the old pods remain unless the strategy is Recreate. With "broken", the rollout has also
// exceeded its progress deadline. Any other image rolls out immediately.
func (r *run) runDeployment(o *unstructured.Unstructured) {
	d := world.View[appsv1.Deployment](r.world, world.IDOf(o))
	r.syncClaimPod(o, d)
	result := workload.RolledOut(d)
	isBroken := strings.HasSuffix(imageOf(o), "broken")
	if result.Replicas > 0 && (isBroken || strings.HasSuffix(imageOf(o), "starting")) {
		if d.Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType {
			result.AvailableReplicas = 0
		} else {
			result.UpdatedReplicas = 1
			result.Replicas++
		}
		if isBroken {
			result.Conditions = []appsv1.DeploymentCondition{
				{Type: "Progressing", Status: "False", Reason: "ProgressDeadlineExceeded"},
			}
		}
	}
	// Pods with a scheduling gate never start, so the old pods are not removed.
	if result.Replicas > 0 && len(d.Spec.Template.Spec.SchedulingGates) > 0 {
		result.Replicas += d.Status.Replicas - d.Status.UpdatedReplicas
	}
	result.ReadyReplicas = result.AvailableReplicas
	r.world.SetTypedStatus(world.IDOf(o), &result)
}
