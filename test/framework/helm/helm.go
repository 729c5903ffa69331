// Package helm runs a real helm command in tests.
package helm

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"git.ryuvia.com/niklas/terdut-operator/test/programs"
)

// Helm runs helm commands against one cluster. It ignores the user's own Helm settings, repositories and plugins.
type Helm struct {
	// Kubeconfig is the path of the kubeconfig file. It may be empty for commands that do not need a cluster.
	Kubeconfig string
	// Home is the directory in which helm stores its cache, configuration and data.
	Home string
}

// Run runs a helm command and returns its standard output. If the command fails, the error includes its standard error
// output.
func (h *Helm) Run(ctx context.Context, args ...string) (string, error) {
	path, err := programs.Path("helm")
	if err != nil {
		return "", err
	}
	cmd := exec.CommandContext(ctx, path, args...)
	cmd.Env = append(os.Environ(), "KUBECONFIG="+h.Kubeconfig, "HELM_CACHE_HOME="+filepath.Join(h.Home, "cache"),
		"HELM_CONFIG_HOME="+filepath.Join(h.Home, "config"), "HELM_DATA_HOME="+filepath.Join(h.Home, "data"),
		// Clear these variables, because values inherited from the user's environment could select another cluster or
		// namespace.
		"HELM_NAMESPACE=", "HELM_KUBECONTEXT=", "HELM_DRIVER=", "HELM_KUBETOKEN=", "HELM_KUBEAPISERVER=")
	var stderr strings.Builder
	cmd.Stderr = &stderr
	output, err := cmd.Output()
	if err != nil {
		return string(output), fmt.Errorf("helm %v: %w: %s", args, err, strings.TrimSpace(stderr.String()))
	}
	return string(output), nil
}
