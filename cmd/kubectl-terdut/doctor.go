package main

import (
	"errors"

	"github.com/spf13/cobra"

	"git.ryuvia.com/niklas/terdut-operator/charts"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/doctor"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
	"git.ryuvia.com/niklas/terdut-operator/controllers/plural"
)

func (p *plugin) doctor() *cobra.Command {
	return &cobra.Command{
		Use: "doctor", Args: noArguments("specify a namespace with -n"),
		Short: "Look for common mistakes, and show which dependencies are installed",
		Long: "Look for common mistakes in a namespace and in the installation, and print a command to fix or investigate each.\n" +
			"With -A, first list each feature's dependencies and whether they are installed. This works even before the\n" +
			"operator is installed, and reports what it could not check. The exit code is 2 if there are findings.\n" +
			"Advice about working resources is printed to standard error, and does not affect the exit code.",
		Example: `  # Check the whole cluster, before installing the operator or as the platform team
  kubectl terdut doctor -A

  # Check your team's namespace
  kubectl terdut doctor -n payments`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, namespace, err := p.connect()
			if err != nil {
				return err
			}
			if p.all {
				namespace = ""
			}
			report, err := doctor.Examine(cmd.Context(), c, namespace, charts.Version())
			if err != nil {
				return err
			}
			p.stopWaiting()
			if p.all && !p.isForPrograms() {
				p.say("%s", report.Table())
			}
			if report.IsBlind {
				return errors.New("found no resources and no operator that you have permission to read. Check " +
					"--namespace and --context")
			}
			p.warn(report.Gaps...)
			for _, advice := range report.Advice {
				p.complain("advice: %s: %s\n  $ %s", advice.Resource, advice.Problem, advice.Command)
			}
			// Add the cluster flags to the suggested commands here, because p.write adds them only to human-readable
			// output.
			if p.isForPrograms() {
				for i := range report.Findings {
					report.Findings[i].Command = p.clusterFlags().AddTo(report.Findings[i].Command)
				}
			}
			return p.print(report.Findings, len(report.Findings) > 0, func() { p.showFindings(report) })
		},
	}
}

func (p *plugin) showFindings(report *doctor.Report) {
	width := terminal.New(p.out).Width()
	for _, f := range report.Findings {
		p.say("%s\n  %s\n  $ %s\n", p.red(f.Resource), terminal.Wrap(f.Problem, 2, width), f.Command)
	}
	summary := plural.Count(len(report.Findings), "finding", "findings")
	if len(report.Gaps) > 0 {
		summary += ", but not everything was checked: see the warnings"
	}
	p.say("%s", summary)
}
