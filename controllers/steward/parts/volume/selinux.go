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

// With SELinux, each new pod has the files of a claim relabelled to its level, which is random by default. So all pods of
// a claim need the same level. That depends on the site, and is no part of a revision.

// annotationLevelPending is on the Deployment of a workload whose level changes with its next restart. It has the hash
// of the rendered template and the time of the last requested restart. A change of either is a restart.
const annotationLevelPending = v1alpha1.Domain + "/selinux-pending"

// SetSELinuxLevel gives all processes that mount the claim one level, or none. They follow the site's setting when the
// workload restarts anyway.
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

// AwaitSELinuxLevel returns why a backup would lock the workload out of the volume, or nil.
func AwaitSELinuxLevel(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	if !snap.Site.SELinux || currentLevel(app, snap) != "" || !isInUse(app, snap) {
		return nil
	}
	return status.Waiting("", v1alpha1.ReasonRestartRequired, "backups wait until the workload has restarted with its SELinux level, "+
		"because they would lock it out of the volume: run kubectl terdut restart -n %s %s", app.Namespace, app.Name)
}

// detectRestart returns the value of annotationLevelPending, and reports whether the workload restarts.
func detectRestart(existing *appsv1.Deployment, template *child.PodTemplate, p spec.Process) (record string, restarts bool) {
	lastHash, lastRestart, isRecorded := strings.Cut(existing.Annotations[annotationLevelPending], "/")
	hash := lastHash
	if p.Earlier == nil || !p.Earlier.IsLive { // a template that was read back has other bytes, and the same pods
		content, _ := json.Marshal(template) // an apply configuration has nothing that fails
		hash = spec.Digest(content)
	}
	restart := existing.Spec.Template.Annotations[spec.AnnotationRestartedAt]
	return hash + "/" + restart, isRecorded && restart != lastRestart || lastHash != "" && hash != lastHash
}

// isInUse reports whether the workload mounts the claim, and it or a worker should have pods.
func isInUse(app *v1alpha1.Application, snap *live.Snapshot) bool {
	hasPods := func(ref kinds.Ref) bool {
		return snap.MountsVolumeNow(app, ref) && !snap.PodsOf(app, ref).IsScaledToZero()
	}
	return snap.MountsVolumeNow(app, kinds.Deployment.Named(app.Name)) && slices.ContainsFunc(snap.ExistingProcesses(app), hasPods)
}

// wantedLevel returns the level that the site asks for, or "".
func wantedLevel(app *v1alpha1.Application, snap *live.Snapshot) string {
	if !snap.Site.SELinux {
		return ""
	}
	return levelOf(app)
}

// currentLevel returns the level of the existing workload, or "". Without the site's setting, it ignores a level that
// others have chosen.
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

// UsesSELinux reports whether the existing workload shows that the site asks for levels.
func UsesSELinux(app *v1alpha1.Application, snap *live.Snapshot) bool {
	hasLevel := currentLevel(app, snap) != ""
	if workload := snap.Workload.Deployment; workload != nil && workload.Annotations[annotationLevelPending] != "" {
		return !hasLevel
	}
	return hasLevel
}

// levelOf returns the level of the claim. It has three categories, so no pod with a random pair of them can use the files.
func levelOf(app *v1alpha1.Application) string {
	sum := sha256.Sum256([]byte(app.Namespace + "/" + app.Name))
	return fmt.Sprintf("s0:c%d,c%d,c%d", sum[0], 300+int(sum[1]), 600+int(sum[2]))
}

// setLevel sets the level of a pod. For "", it removes the level that an earlier revision may have.
func setLevel(template *child.PodTemplate, level string) {
	switch security := template.Spec.SecurityContext; {
	case security == nil: // another field manager has taken it over
	case level == "":
		security.SELinuxOptions = nil
	default:
		security.WithSELinuxOptions(corev1ac.SELinuxOptions().WithLevel(level))
	}
}

// templateOf returns the pod template of a child, or nil.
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
