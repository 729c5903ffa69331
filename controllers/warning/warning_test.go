package warning_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

func TestAppendSortsAndDropsRepeats(t *testing.T) {
	message := warning.Append("ready",
		warning.Hint("h"), warning.Mistake("z"), warning.Warning{}, warning.Mistake("a"), warning.Data("d"), warning.Mistake("z"))
	NewWithT(t).Expect(message).To(Equal("ready; warning: d; warning: z; warning: a; warning: h"))
}

func TestMistakesDoNotHideALoss(t *testing.T) {
	g := NewWithT(t)
	var all []warning.Warning
	for i := range 10 {
		all = append(all, warning.Mistake("mistake %d", i))
	}
	g.Expect(warning.Shown("WorkloadReady", all)).To(Equal(all))

	loss := warning.Data("the directory is empty")
	shown := warning.Shown("WorkloadReady", append(all, loss))
	g.Expect(shown[0]).To(Equal(loss))
	g.Expect(shown[1:10]).To(Equal(all[:9]))
	g.Expect(shown[10:]).To(ConsistOf(
		warning.Hint("the WorkloadReady condition has 11 warnings. Correct the first 10 to see the others")))
}
