// Package doctor implements `kubectl terdut doctor`. It looks for problems in the custom resources and in the
// operator's installation, and detects the third-party projects that features depend on.
//
// Start reading at [Examine], which reads the cluster once and then runs all checks on the result. The checks produce
// three kinds of output:
//   - A finding is a problem, and makes the command exit with code 2.
//   - Advice is a suggestion for a resource that works.
//   - A gap is something that could not be checked, for example for lack of permissions.
package doctor

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

// Finding is a problem that doctor has found, with a command that fixes it or helps to investigate it.
type Finding struct {
	Resource string `json:"resource"`
	Problem  string `json:"problem"`
	Command  string `json:"command"`
}

// Report is the result of all checks.
type Report struct {
	// Features lists the dependencies of each feature, and whether they are installed.
	Features []Feature
	// Findings are the problems that were found. The slice is never nil.
	Findings []Finding
	// Advice holds suggestions for resources that work. It is not part of JSON or YAML output, and does not affect the
	// exit code.
	Advice []Finding
	// Gaps are messages that explain what could not be checked, and why.
	Gaps []string
	// IsBlind is true if doctor saw no custom resource and no operator, and has no findings.
	IsBlind bool
}

// Examine checks the operator's installation and the custom resources in a namespace, or in all namespaces if namespace
// is "". version is the version of the plugin.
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

// gaps returns messages about everything that could not be checked, so that users do not mistake a lack of findings for
// a healthy cluster.
func (s *cluster) gaps(version string) []string {
	var out []string
	if len(s.resources) == 0 && s.hasCRDs {
		out = append(out, "found no resources, so only the installation was checked. Use --namespace or "+
			"--all-namespaces to look elsewhere")
	}
	if len(s.forbidden) > 0 {
		out = append(out, "could not check the following, because you do not have permission to read them: "+strings.Join(s.forbidden, ", "))
	}
	for _, p := range projects {
		if s.uses(p) && p.find(s) == APIOnly && !s.isForbidden("Deployment") {
			out = append(out, "could not check whether "+p.name+" is running, because no "+
				"Deployment uses its standard image")
		}
	}
	for _, r := range s.resources {
		if r.IsOutdated() || r.IsNew() {
			out = append(out, "could not check "+r.Key()+", because the operator has not processed its latest change")
		}
		if r.Is(resource.Server) {
			out = append(out, serverGaps(r)...)
		}
	}
	out = append(out, s.deliveryGaps()...)
	if slices.ContainsFunc(s.resources, isRoutedBySite) {
		out = append(out, "could not check where Alertmanager sends critical alerts. Send a test alert to find out")
	}
	for _, o := range s.operators {
		if skew := o.Skew(version); skew != "" {
			out = append(out, skew)
		}
	}
	return out
}
