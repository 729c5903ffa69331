package plan

import (
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestPreviewDoesNotGuessAtHiddenSources(t *testing.T) {
	f := stewardtest.New(t, "workload: {generate: [{name: KEY}]}")
	f.Secret("shop", "KEY")
	f.Applied()
	clear(f.Snap.Keys)
	assumeKeys(f.App, f.Snap, &f.Facts, func(kinds.Ref) bool { return true })
	f.Expect(f.SkipReason(stewardtest.Workload)).To(BeEmpty())
	f.Expect(f.Field(stewardtest.Workload, `{.metadata.annotations.platform\.steward\.sh/key-sources}`)).To(Equal("KEY=Secret/shop"))
}
