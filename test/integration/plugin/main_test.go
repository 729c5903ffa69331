//go:build integration

// Package plugin_test runs kubectl terdut as a program, against a real API server and the real operator with all modules.
package plugin_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/controlplane"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/fields"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
	"git.ryuvia.com/niklas/terdut-operator/test/programs"
)

var (
	env *testenv.Env
	// bin is the directory that contains kubectl and the plugin. The tests add it to PATH.
	bin string
)

func TestMain(m *testing.M) {
	testenv.Main(m, setUp, append(controlplane.WorkloadControllers(),
		"resourcequota-controller", "job-controller", "clusterrole-aggregation-controller")...)
}

func setUp(e *testenv.Env) error {
	// Each command sends many requests at once. With more tests in parallel, a busy API server rejects requests until a
	// command times out.
	if err := flag.Set("test.parallel", "8"); err != nil {
		return err
	}
	// Use the control plane's temporary directory, which is removed when the tests end.
	env, bin = e, filepath.Dir(e.Plane.AdminKubeconfig())
	ctx := context.Background()
	build := exec.CommandContext(ctx, "go", "build", "-ldflags=-s -w", "-o", filepath.Join(bin, "kubectl-terdut"), testenv.Path("cmd", "kubectl-terdut"))
	if output, err := build.CombinedOutput(); err != nil {
		return fmt.Errorf("build the plugin: %w: %s", err, output)
	}
	kubectl, err := programs.Path("kubectl")
	err = errors.Join(
		err,
		os.Symlink(kubectl, filepath.Join(bin, "kubectl")),
		e.InstallCRDs("*.cnpg.io_*", "monitoring.coreos.com_*", "rabbitmq.com_*", "databases.spotahome.com_*", "metrics.k8s.io_*"),
		e.StartFakeControllers(addNeighbours),
	)
	if err != nil {
		return err
	}
	options := controllers.Options{}
	if _, err := e.StartOperator(options); err != nil {
		return err
	}
	options.Site.BackupStore = "backups"
	options.Site.VolumeBackupSecret = "restic"
	options.Site.Peers = site.AssumedPeers()
	options.Site.RouteAnnotationKeys = site.AnnotationKeys{fields.RouteAnnotation}
	if err := e.Admin.Create(ctx, testenv.NewOwnerRole()); err != nil {
		return err
	}
	options.Modules = []string{"steward", "tend"}
	return e.StartModules(options)
}

// shell runs a command line in sh, and returns its stdout, stderr and exit code.
func shell(t *testing.T, line string, variables ...string) (stdout, stderr string, code int) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "sh", "-c", line)
	cmd.Dir = testenv.Path()
	cmd.Env = append(append(os.Environ(), "PATH="+bin+":"+os.Getenv("PATH"), "KUBECONFIG="+env.Plane.AdminKubeconfig(), "KUBE_EDITOR=true"), variables...)
	var out, complaints bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &complaints
	err := cmd.Run()
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) {
		t.Fatalf("%s: %v", line, err)
	}
	return out.String(), complaints.String(), cmd.ProcessState.ExitCode()
}

// terdut runs the plugin, expects the exit code `want` and returns the output. If `into` is not nil, it requests JSON
// output and decodes the result into it.
func terdut(t *testing.T, into any, want int, line string, args ...any) string {
	t.Helper()
	line = fmt.Sprintf("kubectl-terdut "+line, args...)
	if into != nil {
		line += " -o json"
	}
	stdout, stderr, code := shell(t, line)
	g := NewWithT(t)
	g.Expect(code).To(Equal(want), "%s\n%s%s", line, stdout, stderr)
	if into != nil {
		g.Expect(json.Unmarshal([]byte(stdout), into)).To(Succeed(), stdout)
	}
	return stdout + stderr
}
