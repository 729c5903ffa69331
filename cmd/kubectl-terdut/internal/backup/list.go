package backup

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/database"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Catalog lists the backups that are reported in the status of an Application. The bucket may contain older folders
// that are not listed.
type Catalog struct {
	// Folders lists the current and previous backup folders of the database and the volume.
	Folders []Folder `json:"folders"`
	// Database is the display name of the database that the Application uses. It is empty if the Application has no
	// database, or if both its spec and its pods use the database that it manages itself.
	Database string `json:"database,omitempty"`
	// Latest contains the spec sections that restore the most recent backed-up data. It omits the database if the
	// Application now uses another database through a secretRef. Latest is nil if there is nothing to restore.
	Latest *Blocks `json:"latest,omitempty"`
	// Requested is the most recent on-demand backup. It is nil if no backup was requested, or if the status no longer
	// lists the folder that contains the backup.
	Requested *Result `json:"requested,omitempty"`
	// Forgotten lists old backup folders that are missing from the status. The caller sets it to the result of
	// [ForgottenFolders].
	Forgotten []string `json:"-"`

	app   *steward.Application
	usage database.Usage
}

// Folder is a folder in the backup bucket that contains at least one backup: either a database archive or the restic
// repository of a volume.
type Folder struct {
	// Part is the kind of data in the folder: "database" or "volume".
	Part string `json:"part"`
	// Name is the value to use as restore.archive or restore.repository in a spec.
	Name string `json:"name"`
	// State describes the database or volume that was backed up to the folder: "in use", "retained", "lost" or
	// "removed". It is "earlier" for the folder that was used before the current one.
	State string `json:"state"`
	// FirstRecoverabilityPoint is the earliest time that can be restored. It is only known for the current folder.
	FirstRecoverabilityPoint *metav1.Time `json:"firstRecoverabilityPoint,omitempty"`
	// LastSuccessfulBackup is the time of the most recent backup. It is only known for the current folder.
	LastSuccessfulBackup *metav1.Time `json:"lastSuccessfulBackup,omitempty"`
	// Snapshots is the number of restic snapshots. It is only set for the current folder of a volume.
	Snapshots int32 `json:"snapshots,omitempty"`
}

const earlier = "earlier"

// EarlierFolderNote is the advice that is printed whenever a command suggests restoring from a previous backup folder.
const EarlierFolderNote = spec.EarlierFolderAdvice +
	".\nTo find other folders, list the bucket as described in docs/services/restore.md#earlier-folders"

// List builds the catalog of restorable backups from the status of an Application.
func List(app *steward.Application, usage database.Usage) *Catalog {
	c := &Catalog{Folders: []Folder{}, Database: usage.String(), Latest: &Blocks{}, app: app, usage: usage}
	if last := app.Status.Database; last != nil {
		c.addArchives(last)
	}
	if last := app.Status.Volume; last != nil {
		c.addRepositories(last)
	}
	if database.IsReferenced(app) {
		c.Latest.Database = nil
	}
	c.Latest = c.Latest.orNil()
	if taken := app.Status.Backup; taken != nil && !isInFormerFolder(&app.Status) {
		c.Requested = &Result{BackupStatus: taken, Restore: requestedBlocks(app)}
	}
	return c
}

// isInFormerFolder reports whether the most recent on-demand backup was written to a folder that the status no longer
// lists as either the current or the previous folder.
func isInFormerFolder(status *steward.ApplicationStatus) bool {
	isElsewhere := func(part *steward.BackupPart, folders ...string) bool {
		return part.Is(steward.BackupSucceeded) && !slices.Contains(folders, part.Folder)
	}
	if last := status.Database; last != nil && isElsewhere(status.Backup.Database, last.Archive, last.PreviousArchive) {
		return true
	}
	last := status.Volume
	return last != nil && isElsewhere(status.Backup.Volume, last.Repository, last.PreviousRepository)
}

func (c *Catalog) addArchives(last *steward.DatabaseStatus) {
	if last.LastSuccessfulBackup != nil {
		c.Folders = append(c.Folders, Folder{
			Part: "database", Name: last.Archive, State: c.state(spec.Database(c.app)),
			FirstRecoverabilityPoint: last.FirstRecoverabilityPoint, LastSuccessfulBackup: last.LastSuccessfulBackup,
		})
		c.Latest.Database = databaseBlock(c.app, steward.Restore{Archive: last.Archive}, cmp.Or(last.ArchiveVersion, last.Version))
	}
	if last.PreviousArchive != "" {
		c.Folders = append(c.Folders, Folder{Part: "database", Name: last.PreviousArchive, State: earlier})
		c.Latest.Database = cmp.Or(c.Latest.Database, databaseBlock(c.app, steward.Restore{Archive: last.PreviousArchive}, 0))
	}
}

func (c *Catalog) addRepositories(last *steward.VolumeStatus) {
	if last.LastSuccessfulBackup != nil {
		c.Folders = append(c.Folders, Folder{
			Part: "volume", Name: last.Repository, State: c.state(spec.Volume(c.app)), Snapshots: last.Snapshots,
			FirstRecoverabilityPoint: last.FirstRecoverabilityPoint, LastSuccessfulBackup: last.LastSuccessfulBackup,
		})
		c.Latest.Volume = volumeBlock(c.app, steward.VolumeRestore{Repository: last.Repository})
	}
	if last.PreviousRepository != "" {
		c.Folders = append(c.Folders, Folder{Part: "volume", Name: last.PreviousRepository, State: earlier})
		c.Latest.Volume = cmp.Or(c.Latest.Volume, volumeBlock(c.app, steward.VolumeRestore{Repository: last.PreviousRepository}))
	}
}

func (c *Catalog) state(data spec.DataService) string {
	switch condition := meta.FindStatusCondition(c.app.Status.Conditions, data.Condition); {
	case slices.Contains(c.app.Status.Retained, data.String()):
		return "retained"
	case !data.Managed:
		return "removed"
	case condition != nil && (condition.Reason == steward.ReasonDataLost || condition.Reason == steward.ReasonRestoreFailed):
		return "lost"
	}
	return "in use"
}

// Text formats the catalog as human-readable text.
func (c *Catalog) Text() string {
	var sections []string
	if note := otherDatabase(c.app, c.usage, " --list"); note != "" {
		sections = append(sections, note+"\n")
	}
	if len(c.Folders) > 0 {
		sections = append(sections, c.table())
	}
	switch {
	case c.offersEarlierFolder():
		sections = append(sections, c.Latest.text("from an earlier backup folder, without the data written since that "+
			"folder was last used"))
	case c.Latest != nil && database.IsReferenced(c.app):
		sections = append(sections, c.Latest.text("the latest backed-up files"))
	case c.Latest != nil:
		sections = append(sections, c.Latest.text("the latest backed-up data"))
	case len(sections) == 0:
		sections = append(sections, whyNoBackup(c.app))
	}
	if len(c.Forgotten) > 0 {
		sections = append(sections, "The backups have moved to another location. Earlier backups may be in these "+
			"folders:\n  "+strings.Join(c.Forgotten, "\n  ")+"\n")
	}
	if requested := c.Requested; requested != nil {
		switch {
		case requested.Restore != nil:
			sections = append(sections, requested.Text())
		case requested.CompletionTime == nil:
			sections = append(sections, fmt.Sprintf("The backup that was requested at %s is still running (%s)\n",
				timeText(&requested.StartTime), progress(requested.BackupStatus)))
		case failures(requested.BackupStatus) != "":
			sections = append(sections, fmt.Sprintf("The backup that was requested at %s has failed: %s\n",
				timeText(&requested.StartTime), failures(requested.BackupStatus)))
		}
	}
	if len(c.Forgotten) > 0 || slices.ContainsFunc(c.Folders, func(f Folder) bool { return f.State == earlier }) {
		sections = append(sections, EarlierFolderNote+"\n")
	}
	return strings.Join(sections, "\n")
}

// offersEarlierFolder reports whether the suggested restore in c.Latest uses a previous backup folder. That happens
// when the current folder does not contain a backup yet.
func (c *Catalog) offersEarlierFolder() bool {
	if c.Latest == nil {
		return false
	}
	return (c.Latest.Database != nil && c.app.Status.Database.LastSuccessfulBackup == nil) ||
		(c.Latest.Volume != nil && c.app.Status.Volume.LastSuccessfulBackup == nil)
}

// whyNoBackup explains why an Application has no backups. For its database and its volume, the text tells the user what
// to wait for or which setting to change.
func whyNoBackup(app *steward.Application) string {
	var reasons []string
	for _, part := range []struct {
		spec.DataService
		backupCondition string
	}{
		{spec.Database(app), steward.ConditionBackupReady},
		{spec.Volume(app), steward.ConditionVolumeBackupReady},
	} {
		if !part.Managed {
			continue
		}
		switch condition := meta.FindStatusCondition(app.Status.Conditions, part.backupCondition); {
		case condition != nil:
			reasons = append(reasons, fmt.Sprintf("  %s: %s\n", part.Block, condition.Message))
		case meta.FindStatusCondition(app.Status.Conditions, part.Condition) == nil:
			reasons = append(reasons, fmt.Sprintf("  %s: the operator has not reported its status yet. See %s\n",
				part.Block, resource.Application.Command("status", app)))
		default:
			reasons = append(reasons, fmt.Sprintf("  %s: backups are disabled. To enable them, set "+
				"spec.%[1]s.backup.enabled\n", part.Block))
		}
	}
	if len(reasons) == 0 {
		return fmt.Sprintf("Application %s has no database or volume to back up.\n", app.Name)
	}
	return fmt.Sprintf("Application %s has no backup yet.\n%s", app.Name, strings.Join(reasons, ""))
}

// otherDatabase returns a note for an Application whose spec or pods use a database other than the one it manages. The
// note identifies that database and, if another Application manages it, shows the backup command to run instead. The
// flags are appended to that command. For any other Application, otherDatabase returns "".
func otherDatabase(app *steward.Application, usage database.Usage, flags string) string {
	if usage.Wanted == "" {
		return ""
	}
	note := fmt.Sprintf("the database of %s is %s", app.Name, usage)
	switch {
	case usage.Owner != nil:
		return fmt.Sprintf("%s. For the backups of that database, run kubectl terdut backup -n %s %s%s",
			note, app.Namespace, usage.Owner.Name, flags)
	case database.IsReferenced(app):
		return note + ". That database is not managed by any Application, so this command does not cover it"
	}
	return note + ". This command covers only the database that the spec selects"
}

func (c *Catalog) table() string {
	var rows [][]string
	for _, f := range c.Folders {
		snapshots := "-"
		if f.Snapshots > 0 {
			snapshots = strconv.Itoa(int(f.Snapshots))
		}
		earliest := timeText(f.FirstRecoverabilityPoint)
		rows = append(rows, []string{f.Part, f.Name, f.State, earliest, timeText(f.LastSuccessfulBackup), snapshots})
	}
	return terminal.Table([]string{"PART", "FOLDER", "DATA", "EARLIEST", "LAST BACKUP", "SNAPSHOTS"}, rows)
}
