package plan

import (
	"context"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// claimRisks returns the warnings about claims that the change introduces. They are attached to the workload's
// Deployment, so the result is nil for any other child.
func (c comparison) claimRisks(ctx context.Context, ref kinds.Ref) []warning.Warning {
	if c.noCluster || ref != spec.WorkloadOf(c.after.app).Ref {
		return nil
	}
	existing := c.claimWarnings(ctx, c.before)
	isKnown := func(w warning.Warning) bool { return slices.Contains(existing, w) }
	return append(slices.DeleteFunc(c.claimWarnings(ctx, c.after), isKnown), c.volumeGroupWarnings()...)
}

// volumeGroupWarnings returns a warning if setting, changing or removing fsGroup gives the files on an existing
// spec.volume to another group.
func (c comparison) volumeGroupWarnings() []warning.Warning {
	before := &c.before.app.Spec
	after := &c.after.app.Spec
	if before.Volume == nil || after.Volume == nil || before.Workload.FSGroup == after.Workload.FSGroup {
		return nil
	}
	from := child.GroupOfVolume(c.before.app)
	to := child.GroupOfVolume(c.after.app)
	if from == to {
		return nil
	}
	return []warning.Warning{warning.Data("spec.workload.fsGroup can change the group of the existing files on "+
		"spec.volume from %d to %d. On a large volume, this delays the first new pod", from, to)}
}

// claimWarnings returns what a user should know about the claims in spec.workload.mounts. The result contains
// duplicates if a claim is mounted more than once.
func (p *previewer) claimWarnings(ctx context.Context, o *outcome) (warnings []warning.Warning) {
	if o.app.Spec.Workload == nil {
		return nil
	}
	mounts := o.app.Spec.Workload.Mounts
	for _, mount := range mounts {
		if mount.Claim == "" {
			continue
		}
		claim := kinds.Claim.Named(mount.Claim)
		isWritable := spec.WritesTo(mounts, mount.Claim)
		warnings = append(warnings,
			warning.Hint("the operator does not back up the mounted %s", claim),
			o.accessWarning(claim, p.accessModes(ctx, claim), isWritable))
		switch group := o.app.Spec.Workload.FSGroup; {
		case isWritable && group != 0 && !o.adoptsGroup(group):
			warnings = append(warnings, warning.Data("spec.workload.fsGroup can change the group of the existing files on "+
				"the writable %s to %d, which also affects other pods that use the claim", claim, group))
		case isWritable && o.app.Spec.Volume != nil:
			warnings = append(warnings, warning.Data("%s is mounted with write access, so the pods' security "+
				"settings for spec.volume also apply to that claim. Some storage drivers then change the group and "+
				"SELinux labels of the claim's files. To prevent this, remove the writable field from the mount, or "+
				"mount the claim in an Application without spec.volume", claim))
		}
	}
	return warnings
}

// adoptsGroup reports whether the Deployment that the Application adopts already has the given fsGroup.
func (o *outcome) adoptsGroup(group int64) bool {
	ref := spec.WorkloadOf(o.app).Ref
	old, isDeployment := o.snap.Objects[ref].(*appsv1.Deployment)
	if !isDeployment || !o.snap.Foreign.Has(ref) {
		return false
	}
	security := old.Spec.Template.Spec.SecurityContext
	return security != nil && ptr.Equal(security.FSGroup, &group)
}

// accessWarning returns a hint if the access modes of a claim may keep some of the Application's pods from starting.
// It is only a hint, because the drivers of network file systems often ignore these modes.
func (o *outcome) accessWarning(claim kinds.Ref, modes []corev1.PersistentVolumeAccessMode, isWritable bool) warning.Warning {
	isShared := slices.Contains(modes, corev1.ReadWriteMany) || (!isWritable && slices.Contains(modes, corev1.ReadOnlyMany))
	const advice = "Use a ReadWriteMany claim, or run one pod with the Recreate strategy and no other process"
	switch {
	case isShared, o.runsOnePod():
		return warning.Warning{}
	case slices.Contains(modes, corev1.ReadWriteOncePod):
		return warning.Hint("%s is ReadWriteOncePod, so only one pod can start. %s", claim, advice)
	case slices.Contains(modes, corev1.ReadWriteOnce) && !spec.IsPinned(&o.app.Spec):
		return warning.Hint("%s is ReadWriteOnce, so pods on a second node may not start. %s", claim, advice)
	}
	return warning.Warning{}
}

// runsOnePod reports whether the Application never runs two pods of its processes at the same time.
func (o *outcome) runsOnePod() bool {
	workload := spec.WorkloadOf(o.app)
	size := process.SizeInSpec(o.app, o.snap, workload)
	return size.Replicas <= 1 && size.Recreate && !process.MayScale(o.app, o.snap, workload) && !spec.HasProcesses(o.app)
}

// accessModes returns the access modes of a claim in the manifest or in the cluster. It returns nil if the claim does
// not exist or cannot be read.
func (p *previewer) accessModes(ctx context.Context, ref kinds.Ref) []corev1.PersistentVolumeAccessMode {
	claim := &corev1.PersistentVolumeClaim{}
	// The errors are ignored, because the modes are needed only for a hint.
	if planned := p.cluster.Planned(ref.Kind.GroupVersionKind, p.key(ref)); planned != nil {
		_ = decode.Readable(planned.Object, claim)
	} else {
		_ = p.cluster.Get(ctx, p.key(ref), claim)
	}
	return claim.Spec.AccessModes
}
