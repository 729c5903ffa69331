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

// UserConfig returns the kubeconfig of the user alice, who has only the rights that a test gives to her or her groups.
func UserConfig(namespace string, groups ...string) *clientcmdapi.Config {
	ginkgo.GinkgoHelper()
	config := must(clientcmd.LoadFromFile(node.Kubeconfig))
	current := config.Contexts[config.CurrentContext]
	current.Namespace = namespace
	config.AuthInfos[current.AuthInfo].Impersonate = "alice"
	config.AuthInfos[current.AuthInfo].ImpersonateGroups = groups
	return config
}

// UserHome returns a new home directory with a kubeconfig, and the environment of a shell that has kubectl and the plugin.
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
