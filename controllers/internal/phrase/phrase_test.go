package phrase_test

import (
	"testing"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/phrase"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// The expected strings match the wording of released operator versions. If this test fails, restore the phrase instead
// of changing the test.
func TestPhrasesKeepTheirReleasedWording(t *testing.T) {
	for _, c := range []struct{ got, want string }{
		{phrase.NormalAtFirst, "; this is normal only at first"},
		{phrase.Truncated, "…"},
		{phrase.AddedWithKubectl, "keeps what was added with kubectl"},
		{phrase.DeploymentPaused, "is paused, so it rolls nothing out"},
		{phrase.EditsNotCorrected, "has edits that are not corrected yet"},
		{phrase.CannotShrink, "cannot shrink"},
		{phrase.CannotBeDowngraded, "cannot be downgraded"},
		{phrase.DatabaseOutOfMemory, "PostgreSQL was killed for lack of memory"},
		{phrase.LegacyPromotionRejected, "the App has expired: set a later spec.expiry"},
		{phrase.PromotionRejected("first", ""), `request "first" was refused`},
		{phrase.PromotionRejected("first", "shop:1.2"), `request "first" for shop:1.2 was refused`},
		{warning.Append("ready", warning.Hint("one"), warning.Hint("two")), "ready; warning: one; warning: two"},
	} {
		if c.got != c.want {
			t.Errorf("got %q, but stored objects and released programs rely on %q", c.got, c.want)
		}
	}
}
