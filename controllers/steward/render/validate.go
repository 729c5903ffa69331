package render

import (
	"fmt"
	"maps"
	"slices"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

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
