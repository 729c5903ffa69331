package spec

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
)

const (
	// MountPrefix begins the name of each pod volume that comes from spec.workload.mounts. It identifies these volumes
	// in the pod templates of earlier revisions.
	MountPrefix = "mount-"

	mountsField = "workload.mounts"
)

// mountUses returns the Secret and ConfigMap values that the given mounts refer to.
func mountUses(mounts []v1alpha1.Mount) (uses []Use) {
	for _, mount := range mounts {
		switch {
		case mount.Secret != "":
			uses = append(uses, mountUse(kinds.Secret.Named(mount.Secret), mount.SubPath))
		case mount.ConfigMap != "":
			uses = append(uses, mountUse(kinds.ConfigMap.Named(mount.ConfigMap), mount.SubPath))
		}
	}
	return uses
}

// mountUsesOfPod recovers the uses of spec.workload.mounts from the volumes of a rendered pod.
func mountUsesOfPod(pod *corev1.PodSpec) (uses []Use) {
	onlyKey := func(items []corev1.KeyToPath) string {
		if len(items) != 1 {
			return ""
		}
		return items[0].Key
	}
	for i := range pod.Volumes {
		switch volume := &pod.Volumes[i]; {
		case !strings.HasPrefix(volume.Name, MountPrefix):
			continue
		case volume.Secret != nil:
			uses = append(uses, mountUse(kinds.Secret.Named(volume.Secret.SecretName), onlyKey(volume.Secret.Items)))
		case volume.ConfigMap != nil:
			uses = append(uses, mountUse(kinds.ConfigMap.Named(volume.ConfigMap.Name), onlyKey(volume.ConfigMap.Items)))
		}
	}
	return uses
}

func mountUse(source kinds.Ref, key string) Use {
	return Use{Ref: source, Key: key, Mounted: true, Field: mountsField}
}

// Claims returns the names of the claims in spec.workload.mounts, which every process mounts. The result contains
// duplicates if a claim is mounted more than once.
func Claims(app *v1alpha1.Application) (names []string) {
	if app.Spec.Workload == nil {
		return nil
	}
	for _, mount := range app.Spec.Workload.Mounts {
		if mount.Claim != "" {
			names = append(names, mount.Claim)
		}
	}
	return names
}

// ClaimsOf returns the names of the claims from spec.workload.mounts in a process of an earlier revision.
func ClaimsOf(p *revision.Process) (names []string) {
	volumes := p.Template().Spec.Volumes
	for i := range volumes {
		claim := volumes[i].PersistentVolumeClaim
		if claim != nil && strings.HasPrefix(ptr.Deref(volumes[i].Name, ""), MountPrefix) {
			names = append(names, ptr.Deref(claim.ClaimName, ""))
		}
	}
	return names
}

// PodMountsClaim reports whether a rendered pod mounts the named claim because of spec.workload.mounts.
func PodMountsClaim(pod *corev1.PodSpec, name string) bool {
	return slices.ContainsFunc(pod.Volumes, func(v corev1.Volume) bool {
		return strings.HasPrefix(v.Name, MountPrefix) && v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == name
	})
}

// WritesTo reports whether any of the given mounts makes the named claim writable.
func WritesTo(mounts []v1alpha1.Mount, claim string) bool {
	return slices.ContainsFunc(mounts, func(m v1alpha1.Mount) bool { return m.Claim == claim && m.Writable })
}

// MountsSecretStore reports whether the spec mounts a SecretProviderClass. The spec must have a workload.
func MountsSecretStore(app *v1alpha1.Application) bool {
	return slices.ContainsFunc(app.Spec.Workload.Mounts, func(m v1alpha1.Mount) bool { return m.SecretProviderClass != "" })
}

// PodMountsSecretStore reports whether a rendered pod mounts a SecretProviderClass.
func PodMountsSecretStore(pod *corev1.PodSpec) bool { return SecretStoreDriverOf(pod) != "" }

// SecretStoreDriverOf returns the CSI driver with which a rendered pod mounts a SecretProviderClass, or "" if it mounts
// none.
func SecretStoreDriverOf(pod *corev1.PodSpec) string {
	for i := range pod.Volumes {
		if volume := &pod.Volumes[i]; strings.HasPrefix(volume.Name, MountPrefix) && volume.CSI != nil {
			return volume.CSI.Driver
		}
	}
	return ""
}

// MarkSynced sets [Use.Synced] in the uses of a pod that mounts a SecretProviderClass. The operator cannot tell which
// Secrets the driver creates, so it marks every Secret that the pod reads through env or envFrom, except for those that
// the operator passes to the pod itself.
func MarkSynced(app *v1alpha1.Application, uses []Use) {
	for i := range uses {
		use := &uses[i]
		use.Synced = use.Kind == kinds.Secret && !use.Mounted && !isInjectedSecret(app, use.Ref)
	}
}

// isInjectedSecret reports whether pods read a Secret because the operator adds it to their environment. That applies
// to the credentials of data services and to generated keys. It also applies to the Secret named after the Application,
// unless env or envFrom names that Secret too.
func isInjectedSecret(app *v1alpha1.Application, secret kinds.Ref) bool {
	if secret.Name == app.Name {
		return !DeclaresOwnSecret(app)
	}
	isCredentials := func(s DataService) bool { return secret.Name == s.Secret || secret.Name == s.ManagedSecret }
	isKey := func(key v1alpha1.GeneratedKey) bool { return secret == KeySecret(app, key) }
	return slices.ContainsFunc(DataServices(app), isCredentials) || slices.ContainsFunc(app.Spec.Workload.Generate, isKey)
}

// DeclaresOwnSecret reports whether the env or envFrom of any container names the Secret that is named after the
// Application.
func DeclaresOwnSecret(app *v1alpha1.Application) bool {
	isOwn := func(use Use) bool { return use.Ref == kinds.Secret.Named(app.Name) }
	for _, p := range Processes(app) {
		for _, container := range p.Containers() {
			if slices.ContainsFunc(DeclaredUses("", container.Workload.Env, container.Workload.EnvFrom), isOwn) {
				return true
			}
		}
	}
	return false
}
