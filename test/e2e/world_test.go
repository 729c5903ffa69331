package e2e

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers"
	"git.ryuvia.com/niklas/terdut-operator/test/helm"
	"git.ryuvia.com/niklas/terdut-operator/test/node"
	"git.ryuvia.com/niklas/terdut-operator/test/postgres"
	"git.ryuvia.com/niklas/terdut-operator/test/testenv"
)

// What all steps use.
var (
	root     = testenv.Path()
	dir      = testenv.Path(".e2e") // for logs and images
	cluster  *node.Node
	kube     client.Client
	release  *helm.Helm
	database *postgres.Postgres
	// inside keeps no connection: the pod behind a Service may be replaced.
	inside = &http.Client{Timeout: 30 * time.Second, Transport: &http.Transport{DisableKeepAlives: true}}
)

// start starts a node and a PostgreSQL beside it, and loads the images.
func start(ctx context.Context) (err error) {
	logs := filepath.Join(dir, "node")
	if err = errors.Join(os.RemoveAll(dir), os.MkdirAll(logs, 0o755)); err != nil {
		return fmt.Errorf("create the directory for logs: %w", err)
	}
	say("starting a node")
	if cluster, err = node.Start(ctx, logs); err != nil {
		return err
	}
	say("building and loading images")
	archives, err := buildImages(ctx)
	if err != nil {
		return err
	}
	for _, archive := range archives {
		if err = cluster.LoadImage(ctx, archive); err != nil {
			return err
		}
	}
	release = &helm.Helm{Kubeconfig: cluster.AdminKubeconfig(), Home: filepath.Join(dir, "helm")}
	if database, err = postgres.Start(ctx, node.Address); err != nil {
		return err
	}
	kube, err = client.New(cluster.Config, client.Options{Scheme: controllers.Scheme()})
	return err
}

func stop() error {
	var err error
	if database != nil {
		err = database.Stop()
	}
	if cluster != nil {
		err = errors.Join(err, cluster.Stop())
	}
	return err
}

// run runs a command in the root of the source tree; an error contains what it prints.
func run(command *exec.Cmd) error {
	command.Dir = root
	if output, err := command.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", strings.Join(command.Args, " "), err, output)
	}
	return nil
}

// kubectl runs a command as an administrator, and returns what it prints. The words of the command are separated by spaces.
func kubectl(ctx context.Context, words ...string) string {
	GinkgoHelper()
	output, err := tryKubectl(ctx, words...)
	Expect(err).NotTo(HaveOccurred())
	return output
}

func tryKubectl(ctx context.Context, words ...string) (string, error) {
	command := strings.Join(words, " ")
	cmd := cluster.Kubectl(ctx, strings.Fields(command)...)
	cmd.Dir = root
	var complaint strings.Builder
	cmd.Stderr = &complaint
	begin := time.Now()
	output, err := cmd.Output()
	if took := time.Since(begin); took > 10*time.Second {
		say("      %.0f s: kubectl %s", took.Seconds(), command[:min(len(command), 100)])
	}
	if err != nil {
		err = fmt.Errorf("kubectl %s: %w: %s", command, err, complaint.String())
	}
	return string(output), err
}

// dump writes what explains a failure.
func dump() {
	ctx := context.Background()
	for file, command := range map[string]string{
		"resources.yaml":    "get terdut -A -o yaml",
		"application.yaml":  "get applications.platform.steward.sh,clusters.postgresql.cnpg.io -A -o yaml",
		"cloudnativepg.log": "logs -n cnpg-system deployment/cnpg-controller-manager",
		"pods.txt":          "describe pods -A",
		"events.txt":        "get events -A --sort-by=.lastTimestamp",
		"operator.log":      "logs -n " + system + " -l app.kubernetes.io/instance=terdut-operator --prefix --tail=-1",
		"server.log":        "logs -n " + platform + " -l app.kubernetes.io/name=terdut-server --prefix --tail=-1",
	} {
		output, err := tryKubectl(ctx, command)
		if err != nil {
			output = err.Error()
		}
		if err = os.WriteFile(filepath.Join(dir, file), []byte(output), 0o600); err != nil {
			say("%v", err)
		}
	}
	say("logs are in %s", dir)
}
