package guard

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// This file detects a restore of data that was encrypted with other keys than the current ones. That happens if the
// manifests in Git are applied to a new cluster before the data is restored: the Application starts empty and generates
// new keys. A backup does not record its keys. However, the name of its folder (a database archive or a volume
// repository) shows which database or volume it belongs to, and when the folder was started.

// folderName splits the name of a backup folder into the name of the database or volume, and a timestamp. In names
// written by early operator versions, the timestamp has no seconds.
var folderName = regexp.MustCompile(`^(.+)-(\d{8}t\d{4})(\d\d)?\b`)

// WrongKey blocks the restore of a database or volume if the current value of a generated key is known to be wrong for
// the data in the backup. That is the case if the value was generated after the Application was created, and the backup
// folder was started before the Application was created.
//
// It returns nil if no key is known to be wrong, if the user has accepted the key with the accept-keys annotation, or
// if the database or volume already exists.
func WrongKey(app *v1alpha1.Application, snap *live.Snapshot, s spec.DataService) *status.Error {
	folder := restoredFolder(app, snap, s)
	if folder == "" || dataExists(snap, s) {
		return nil
	}
	_, begun := parseFolder(folder)
	created := app.CreationTimestamp.Time
	accepted := parseSources(app.Annotations[v1alpha1.AnnotationAcceptKeys])
	for _, key := range doubtfulKeys(app, snap, s, folder) {
		isWrong := !begun.IsZero() && begun.Before(created) && !generatedAt(app, snap, key).Before(created)
		source := sourceOf(app, snap, key).name(key.Name)
		if !isWrong || accepted[key.Name] == source {
			continue
		}
		accepted[key.Name] = source
		return status.Stalled("", v1alpha1.ReasonKeyLost,
			"the backup in %s will not be restored, because its data may be encrypted with an earlier value of the "+
				"key %s. Put the key's original value into %s. To restore with the current value anyway, run: %s",
			folder, key.Name, spec.KeySecret(app, key),
			spec.AnnotateCommand(app, v1alpha1.AnnotationAcceptKeys, accepted.String()))
	}
	return nil
}

// RestoredKeyWarnings returns a warning for each generated key that may differ from the key with which a restored
// database or volume was encrypted. The warnings stop when the user removes the restore field from the spec.
func RestoredKeyWarnings(app *v1alpha1.Application, snap *live.Snapshot, s spec.DataService) (warnings []warning.Warning) {
	folder := restoredFolder(app, snap, s)
	if folder == "" {
		return nil
	}
	for _, key := range doubtfulKeys(app, snap, s, folder) {
		warnings = append(warnings, warning.Data(
			"the data restored from %s may have been encrypted with a different %s than the one that the operator "+
				"generated. Check that %s contains the key's original value",
			folder, key.Name, spec.KeySecret(app, key)))
	}
	return warnings
}

// restoredFolder returns the name of the archive or repository from which a database or volume was or will be restored.
// It returns "" if the spec of that database or volume has no restore field.
func restoredFolder(app *v1alpha1.Application, snap *live.Snapshot, s spec.DataService) string {
	switch isDatabase := s.Ref == spec.Database(app).Ref; {
	case isDatabase && app.Spec.Database.Restore != nil:
		return ptr.Deref(DatabaseSource(app, snap), v1alpha1.Restore{}).Archive
	case !isDatabase && app.Spec.Volume.Restore != nil:
		return ptr.Deref(VolumeSource(app, snap), v1alpha1.VolumeRestore{}).Repository
	}
	return ""
}

// doubtfulKeys returns the keys with an operator-generated value that may not match the data in a backup folder. It
// returns none if the Application's status shows that this Application wrote the folder. It also omits a key if the
// folder is named after this Application's data and was started after the key was generated or the Application was
// created.
func doubtfulKeys(app *v1alpha1.Application, snap *live.Snapshot, s spec.DataService, folder string) []v1alpha1.GeneratedKey {
	database := ptr.Deref(app.Status.Database, v1alpha1.DatabaseStatus{})
	volume := ptr.Deref(app.Status.Volume, v1alpha1.VolumeStatus{})
	if slices.Contains([]string{database.Archive, database.PreviousArchive, volume.Repository, volume.PreviousRepository}, folder) {
		return nil
	}
	data, begun := parseFolder(folder)
	hasOurName := strings.HasSuffix(data, spec.FolderName(app.Namespace, s.Name)) || data == spec.LegacyFolderName(app.Namespace, s.Name)
	return slices.DeleteFunc(GeneratedKeys(app, snap), func(key v1alpha1.GeneratedKey) bool {
		generated := generatedAt(app, snap, key)
		matchesData := hasOurName && (begun.After(generated) || begun.After(app.CreationTimestamp.Time))
		return generated.IsZero() || matchesData
	})
}

// parseFolder parses the name of a backup folder. It returns the part that names the database or volume, and the latest
// time at which the folder can have been started. Both results are zero if the name contains no timestamp.
func parseFolder(folder string) (data string, begun time.Time) {
	match := folderName.FindStringSubmatch(folder)
	if match == nil {
		return "", time.Time{}
	}
	begun, err := time.Parse("20060102t150405", match[2]+cmp.Or(match[3], "59"))
	if err != nil {
		return "", time.Time{}
	}
	return match[1], begun.Add(clockSkew)
}

// generatedAt returns when the operator generated the value of a key. It returns the zero time if the key is missing,
// or if a user set its value.
func generatedAt(app *v1alpha1.Application, snap *live.Snapshot, key v1alpha1.GeneratedKey) time.Time {
	return ptr.Deref(snap.Versions[spec.KeySecret(app, key)], live.SourceVersion{}).Generated
}
