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

// orKindAndName also accepts a resource as two arguments.
func orKindAndName(check cobra.PositionalArgs) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) == 2 && !strings.Contains(args[0]+args[1], "/") {
			return nil
		}
		return check(cmd, args)
	}
}

// noArguments refuses arguments, with advice on what to write instead.
func noArguments(advice string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) > 0 {
			return fmt.Errorf("%s takes no argument such as %q: %s", cmd.Name(), args[0], advice)
		}
		return nil
	}
}

// onlyManifests checks the arguments of a command that reads manifests.
var onlyManifests = noArguments("name a file with -f, or a kustomization with -k")

// rollbackArguments accepts one Application. It points to --to if a number follows, as it does in helm rollback.
func rollbackArguments(cmd *cobra.Command, args []string) error {
	if last := len(args) - 1; last > 0 {
		if number, err := strconv.Atoi(args[last]); err == nil {
			name := strings.Join(args[:last], " ")
			return fmt.Errorf("name the revision with --to, as in: %s %s --to %d", cmd.CommandPath(), name, number)
		}
	}
	return orKindAndName(cobra.ExactArgs(1))(cmd, args)
}

// typing is how long somebody who types a command waits for a proposal.
const typing = "2s"

// completeKinds returns the function that proposes resources of some kinds to the shell. If they include Application,
// it also proposes the names of those alone, and prefers them if there is no other kind.
func (p *plugin) completeKinds(kinds ...*resource.Kind) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
		if len(args) > 0 {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		p.overrides.Timeout = typing
		c, namespace, err := p.connect()
		var all []*resource.Resource
		if err == nil {
			all, _, err = resource.List(cmd.Context(), c, namespace)
		}
		if err != nil {
			return nil, cobra.ShellCompDirectiveError
		}
		return matchingResources(all, kinds, typed), cobra.ShellCompDirectiveNoFileComp
	}
}

// matchingResources returns one spelling of each resource of some kinds that begins with the typed text.
func matchingResources(all []*resource.Resource, kinds []*resource.Kind, typed string) []string {
	matches := func(spelling string) bool { return strings.HasPrefix(spelling, typed) }
	var proposals, bareNames []string
	for _, r := range all {
		k := resource.KindOf(r.Kind)
		if !slices.Contains(kinds, k) {
			continue
		}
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

// namespaces returns those that the shell proposes for --namespace.
func (p *plugin) namespaces(cmd *cobra.Command, _ []string, _ string) (out []string, _ cobra.ShellCompDirective) {
	p.overrides.Timeout = typing
	if c, _, err := p.connect(); err == nil {
		all, _ := resource.Read(cmd.Context(), c, schema.GroupVersionKind{Version: "v1", Kind: "Namespace"}) // without the right, none
		for i := range all {
			out = append(out, all[i].GetName())
		}
	}
	return out, cobra.ShellCompDirectiveNoFileComp
}
