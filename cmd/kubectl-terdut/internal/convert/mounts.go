package convert

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/compare"
)

// mounts translates the mounts of all containers. Scratch directories and claims appear in every container, so the main
// container comes first, and a sidecar cannot add one at a path that is taken.
func (d *draft) mounts() {
	for _, m := range d.withWholeDirectories(d.original.Mounts(d.main)) {
		d.mainMount(&m)
	}
	for i, c := range d.others() {
		for _, m := range d.original.Mounts(c) {
			if m.HasKeys() {
				d.sidecarFiles(&d.load.Sidecars[i], &m)
			} else {
				d.sharedMount(&m)
			}
		}
	}
}

// withWholeDirectories replaces the files that a volume selects with their directory, if they are all the keys of a
// known ConfigMap.
func (d *draft) withWholeDirectories(all []compare.Mount) (merged []compare.Mount) {
	for _, m := range all {
		data, items := d.configMap(m.ConfigMap), m.Volume.ConfigMap
		differs := func(item corev1.KeyToPath) bool { return item.Key != item.Path || item.Mode != nil }
		if m.Directory != "" && len(data) > 0 && len(data) == len(items.Items) && !slices.ContainsFunc(items.Items, differs) {
			m.Path, m.SubPath = m.Directory, ""
		}
		merged = append(merged, m)
	}
	return merged
}

func (d *draft) mainMount(m *compare.Mount) {
	switch class := ptr.Deref(m.CSI, corev1.CSIVolumeSource{}).VolumeAttributes["secretProviderClass"]; {
	case d.isMounted(m.Path):
		return
	case m.HasKeys():
		mount := steward.Mount{Path: m.Path, Secret: m.Secret, ConfigMap: m.ConfigMap, SubPath: m.SubPath}
		if m.Mode != corev1.SecretVolumeSourceDefaultMode {
			mount.Mode = fmt.Sprintf("%04o", m.Mode&0o777)
		}
		d.load.Mounts = append(d.load.Mounts, mount)
	case class != "" && m.SubPath == "":
		d.load.Mounts = append(d.load.Mounts, steward.Mount{Path: m.Path, SecretProviderClass: class})
	default:
		d.sharedMount(m)
	}
}

func (d *draft) isMounted(at string) bool {
	return slices.ContainsFunc(d.load.Mounts, func(m steward.Mount) bool { return m.Path == at }) ||
		slices.ContainsFunc(d.load.Scratch, func(s steward.Scratch) bool { return s.Path == at })
}

// sharedMount translates a claim or a temporary directory. A claim is never turned into spec.volume, which would be empty.
func (d *draft) sharedMount(m *compare.Mount) {
	switch claim := m.PersistentVolumeClaim; {
	case claim != nil:
		d.Require("Keep your previous tool from deleting claim %s. The operator mounts it, but does not back it up.",
			claim.ClaimName)
		if !d.isMounted(m.Path) {
			d.load.Mounts = append(d.load.Mounts, steward.Mount{Path: m.Path, Claim: claim.ClaimName, SubPath: m.SubPath})
		}
		for i, mount := range d.load.Mounts {
			if mount.Path == m.Path && mount.Claim == claim.ClaimName && !m.IsReadOnly {
				d.load.Mounts[i].Writable = true
			}
		}
	case m.EmptyDir != nil && !d.isMounted(m.Path):
		scratch := steward.Scratch{Path: m.Path, Memory: m.EmptyDir.Medium == corev1.StorageMediumMemory}
		isTaken := func(other steward.Scratch) bool { return other.Name == scratch.Name }
		for attempt := 1; scratch.Name == "" || slices.ContainsFunc(d.load.Scratch, isTaken); attempt++ {
			scratch.Name = validName(m.Name, attempt)
		}
		if size := m.EmptyDir.SizeLimit; size != nil && size.Sign() > 0 {
			scratch.Size = size.String()
			if !strings.ContainsAny(scratch.Size, "MG") {
				scratch.Size = fmt.Sprint((size.Value()+1<<20-1)>>20, "Mi")
			}
		}
		d.load.Scratch = append(d.load.Scratch, scratch)
	}
}

// sidecarFiles translates a sidecar's mount of a Secret or ConfigMap. A sidecar can mount only a whole Secret, and needs
// its own copy of a ConfigMap's files.
func (d *draft) sidecarFiles(sidecar *steward.Sidecar, m *compare.Mount) {
	if m.Secret != "" {
		at := m.Path
		if m.Directory != "" && path.Join(m.Directory, m.SubPath) == m.Path {
			at = m.Directory
		} else if m.SubPath != "" {
			return
		}
		sidecar.SecretFiles = with(sidecar.SecretFiles, at, m.Secret)
		return
	}
	data := d.configMap(m.ConfigMap)
	if data == nil {
		d.Require("Add ConfigMap %s to the input and convert again, so that sidecar %s gets a copy of its files.",
			m.ConfigMap, sidecar.Name)
	}
	for _, key := range slices.Sorted(maps.Keys(data)) {
		switch m.SubPath {
		case "":
			sidecar.Files = with(sidecar.Files, path.Join(m.Path, key), data[key])
		case key:
			sidecar.Files = with(sidecar.Files, m.Path, data[key])
		}
		d.Change("Sidecar %s has a copy of the files in ConfigMap %s. Edit them in the Application from now on.",
			sidecar.Name, m.ConfigMap)
	}
}

// with sets a key in a map that may be nil, and returns the map.
func with(all map[string]string, key, value string) map[string]string {
	if all == nil {
		all = map[string]string{}
	}
	all[key] = value
	return all
}
