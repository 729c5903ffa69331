package status

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/clustertest"
)

func TestExpiryAndSpending(t *testing.T) {
	const app = `{kind: App, metadata: {name: idea, annotations: {%s}}, spec: {expiry: %q}, status: {
  costStatus: {state: %s, month: "2027-01", spent: "12.50", limit: "150"}, conditions: [{type: Ready, status: "True", reason: Ready}]}}`
	const spent = "12.50 of 150 in 2027-01\n"
	for manifest, want := range map[string]string{
		fmt.Sprintf(app, "", "2027-01-04", "normal"):            "2027-01-04 00:00 UTC (in 2d12h)\nSpent:     " + spent,
		fmt.Sprintf(app, "", "2027-01-01T07:00:00Z", "unknown"): "2027-01-01 07:00 UTC (5h ago)\nSpent:     at least " + spent,
		fmt.Sprintf(app, `tendtech.io/resume: "2027-01-04"`, "2026-12-01", "normal"): "2026-12-01 00:00 UTC, " +
			"waived until 2027-01-04 00:00 UTC (in 2d12h)\nSpent:     " + spent,
	} {
		c := clustertest.New(t).WithCRDs().Put(manifest)
		NewWithT(t).Expect(load(t, c, "tapp/idea").Text(style)).To(Equal("App idea is ready\n\nExpires:   " + want))
	}
}

func TestFalsePartAfterAWrappedMessage(t *testing.T) {
	narrow := style
	narrow.Width = 40
	rows := [][]string{{"Class", "True", "a message that is longer than one line"}, {"Running", "False", "expired"}}
	NewWithT(t).Expect(partTable(rows, narrow)).To(Equal(`PART      READY   MESSAGE
Class     True    a message that is
                  longer than one line
<Running   False   expired>
`))
}
