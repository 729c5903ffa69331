package teamalert

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestAbsentThatCouldNotFireIsRejected(t *testing.T) {
	g := NewWithT(t)
	for _, text := range []string{"(absent(x) and hour() >= 0) or y > 1", "y > 1 or (absent(x) unless hour() < 8)"} {
		g.Expect(confine(text, "prod")).Error().To(MatchError(ContainSubstring(" on ()")), text)
	}
	for _, text := range []string{"(absent(x) and on () hour() >= 0) or y > 1", "absent(x) and hour() >= 0", "absent(x) or y > 1"} {
		g.Expect(confine(text, "prod")).Error().NotTo(HaveOccurred(), text)
	}
}
