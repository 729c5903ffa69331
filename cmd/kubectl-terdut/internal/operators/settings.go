package operators

import (
	"cmp"
	"flag"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/labels"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/plan"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
)

// Settings holds the operator flags that affect which objects the operator creates for a custom resource.
type Settings struct {
	plan.Settings
	// Gateway is the default Gateway for TerdutServers, as namespace/name.
	Gateway string
}

// AddFlags registers the settings as flags, with the same names that the operator uses.
func (s *Settings) AddFlags(flags *pflag.FlagSet) {
	flags.StringVar(&s.Gateway, "default-gateway", "", "default Gateway of TerdutServers, as namespace/name")
	shared := flag.NewFlagSet("", flag.ContinueOnError)
	s.Site.AddFlags(shared)
	flags.AddGoFlagSet(shared)
}

// MergeRepeatedLabels changes --steward-monitoring-labels so that repeating the flag adds to the earlier labels. This
// differs from the operator, where the last value wins. Call it after [Settings.AddFlags].
func (s *Settings) MergeRepeatedLabels(flags *pflag.FlagSet) {
	option := flags.Lookup("steward-monitoring-labels")
	option.Value = &mergedLabels{Value: option.Value, site: &s.Site}
}

// mergedLabels is a flag value that adds monitoring labels to those already set, instead of replacing them.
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

// Validate returns an error if the operator would reject one of the settings.
func (s *Settings) Validate() error {
	return cmp.Or(site.CheckGateway("--default-gateway", s.Gateway), s.Site.Validate())
}

// Settings parses the flags that affect rendering from the arguments of the operator's container.
func (o Operator) Settings() *Settings {
	s := &Settings{}
	s.Namespaces = o.Namespaces
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	s.AddFlags(flags)
	o.Parse(flags)
	return s
}
