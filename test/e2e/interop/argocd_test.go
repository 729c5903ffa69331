//go:build e2e

package interop

import (
	"context"
	"fmt"
	"io/fs"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/argocd"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/gitea"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
)

// gitOps is an Argo CD, and a Gitea with one repository.
type gitOps struct {
	argo       *argocd.ArgoCD
	git        *gitea.Gitea
	repository string
}

// startGitOps starts both beside the node, until the container of specs ends.
func startGitOps(ctx context.Context) *gitOps {
	cluster.Progressf("starting Gitea and Argo CD")
	git, err := gitea.StartAt(ctx, node.Address)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(git.Stop)
	repository, err := git.Repository(ctx, "apps", map[string]string{"apps/README.md": "Production\n"})
	Expect(err).NotTo(HaveOccurred())
	argo, err := argocd.Start(ctx, node.Kubeconfig, cluster.Dir)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(argo.Stop)
	cluster.Kubectl(ctx, "delete applications.argoproj.io --all --timeout=3m -n", argocd.Namespace) // those of other specs
	return &gitOps{argo, git, repository}
}

// push replaces a directory of the repository.
func (o *gitOps) push(ctx context.Context, directory string, tree fs.FS) {
	GinkgoHelper()
	Expect(o.git.PushTree(ctx, o.repository, directory, tree)).NotTo(BeEmpty())
}

// pushFile writes one file of the repository.
func (o *gitOps) pushFile(ctx context.Context, path, content string) {
	GinkgoHelper()
	Expect(o.git.Push(ctx, o.repository, "main", map[string]string{path: content})).NotTo(BeEmpty())
}

// deploy creates an Argo CD Application that syncs the directory of its name, with pruning and self-healing.
func (o *gitOps) deploy(ctx context.Context, name, project, namespace string, replacements ...string) {
	GinkgoHelper()
	cluster.Apply(ctx, argocd.Namespace, cluster.Read(testdata+"argocd-application.yaml",
		append(replacements, "DIRECTORY", name, "PROJECT", project, "NAMESPACE", namespace, "REPOSITORY", o.git.CloneURL(o.repository))...))
}

// sync has Argo CD read Git, and waits until an Application is synced and has this health.
func (o *gitOps) sync(ctx context.Context, name, health string) argocd.Status {
	GinkgoHelper()
	Expect(o.argo.Refresh(ctx, name)).To(Succeed())
	return o.await(ctx, name, "Synced", health)
}

// await waits until an Argo CD Application has a sync status and a health. It shows each change on the way.
func (o *gitOps) await(ctx context.Context, name, sync, health string) (status argocd.Status) {
	GinkgoHelper()
	var shown string
	Eventually(ctx, func(g Gomega) {
		var err error
		status, err = o.argo.Status(ctx, name)
		g.Expect(err).NotTo(HaveOccurred())
		if line := fmt.Sprint(status.Sync.Status, ", ", status.Health.Status, ": ", status.OperationState.Message, " ", status.Conditions); line != shown {
			shown = line
			cluster.Progressf("      Argo CD, %s: %s", name, line)
		}
		g.Expect([]string{status.Sync.Status, status.Health.Status, status.OperationState.Phase}).To(Equal([]string{sync, health, "Succeeded"}), "%+v", status)
		g.Expect(status.Conditions).To(BeEmpty())
	}).Should(Succeed())
	return status
}
