package volume

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	batchv1ac "k8s.io/client-go/applyconfigurations/batch/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// On nodes with SELinux, the files of a volume are relabeled with the SELinux level of each new pod that mounts it.
// That level is random by default, so a second pod locks the first one out. This file therefore gives all pods that
// mount the volume the same level. The level depends on the site settings and is not part of a revision.

// annotationLevelPending is set on the workload's Deployment while a change of its SELinux level is postponed until the
// next restart. The value contains the hash of the rendered pod template and the time of the last requested restart. A
// change in either one means that the pods are restarting.
const annotationLevelPending = v1alpha1.Domain + "/selinux-pending"

// SetSELinuxLevel sets the same SELinux level on all rendered processes that mount the volume, or removes the level
// from all of them. While the volume is in use, a change of the SELinux site setting is postponed until the workload
// restarts for another reason.
func SetSELinuxLevel(app *v1alpha1.Application, snap *live.Snapshot, running []spec.Process, children []child.Child) {
	workload := slices.IndexFunc(children, func(c child.Child) bool { return c.Ref == kinds.Deployment.Named(app.Name) })
	if workload < 0 {
		return
	}
	level := wantedLevel(app, snap)
	if current := currentLevel(app, snap); current != level && isInUse(app, snap) {
		desired := children[workload].Object.(*appsv1ac.DeploymentApplyConfiguration)
		record, restarts := detectRestart(snap.Workload.Deployment, desired.Spec.Template, running[0])
		if !restarts || children[workload].SkipApply != nil {
			desired.WithAnnotations(map[string]string{annotationLevelPending: record})
			level = current
		}
	}
	for i := range children {
		template := templateOf(&children[i])
		isRestic := children[i].Condition == v1alpha1.ConditionVolumeBackupReady || children[i].Ref == spec.VolumeRestoreJob(app)
		if template != nil && template.Labels[v1alpha1.LabelVolume] != "" && !isRestic {
			setLevel(template, level)
		}
	}
}

// AwaitSELinuxLevel returns an error if backups must wait until the workload has restarted with its fixed SELinux
// level, and nil otherwise. Until then, a backup pod would relabel the files and lock the workload out of the volume.
func AwaitSELinuxLevel(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	if !snap.Site.SELinux || currentLevel(app, snap) != "" || !isInUse(app, snap) {
		return nil
	}
	return status.Waiting("", v1alpha1.ReasonRestartRequired, "volume backups cannot run until the workload has "+
		"restarted with a fixed SELinux level, because a backup would lock the workload out of the volume. To "+
		"restart it, run kubectl terdut restart -n %s %s", app.Namespace, app.Name)
}

// detectRestart reports whether the workload's pods are being restarted, because the pod template has changed or a
// restart was requested. It also returns the new value for annotationLevelPending.
func detectRestart(existing *appsv1.Deployment, template *child.PodTemplate, p spec.Process) (record string, restarts bool) {
	lastHash, lastRestart, isRecorded := strings.Cut(existing.Annotations[annotationLevelPending], "/")
	hash := lastHash
	// Keep the previous hash if the template was read back from the live Deployment. Such a template serializes
	// differently, although it describes the same pods.
	if p.Held == nil || !p.Held.IsLive {
		// Marshaling an apply configuration cannot fail.
		content, _ := json.Marshal(template)
		hash = spec.Digest(content)
	}
	restart := existing.Spec.Template.Annotations[spec.AnnotationRestartedAt]
	restartRequested := isRecorded && restart != lastRestart
	templateChanged := lastHash != "" && hash != lastHash
	return hash + "/" + restart, restartRequested || templateChanged
}

// isInUse reports whether the workload's Deployment mounts the volume, and at least one Deployment that mounts the
// volume is not scaled to zero.
func isInUse(app *v1alpha1.Application, snap *live.Snapshot) bool {
	hasPods := func(ref kinds.Ref) bool {
		return snap.MountsVolumeNow(app, ref) && !snap.PodsOf(app, ref).IsScaledToZero()
	}
	return snap.MountsVolumeNow(app, kinds.Deployment.Named(app.Name)) && slices.ContainsFunc(snap.ExistingProcesses(app), hasPods)
}

// wantedLevel returns the SELinux level that the Application's pods should have according to the site settings. It
// returns an empty string if the SELinux setting is disabled.
func wantedLevel(app *v1alpha1.Application, snap *live.Snapshot) string {
	if !snap.Site.SELinux {
		return ""
	}
	return levelOf(app)
}

// currentLevel returns the SELinux level in the workload's existing Deployment, or an empty string if there is none. If
// the SELinux site setting is disabled, it ignores any level other than the one that the operator would assign.
func currentLevel(app *v1alpha1.Application, snap *live.Snapshot) string {
	if snap.Workload.Deployment == nil {
		return ""
	}
	security := snap.Workload.Deployment.Spec.Template.Spec.SecurityContext
	if security == nil || security.SELinuxOptions == nil {
		return ""
	}
	if level := security.SELinuxOptions.Level; snap.Site.SELinux || level == levelOf(app) {
		return level
	}
	return ""
}

// UsesSELinux infers from the workload's existing Deployment whether the SELinux site setting is enabled. A plan uses
// it when the site settings are unknown.
func UsesSELinux(app *v1alpha1.Application, snap *live.Snapshot) bool {
	hasLevel := currentLevel(app, snap) != ""
	if workload := snap.Workload.Deployment; workload != nil && workload.Annotations[annotationLevelPending] != "" {
		return !hasLevel
	}
	return hasLevel
}

// levelOf derives the SELinux level for an Application's volume from its namespace and name. The level has three
// categories. Randomly assigned levels have only two, so a pod with a random level can never access the files.
func levelOf(app *v1alpha1.Application) string {
	sum := sha256.Sum256([]byte(app.Namespace + "/" + app.Name))
	return fmt.Sprintf("s0:c%d,c%d,c%d", sum[0], 300+int(sum[1]), 600+int(sum[2]))
}

// setLevel sets the SELinux level in a pod template. An empty level removes the SELinux options, which a template from
// an earlier revision may contain.
func setLevel(template *child.PodTemplate, level string) {
	security := template.Spec.SecurityContext
	// The template has no security context if another field manager has taken over that field.
	if security == nil {
		return
	}
	if level == "" {
		security.SELinuxOptions = nil
	} else {
		security.WithSELinuxOptions(corev1ac.SELinuxOptions().WithLevel(level))
	}
}

// templateOf returns the pod template of a rendered Deployment, Job or CronJob. It returns nil for other kinds.
func templateOf(c *child.Child) *child.PodTemplate {
	switch o := c.Object.(type) {
	case *appsv1ac.DeploymentApplyConfiguration:
		return o.Spec.Template
	case *batchv1ac.JobApplyConfiguration:
		return o.Spec.Template
	case *batchv1ac.CronJobApplyConfiguration:
		return o.Spec.JobTemplate.Spec.Template
	}
	return nil
}
