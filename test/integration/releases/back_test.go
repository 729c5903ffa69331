//go:build integration

package releases_test

import (
	"net/http/httptest"
	"net/http/httputil"
	"os/exec"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// TestGoingBack runs the binary of the latest release over what today's operator has reconciled, as after helm
// rollback. The release must reconcile everything, and keep the pod templates and data objects as they are, except
// that it moves generated keys back to the start of envFrom.
func TestGoingBack(t *testing.T) {
	if *release == "" {
		t.Skip("this needs the binary of the latest release: see README.md")
	}
	for _, name := range []string{"0.3-0.11", "0.11"} {
		t.Run(name, func(t *testing.T) {
			u := load(t, name)
			stops := u.startModules()
			u.pendingDeletionsEnd()
			u.reconcileAll()
			for _, stop := range stops {
				u.Expect(stop()).To(Succeed())
			}
			// The binary runs on the real clock, so it ends the fixture's drill once that is overdue.
			upgraded := u.current().Cluster.where(func(o *unstructured.Unstructured) bool {
				return o.GetLabels()[steward.LabelDrillOf] == ""
			})

			u.startRelease()
			u.reconcileAll()
			u.Expect(changedFields(upgraded, u.current().Cluster)).To(HaveEach(HaveSuffix(".envFrom\n")))
		})
	}
}

// startRelease runs the binary of the release with all modules until the test ends.
func (u upgrade) startRelease() {
	proxy := httptest.NewServer(&httputil.ReverseProxy{Rewrite: func(*httputil.ProxyRequest) {}, Transport: u.world})
	u.t.Cleanup(proxy.Close)
	args := append(u.siteFlags(), "--modules=terdut,steward,tend", "--server-proxy="+proxy.URL,
		"--test-allow-loopback-servers", "--metrics-bind-address=0", "--health-probe-bind-address=0")
	cmd := exec.CommandContext(u.t.Context(), filepath.Join(*release, "bin", "terdut-operator"), args...)
	cmd.Env = []string{"KUBECONFIG=" + u.Plane.AdminKubeconfig(), "http_proxy=" + proxy.URL}
	u.Expect(cmd.Start()).To(Succeed())
	// The end of the test kills the process, so Wait always returns an error.
	u.t.Cleanup(func() { _ = cmd.Wait() })
}
