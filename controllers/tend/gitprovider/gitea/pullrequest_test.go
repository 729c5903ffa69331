package gitea

import (
	"net/http"
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

func TestOpen(t *testing.T) {
	w := newWorld(t)
	w.Expect(w.PullRequest(t.Context(), w.repository, "main", proposal.Branch)).To(BeNil())
	sha, request := w.open(t.Context())
	w.Expect(request).To(HaveValue(Equal(PullRequest{
		Number: 1, URL: real.URL + "/" + w.repository + "/pulls/1", State: "open", Head: sha,
	})))
	w.Expect(w.Open(t.Context(), w.repository, proposal)).To(Equal(request))
	w.Expect(w.PullRequest(t.Context(), w.repository, "main", proposal.Branch)).To(Equal(request))
}

func TestOpenAtTheSameTime(t *testing.T) {
	w := newWorld(t)
	_, err := w.Commit(t.Context(), w.repository, w.example(t.Context()))
	w.Expect(err).NotTo(HaveOccurred())
	second := &Client{URL: w.URL, Token: w.Token, HTTP: &http.Client{}}
	var twin *PullRequest
	w.network.before = func() {
		twin, err = second.Open(t.Context(), w.repository, proposal)
		w.Expect(err).NotTo(HaveOccurred())
	}
	w.Expect(w.Open(t.Context(), w.repository, proposal)).To(Equal(twin))
}

func TestReviewers(t *testing.T) {
	for team, want := range map[string][]string{"approvers": {"approvers"}, "unknown": nil} {
		t.Run(team, func(t *testing.T) {
			w := newWorld(t)
			_, err := w.Commit(t.Context(), w.repository, w.example(t.Context()))
			w.Expect(err).NotTo(HaveOccurred())
			p := proposal
			p.Reviewers = []string{team}
			_, err = w.Open(t.Context(), w.repository, p)
			w.Expect(err).NotTo(HaveOccurred())
			var answer struct {
				Teams []struct{ Name string } `json:"requested_reviewers_teams"`
			}
			w.Expect(w.call(t.Context(), http.MethodGet, w.repository, "pulls/1", nil, &answer)).To(Succeed())
			var got []string
			for _, reviewer := range answer.Teams {
				got = append(got, reviewer.Name)
			}
			w.Expect(got).To(Equal(want))
		})
	}
}

func TestMerged(t *testing.T) {
	w := newWorld(t)
	sha, request := w.open(t.Context())
	w.Expect(real.Merge(t.Context(), "alice", w.repository, request.Number)).To(Succeed())
	w.Expect(w.Close(t.Context(), w.repository, request.Number)).To(Succeed())
	got, err := w.PullRequest(t.Context(), w.repository, "main", proposal.Branch)
	w.Expect(err).NotTo(HaveOccurred())
	w.Expect(got.MergedAt).To(HaveValue(BeTemporally("~", time.Now(), time.Hour)))
	want := *request
	want.State, want.Merged, want.MergedBy, want.MergedAt, want.ClosedAt = "closed", true, "alice", got.MergedAt, got.ClosedAt
	w.Expect(*got).To(Equal(want))
	w.Expect(got.Head).To(Equal(sha))
}

func TestClosed(t *testing.T) {
	w := newWorld(t)
	_, request := w.open(t.Context())
	for range 2 {
		w.Expect(w.Close(t.Context(), w.repository, request.Number)).To(Succeed())
	}
	got, err := w.Open(t.Context(), w.repository, proposal)
	w.Expect(err).NotTo(HaveOccurred())
	w.Expect(got.Number).To(Equal(request.Number), "a closed one is an answer, not a reason to ask again")
	w.Expect(got.State).To(Equal("closed"))
	w.Expect(got.Merged).To(BeFalse())
	w.Expect(got.ClosedAt).NotTo(BeNil())
}

func TestApprovals(t *testing.T) {
	w := newWorld(t)
	sha, request := w.open(t.Context())
	approvals := func(commit string) func() ([]string, error) {
		return func() ([]string, error) { return w.Approvals(t.Context(), w.repository, request.Number, commit) }
	}
	for _, review := range [][2]string{{"bob", "APPROVED"}, {"alice", "COMMENT"}, {"bob", "APPROVED"}, {"alice", "APPROVED"}} {
		w.Expect(real.Review(t.Context(), review[0], w.repository, request.Number, review[1])).To(Succeed())
	}
	w.Expect(approvals(sha)()).To(Equal([]string{"alice", "bob"}))
	w.Expect(real.Review(t.Context(), "bob", w.repository, request.Number, "REQUEST_CHANGES")).To(Succeed())
	w.Expect(approvals(sha)()).To(Equal([]string{"alice"}))

	moved, err := real.Push(t.Context(), w.repository, proposal.Branch, map[string]string{"evidence/app.json": "{1}"})
	w.Expect(err).NotTo(HaveOccurred())
	got, err := w.PullRequest(t.Context(), w.repository, "main", proposal.Branch)
	w.Expect(err).NotTo(HaveOccurred())
	w.Expect(got.Head).To(Equal(moved))
	w.Expect(approvals(moved)()).To(BeEmpty())
	w.Eventually(approvals(sha)).WithTimeout(time.Minute).Should(BeEmpty(), "the approval of alice is stale")
}

func TestLostAnswers(t *testing.T) {
	w := newWorld(t)
	commit := w.example(t.Context())
	w.network.lose = http.MethodPost
	_, err := w.Commit(t.Context(), w.repository, commit)
	w.Expect(err).To(MatchError(ContainSubstring("connection reset")))
	sha, err := w.Commit(t.Context(), w.repository, commit)
	w.Expect(err).NotTo(HaveOccurred())

	w.network.lose = http.MethodPost
	_, err = w.Open(t.Context(), w.repository, proposal)
	w.Expect(err).To(MatchError(ContainSubstring("connection reset")))
	request, err := w.Open(t.Context(), w.repository, proposal)
	w.Expect(err).NotTo(HaveOccurred())
	w.Expect(request.Number).To(BeEquivalentTo(1))
	w.Expect(request.Head).To(Equal(sha))

	w.network.lose = http.MethodPatch
	w.Expect(w.Close(t.Context(), w.repository, 1)).To(MatchError(ContainSubstring("connection reset")))
	w.Expect(w.Close(t.Context(), w.repository, 1)).To(Succeed())
}

func TestGiteaStopped(t *testing.T) {
	w := newWorld(t)
	_, request := w.open(t.Context())
	commit := w.example(t.Context())
	real.Down()
	calls := map[string]func() error{
		"File":        func() error { _, err := w.File(t.Context(), w.repository, "main", "README.md"); return err },
		"Commit":      func() error { _, err := w.Commit(t.Context(), w.repository, commit); return err },
		"PullRequest": func() error { _, err := w.PullRequest(t.Context(), w.repository, "main", "x"); return err },
		"Open":        func() error { _, err := w.Open(t.Context(), w.repository, proposal); return err },
		"Close":       func() error { return w.Close(t.Context(), w.repository, 1) },
		"Approvals":   func() error { _, err := w.Approvals(t.Context(), w.repository, 1, "x"); return err },
	}
	for name, call := range calls {
		err := call()
		w.Expect(err).To(MatchError(ContainSubstring("connection refused")), name)
		w.Expect(status(err)).To(BeZero(), "%s: a retry will help", name)
		w.Expect(err.Error()).NotTo(ContainSubstring(w.Token), name)
	}
	w.Expect(real.Up(t.Context())).To(Succeed())
	w.Expect(w.Open(t.Context(), w.repository, proposal)).To(Equal(request))
}
