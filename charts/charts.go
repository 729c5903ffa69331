// Package charts provides the operator version, which it reads from the embedded Chart.yaml of the Helm chart.
package charts

import (
	_ "embed"
	"fmt"

	"sigs.k8s.io/yaml"
)

//go:embed terdut-operator/Chart.yaml
var chart []byte

// Version returns the operator version, such as v0.2.0.
func Version() string {
	var c struct {
		AppVersion string `json:"appVersion"`
	}
	if err := yaml.Unmarshal(chart, &c); err != nil {
		// Chart.yaml is embedded and covered by a test, so this can only fail in a broken build.
		panic(fmt.Sprintf("read Chart.yaml: %v", err))
	}
	return c.AppVersion
}
