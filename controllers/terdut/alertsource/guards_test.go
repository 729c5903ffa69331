package alertsource

import (
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/terduttest"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/differences"
)

func TestWebhookOfAnotherFormSaysThatItsGuardsAreOff(t *testing.T) {
	f := withSource(terduttest.New(t))
	f.Expect(f.syncedMessage()).NotTo(ContainSubstring("two checks are disabled"))

	base := terduttest.New(t)
	differences.WebhookPath.Install(base.Remote)
	f = withSource(base)
	message := f.syncedMessage()
	f.Expect(message).To(And(ContainSubstring("two checks are disabled"), Not(ContainSubstring(f.key()))))
	f.Expect(f.source.Status.Warnings).To(HaveLen(1))
	f.Expect(f.sync()).To(Equal(isReady))
	f.Expect(f.syncedMessage()).To(Equal(message))
}
