package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/manifest"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
)

func (p *plugin) status() *cobra.Command {
	in := &input{}
	var selector string
	var watch, untilReady bool
	var timeout time.Duration
	cmd := &cobra.Command{
		Use: "status [NAME | KIND | KIND/NAME...]", ValidArgsFunction: p.completeKinds(resource.Kinds...),
		Annotations: map[string]string{moreOutputs: "wide name"},
		Short:       "Show what is ready, what is not, and why",
		Long: "Show the operator's resources as a tree. For each resource that is not ready, explain why and what to do.\n" +
			"For a single resource, show its conditions, and details such as its revision, last backup, pods or expiry.\n" +
			"The exit code is 2 if a resource is not ready. With --wait, it is 0 once everything is ready, and 1 otherwise.",
		Example: `  # Show all resources in a namespace
  kubectl terdut status -n payments

  # Watch one Application until Ctrl-C
  kubectl terdut status shop --watch

  # Show all Applications, with their images and addresses
  kubectl terdut status sapp -A -o wide

  # In a pipeline: fail if the release does not become ready
  kubectl apply -f shop.yaml
  kubectl terdut status -f shop.yaml --wait --timeout 20m`,
		RunE: func(cmd *cobra.Command, args []string) error {
			selection, err := p.selection(cmd.Context(), args, in, selector)
			if err != nil {
				return err
			}
			c, _, err := p.connect()
			switch {
			case err != nil:
				return err
			case watch:
				return p.watchStatus(cmd.Context(), c, selection)
			case untilReady:
				return p.awaitStatus(cmd.Context(), c, selection, timeout)
			}
			return p.showStatus(cmd.Context(), c, selection)
		},
	}
	in.addFlags(cmd.Flags())
	cmd.Flags().StringVarP(&selector, "selector", "l", "", "show only resources with these metadata.labels, such as "+
		"env=staging")
	cmd.Flags().BoolVarP(&watch, "watch", "w", false, "show each change, until Ctrl-C")
	cmd.Flags().BoolVar(&untilReady, "wait", false, "wait until everything is ready, or until a resource needs "+
		"manual action")
	cmd.Flags().DurationVar(&timeout, "timeout", 15*time.Minute, "maximum time for --wait")
	cmd.MarkFlagsMutuallyExclusive("watch", "wait")
	return cmd
}

// selection determines which resources to show from the arguments and the -f, -k and -l flags.
func (p *plugin) selection(ctx context.Context, args []string, in *input, selector string) (status.Selection, error) {
	namespace := p.namespaceOrDefault()
	s, err := status.Select(args, namespace, p.all)
	switch {
	case err != nil:
		return s, err
	case in.IsSet() && len(args) > 0, selector != "" && (in.IsSet() || len(s.Objects) > 0):
		return s, errors.New("select resources in only one way: by kind/name, with -f or -k, or with -l")
	case selector != "":
		if s.Labels, err = labels.Parse(selector); err != nil {
			return s, fmt.Errorf("--selector: %w", err)
		}
	case in.IsSet():
		s.Objects, err = p.identities(ctx, in, namespace)
	}
	return s, err
}

// identities reads the manifests, and returns the operator's custom resources in them. It skips kinds that have no
// status, such as AppClass.
func (p *plugin) identities(ctx context.Context, in *input, namespace string) ([]*unstructured.Unstructured, error) {
	manifests, err := p.read(ctx, in, namespace)
	if err != nil {
		return nil, err
	}
	var out []*unstructured.Unstructured
	for _, m := range manifests {
		if !m.IsOurs() || resource.KindOf(m.GetKind()) == nil {
			continue
		}
		if err = p.place(m, namespace); err != nil {
			return nil, fmt.Errorf("%s: %w", m.Key(), err)
		}
		out = append(out, m.Unstructured)
	}
	if len(out) == 0 {
		return nil, errors.New("the manifest contains no terdut-operator resources that have a status: " +
			manifest.AdviceForForeign(manifests))
	}
	return out, nil
}

func (p *plugin) showStatus(ctx context.Context, c client.Client, selection status.Selection) error {
	report, err := status.Load(ctx, c, selection)
	p.stopWaiting()
	if errors.Is(err, status.ErrNothing) {
		if p.isForPrograms() {
			p.say("[]")
		}
		if selection.IsEverything() {
			p.complain("%v", err)
			return nil
		}
	}
	if err != nil {
		return err
	}
	if err = p.printStatus(report); err == nil && !report.IsReady() {
		return errFinding
	}
	return err
}

func (p *plugin) printStatus(report *status.Report) error {
	p.warnOfForbidden(report)
	text, err := p.formatStatus(report, time.Now())
	p.write(text)
	return err
}

func (p *plugin) warnOfForbidden(report *status.Report) {
	if len(report.Forbidden) > 0 {
		p.warn("these kinds are not shown because you do not have permission to list them: " + strings.Join(report.Forbidden, ", "))
	}
}

// formatStatus formats a report in the format selected by --output. If the `now` parameter is zero, it shows timestamps
// instead of ages.
func (p *plugin) formatStatus(report *status.Report, now time.Time) (string, error) {
	switch {
	case p.isForPrograms():
		return p.encode(report.Roots)
	case p.output == "name":
		return report.Names(), nil
	}
	return report.Text(status.Style{Wide: p.output == "wide", Now: now, Red: p.red, Width: terminal.New(p.out).Width()}), nil
}

// waiter returns a Waiter that shows its progress on standard error, and a function that erases the progress line.
func (p *plugin) waiter(c client.Client, timeout time.Duration) (status.Waiter, func()) {
	line := p.messages()
	progress := func(text string) {
		p.stopWaiting()
		line.Progress("%s", text)
	}
	return status.Waiter{Client: c, Interval: status.Interval, Timeout: timeout, Progress: progress}, line.Clear
}

// awaitStatus waits until the selected resources are ready, and then prints their status. It prints the last known
// status even if the wait fails.
func (p *plugin) awaitStatus(ctx context.Context, c client.Client, selection status.Selection, timeout time.Duration) error {
	waiter, erase := p.waiter(c, timeout)
	report, err := waiter.UntilReady(ctx, selection)
	erase()
	if report == nil {
		return err
	}
	return errors.Join(err, p.printStatus(report))
}

// clearScreen is the escape sequence that clears the terminal and moves the cursor to the top.
const clearScreen = "\x1b[H\x1b[2J"

// watchStatus prints the status each time it changes. On a terminal, the new status replaces the previous one, and
// otherwise it is appended. The watch continues if resources are missing, or if the API server becomes temporarily
// unavailable.
func (p *plugin) watchStatus(ctx context.Context, c client.Client, selection status.Selection) error {
	redraws := terminal.New(p.out).IsInteractive() && !p.isForPrograms()
	var shown string
	err := wait.PollUntilContextCancel(ctx, status.Interval, true, func(ctx context.Context) (bool, error) {
		report, err := status.Load(ctx, c, selection)
		p.stopWaiting()
		isMissing := apierrors.IsNotFound(err) || errors.Is(err, status.ErrNothing)
		isOutage := err != nil && shown != "" && status.IsTransient(err)
		if isMissing || isOutage {
			if message := explain(err); message != shown {
				shown = message
				p.warn(message)
			}
			return false, nil
		}
		if err != nil {
			return false, err
		}
		// When the output is appended, leave now zero to print timestamps. Ages would make every poll look like a
		// change.
		var now time.Time
		if redraws {
			now = time.Now()
		}
		frame, err := p.formatStatus(report, now)
		if frame != shown {
			// Write directly, because p.write would escape the control characters of clearScreen.
			_, _ = io.WriteString(p.out, p.frameSeparator(redraws, shown == ""))
			p.write(frame)
			p.warnOfForbidden(report)
			shown = frame
		}
		return false, err
	})
	if ctx.Err() != nil {
		return nil //nolint:nilerr // that is how a watch ends
	}
	return err
}

// frameSeparator returns the text to print before each status update in watch mode.
func (p *plugin) frameSeparator(redraws, isFirst bool) string {
	switch {
	case redraws:
		return clearScreen
	case p.output == "yaml":
		return "---\n"
	case isFirst, p.isForPrograms():
		return ""
	}
	return "\n"
}
