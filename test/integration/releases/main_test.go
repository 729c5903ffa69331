//go:build integration

// Package releases_test runs the current operator against state that earlier versions stored. README.md explains how
// the fixtures are captured.
package releases_test

import (
	"context"
	"flag"
	"fmt"
	"io"
	"os"
	"testing"
	"time"

	"github.com/onsi/gomega"
	"github.com/onsi/gomega/format"
	ctrl "sigs.k8s.io/controller-runtime"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

var release = flag.String("release", "", "the source tree of a release, with its binary in bin/terdut-operator")

func TestMain(m *testing.M) {
	name := flag.String("capture", "", "capture this folder of testdata, and run no tests")
	from := flag.String("from", "", "with -capture: the fixture to begin with, in place of an empty cluster")
	showLog := flag.Bool("operator-log", false, "print the log of today's operator")
	patience := flag.Duration("patience", 90*time.Second, "how long each step may take")
	flag.Parse()

	log := io.Discard
	if *showLog {
		log = os.Stderr
	}
	ctrl.SetLogger(testenv.Logger(log))
	format.MaxLength = 0 // do not truncate the list of problems in a failure message
	gomega.SetDefaultEventuallyTimeout(*patience)
	gomega.SetDefaultEventuallyPollingInterval(250 * time.Millisecond)
	if *name == "" {
		os.Exit(m.Run())
	}
	if err := capture(context.Background(), *name, *release, *from); err != nil {
		fmt.Fprintf(os.Stderr, "capture %s: %v\n", *name, err)
		os.Exit(1)
	}
}
