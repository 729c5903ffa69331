package doctor

import (
	"slices"

	"git.ryuvia.com/niklas/terdut-operator/api/conditiontext"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

// advice returns what could be better although everything works. Unlike a finding, it does not change the exit code, so a new
// check of healthy resources belongs here.
func (s *cluster) advice() []Finding {
	out := append(s.selinux(), s.unselectedAmong(isExtraMonitor)...)
	if !s.pagesSomebody() {
		out = append(out, s.paging()...)
	}
	for _, r := range s.resources {
		out = append(out, warnings(r)...)
		if advice := resource.ScheduleAdvice(r.Object); advice != "" {
			out = append(out, Finding{r.Key(), advice, fill(editLevels, r)})
		}
	}
	return sorted(out)
}

// pagesSomebody reports whether an Application has onCall, and so depends on an Alertmanager.
func (s *cluster) pagesSomebody() bool {
	return len(s.others["AlertmanagerConfig"]) > 0 || slices.ContainsFunc(s.resources, isRoutedBySite)
}

// warnings returns what the operator warns of in the parts that are ready.
func warnings(r *resource.Resource) []Finding {
	var out []Finding
	for _, c := range r.Conditions {
		if !isGood(r, c) {
			continue
		}
		for _, warning := range conditiontext.Warnings(c.Message) {
			out = append(out, Finding{r.Key(), warning, fill(describe, r)})
		}
	}
	return out
}
