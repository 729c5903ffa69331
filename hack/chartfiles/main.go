// Command chartfiles generates the files that are derived from the Helm chart: the table of values in the chart's
// README, defaults.yaml, and the Kustomize manifests of the steward and tend modules. Run it in the repository root,
// after installing Helm with "test/programs/install.sh helm".
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"

	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/internal/yamltext"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/helm"
)

const chartPath = "charts/terdut-operator"

// modules lists the modules whose Kustomize manifests are generated from the chart. The manifests of the terdut module
// are maintained separately.
var modules = []string{"steward", "tend"}

var (
	emptyLine = regexp.MustCompile(`(?m)^\s*\n`)
	// emptyDocuments matches a run of empty YAML documents, which only some versions of Helm print.
	emptyDocuments = regexp.MustCompile(`(?:(# Source: .*\n)(?:---\n)*)+`)
	helmOnly       = regexp.MustCompile(`(?m)^ *(# Source|helm.sh/chart|app.kubernetes.io/managed-by): .*\n`)
	setValues      = regexp.MustCompile(`  annotations:\n    terdut.ryuvia.com/set-values: .*\n`)
)

func main() {
	if err := run(context.Background()); err != nil {
		fmt.Fprintln(os.Stderr, "chartfiles:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context) error {
	text, err := readme(chartPath)
	if err != nil {
		return err
	}
	if err = os.WriteFile(filepath.Join(chartPath, "README.md"), []byte(text), 0o644); err != nil {
		return err
	}
	if text, err = defaults(chartPath); err != nil {
		return err
	}
	if err = os.WriteFile(filepath.Join(chartPath, "defaults.yaml"), []byte(text), 0o644); err != nil {
		return err
	}
	for _, module := range modules {
		if text, err = manifest(ctx, chartPath, module); err != nil {
			return err
		}
		if err = os.WriteFile(manifestPath(module), []byte(text), 0o644); err != nil {
			return err
		}
	}
	return nil
}

// defaults returns the content of defaults.yaml, which is values.yaml without its comments. The templates compare the
// user's values with the defaults, and need this copy because Helm does not let them read values.yaml.
func defaults(chart string) (string, error) {
	text, err := os.ReadFile(filepath.Join(chart, "values.yaml"))
	if err != nil {
		return "", err
	}
	if text, err = yaml.YAMLToJSON(text); err != nil {
		return "", err
	}
	values, err := yamltext.Marshal(json.RawMessage(text))
	return "# Generated from values.yaml by make generate. Do not edit.\n" + values, err
}

func manifestPath(module string) string {
	return filepath.Join("config", "modules", module, "operator.yaml")
}

// manifest renders the chart with only the given module enabled. It removes the labels, annotations and source comments
// that only a Helm installation needs.
func manifest(ctx context.Context, chart, module string) (string, error) {
	// The Helm home directory needs no cleanup, because helm template does not write to it.
	h := helm.Helm{Home: filepath.Join(os.TempDir(), "chartfiles")}
	text, err := h.Run(ctx, "template", "terdut-operator", chart, "--namespace="+module+"-system",
		// Disable the wait image. It is passed as a container argument, where Kustomize's image override would not
		// replace it.
		"--set=modules.steward.site.waitImage=none",
		"--set=crds.upgrade=false,modules.terdut.enabled=false,modules."+module+".enabled=true")
	text = setValues.ReplaceAllString(text, "")
	text = emptyLine.ReplaceAllString(text, "")
	text = emptyDocuments.ReplaceAllString(text, "$1")
	return "# Generated from the chart by make generate. Do not edit.\n" + helmOnly.ReplaceAllString(text, ""), err
}
