package terminal

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestFlagsAreAddedToCommands(t *testing.T) {
	g := NewWithT(t)
	flags := Flags{}.With("context", "eu").With("user", "")
	for message, want := range map[string]string{
		"see kubectl terdut doctor, and kubectl -n a logs b": "see kubectl terdut --context=eu doctor, and kubectl --context=eu -n a logs b",
		"$ kubectl get tesc":               "$ kubectl --context=eu get tesc",
		"see kubectl config get-contexts":  "see kubectl config get-contexts",
		"by kubectl-edit, as kubectl does": "by kubectl-edit, as kubectl does",
	} {
		g.Expect(flags.AddTo(message)).To(Equal(want))
		g.Expect(Flags{}.AddTo(message)).To(Equal(message))
	}
	g.Expect(Flags{}.With("context", "bob's $1").AddTo("kubectl get a")).To(Equal(`kubectl --context='bob'"'"'s $1' get a`))

	var out strings.Builder
	output := New(&out).WithFlags(flags)
	output.Progress("see kubectl get a")
	output.Say("see kubectl get b")
	g.Expect(out.String()).To(Equal("see kubectl --context=eu get a\nsee kubectl --context=eu get b\n"))
}
