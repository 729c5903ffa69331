package backup

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/internal/yamltext"
)

// Blocks contains the database and volume sections of an Application spec that restore a backup. The user pastes them
// into a manifest. Each section is complete, so it also works in a second Application that shares no settings with the
// original.
type Blocks struct {
	// Database is the value for spec.database. It is nil if no database is restored.
	Database *steward.Database `json:"database,omitempty"`
	// Volume is the value for spec.volume. It is nil if no volume is restored.
	Volume *steward.Volume `json:"volume,omitempty"`
}

// requestedBlocks returns the spec sections that restore the most recent on-demand backup. It returns nil unless that
// backup has succeeded. The database section is omitted if the Application now uses another database through a
// secretRef.
func requestedBlocks(app *steward.Application) *Blocks {
	taken := app.Status.Backup
	if taken == nil || taken.CompletionTime == nil || failures(taken) != "" {
		return nil
	}
	blocks := &Blocks{}
	if part := taken.Database; part != nil && !database.IsReferenced(app) {
		// Identify the backup by its ID instead of a time. PostgreSQL cannot restore to a time until a later
		// transaction has been archived.
		blocks.Database = databaseBlock(app, steward.Restore{Archive: part.Folder, Backup: part.ID}, part.Version)
	}
	if part := taken.Volume; part != nil {
		blocks.Volume = volumeBlock(app, steward.VolumeRestore{Repository: part.Folder, Time: timeText(part.CompletionTime)})
	}
	return blocks.orNil()
}

// orNil returns b, except that it returns nil if b contains neither a database section nor a volume section.
func (b *Blocks) orNil() *Blocks {
	if *b == (Blocks{}) {
		return nil
	}
	return b
}

// databaseBlock returns a spec.database section that performs the given restore. The section starts from the
// Application's current database settings, and adds the PostgreSQL version and the connection limit that the restored
// data requires. Pass 0 as version if the PostgreSQL version of the backup is unknown.
func databaseBlock(app *steward.Application, restore steward.Restore, version int32) *steward.Database {
	block := &steward.Database{}
	if spec.Database(app).Managed {
		block = app.Spec.Database.DeepCopy()
	}
	block.Restore = &restore
	if version != 0 {
		block.Version = strconv.Itoa(int(version))
	}
	if last := app.Status.Database; last != nil && last.Archive == restore.Archive {
		block.MaxConnections = max(block.MaxConnections, last.MaxConnections)
	}
	return block
}

// volumeBlock returns a copy of the Application's spec.volume section with the given restore added.
func volumeBlock(app *steward.Application, restore steward.VolumeRestore) *steward.Volume {
	block := cmp.Or(app.Spec.Volume.DeepCopy(), &steward.Volume{})
	block.Restore = &restore
	return block
}

// text formats the spec sections as YAML, indented so that the user can paste them under spec. The parameter is a
// description of the restored data, which is printed in a leading YAML comment.
func (b *Blocks) text(what string) string {
	comments := "# To restore " + what + ", paste this into the spec of a new Application,\n# or of one whose data is lost.\n"
	if b.Volume != nil && b.Volume.Storage == "" {
		comments += "# Set the volume's storage and paths to their original values.\n"
	}
	// Marshalling these API types cannot fail.
	content, _ := yamltext.Marshal(b)
	var out strings.Builder
	for line := range strings.Lines(comments + content) {
		out.WriteString("  " + line)
	}
	return out.String()
}

// timeText formats a time as RFC 3339 in UTC, which is the format that the restore fields accept. It returns "-" if t
// is nil.
func timeText(t *metav1.Time) string {
	if t == nil {
		return "-"
	}
	return t.UTC().Format(time.RFC3339)
}
