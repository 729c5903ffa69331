//go:build e2e

package interop

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	"github.com/onsi/ginkgo/v2/types"
	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
)

// timeout is the default time to wait for a change to take effect.
const timeout = 6 * time.Minute

// withoutDatabase lists the Ginkgo labels whose specs do not need CloudNativePG when they run alone.
var withoutDatabase = []string{sharedRoutes, teamAlerts, adoption, "mounts", "secret-store"}

func TestInterop(t *testing.T) {
	if os.Getenv("INTEROP") == "" {
		t.Skip("this needs a whole node: make interop")
	}
	cluster.RunSuite(t, "Interoperability", timeout)
}

var _ = BeforeSuite(func(ctx SpecContext) {
	cluster.Start(ctx, "interop")
	// These specs install the operator themselves, by following a guide.
	if part := GinkgoLabelFilter(); part == platform || part == local || part == pager {
		return
	}
	if part := GinkgoLabelFilter(); !slices.Contains(withoutDatabase, part) {
		cluster.InstallOnce("CloudNativePG", func() { cluster.InstallCloudNativePG(ctx) })
	}
	installOperator(ctx)
})

var _ = JustAfterEach(func(ctx SpecContext) {
	if report := CurrentSpecReport(); report.Failed() {
		cluster.Dump(ctx, filepath.Join(cluster.Dir, report.ContainerHierarchyTexts[0]))
	}
})

var _ = ReportAfterEach(func(report SpecReport) {
	if report.State != types.SpecStateSkipped {
		cluster.Progressf("%s, %3.0f s: %s", report.State, report.RunTime.Seconds(), report.FullText())
	}
})

// installOperator installs the chart. On a node reused from an earlier run, it reinstalls the operator only if the
// image has been rebuilt since the last installation.
func installOperator(ctx context.Context) {
	const record = "/run/installed-operator"
	image, imageErr := os.Stat(cluster.OperatorArchive)
	if installed, err := os.Stat(record); err == nil && (imageErr != nil || image.ModTime().Before(installed.ModTime())) {
		return
	}
	Expect(imageErr).NotTo(HaveOccurred(), "run make test-image first")
	cluster.Progressf("installing the operator")
	Expect(node.LoadArchive(ctx, cluster.OperatorArchive)).To(Succeed())
	// The chart rejects an upgrade that drops the values which an earlier run has added.
	cluster.InstallChart(ctx, "--create-namespace", "--reset-then-reuse-values", "--values=testdata/values.yaml",
		fmt.Sprintf("--set-string=podAnnotations.built=%d", image.ModTime().Unix()))
	Expect(os.WriteFile(record, nil, 0o600)).To(Succeed())
}

// newNamespace creates an empty namespace and deletes it during cleanup. If the spec fails on a node that is kept after
// the run, the namespace is left in place.
func newNamespace(ctx context.Context, name string) {
	GinkgoHelper()
	cluster.DeleteNamespace(ctx, name)
	cluster.Kubectl(ctx, "create namespace", name)
	DeferCleanup(func(ctx SpecContext) {
		if kept := cluster.Node == nil || os.Getenv("KEEP") != ""; !kept || !CurrentSpecReport().Failed() {
			cluster.DeleteNamespace(ctx, name)
		}
	})
}
