package main

import (
	"cmp"
	"flag"

	"github.com/spf13/pflag"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/operators"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/plan"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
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

// validate returns an error for a value that the operator would refuse.
func (s *settings) validate() error {
	return cmp.Or(site.CheckGateway("--default-gateway", s.gateway), s.Site.Validate())
}

// settingsOf returns the settings of an operator.
func settingsOf(o operators.Operator) *settings {
	s := &settings{}
	s.Namespaces = o.Namespaces
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	s.addFlags(flags)
	o.Parse(flags)
	return s
}
