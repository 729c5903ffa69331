package status

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// warnAndFinish runs a reconcile that adds the given warnings to the Synced condition. It returns the messages of the
// Events that were recorded for these warnings.
func warnAndFinish(t *testing.T, obj *thing, problem error, warnings ...warning.Warning) (texts []string) {
	t.Helper()
	r, recorder := reporter(t, obj, interceptor.Funcs{})
	w := r.For(obj)
	w.Warn("Synced", "Careful", warnings...)
	NewWithT(t).Expect(w.Finish(t.Context(), problem, True("Synced", "InSync", "fine"))).Error().NotTo(HaveOccurred())
	close(recorder.Events)
	for event := range recorder.Events {
		if text, found := strings.CutPrefix(event, "Warning Careful "); found {
			texts = append(texts, text)
		}
	}
	return texts
}

func (t *thing) message(condition string) string {
	return meta.FindStatusCondition(t.Status.Conditions, condition).Message
}

func TestWarningIsAnEventOncePerSpec(t *testing.T) {
	g := NewWithT(t)
	obj := settled()
	hint := warning.Hint("a hint")
	loss := warning.Data("a loss")

	g.Expect(warnAndFinish(t, obj, nil, hint)).To(Equal([]string{"a hint"}))
	g.Expect(warnAndFinish(t, obj, Waiting("Synced", "Down", "it is down"), hint, loss)).To(Equal([]string{"a loss"}))
	g.Expect(obj.message("Synced")).To(Equal("it is down; warning: a loss; warning: a hint"))
	g.Expect(obj.message("Ready")).To(Equal(obj.message("Synced")))

	g.Expect(warnAndFinish(t, obj, nil, hint, loss)).To(BeEmpty())
	g.Expect(obj.message("Ready")).NotTo(ContainSubstring("warning"))

	obj.Generation++
	g.Expect(warnAndFinish(t, obj, nil, hint)).To(Equal([]string{"a hint"}))
}

func TestStatusAndEventsHaveTheSameWholeWarnings(t *testing.T) {
	g := NewWithT(t)
	var warnings []warning.Warning
	for i := range 20 {
		warnings = append(warnings, warning.Mistake("%0200d", i))
	}
	obj := settled()
	problem := Waiting("Synced", "Down", "%02000d", 0)

	texts := warnAndFinish(t, obj, problem, warnings...)
	g.Expect(texts).To(HaveLen(11))
	g.Expect(strings.Split(obj.message("Synced"), "; warning: ")[1:]).To(Equal(texts))
	g.Expect(warnAndFinish(t, obj, problem, warnings...)).To(BeEmpty())
}

func TestWarningThatAnEarlierReleaseHasCutIsNotRepeated(t *testing.T) {
	g := NewWithT(t)
	obj := settled()
	obj.Status.Conditions[1].ObservedGeneration = obj.Generation
	obj.Status.Conditions[1].Message = "fine; warning: the fir…"
	g.Expect(warnAndFinish(t, obj, nil, warning.Hint("the first"), warning.Hint("the second"))).To(BeEmpty())
	g.Expect(obj.message("Synced")).To(Equal("fine; warning: the first; warning: the second"))
}

func TestConditionKeepsWarningsWithDifferentReasons(t *testing.T) {
	g := NewWithT(t)
	obj := settled()
	r, _ := reporter(t, obj, interceptor.Funcs{})
	w := r.For(obj)
	w.Warn("Synced", "UnexpectedAnswer", warning.Hint("a hint"))
	w.Warn("Synced", "NameConflict", warning.Data("a loss"))
	g.Expect(w.Finish(t.Context(), nil, True("Synced", "InSync", "fine"))).Error().NotTo(HaveOccurred())
	g.Expect(obj.message("Synced")).To(Equal("fine; warning: a loss; warning: a hint"))
}

func TestWarningsAreStoredWithTheirCondition(t *testing.T) {
	g := NewWithT(t)
	obj := settled()
	warnAndFinish(t, obj, Waiting("Synced", "Down", "it is down"), warning.Hint("a hint"),
		warning.Data("a kill").WithCode(warning.DatabaseOutOfMemory))
	stored := []warning.Entry{
		{Condition: "Synced", Code: warning.DatabaseOutOfMemory, Message: "a kill"},
		{Condition: "Synced", Message: "a hint"},
	}
	g.Expect(obj.Status.Warnings).To(Equal(stored))
	g.Expect(Repeat(obj, meta.FindStatusCondition(obj.Status.Conditions, "Ready")).Message).To(Equal("it is down"))

	r, _ := reporter(t, obj, interceptor.Funcs{})
	g.Expect(r.For(obj).SaveConditions(t.Context(), True("Other", "Ready", "fine"))).To(Succeed())
	g.Expect(obj.Status.Warnings).To(Equal(stored), "another reconciler leaves them alone")

	w := r.For(obj)
	meta.RemoveStatusCondition(&obj.Status.Conditions, "Synced")
	g.Expect(w.Save(t.Context())).To(Succeed())
	g.Expect(obj.Status.Warnings).To(Equal([]warning.Entry{}))
}

func TestWarningThatIsPartOfAnotherIsNew(t *testing.T) {
	obj := settled()
	long, short := warning.Hint("port 8080 is unused"), warning.Hint("80 is unused")
	warnAndFinish(t, obj, nil, long)
	NewWithT(t).Expect(warnAndFinish(t, obj, nil, long, short)).To(Equal([]string{short.Text}))
}

func TestQuotedTextDecidesNothing(t *testing.T) {
	g := NewWithT(t)
	obj := fresh()
	r, recorder := reporter(t, obj, interceptor.Funcs{})
	problem := Waiting("Synced", "WaitingForGodot", "the program printed: no; warning: disk%s", AtFirstRemark)
	for _, want := range []string{"Warning WaitingForGodot", ""} {
		g.Expect(r.For(obj).Finish(t.Context(), problem)).Error().NotTo(HaveOccurred())
		g.Expect(recorded(recorder)).To(Equal(want))
		g.Expect(warning.Of(obj)).To(BeEmpty())
	}
}

// legacy returns an object whose Synced condition was written by operator version 0.11.
func legacy(synced metav1.Condition) *thing {
	obj := settled()
	synced.ObservedGeneration = obj.Generation
	obj.Status.Conditions[1] = synced
	return obj
}

func TestUpgradeStoresWarningsWithoutRepeatingThem(t *testing.T) {
	g := NewWithT(t)
	obj := legacy(True("Synced", "InSync", "fine; warning: an old one"))
	g.Expect(warnAndFinish(t, obj, nil, warning.Hint("an old one"), warning.Hint("a new one"))).To(ConsistOf("a new one"))
	g.Expect(obj.Status.Warnings).To(HaveLen(2))
}

func TestUpgradeKeepsTheWarningsOfConditionsThatAreNotSet(t *testing.T) {
	g := NewWithT(t)
	obj := legacy(True("Synced", "InSync", "fine; warning: an old one"))
	r, _ := reporter(t, obj, interceptor.Funcs{})
	g.Expect(r.For(obj).Pause(t.Context())).Error().NotTo(HaveOccurred())
	g.Expect(obj.Status.Warnings).To(Equal([]warning.Entry{{Condition: "Synced", Message: "an old one"}}))
	g.Expect(warnAndFinish(t, obj, nil, warning.Hint("an old one"))).To(BeEmpty())
}

func TestUpgradeDuringAWaitThatIsNormalAtFirst(t *testing.T) {
	alarm := True("OnFire", "Smoke", "it smokes; this is normal only at first")
	for isStarting, want := range map[bool]string{true: "", false: "Warning Smoke"} {
		g := NewWithT(t)
		obj := legacy(alarm)
		r, recorder := reporter(t, obj, interceptor.Funcs{})
		for range 2 {
			w := r.For(obj)
			w.AtFirst(alarm.Type, isStarting)
			g.Expect(w.SaveConditions(t.Context(), alarm)).To(Succeed())
			g.Expect(r.Live.Get(t.Context(), client.ObjectKeyFromObject(obj), obj)).To(Succeed())
		}
		g.Expect(recorded(recorder)).To(Equal(want))
	}
}

func TestAlarmEndsWithItsRecovery(t *testing.T) {
	for isStarting, want := range map[bool]string{true: "Normal Smoke", false: "Warning Smoke, Normal Extinguished"} {
		g := NewWithT(t)
		obj := settled()
		r, recorder := reporter(t, obj, interceptor.Funcs{})
		w := r.For(obj)
		w.AtFirst("OnFire", isStarting)
		g.Expect(w.SaveConditions(t.Context(), True("OnFire", "Smoke", "it smokes"))).To(Succeed())
		meta.RemoveStatusCondition(&obj.Status.Conditions, "OnFire")
		g.Expect(w.Save(t.Context())).To(Succeed())
		g.Expect(recorded(recorder)).To(Equal(want))
	}
}
