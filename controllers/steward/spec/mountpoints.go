package spec

import (
	"path"
	"slices"
	"strings"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// MountKind says what a container finds at a mount point.
type MountKind int

const (
	// Directory is a volume, a claim or a scratch directory, whose content is unknown.
	Directory MountKind = iota
	// KeyDirectory is a read-only directory with the keys of a Secret or ConfigMap. The kubelet creates a directory in
	// it for each nested mount.
	KeyDirectory
	// StoreDirectory is a read-only directory from a SecretProviderClass, in which nothing can be created.
	StoreDirectory
	// File is a single read-only file.
	File
)

// MountPoint is a path at which the spec mounts something into a container.
type MountPoint struct {
	Path string
	Kind MountKind
	// IsExecutable is true if the mount has a mode that allows someone to execute its files.
	IsExecutable bool
}

// MountPoints returns everything that is mounted into a container of the process, sorted by path.
func (p Process) MountPoints(container Process) (all []MountPoint) {
	add := func(at string, kind MountKind) { all = append(all, MountPoint{Path: path.Clean(at), Kind: kind}) }
	if volume := p.Application.Spec.Volume; volume != nil {
		for _, at := range volume.Paths {
			add(string(at), Directory)
		}
	}
	for _, scratch := range p.Workload.Scratch {
		add(scratch.Path, Directory)
	}
	for _, mount := range p.Workload.Mounts {
		if kind := kindOfMount(mount); kind == Directory || !container.IsSidecar {
			// An odd octal digit includes the permission to execute.
			isExecutable := strings.ContainsAny(mount.Mode, "1357")
			all = append(all, MountPoint{Path: path.Clean(mount.Path), Kind: kind, IsExecutable: isExecutable})
		}
	}
	for at := range container.Workload.Files {
		add(at, File)
	}
	for at := range container.Workload.SecretFiles {
		add(at, KeyDirectory)
	}
	slices.SortFunc(all, func(a, b MountPoint) int { return strings.Compare(a.Path, b.Path) })
	return all
}

func kindOfMount(mount v1alpha1.Mount) MountKind {
	switch {
	case mount.Claim != "":
		return Directory
	case mount.SecretProviderClass != "":
		return StoreDirectory
	case mount.SubPath != "":
		return File
	}
	return KeyDirectory
}

// enclosing returns the innermost of the sorted mount points that lies above a path, or nil.
func enclosing(points []MountPoint, at string) *MountPoint {
	for i, point := range slices.Backward(points) {
		if strings.HasPrefix(at, point.Path+"/") {
			return &points[i]
		}
	}
	return nil
}

// CheckMounts returns an error if a container certainly cannot start with its mounts. The works function reports
// whether running pods already have all of the given paths, which proves that they can be combined.
func (p Process) CheckMounts(works func(paths ...string) bool) *status.Error {
	for _, container := range p.Containers() {
		points := p.MountPoints(container)
		invalid := func(format string, args ...any) *status.Error {
			args = slices.Insert(args, 0, any(container.FieldOf(!container.IsSidecar)))
			return status.Stalled("", v1alpha1.ReasonInvalid, "spec.%s "+format, args...)
		}
		for i, point := range points {
			if i > 0 && point.Path == points[i-1].Path {
				return invalid("mounts %s twice. List the path only once in volume.paths, scratch, mounts, files and "+
					"secretFiles", point.Path)
			}
			if outer := enclosing(points, point.Path); outer != nil && !outer.admits(point) && !works(outer.Path, point.Path) {
				return invalid("mounts %s inside the read-only mount %s, so its containers cannot start. Move one of "+
					"them, or mount each key as a file of its own with subPath", point.Path, outer.Path)
			}
		}
		if program := container.mountedProgram(points); program != "" {
			return status.Stalled("", v1alpha1.ReasonInvalid, "spec.%s.command runs %s, but files from a ConfigMap or "+
				"Secret are not executable. Name the interpreter first, as in [sh, %[2]s], or list the file in "+
				`spec.workload.mounts with mode: "0755"`, container.Field, program)
		}
	}
	return nil
}

// admits reports whether the container runtime may be able to mount inner below this mount point.
func (m MountPoint) admits(inner MountPoint) bool {
	switch m.Kind {
	case KeyDirectory:
		return inner.Kind != File
	case StoreDirectory:
		// The file may replace one from the store.
		return inner.Kind == File
	}
	return m.Kind == Directory
}

// mountedProgram returns the program of a container's command if it is a file from a ConfigMap or Secret that is not
// executable, and otherwise "".
func (p Process) mountedProgram(points []MountPoint) string {
	if len(p.Workload.Command) == 0 {
		return ""
	}
	program := path.Clean(p.Workload.Command[0])
	outer := enclosing(points, program)
	isInDirectory := outer != nil && outer.Kind == KeyDirectory && !outer.IsExecutable
	if isInDirectory || slices.Contains(points, MountPoint{Path: program, Kind: File}) {
		return program
	}
	return ""
}
