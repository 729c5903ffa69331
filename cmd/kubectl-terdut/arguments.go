package main

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

// orKindAndName extends an argument validator so that it also accepts a kind and a name as two separate arguments.
func orKindAndName(check cobra.PositionalArgs) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) == 2 && !strings.Contains(args[0]+args[1], "/") {
			return nil
		}
		return check(cmd, args)
	}
}

// noArguments returns an argument validator that rejects all positional arguments. Its error includes advice on what to
// do instead.
func noArguments(advice string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) > 0 {
			return fmt.Errorf("%s does not accept arguments, but got %q: %s", cmd.Name(), args[0], advice)
		}
		return nil
	}
}

// onlyManifests is the argument validator for commands that take their input only from -f or -k.
var onlyManifests = noArguments("specify a file with -f, or a kustomization with -k")

// rollbackArguments validates that the arguments name one Application. If a revision number follows the name, as in
// helm rollback, the error suggests --to instead.
func rollbackArguments(cmd *cobra.Command, args []string) error {
	if last := len(args) - 1; last > 0 {
		if number, err := strconv.Atoi(args[last]); err == nil {
			name := strings.Join(args[:last], " ")
			return fmt.Errorf("specify the revision with --to, as in: %s %s --to %d", cmd.CommandPath(), name, number)
		}
	}
	return orKindAndName(cobra.ExactArgs(1))(cmd, args)
}

// completionTimeout is the API request timeout during shell completion. It is short, because the user is waiting at the
// prompt.
const completionTimeout = "2s"

// completeKinds returns a shell completion function that suggests resources of the given kinds as kind/name.
// Applications can also be completed by name alone, and that form is preferred if Application is the only kind.
func (p *plugin) completeKinds(kinds ...*resource.Kind) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
		if len(args) > 0 {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		p.overrides.Timeout = completionTimeout
		c, namespace, err := p.connect()
		var all []*resource.Resource
		if err == nil {
			all, _, err = resource.List(cmd.Context(), c, namespace, kinds)
		}
		if err != nil {
			return nil, cobra.ShellCompDirectiveError
		}
		return matchingResources(all, kinds, typed), cobra.ShellCompDirectiveNoFileComp
	}
}

// matchingResources returns the completions for the text typed so far: at most one spelling for each resource. The
// kinds are those that the command accepts.
func matchingResources(all []*resource.Resource, kinds []*resource.Kind, typed string) []string {
	matches := func(spelling string) bool { return strings.HasPrefix(spelling, typed) }
	var proposals, bareNames []string
	for _, r := range all {
		k := resource.KindOf(r.Kind)
		spellings := []string{strings.ToLower(k.Kind) + "/" + r.Name, k.Short + "/" + r.Name}
		if k == resource.Application && matches(r.Name) {
			spellings = append(spellings, r.Name)
			bareNames = append(bareNames, r.Name)
		}
		if i := slices.IndexFunc(spellings, matches); i >= 0 {
			proposals = append(proposals, spellings[i])
		}
	}
	if len(kinds) == 1 && len(bareNames) > 0 {
		return bareNames
	}
	return proposals
}

// namespaces provides shell completion for the --namespace flag.
func (p *plugin) namespaces(cmd *cobra.Command, _ []string, _ string) (out []string, _ cobra.ShellCompDirective) {
	p.overrides.Timeout = completionTimeout
	if c, _, err := p.connect(); err == nil {
		// Ignore errors: a user who cannot list namespaces gets no suggestions.
		all, _ := resource.Read(cmd.Context(), c, schema.GroupVersionKind{Version: "v1", Kind: "Namespace"})
		for i := range all {
			out = append(out, all[i].GetName())
		}
	}
	return out, cobra.ShellCompDirectiveNoFileComp
}
