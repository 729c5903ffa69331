package operators

import (
	"cmp"
	"flag"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/labels"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/plan"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
)

// Settings are the flags of the operator that change what it renders.
type Settings struct {
	plan.Settings
	Gateway string
}

func (s *Settings) AddFlags(flags *pflag.FlagSet) {
	flags.StringVar(&s.Gateway, "default-gateway", "", "default Gateway of TerdutServers, as namespace/name")
	shared := flag.NewFlagSet("", flag.ContinueOnError)
	s.Site.AddFlags(shared)
	flags.AddGoFlagSet(shared)
}

// MergeRepeatedLabels lets --steward-monitoring-labels add to its earlier values. On the operator, the last value wins.
func (s *Settings) MergeRepeatedLabels(flags *pflag.FlagSet) {
	option := flags.Lookup("steward-monitoring-labels")
	option.Value = &mergedLabels{Value: option.Value, site: &s.Site}
}

// mergedLabels is a flag that sets the monitoring labels, and keeps the labels that were set before.
type mergedLabels struct {
	pflag.Value
	site *site.Settings
}

// Set implements pflag.Value.
func (m *mergedLabels) Set(text string) error {
	earlier := m.site.MonitoringLabels
	err := m.Value.Set(text)
	m.site.MonitoringLabels = labels.Merge(earlier, m.site.MonitoringLabels)
	return err
}

// Validate returns an error for a value that the operator would refuse.
func (s *Settings) Validate() error {
	return cmp.Or(site.CheckGateway("--default-gateway", s.Gateway), s.Site.Validate())
}

// Settings returns the settings of an operator.
func (o Operator) Settings() *Settings {
	s := &Settings{}
	s.Namespaces = o.Namespaces
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	s.AddFlags(flags)
	o.Parse(flags)
	return s
}
