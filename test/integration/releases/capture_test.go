//go:build integration

package releases_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"time"

	"git.ryuvia.com/niklas/terdut-operator/test/programs"
)

// capture runs a fixture's scenario with the binary of an earlier operator version, and saves the resulting state as
// the fixture.
func capture(ctx context.Context, name, tree, from string) (err error) {
	definitions, err := readDefinitions(tree)
	if err != nil {
		return err
	}
	w := &world{}
	defer func() { err = errors.Join(err, w.stop()) }()
	if err = w.startFrom(ctx, from); err != nil {
		return err
	}
	if err = w.applyDefinitions(ctx, definitions); err != nil {
		return err
	}
	if err = w.play(ctx, name, filepath.Join(tree, "bin", "terdut-operator")); err != nil {
		return err
	}
	f, err := w.dump(ctx)
	if err != nil {
		return err
	}
	if len(f.Cluster.ofKind("App")) > 0 {
		if f.Git, err = w.forge.dump(ctx); err != nil {
			return err
		}
	}
	f.definitions = definitions
	return f.write(name)
}

// startFrom starts the test environment and loads the named fixture into it. If name is empty, the environment stays
// empty.
func (w *world) startFrom(ctx context.Context, name string) error {
	if err := w.start(ctx, true); err != nil || name == "" {
		return err
	}
	f, err := readFixture(name)
	if err != nil {
		return err
	}
	return w.restore(ctx, f)
}

// readDefinitions returns the custom resource definitions of a source tree.
func readDefinitions(tree string) (all []byte, err error) {
	files, err := filepath.Glob(filepath.Join(tree, "config", "crd", "*_*.yaml"))
	if err != nil || len(files) == 0 || !filepath.IsAbs(tree) {
		return nil, fmt.Errorf("%q has no definitions in config/crd: give the absolute path of a source tree", tree)
	}
	for _, file := range files {
		content, readErr := os.ReadFile(file)
		// Each file starts with "---", so the files can be concatenated.
		all, err = append(all, content...), errors.Join(err, readErr)
	}
	return all, err
}

// play runs a fixture's scenario script. The operator connects to the reference servers and Gitea through a forward
// proxy.
func (w *world) play(ctx context.Context, name, operator string) error {
	kubectl, err := programs.Path("kubectl")
	if err != nil {
		return err
	}
	forward := &httputil.ReverseProxy{Rewrite: func(*httputil.ProxyRequest) {}, Transport: w}
	if name == "0.1" {
		forward.ModifyResponse = adaptTo01
	}
	proxy := httptest.NewServer(forward)
	defer proxy.Close()
	cmd := exec.CommandContext(ctx, "bash", "scenario.sh")
	cmd.Dir, cmd.Stdout, cmd.Stderr = filepath.Join("testdata", name), os.Stdout, os.Stderr
	cmd.Env = []string{
		"PATH=" + filepath.Dir(kubectl) + ":" + os.Getenv("PATH"), "HOME=" + filepath.Dir(w.Plane.AdminKubeconfig()),
		"KUBECONFIG=" + w.Plane.AdminKubeconfig(), "OPERATOR=" + operator, "http_proxy=" + proxy.URL,
	}
	if err = cmd.Run(); err != nil {
		return fmt.Errorf("play %s/scenario.sh: %w", cmd.Dir, err)
	}
	return nil
}

var nanoseconds = regexp.MustCompile(`[-\d]{10}T[:\d]{8}\.\d{9}Z`)

// adaptTo01 rounds the timestamps in a server response to microseconds. Version 0.1 needs them to have the same
// precision as in list responses.
func adaptTo01(resp *http.Response) error {
	body, err := io.ReadAll(resp.Body)
	resp.Body = io.NopCloser(bytes.NewReader(nanoseconds.ReplaceAllFunc(body, func(text []byte) []byte {
		at, parseErr := time.Parse(time.RFC3339Nano, string(text))
		err = errors.Join(err, parseErr)
		return at.Round(time.Microsecond).AppendFormat(nil, time.RFC3339Nano)
	})))
	return err
}
