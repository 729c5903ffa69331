package render

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/robfig/cron/v3"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// beforeLeapDay is a time from which every possible date comes within the five years that cron searches.
var beforeLeapDay = time.Date(2000, time.January, 1, 0, 0, 0, 0, time.UTC)

// checkSchedule blocks a child whose schedule cannot be parsed. One without a date, such as February 30,
// gets a warning: it is also the usual way to write "never".
func (c *Child) checkSchedule(field, schedule string) {
	switch parsed, err := cron.ParseStandard(schedule); {
	case err != nil:
		c.SkipApply = status.Stalled("", v1alpha1.ReasonInvalid, "spec.%s.schedule is not valid: %v. Write a range that wraps around as two, such as 22-23,0-6", field, err)
	case parsed.Next(beforeLeapDay).IsZero():
		c.Warnings = append(c.Warnings, fmt.Sprintf("spec.%s.schedule matches no date, so it never runs: check its day and month", field))
	}
}

// resourceWarnings returns a warning for each request that is probably a mistake. The pods run all the same.
func resourceWarnings(p spec.Process) (warnings []string) {
	wanted := p.Workload.Resources
	if wanted == nil {
		return nil
	}
	field := "spec." + p.FieldOf(wanted == p.Application.Spec.Workload.Resources) + ".resources.requests"
	if memory := wanted.Requests.Memory(); memory.Sign() > 0 && memory.CmpInt64(1e6) < 0 {
		warnings = append(warnings, fmt.Sprintf("%s.memory is %s, which is less than a megabyte: write a size such as 512Mi", field, memory))
	}
	for _, name := range slices.Sorted(maps.Keys(wanted.Limits)) {
		if request, limit := wanted.Requests[name], wanted.Limits[name]; request.Cmp(limit) > 0 {
			warnings = append(warnings, fmt.Sprintf("%s.%s is above its limit, and is lowered to %s", field, name, &limit))
		}
	}
	return warnings
}
