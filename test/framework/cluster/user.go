package cluster

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"

	"github.com/onsi/ginkgo/v2"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
)

var buildPlugin sync.Once

// UserConfig returns a kubeconfig that impersonates the user "alice" with the given groups. That user has only the
// permissions that the test grants to the user or to the groups.
func UserConfig(namespace string, groups ...string) *clientcmdapi.Config {
	ginkgo.GinkgoHelper()
	config := must(clientcmd.LoadFromFile(node.Kubeconfig))
	current := config.Contexts[config.CurrentContext]
	current.Namespace = namespace
	config.AuthInfos[current.AuthInfo].Impersonate = "alice"
	config.AuthInfos[current.AuthInfo].ImpersonateGroups = groups
	return config
}

// UserHome creates a temporary home directory that contains the given kubeconfig. It returns the directory, and the
// environment variables for a shell in which kubectl and the kubectl-terdut plugin are available.
func UserHome(ctx context.Context, config *clientcmdapi.Config) (dir string, env []string) {
	ginkgo.GinkgoHelper()
	buildPlugin.Do(func() {
		must(Run(exec.CommandContext(ctx, "go", "build", "-o", filepath.Join(Dir, "kubectl-terdut"), "./cmd/kubectl-terdut")))
	})
	dir = ginkgo.GinkgoT().TempDir()
	kubeconfig := filepath.Join(dir, "kubeconfig")
	check(clientcmd.WriteToFile(*config, kubeconfig))
	path := strings.Join([]string{Dir, filepath.Dir(Program("kubectl")), os.Getenv("PATH")}, ":")
	return dir, []string{"PATH=" + path, "KUBECONFIG=" + kubeconfig, "HOME=" + dir, "LANG=C.UTF-8", "PS1=$ "}
}
