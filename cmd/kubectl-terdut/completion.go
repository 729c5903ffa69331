package main

import (
	"maps"
	"slices"
	"strconv"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
)

// completeFlags registers shell completion for the flags of all commands. File names are suggested only for flags that
// take a path.
func (p *plugin) completeFlags(root *cobra.Command) {
	root.CompletionOptions.SetDefaultShellCompDirective(cobra.ShellCompDirectiveNoFileComp)
	byName := map[string]cobra.CompletionFunc{
		"namespace":  p.namespaces,
		"context":    completeKubeconfig(p, func(c *clientcmdapi.Config) map[string]*clientcmdapi.Context { return c.Contexts }),
		"cluster":    completeKubeconfig(p, func(c *clientcmdapi.Config) map[string]*clientcmdapi.Cluster { return c.Clusters }),
		"user":       completeKubeconfig(p, func(c *clientcmdapi.Config) map[string]*clientcmdapi.AuthInfo { return c.AuthInfos }),
		"output":     completeOutput,
		"to":         p.completeRevision,
		"kubeconfig": completePath,
		"filename":   completePath,
		"kustomize":  completePath,
		"key-file":   completePath,
		"ca-file":    completePath,
	}
	for _, cmd := range append(root.Commands(), root) {
		cmd.LocalFlags().VisitAll(func(flag *pflag.Flag) {
			if complete := byName[flag.Name]; complete != nil {
				// Registration cannot fail, because the flag exists.
				_ = cmd.RegisterFlagCompletionFunc(flag.Name, complete)
			}
		})
	}
}

func completePath(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
	return nil, cobra.ShellCompDirectiveDefault
}

func completeOutput(cmd *cobra.Command, _ []string, _ string) ([]string, cobra.ShellCompDirective) {
	return outputFormats(cmd), cobra.ShellCompDirectiveNoFileComp
}

// completeKubeconfig returns a shell completion function that suggests the names in one section of the kubeconfig, such
// as its contexts.
func completeKubeconfig[T any](p *plugin, section func(*clientcmdapi.Config) map[string]T) cobra.CompletionFunc {
	return func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
		config, err := p.rules.Load()
		if err != nil {
			return nil, cobra.ShellCompDirectiveError
		}
		return slices.Sorted(maps.Keys(section(config))), cobra.ShellCompDirectiveNoFileComp
	}
}

// completeRevision provides shell completion for rollback --to. It suggests each revision whose pods were all ready at
// some point, except for the revision that the current spec describes. The image is shown next to each suggestion.
func (p *plugin) completeRevision(cmd *cobra.Command, args []string, _ string) (out []string, _ cobra.ShellCompDirective) {
	p.overrides.Timeout = completionTimeout
	_, found, err := p.readRevisions(cmd.Context(), args)
	if err != nil {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	for _, row := range found.Rows() {
		if row.Served != nil && !row.Wanted {
			out = append(out, cobra.CompletionWithDesc(strconv.FormatInt(row.Number, 10), row.Image))
		}
	}
	return out, cobra.ShellCompDirectiveNoFileComp
}
