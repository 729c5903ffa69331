package review

import (
	"testing"

	. "github.com/onsi/gomega"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/gitfake"
)

const (
	inProduction = "spec: {workload: {image: registry.example.com/shop}}\n"
	edit         = "# edited\n"
)

// inReview returns a world whose open pull request changes the image of a manifest in production.
func inReview(t *testing.T, provider string) (*world, *gitfake.Pull) {
	w := newWorld(t)
	w.class.Spec.Git.Provider = provider
	w.push("main", manifestPath, inProduction)
	w.expectReconcile("InReview InReview")
	return w, w.git.Pulls[0]
}

// updateAfterEdit edits the manifest on main, and brings the branch up to date in one commit.
func (w *world) updateAfterEdit(pull *gitfake.Pull) {
	w.push("main", manifestPath, inProduction+edit)
	w.push(pull.Branch, manifestPath, pull.Head.Files[manifestPath]+edit)
	w.git.Rebase(pull)
}

func TestMergeIsJudgedByItsResult(t *testing.T) {
	for name, test := range map[string]func(*world, *gitfake.Pull){
		"a file outside of the folder": func(w *world, pull *gitfake.Pull) {
			w.push(pull.Branch, "apps/shopping/more.yaml", "unreviewed")
			w.expectReconcile("InReview EvidenceChanged")
			w.merge(pull)
			w.expectReconcile(promoted)
			w.expectReconcile(promoted)
			w.Expect(w.message()).To(HaveSuffix("differs from the sandbox) (with files that were not proposed: apps/shopping/more.yaml)"))
			w.Expect(w.events).To(ContainElement(MatchRegexp("^Warning OtherFilesMerged: .*apps/shopping/more.yaml")))
		},
		"another file in the folder": func(w *world, pull *gitfake.Pull) {
			w.push(pull.Branch, "apps/shop/more.yaml", "unreviewed")
			w.merge(pull)
			w.expectReconcile(rejected)
		},
		"the merge itself changes the manifest": func(w *world, pull *gitfake.Pull) {
			w.git.MergeResolved(pull, map[string]string{manifestPath: pull.Head.Files[manifestPath] + "# unreviewed\n"})
			w.expectReconcile(rejected)
		},
		"the merge keeps an edit of main": func(w *world, pull *gitfake.Pull) {
			w.push("main", manifestPath, inProduction+edit)
			w.git.MergeResolved(pull, map[string]string{manifestPath: pull.Head.Files[manifestPath] + edit})
			w.expectReconcile(promoted)
			w.Expect(w.events).NotTo(ContainElement(ContainSubstring("OtherFilesMerged")))
		},
		"another manifest in front of the proposal, and a fast-forward": func(w *world, pull *gitfake.Pull) {
			w.push(pull.Branch, manifestPath, pull.Head.Files[manifestPath]+"# unreviewed\n")
			w.git.Prepend(pull, map[string]string{manifestPath: inProduction + "# unreviewed\n"})
			w.git.FastForward(pull)
			w.expectReconcile(rejected)
		},
		"an update, and a fast-forward that is its own merge base": func(w *world, pull *gitfake.Pull) {
			w.updateAfterEdit(pull)
			w.git.FastForward(pull)
			pull.RecordMergeAsBase()
			w.expectReconcile(promoted)
		},
		"an update that is half noticed, and a squash": func(w *world, pull *gitfake.Pull) {
			pull.Lag(false)
			w.updateAfterEdit(pull)
			w.expectReconcile("InReview InReview")
			w.merge(pull)
			w.expectReconcile(promoted)
		},
		"an update, and one more edit of main": func(w *world, pull *gitfake.Pull) {
			w.updateAfterEdit(pull)
			w.push("main", manifestPath, inProduction+edit+edit)
			pull.Checking = true
			w.reconcile()
			w.Expect(w.message()).NotTo(ContainSubstring("did not propose"))
		},
		"a conflict": func(w *world, pull *gitfake.Pull) {
			w.push("main", manifestPath, inProduction+edit)
			w.expectReconcile("InReview MergeConflict")
			w.Expect(w.message()).To(HaveSuffix(
				"/1 cannot be merged, because apps/shop has changed on the base branch. To request a new promotion, change spec.promotion.request"))
			w.requestPromotion("2")
			w.expectReconcile("InReview InReview")
			w.Expect(pull.State).To(Equal("closed"))
		},
		"a check for conflicts that has not ended": func(w *world, pull *gitfake.Pull) {
			w.push("main", "README.md", "Others work here, too.")
			pull.Checking = true
			w.expectReconcile("InReview InReview")
		},
	} {
		for _, provider := range []string{v1alpha1.Gitea, v1alpha1.GitHub, v1alpha1.GitLab} {
			t.Run(name+"/"+provider, func(t *testing.T) { test(inReview(t, provider)) })
		}
	}
}

func TestFilesBeyondTheDiffLimitOfGitLab(t *testing.T) {
	w, pull := inReview(t, v1alpha1.GitLab)
	w.git.DiffLimit = 2
	w.push(pull.Branch, "large.yaml", "unreviewed")
	w.expectReconcile("InReview EvidenceChanged")
	w.merge(pull)
	w.expectReconcile(promoted)
	w.Expect(w.message()).To(HaveSuffix("files that were not proposed: some that the Git server does not list)"))
}
