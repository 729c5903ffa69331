package main

import (
	"flag"

	"github.com/spf13/pflag"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/operators"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/plan"
)

// settings are the flags of the operator that change what it renders.
type settings struct {
	plan.Settings
	gateway string
}

func (s *settings) addFlags(flags *pflag.FlagSet) {
	flags.StringVar(&s.gateway, "default-gateway", "", "default Gateway of TerdutServers, as namespace/name")
	shared := flag.NewFlagSet("", flag.ContinueOnError)
	s.Site.AddFlags(shared)
	flags.AddGoFlagSet(shared)
}

// settingsOf returns the settings of an operator.
func settingsOf(o operators.Operator) *settings {
	s := &settings{}
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	s.addFlags(flags)
	o.Parse(flags)
	return s
}
