package cluster

import (
	"os"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/onsi/ginkgo/v2"
	"github.com/onsi/gomega"
	ctrl "sigs.k8s.io/controller-runtime"
)

// RunSuite runs the Ginkgo specs of a package and then stops the cluster. The timeout parameter is the default timeout
// of Eventually assertions. If the KEEP environment variable is set and this process has started the cluster, the
// cluster keeps running until the user presses Ctrl-C.
func RunSuite(t *testing.T, description string, timeout time.Duration) {
	ctrl.SetLogger(logr.Discard())
	gomega.RegisterFailHandler(ginkgo.Fail)
	gomega.SetDefaultEventuallyTimeout(timeout)
	gomega.SetDefaultEventuallyPollingInterval(time.Second)
	gomega.EnforceDefaultTimeoutsWhenUsingContexts()
	ginkgo.RunSpecs(t, description)
	if os.Getenv("KEEP") != "" && Node != nil {
		Progressf("the cluster runs until Ctrl-C; NODE=%s joins its first node", os.Getenv("NODE_PID"))
		<-ctrl.SetupSignalHandler().Done()
	}
	if err := Stop(); err != nil {
		t.Error(err)
	}
}
