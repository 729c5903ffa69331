package doctor

import (
	"slices"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

// advice returns suggestions for improving resources that work. Unlike findings, advice does not affect the exit code
// of doctor, so add new checks of healthy resources here.
func (s *cluster) advice() []Finding {
	out := append(s.selinux(), s.unselectedAmong(isExtraMonitor)...)
	if !s.pagesSomebody() {
		out = append(out, s.paging()...)
	}
	for _, r := range s.resources {
		for _, text := range r.Warnings.Texts() {
			out = append(out, Finding{r.Key(), text, fill(describe, r)})
		}
		if advice := resource.ScheduleAdvice(r.Object); advice != "" {
			out = append(out, Finding{r.Key(), advice, fill(editLevels, r)})
		}
	}
	return sorted(out)
}

// pagesSomebody reports whether any Application sets spec.onCall, and therefore depends on an Alertmanager.
func (s *cluster) pagesSomebody() bool {
	return len(s.others["AlertmanagerConfig"]) > 0 || slices.ContainsFunc(s.resources, isRoutedBySite)
}
