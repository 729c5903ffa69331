package volume

import (
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// KeepRunningGroup gives the rendered backups the fsGroup of the workload while it runs an earlier revision. The kubelet
// hands the files of a volume to the fsGroup of each new pod, so a backup with the group from the spec could lock the
// running pods out.
func KeepRunningGroup(running []spec.Process, children []child.Child) {
	if len(running) == 0 || running[0].Held == nil {
		return
	}
	workload := running[0].Held.Template()
	security := workload.Spec.SecurityContext
	if workload.Labels[v1alpha1.LabelVolume] == "" || security == nil || security.FSGroup == nil {
		return
	}
	for i := range children {
		if children[i].Condition != v1alpha1.ConditionVolumeBackupReady {
			continue
		}
		if template := templateOf(&children[i]); template != nil {
			child.SetFSGroup(template, *security.FSGroup)
		}
	}
}
