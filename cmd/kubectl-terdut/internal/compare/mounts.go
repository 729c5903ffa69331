package compare

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/utils/ptr"
)

// Mount describes what a container finds at a path.
type Mount struct {
	Path string
	// Volume is the volume that is mounted.
	corev1.Volume
	// Secret or ConfigMap names the source of a file or of a directory of files.
	Secret, ConfigMap string
	// SubPath is a path within a claim or a temporary directory, or the key of a single file.
	SubPath    string
	Mode       int32
	IsReadOnly bool
	IsOptional bool
	// Directory is set for a file that the volume's items select, and is the path at which that volume is mounted.
	Directory string
	// options holds the other fields of the volume mount.
	options corev1.VolumeMount
}

// HasKeys reports whether the source is a Secret or ConfigMap.
func (m *Mount) HasKeys() bool { return m.Secret != "" || m.ConfigMap != "" }

// kind returns the name of the field that describes the volume's source, such as hostPath.
func (m *Mount) kind() string {
	return cmp.Or(strings.Join(keysOf(jsonFields(m.VolumeSource), nil), " and "), "undefined")
}

// Mounts returns the mounts of a container. A volume that selects items results in one mount for each of its files.
func (w *Workload) Mounts(c *corev1.Container) (all []Mount) {
	volumes := w.Template.Spec.Volumes
	for _, written := range c.VolumeMounts {
		m := Mount{
			Path: path.Join("/", written.MountPath), SubPath: written.SubPath, IsReadOnly: written.ReadOnly, options: written,
		}
		if i := slices.IndexFunc(volumes, func(v corev1.Volume) bool { return v.Name == written.Name }); i >= 0 {
			m.Volume = volumes[i]
		}
		switch {
		case m.Volume.Secret != nil:
			source := m.Volume.Secret
			m.Secret, m.IsOptional = source.SecretName, ptr.Deref(source.Optional, false)
			all = append(all, m.files(source.Items, source.DefaultMode)...)
		case m.Volume.ConfigMap != nil:
			source := m.Volume.ConfigMap
			m.ConfigMap, m.IsOptional = source.Name, ptr.Deref(source.Optional, false)
			all = append(all, m.files(source.Items, source.DefaultMode)...)
		case m.Name != "" && m.VolumeSource == corev1.VolumeSource{}:
			m.EmptyDir = &corev1.EmptyDirVolumeSource{}
			all = append(all, m)
		default:
			m.IsReadOnly = m.IsReadOnly || (m.PersistentVolumeClaim != nil && m.PersistentVolumeClaim.ReadOnly)
			all = append(all, m)
		}
	}
	return all
}

// files resolves the items of a Secret or ConfigMap volume.
func (m Mount) files(items []corev1.KeyToPath, defaultMode *int32) (all []Mount) {
	m.IsReadOnly = true
	m.Mode = ptr.Deref(defaultMode, corev1.SecretVolumeSourceDefaultMode)
	for _, item := range items {
		file := m
		file.SubPath, file.Mode = item.Key, ptr.Deref(item.Mode, m.Mode)
		if m.SubPath == "" {
			file.Path, file.Directory = path.Join(m.Path, item.Path), m.Path
		} else if path.Clean(item.Path) != path.Clean(m.SubPath) {
			continue
		}
		all = append(all, file)
	}
	if len(all) == 0 {
		return []Mount{m}
	}
	return all
}

// mountsByPath returns the mounts of a container. A directory with the keys of a known ConfigMap appears as its files.
func (c *comparer) mountsByPath(w *Workload, container *corev1.Container) map[string]Mount {
	all := map[string]Mount{}
	for _, m := range w.Mounts(container) {
		data := c.configMap(m.ConfigMap)
		if m.ConfigMap == "" || m.SubPath != "" || len(data) == 0 {
			all[m.Path] = m
			continue
		}
		for key := range data {
			file := m
			file.Path, file.Directory, file.SubPath = path.Join(m.Path, key), m.Path, key
			all[file.Path] = file
		}
	}
	return all
}

func (c *comparer) mounts(p pair) {
	name := p.before.Name
	before, after := c.mountsByPath(c.Before, p.before), c.mountsByPath(c.After, p.after)
	added := maps.Clone(after)
	for _, at := range slices.Sorted(maps.Keys(before)) {
		was := before[at]
		is, found := after[at]
		if whole := after[was.Directory]; !found && whole.HasKeys() && whole.SubPath == "" {
			// The replacement mounts all keys, so it provides the file under the name of its key.
			c.Change("Container %s sees all keys at %s, and not only the selected ones.", name, was.Directory)
			delete(added, whole.Path)
			is, found = whole, true
			is.SubPath, is.Directory = path.Base(at), whole.Path
		}
		delete(added, at)
		if !found || !c.hasSameSource(&was, &is) {
			c.Lose("Container %s loses the %s volume %s at %s.", name, was.kind(), was.options.Name, cmp.Or(was.Directory, at))
			continue
		}
		c.mountSettings(name, &was, &is)
	}
	for _, at := range slices.Sorted(maps.Keys(added)) {
		// The operator gives a container with a read-only root filesystem an empty /tmp.
		if at != "/tmp" || !ptr.Deref(c.Before.Security(p.before).ReadOnlyRootFilesystem, false) {
			c.Change("Container %s now also mounts %s, which hides any files of its image there.", name, at)
		}
	}
}

func (c *comparer) hasSameSource(was, is *Mount) bool {
	switch {
	case was.EmptyDir != nil:
		return is.EmptyDir != nil
	case was.PersistentVolumeClaim != nil:
		claim := is.PersistentVolumeClaim
		isSameClaim := claim != nil && claim.ClaimName == was.PersistentVolumeClaim.ClaimName
		return isSameClaim && path.Join("/", was.SubPath) == path.Join("/", is.SubPath)
	case was.CSI != nil && is.CSI != nil:
		isPlain := was.CSI.NodePublishSecretRef == nil && was.SubPath == ""
		return isPlain && maps.Equal(was.CSI.VolumeAttributes, is.CSI.VolumeAttributes)
	case !was.HasKeys():
		return false
	}
	content, isKnown := c.configMap(was.ConfigMap)[was.SubPath]
	if replacement, found := c.configMap(is.ConfigMap)[is.SubPath]; isKnown {
		return found && replacement == content
	}
	return was.Secret == is.Secret && was.ConfigMap == is.ConfigMap && was.SubPath == is.SubPath
}

// mountSettings compares two mounts that have the same source.
func (c *comparer) mountSettings(container string, was, is *Mount) {
	at := cmp.Or(was.Directory, was.Path)
	if was.Mode&^is.Mode&0o111 != 0 {
		c.Lose("The files of container %s at %s are no longer executable.", container, at)
	} else if was.Mode != is.Mode {
		c.Change("The files of container %s at %s have the mode %04o instead of %04o.", container, at, is.Mode, was.Mode)
	}
	if is.IsReadOnly && !was.IsReadOnly && was.CSI == nil {
		c.Lose("Container %s can no longer write to %s.", container, at)
	} else if was.IsReadOnly && !is.IsReadOnly {
		c.Change("Container %s can now write to %s.", container, at)
	}
	if was.IsOptional && is.Secret+is.ConfigMap == was.Secret+was.ConfigMap {
		c.Require("Make sure that %s exists, because the mount at %s is no longer optional.", was.Secret+was.ConfigMap, at)
	}
	if was.Directory != "" && is.Directory == "" {
		c.Change("Container %s mounts the files at %s one by one, so it also sees any files of its image there.", container, at)
	}
	if was.CSI != nil && was.CSI.Driver != is.CSI.Driver {
		c.Require("Make sure that the site setting secretStoreDriver is %s.", was.CSI.Driver)
	}
	if was.EmptyDir != nil {
		c.scratchSettings(was, is)
	}
	if ptr.Deref(was.options.MountPropagation, "") == corev1.MountPropagationNone {
		was.options.MountPropagation = nil
	}
	c.remainder("Container "+container+": volumeMounts["+at+"].", was.options, is.options,
		"name", "mountPath", "subPath", "readOnly")
}

// scratchSettings compares a temporary directory, and checks that the mounts that shared its files still do.
func (c *comparer) scratchSettings(was, is *Mount) {
	if !equality.Semantic.DeepEqual(was.EmptyDir, is.EmptyDir) {
		c.Change("The temporary directory at %s has another size limit or medium.", was.Path)
	}
	// Mounts share files if they overlap within their volume.
	own := path.Join(was.Name, was.SubPath) + "/"
	for other, replacement := range c.scratch {
		overlaps := strings.HasPrefix(own, other) || strings.HasPrefix(other, own)
		if overlaps && (own != other || replacement != is.Name) {
			c.Lose("The mounts of volume %s no longer share their files, because a scratch directory has the same path in "+
				"all containers.", was.Name)
		} else if !overlaps && replacement == is.Name {
			c.Change("The containers now share the temporary directory at %s.", was.Path)
		}
	}
	c.scratch[own] = is.Name
}
