package review

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/promotion"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// pullRequest holds the current state of the pull request for an App's accepted promotion request, and the repository
// that contains it.
type pullRequest struct {
	*promoter
	repository gitprovider.Repository
	// number is the number of the pull request. It is 0 if the pull request does not exist.
	number int64
	pull   gitprovider.PullRequest
}

// accepted returns the App's status.promotion. Call it again after writing the status, because a write can replace the
// pointer.
func (r *pullRequest) accepted() *v1alpha1.Promotion { return r.app.Status.Promotion }

// findPullRequest reads the App's pull request from the repository that is recorded in the status. If the Git server
// rejects that request, the repository may have been renamed, so it also tries the repository that the AppClass
// currently specifies.
func (p *promoter) findPullRequest(ctx context.Context) (r *pullRequest, err error) {
	if err = promotion.CheckClass(p.class); err != nil {
		return nil, err
	}
	accepted, current := p.app.Status.Promotion, p.class.Spec.Git.Repository
	for _, name := range slices.Compact([]string{cmp.Or(accepted.Repository, current), current}) {
		r = &pullRequest{promoter: p, number: accepted.Number}
		if r.repository, err = p.connect(ctx, name); err != nil {
			return nil, err
		}
		if err = r.read(ctx); err == nil {
			accepted.Repository = name
			return r, r.convertLegacyRequest(ctx)
		} else if gitprovider.Status(err) == 0 {
			break
		}
	}
	return nil, err
}

// read fetches the pull request from the Git server. If its number is not known, read searches by branch name. This
// finds a pull request that was created even though the operator never received the response.
func (r *pullRequest) read(ctx context.Context) (err error) {
	branch := r.accepted().Branch
	if r.number == 0 {
		r.number, err = r.repository.Find(ctx, r.class.Spec.Git.BaseBranch, branch)
	}
	if err == nil && r.number != 0 {
		r.pull, err = r.repository.PullRequest(ctx, r.number)
	}
	if existed := r.number != 0 || r.accepted().URL != ""; err == nil && existed && r.pull.Branch != branch {
		return &gitprovider.Rejected{Status: http.StatusNotFound, Message: "the repository has no pull request for branch " + branch}
	}
	return err
}

// commit creates the promotion's branch with the proposed files. It saves a digest of the files in the status before it
// creates the branch, and saves the commit's SHA afterwards. After a crash, the operator can therefore tell whether an
// existing branch contains the current proposal.
func (r *pullRequest) commit(ctx context.Context, base folder, proposal *promotion.Proposal) error {
	git, accepted := r.class.Spec.Git, r.accepted()
	digest := proposal.Folder.Digest()
	if accepted.Digest != digest || accepted.Path != base.path || accepted.Repository != git.Repository {
		if err := gitprovider.EnsureDeleted(ctx, r.repository, accepted.Branch); err != nil {
			return err
		}
		// The proposal has changed, so discard the warning that described the previous one.
		if accepted.Digest != "" {
			accepted.Warning = ""
		}
		promotion.AddWarning(accepted, proposal.Warning)
		accepted.Repository, accepted.Path, accepted.Digest = git.Repository, base.path, digest
		if err := r.savePromotion(ctx); err != nil {
			return err
		}
	}
	sha, err := gitprovider.EnsureCommit(ctx, r.repository, gitprovider.Commit{
		Base:    git.BaseBranch,
		Branch:  accepted.Branch,
		Message: proposal.Title + "\n\nApp " + sandbox.Reference(r.app),
		Files:   base.changes(proposal.Folder),
	})
	if err != nil || sha == r.accepted().SnapshotRef {
		return err
	}
	r.accepted().SnapshotRef = sha
	return r.savePromotion(ctx)
}

// withdraw closes the pull request if it is open, and deletes its branch unless it was merged. If the branch is
// protected from deletion, it only records a warning.
func (r *pullRequest) withdraw(ctx context.Context) error {
	if r.pull.State == gitprovider.Open {
		closeErr := r.repository.Close(ctx, r.number)
		readErr := r.read(ctx)
		if err := cmp.Or(closeErr, readErr); err != nil {
			return err
		}
		r.w.Event(v1alpha1.EventPromotionClosed, "closed %s because the App no longer requests this promotion", r.pull.URL)
	}
	if r.pull.State == gitprovider.Merged {
		return nil
	}
	err := gitprovider.EnsureDeleted(ctx, r.repository, r.accepted().Branch)
	if gitprovider.IsProtected(err) {
		r.warnNotClosed(err)
		return nil
	}
	return err
}

// observe reads the pull request's changes and approvals, and records its outcome in status.promotion. The outcome is
// only recorded after all reads have succeeded. For a newly opened pull request, observe also requests a review.
func (r *pullRequest) observe(ctx context.Context) error {
	accepted := r.accepted()
	if accepted.URL == "" && r.pull.State == gitprovider.Open {
		if err := r.requestReview(ctx); err != nil {
			return err
		}
	}
	verdict, err := r.judge(ctx)
	if err == nil && verdict.Intact {
		verdict.Conflict, err = r.hasConflict(ctx)
	}
	if err != nil {
		return err
	}
	commits := []string{accepted.SnapshotRef}
	if verdict.Intact {
		commits = append(commits, r.pull.Head)
	}
	approvals, err := r.repository.Approvals(ctx, r.number, commits...)
	if err == nil && r.pull.State != gitprovider.Open {
		err = r.readProduction(ctx)
	}
	if err != nil {
		return err
	}
	accepted.Number, accepted.ApprovedBy = r.number, sets.List(approvals)
	if others := promotion.DescribeOthers(r.pull, verdict); others != "" {
		r.w.Warning(v1alpha1.EventOtherFilesMerged, "pull request %s was merged, and it also changed %s. Review the "+
			"changes to those files",
			r.pull.URL, others)
	}
	return promotion.Decide(accepted, r.pull, verdict)
}

// requestReview requests a review from the AppClass's approver group, and records the group in the status if that
// succeeds. If the Git server rejects the request, it adds a warning instead of failing.
func (r *pullRequest) requestReview(ctx context.Context) error {
	group := r.class.Spec.Git.ApproverGroup
	if group == "" {
		return nil
	}
	switch err := r.repository.RequestReview(ctx, r.number, group); {
	case err == nil:
		r.accepted().ApproverGroup = group
	case gitprovider.Status(err) == 0:
		return err
	default:
		promotion.AddWarning(r.accepted(), "(the operator could not request a review: ask "+group+" yourself)")
		r.w.Warning(v1alpha1.EventReviewNotRequested,
			"could not request a review from %s, which may lack access to the repository: %s",
			group, status.Shorten(err.Error()))
	}
	return nil
}
