package phrase_test

import (
	"testing"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/phrase"
)

// The expected strings match the wording of released operator versions. If this test fails, restore the phrase instead
// of changing the test.
func TestPhrasesKeepTheirReleasedWording(t *testing.T) {
	for _, c := range []struct{ got, want string }{
		{phrase.CannotShrink, "cannot shrink"},
		{phrase.CannotBeDowngraded, "cannot be downgraded"},
	} {
		if c.got != c.want {
			t.Errorf("got %q, but released programs rely on %q", c.got, c.want)
		}
	}
}
