// Package doctor looks for mistakes in resources and in the installation, and for the projects that features need.
package doctor

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

// Finding is a mistake, with the command that mends it or shows more.
type Finding struct {
	Resource string `json:"resource"`
	Problem  string `json:"problem"`
	Command  string `json:"command"`
}

// Report is the result of all checks.
type Report struct {
	Features []Feature
	// Findings is not nil.
	Findings []Finding
	// Advice is about resources that work. It is neither in the output for programs nor in the exit code.
	Advice []Finding
	// Gaps say what was not checked, and why.
	Gaps []string
	// IsBlind is true if neither a resource, an operator nor a mistake was seen.
	IsBlind bool
}

// Examine checks the installation, and a namespace or all. version is that of the plugin.
func Examine(ctx context.Context, c client.Client, namespace, version string) (*Report, error) {
	s, err := observe(ctx, c, namespace)
	if err != nil {
		return nil, err
	}
	report := &Report{Features: s.features(), Findings: s.findings(), Advice: s.advice(), Gaps: s.gaps(version)}
	report.IsBlind = len(report.Findings)+len(s.resources)+len(s.operators) == 0
	return report, nil
}

func (s *cluster) findings() []Finding {
	out := []Finding{}
	for _, r := range s.resources {
		out = append(out, s.reported(r)...)
		out = append(out, s.unreported(r)...)
	}
	for _, check := range []func() []Finding{
		s.unavailable, s.outdated, s.unattended, s.conflicts, s.stopped, s.storage, s.databases, s.unmanaged, s.delivery, s.unselected,
	} {
		out = append(out, check()...)
	}
	if s.pagesSomebody() {
		out = append(out, s.paging()...)
	}
	return sorted(out)
}

// sorted sorts findings in place, and removes duplicates.
func sorted(findings []Finding) []Finding {
	slices.SortFunc(findings, func(a, b Finding) int {
		return cmp.Or(cmp.Compare(a.Resource, b.Resource), cmp.Compare(a.Problem, b.Problem))
	})
	return slices.Compact(findings)
}

// gaps returns what could not be checked, so that no findings do not pass for health.
func (s *cluster) gaps(version string) []string {
	var out []string
	if len(s.resources) == 0 && s.hasDefinitions {
		out = append(out, "found no resources, and checked only the installation: see --namespace and --all-namespaces")
	}
	if len(s.forbidden) > 0 {
		out = append(out, "not checked, because you may not read them: "+strings.Join(s.forbidden, ", "))
	}
	for _, p := range projects {
		if s.uses(p) && p.find(s) == APIOnly && !s.isForbidden("Deployment") {
			out = append(out, "not checked, because no Deployment has its usual image: whether "+p.name+" runs")
		}
	}
	for _, r := range s.resources {
		if r.IsOutdated() || r.IsNew() {
			out = append(out, "not checked, because the operator has not handled its last change: "+r.Key())
		}
		if r.Is(resource.Server) {
			out = append(out, serverGaps(r)...)
		}
	}
	out = append(out, s.deliveryGaps()...)
	if slices.ContainsFunc(s.resources, isRoutedBySite) {
		out = append(out, "not checked, because only a test alert shows it: where Alertmanager sends critical alerts")
	}
	for _, o := range s.operators {
		if skew := o.Skew(version); skew != "" {
			out = append(out, skew)
		}
	}
	return out
}
