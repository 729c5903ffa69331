package advice

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestInSource(t *testing.T) {
	const file = "../../../test/framework/advice/testdata/messages.go"
	NewWithT(t).Expect(InSource("../../..", strings.ToUpper, "test/framework/advice/testdata")).To(Equal([]Command{
		{Line: "kubectl -n APP.NAMESPACE describe job APP.NAME", Source: file + ":15"},
		{Line: "kubectl get pods -l platform.steward.sh/application=APP.NAME", Source: file + ":16"},
		{Line: "kubectl terdut status -n APP.NAMESPACE sapp/APP.NAME", Source: file + ":17"},
		{Line: "kubectl get a,b", Source: file + ":18"},
		{Line: "kubectl get nodes", Source: file + ":18", ForPlatform: true},
		{Line: `kubectl patch a -p '{"b": "c, d"}'`, Source: file + ":19", NamesManifest: true},
		{Line: "kubectl get APP.NAME", Source: file + ":20"},
		{Line: "kubectl get plain", Source: file + ":26"},
	}))
}

func TestInPage(t *testing.T) {
	const file = "testdata/page.txt"
	NewWithT(t).Expect(InPage(file)).To(Equal([]Command{
		{Line: "kubectl get pods", Source: file + ":1"},
		{Line: "kubectl get nodes   -o wide", Source: file + ":4", ForPlatform: true},
		{Line: "kubectl get a", Source: file + ":9"},
		{Line: "kubectl get b", Source: file + ":13", ForPlatform: true},
		{Line: "kubectl get c", Source: file + ":13"},
	}))
}
