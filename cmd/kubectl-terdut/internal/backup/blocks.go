package backup

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Blocks are the parts of a spec that restore a backup. They are whole, so that they also serve a second Application,
// which knows nothing of the first.
type Blocks struct {
	Database *steward.Database `json:"database,omitempty"`
	Volume   *steward.Volume   `json:"volume,omitempty"`
}

// requestedBlocks returns the blocks for the last requested backup, or nil unless that has succeeded. They leave out a
// database that the Application has left since.
func requestedBlocks(app *steward.Application) *Blocks {
	taken := app.Status.Backup
	if taken == nil || taken.CompletionTime == nil || failures(taken) != "" {
		return nil
	}
	blocks := &Blocks{}
	if part := taken.Database; part != nil && !database.IsReferenced(app) {
		// PostgreSQL would refuse a time until a later transaction is archived.
		blocks.Database = databaseBlock(app, steward.Restore{Archive: part.Folder, Backup: part.ID}, part.Version)
	}
	if part := taken.Volume; part != nil {
		blocks.Volume = volumeBlock(app, steward.VolumeRestore{Repository: part.Folder, Time: timeText(part.CompletionTime)})
	}
	return blocks.orNil()
}

// orNil returns nil for blocks that restore nothing.
func (b *Blocks) orNil() *Blocks {
	if *b == (Blocks{}) {
		return nil
	}
	return b
}

// databaseBlock returns the block of the spec with a restore, and with what that needs. version is 0 if it is not known.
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

// volumeBlock returns the block of the spec with a restore.
func volumeBlock(app *steward.Application, restore steward.VolumeRestore) *steward.Volume {
	block := cmp.Or(app.Spec.Volume.DeepCopy(), &steward.Volume{})
	block.Restore = &restore
	return block
}

// text returns the blocks as YAML, indented for a spec. what says what they restore.
func (b *Blocks) text(what string) string {
	comments := "# To restore " + what + ", paste this into the spec of a new Application,\n# or of one whose data is lost.\n"
	if b.Volume != nil && b.Volume.Storage == "" {
		comments += "# Set storage and paths of the volume as they were.\n"
	}
	content, _ := yaml.Marshal(b) // it has nothing that fails
	var out strings.Builder
	for line := range strings.Lines(comments + string(content)) {
		out.WriteString("  " + line)
	}
	return out.String()
}

// timeText returns a time in UTC as a restore takes it, or "-" for nil.
func timeText(t *metav1.Time) string {
	if t == nil {
		return "-"
	}
	return t.UTC().Format(time.RFC3339)
}
