package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os/exec"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/localnode"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/neighbours"
)

// startNode starts a fake node, and fakes of CloudNativePG and its backup plugin. The node runs the reference server in
// place of every image except [brokenImage]. The server parameter is the path of the reference server's binary.
//
// The pods use a fake ntfy server as their HTTP proxy, which passes their notifications to d.pages.
func (d *demo) startNode(server string) error {
	d.pages = make(chan string, 10)
	phones := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		if text, err := io.ReadAll(r.Body); err == nil {
			d.pages <- strings.TrimPrefix(r.URL.Path, "/") + ": " + string(text)
		}
	}))
	mgr, err := ctrl.NewManager(d.plane.Config, ctrl.Options{Metrics: metricsserver.Options{BindAddress: "0"}})
	if err != nil {
		return fmt.Errorf("set up the node: %w", err)
	}
	node := &localnode.Node{Client: mgr.GetClient(), Logs: logs, Backoff: 5 * time.Minute}
	node.Command = func(_ context.Context, pod *corev1.Pod, address string) (*exec.Cmd, error) {
		if pod.Spec.Containers[0].Image == brokenImage {
			return exec.Command("false"), nil
		}
		command := localnode.ReferenceServer(server, pod, address)
		command.Env = append(command.Env, "HTTP_PROXY="+phones.URL)
		return command, nil
	}
	d.stops = append(d.stops, node.Stop)
	if d.network, err = url.Parse(httptest.NewServer(node).URL); err != nil {
		return err
	}
	if err = errors.Join(node.SetupWithManager(mgr), neighbours.CloudNativePG(mgr), completeBackups(mgr)); err != nil {
		return fmt.Errorf("set up the node: %w", err)
	}
	return during("start stand-ins for the kubelet and CloudNativePG, which do not run in this demo",
		func() error { return d.manage(mgr) })
}
