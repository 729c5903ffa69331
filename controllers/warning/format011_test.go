package warning_test

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// The test uses the messages that operator version 0.11 wrote.
func TestWarningsOfAnEarlierVersion(t *testing.T) {
	const (
		kill   = "PostgreSQL was killed for lack of memory in pod a at 2026-12-03T09:11:00Z"
		added  = "Deployment shop keeps what was added with kubectl: env"
		paused = "Deployment shop is paused, so it rolls nothing out"
		drift  = "Deployment shop has edits that are not corrected yet: image"
	)
	g := NewWithT(t)
	conditions := []metav1.Condition{
		{Type: "Ready", Message: "it is down; warning: " + kill},
		{Type: "DatabaseReady", Message: "it is down; warning: " + kill},
		{Type: "RouteReady", Message: "no answer; this is normal only at first; warning: another"},
		{Type: "WorkloadReady", Message: "ready; warning: " + added + "; warning: " + paused + "; warning: " + drift},
	}
	stored := warning.InStatus(conditions, nil)
	g.Expect(stored.Texts()).To(Equal([]string{kill, "another", added, paused, drift}))
	g.Expect(stored.Texts(warning.ManualEdit)).To(Equal([]string{added, paused, drift}))
	g.Expect(stored.Has("DatabaseReady", warning.DatabaseOutOfMemory)).To(BeTrue())
	g.Expect(stored.Has("RouteReady", warning.NormalAtFirst)).To(BeTrue())
	g.Expect(stored.Has("DatabaseReady", warning.NormalAtFirst)).To(BeFalse())
	g.Expect(stored.TrimFrom(conditions[0].Message)).To(Equal("it is down"))

	g.Expect(warning.InStatus(conditions, []warning.Entry{})).To(BeEmpty(), "a current status is not parsed")
}
