package alerts

import (
	"encoding/json"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/promtool"
)

func TestAddressAlerts(t *testing.T) {
	g, parts := NewWithT(t), Parts{Route: true}
	rules, err := json.Marshal(File{Groups: []Group{For(payments(), payments().Status.Effective, parts)}})
	g.Expect(err).NotTo(HaveOccurred())
	fires := promtool.Test(t, rules, "testdata/address.yaml")
	for alert := range severities(payments(), parts) {
		g.Expect(fires).To(HaveKeyWithValue(alert, true))
	}
}
