package application

import (
	"fmt"
	"slices"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
)

// maxWarnings is the number of warnings that are reported for one condition. Each is an Event, and a spec can cause thousands.
const maxWarnings = 10

// limitWarnings keeps the first warnings of each condition, and counts the rest. The limit is not for the whole Application, so
// that mistakes in a process cannot hide a warning about data.
func limitWarnings(children []child.Child) {
	total := map[string]int{}
	for i := range children {
		total[children[i].Condition] += len(children[i].Warnings)
	}
	seen := map[string]int{}
	for i := range children {
		c := &children[i]
		room := maxWarnings - seen[c.Condition]
		seen[c.Condition] += len(c.Warnings)
		switch {
		case room < 0:
			c.Warnings = nil
		case room < len(c.Warnings):
			rest := fmt.Sprintf("%s has %d warnings: correct the first %d to see the others", c.Condition, total[c.Condition], maxWarnings)
			c.Warnings = append(slices.Clone(c.Warnings[:room]), rest)
		}
	}
}
