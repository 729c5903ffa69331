package promotion

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider/gitea"
)

func TestDecided(t *testing.T) {
	for name, c := range map[string]struct {
		request  gitea.PullRequest
		decision string
		state    v1alpha1.State
		problem  string
	}{
		"open":                    {gitea.PullRequest{State: "open", Head: "ours"}, "", v1alpha1.StateInReview, ""},
		"open with other commits": {gitea.PullRequest{State: "open", Head: "other"}, "", v1alpha1.StateInReview, v1alpha1.ReasonEvidenceChanged},
		"merged":                  {gitea.PullRequest{State: "closed", Merged: true, Head: "ours"}, v1alpha1.Merged, v1alpha1.StatePromoted, ""},
		"merged something else":   {gitea.PullRequest{State: "closed", Merged: true, Head: "other"}, v1alpha1.EvidenceChanged, v1alpha1.StateRejected, ""},
		"closed":                  {gitea.PullRequest{State: "closed", Head: "ours"}, v1alpha1.Closed, v1alpha1.StateRejected, ""},
	} {
		t.Run(name, func(t *testing.T) {
			now := &v1alpha1.Promotion{SnapshotRef: "ours"}
			err := Decide(now, &c.request)
			if now.Decision != c.decision || State(now) != c.state || (err == nil) != (c.problem == "") || err != nil && !strings.HasPrefix(err.Error(), c.problem+": ") {
				t.Errorf("got %q, %s and %v", now.Decision, State(now), err)
			}
		})
	}
}

func TestRefusal(t *testing.T) {
	now := time.Date(2026, 12, 17, 0, 0, 0, 0, time.UTC)
	class := &v1alpha1.AppClass{Spec: v1alpha1.AppClassSpec{Git: &v1alpha1.Git{}}}
	app := func(expiry time.Time, built *v1alpha1.Artifact) *v1alpha1.App {
		return &v1alpha1.App{Spec: v1alpha1.AppSpec{Expiry: ptr.To(metav1.NewTime(expiry))}, Status: v1alpha1.AppStatus{SandboxArtifact: built}}
	}
	for want, err := range map[string]error{
		"":                          Refusal(app(now.Add(time.Second), &v1alpha1.Artifact{}), class, now),
		v1alpha1.ReasonExpired:      Refusal(app(now, &v1alpha1.Artifact{}), class, now),
		v1alpha1.ReasonNoBuild:      Refusal(app(now.Add(time.Second), nil), class, now),
		v1alpha1.ReasonNoRepository: Refusal(app(now.Add(time.Second), &v1alpha1.Artifact{}), &v1alpha1.AppClass{}, now),
	} {
		if (err == nil) != (want == "") || err != nil && !strings.HasPrefix(err.Error(), want+": ") {
			t.Errorf("want %q, got %v", want, err)
		}
	}
}
