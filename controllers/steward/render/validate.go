package render

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	imageref "github.com/distribution/reference"
	"github.com/robfig/cron/v3"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// This file checks the values that admission cannot, with the parsers that Kubernetes uses.

// checkImage returns a problem if the kubelet would refuse the name of the image, or nil. The API server
// admits any name, and with Recreate the running pods would be stopped for it.
func (p Process) checkImage() *status.Error {
	if _, err := imageref.ParseNormalizedNamed(p.workload.Image); err == nil || p.workload.Image == "" {
		return nil
	}
	return status.Stalled("", v1alpha1.ReasonInvalid, "spec.%s.image is not an image reference: write it as registry.example.com/name:tag, with the name in lower case",
		p.fieldOf(p.workload.Image == p.application.Spec.Workload.Image))
}

// hasMovingTag reports whether an image has the tag latest or none, and no digest.
func hasMovingTag(image string) bool {
	name := image[strings.LastIndex(image, "/")+1:]
	_, tag, _ := strings.Cut(name, ":")
	return image != "" && !strings.Contains(name, "@") && cmp.Or(tag, "latest") == "latest"
}

// fieldOf returns the block of the spec that sets a value of the process.
func (p Process) fieldOf(inherited bool) string {
	if inherited {
		return "workload"
	}
	return p.field
}

// resourceWarnings returns a warning for each request that is probably a mistake. The pods run all the same.
func resourceWarnings(p Process) (warnings []string) {
	wanted := p.workload.Resources
	if wanted == nil {
		return nil
	}
	field := "spec." + p.fieldOf(wanted == p.application.Spec.Workload.Resources) + ".resources.requests"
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
