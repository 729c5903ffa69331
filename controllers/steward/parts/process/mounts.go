package process

import (
	"maps"
	"path"
	"slices"
	"strconv"

	"k8s.io/apimachinery/pkg/util/validation"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// fileExtensions are the extensions by which a mount path is taken for the path of a file. Other extensions are not
// enough, because directories such as conf.d and example.com have them too.
var fileExtensions = []string{
	".cfg", ".cnf", ".conf", ".crt", ".env", ".html", ".ini", ".jks", ".js", ".json", ".key", ".p12", ".pem", ".pfx",
	".php", ".properties", ".py", ".rb", ".sh", ".sql", ".toml", ".txt", ".xml", ".yaml", ".yml",
}

// mountClaims mounts the claims in spec.workload.mounts into the main container. Call it before the sidecars are
// rendered, which copy the mounts of the main container.
func mountClaims(pod *corev1ac.PodSpecApplyConfiguration, mounts []v1alpha1.Mount) {
	for _, mount := range mounts {
		if mount.Claim == "" {
			continue
		}
		claim := corev1ac.PersistentVolumeClaimVolumeSource().WithClaimName(mount.Claim)
		// The kubelet does not apply the pod's fsGroup to a read-only volume, so its files keep their owners.
		if !spec.WritesTo(mounts, mount.Claim) {
			claim.WithReadOnly(true)
		}
		addMount(pod, mount, sourceVolume("claim", mount.Claim).WithPersistentVolumeClaim(claim))
	}
}

// mountConfiguration mounts the Secrets, ConfigMaps and SecretProviderClasses in spec.workload.mounts into the main
// container. Call it after the sidecars are rendered, because they do not receive these mounts.
func mountConfiguration(pod *corev1ac.PodSpecApplyConfiguration, mounts []v1alpha1.Mount, storeDriver string) {
	for _, mount := range mounts {
		// Select a single key in the volume too. With only a subPath, the kubelet would mount an empty directory in
		// place of a missing key.
		var items []*corev1ac.KeyToPathApplyConfiguration
		if mount.SubPath != "" {
			items = append(items, corev1ac.KeyToPath().WithKey(mount.SubPath).WithPath(mount.SubPath))
		}
		switch {
		case mount.Secret != "":
			secret := corev1ac.SecretVolumeSource().WithSecretName(mount.Secret).WithItems(items...)
			secret.DefaultMode = fileMode(mount)
			addMount(pod, mount, sourceVolume("secret"+mount.Mode, mount.Secret, mount.SubPath).WithSecret(secret))
		case mount.ConfigMap != "":
			configMap := corev1ac.ConfigMapVolumeSource().WithName(mount.ConfigMap).WithItems(items...)
			configMap.DefaultMode = fileMode(mount)
			addMount(pod, mount, sourceVolume("configMap"+mount.Mode, mount.ConfigMap, mount.SubPath).WithConfigMap(configMap))
		case mount.SecretProviderClass != "":
			store := corev1ac.CSIVolumeSource().
				WithDriver(storeDriver).
				WithReadOnly(true).
				WithVolumeAttributes(map[string]string{"secretProviderClass": mount.SecretProviderClass})
			addMount(pod, mount, sourceVolume("store", mount.SecretProviderClass).WithCSI(store))
		}
	}
}

// fileMode returns the permissions of the files of a mount, or nil if the mount does not set them.
func fileMode(mount v1alpha1.Mount) *int32 {
	mode, err := strconv.ParseInt(mount.Mode, 8, 32)
	if err != nil {
		return nil
	}
	return new(int32(mode))
}

// sourceVolume returns a volume that is named after its source, so that all mounts of one source with the same mode
// share a volume. The kubelet cannot start a pod that has two volumes for the same claim.
func sourceVolume(source ...string) *corev1ac.VolumeApplyConfiguration {
	return corev1ac.Volume().WithName(spec.MountPrefix + pathKey(path.Join(source...)))
}

// addMount mounts a volume into the main container, and adds the volume to the pod unless it is already there.
func addMount(pod *corev1ac.PodSpecApplyConfiguration, mount v1alpha1.Mount, volume *corev1ac.VolumeApplyConfiguration) {
	if !slices.ContainsFunc(pod.Volumes, func(v corev1ac.VolumeApplyConfiguration) bool { return *v.Name == *volume.Name }) {
		pod.WithVolumes(volume)
	}
	target := corev1ac.VolumeMount().WithName(*volume.Name).WithMountPath(mount.Path)
	if mount.SubPath != "" {
		target.WithSubPath(mount.SubPath)
	}
	if !mount.Writable {
		target.WithReadOnly(true)
	}
	pod.Containers[0].WithVolumeMounts(target)
}

// mountWarnings returns a hint for each Secret or ConfigMap that a container mounts as a directory although its path
// looks like a file, and for each value in secretFiles that cannot be the name of a Secret. Inherited settings are
// reported only for the workload.
func mountWarnings(container spec.Process) (warnings []warning.Warning) {
	if !container.IsSidecar && !container.IsWorkload() {
		return nil
	}
	for _, mount := range container.Workload.Mounts {
		hasKeys := mount.Secret != "" || mount.ConfigMap != ""
		if hasKeys && mount.SubPath == "" && looksLikeFile(mount.Path) {
			warnings = append(warnings, warning.Hint("spec.workload.mounts makes %s a directory with one file for "+
				"each key, although the path looks like a file. To mount a single key as that file, set subPath to "+
				"the name of the key", mount.Path))
		}
	}
	advice := "use spec.workload.mounts with subPath"
	if container.IsSidecar {
		advice = "mount the Secret at the parent directory, and name the key after the file"
	}
	for _, mountPath := range slices.Sorted(maps.Keys(container.Workload.SecretFiles)) {
		switch secret := container.Workload.SecretFiles[mountPath]; {
		// Do not quote the value, which may be the secret content itself.
		case len(validation.IsDNS1123Subdomain(secret)) > 0:
			warnings = append(warnings, warning.Hint("the value for %s in spec.%s.secretFiles is not a valid Secret "+
				"name. Give only the Secret's name, such as shop-tls. To mount a single key, %s",
				mountPath, container.Field, advice))
		case looksLikeFile(mountPath):
			warnings = append(warnings, warning.Hint("spec.%s.secretFiles makes %s a directory with one file for each "+
				"key, although the path looks like a file. To mount a single key as that file, %s",
				container.Field, mountPath, advice))
		}
	}
	return warnings
}

// hidingWarnings returns a warning for each read-only directory that usually keeps a container from starting, because
// the runtime cannot create its own mount points there. The result depends on the image, so the pods are not held.
func hidingWarnings(p, container spec.Process) (warnings []warning.Warning) {
	if !container.IsSidecar && !container.IsWorkload() {
		return nil
	}
	hasToken := p.Workload.APIToken || p.Workload.ServiceAccountAnnotations["eks.amazonaws.com/role-arn"] != ""
	for _, point := range p.MountPoints(container) {
		var hidden string
		switch {
		case point.Kind != spec.KeyDirectory && point.Kind != spec.StoreDirectory:
			continue
		case point.Path == "/etc":
			hidden = "/etc/hosts and /etc/resolv.conf"
		case hasToken && (point.Path == "/run" || point.Path == "/run/secrets"):
			hidden = "the token in /var/run/secrets, which most images link to /run/secrets"
		default:
			continue
		}
		warnings = append(warnings, warning.Mistake("spec.%s mounts a read-only directory at %s, so Kubernetes cannot "+
			"mount %s. Use a subdirectory, or mount each key as a file with subPath", container.Field, point.Path, hidden))
	}
	return warnings
}

func looksLikeFile(mountPath string) bool {
	return slices.Contains(fileExtensions, path.Ext(mountPath))
}
