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

// RunSuite runs the specs of a package, and stops the cluster. timeout is how long a change may take. With KEEP in the
// environment, a cluster that this process has started runs until Ctrl-C.
func RunSuite(t *testing.T, description string, timeout time.Duration) {
	ctrl.SetLogger(logr.Discard())
	gomega.RegisterFailHandler(ginkgo.Fail)
	gomega.SetDefaultEventuallyTimeout(timeout)
	gomega.SetDefaultEventuallyPollingInterval(time.Second)
	gomega.EnforceDefaultTimeoutsWhenUsingContexts()
	ginkgo.RunSpecs(t, description)
	if os.Getenv("KEEP") != "" && Node != nil {
		Say("the cluster runs until Ctrl-C; NODE=%s joins its first node", os.Getenv("NODE_PID"))
		<-ctrl.SetupSignalHandler().Done()
	}
	if err := Stop(); err != nil {
		t.Error(err)
	}
}
