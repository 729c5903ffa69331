package database

import (
	"time"

	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// memoryKillAge is how long the status reports that PostgreSQL ran out of memory. The warning disappears earlier if the
// affected pod is replaced.
const memoryKillAge = 24 * time.Hour

// memoryKillWarning returns a warning about the most recent out-of-memory kill among the database pods. It returns the
// zero value if there was no kill within memoryKillAge.
func memoryKillWarning(members []corev1.Pod, now time.Time) (kill warning.Warning) {
	last := now.Add(-memoryKillAge)
	for i := range members {
		if killed := cnpg.KilledForMemory(&members[i]); !killed.IsZero() && killed.After(last) {
			last = killed
			kill = warning.Data("PostgreSQL was killed for lack of memory in pod %s at %s. Raise spec.database.size, or "+
				"use smaller rows and queries",
				members[i].Name, killed.UTC().Format(time.RFC3339)).WithCode(warning.DatabaseOutOfMemory)
		}
	}
	return kill
}

// reportsMemoryKill reports whether the DatabaseReady condition warns of an out-of-memory kill. In that case the
// database pods must be read even though the database is healthy, to find out whether the warning still applies.
func reportsMemoryKill(app *v1alpha1.Application) bool {
	return warning.Of(app).Has(v1alpha1.ConditionDatabaseReady, warning.DatabaseOutOfMemory)
}
