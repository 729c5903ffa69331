package spec

import "strings"

// FolderName returns the base name of the folder in the backup bucket for a new WAL archive or restic repository. The
// separator is a dot, which a namespace name cannot contain, so namespaces that share a bucket never produce the same
// folder name.
func FolderName(namespace, name string) string { return namespace + "." + name }

// LegacyFolderName returns the base name of a backup folder in the format of operator versions up to 0.4, which used a
// hyphen as the separator. New folders use [FolderName].
func LegacyFolderName(namespace, name string) string { return namespace + "-" + name }

// IsFolderOf reports whether a backup folder is named after the given namespace. It recognizes both the current format
// (namespace.name) and the legacy format (namespace-name).
func IsFolderOf(namespace, folder string) bool {
	if owner, _, found := strings.Cut(folder, "."); found {
		return owner == namespace
	}
	return strings.HasPrefix(folder, LegacyFolderName(namespace, ""))
}

// EarlierFolderAdvice is appended to every message that suggests restoring from a previous WAL archive or restic
// repository. The advice is needed because the status does not record which bucket and path contain that folder.
const EarlierFolderAdvice = "Restores only read from the current backup location. If the backups have moved to " +
	"another bucket or path, first ask the platform team to copy the backup folder there"
