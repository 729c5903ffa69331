package main

import (
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// printUsage prints cobra's usage text, without the "[=true|false]" that pflag puts after each boolean flag.
func printUsage(cmd *cobra.Command) error {
	hideBooleanValues(cmd)
	defaultUsage := new(cobra.Command).UsageFunc()
	return defaultUsage(cmd)
}

func hideBooleanValues(cmd *cobra.Command) {
	cmd.Flags().VisitAll(func(flag *pflag.Flag) {
		if flag.Value.Type() == "bool" {
			// Wrapping the value hides its IsBoolFlag method from pflag.
			flag.Value = struct{ pflag.Value }{flag.Value}
		}
	})
}
