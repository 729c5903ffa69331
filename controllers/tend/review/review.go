// Package review contains the controller that manages the pull request for an App's promotion to production. It opens
// the pull request, polls it until it is merged, and withdraws it if the request is replaced or removed. Withdrawing
// means closing the pull request and deleting its branch. The controller never merges anything.
//
// Package promotion decides what is proposed and what the outcome means, and explains the terms. Package gitprovider
// provides access to the Git server. Start reading at [Reconciler.Reconcile], which decides when to poll, and then at
// promoter.follow, which performs one poll.
//
// Changes must preserve two invariants. The operator saves an accepted request in the App's status before it creates
// anything in Git, so that it resumes the same promotion after a crash. An App only counts as promoted if its folder
// was merged with exactly the proposed change, which judge.go verifies.
package review

import (
	"cmp"
	"context"
	"net/http"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/promotion"
)

// promoter holds the state of one reconcile of an App's promotion. The App's status is the only Kubernetes state that
// it modifies.
type promoter struct {
	*Reconciler
	w     *status.Writer
	app   *v1alpha1.App
	class *v1alpha1.AppClass
	// leftover is the warning about a branch that this reconcile could not delete. It is empty if there is no such
	// branch.
	leftover string
	// base is the App's folder on the base branch. It is nil if this reconcile has not read the folder.
	base promotion.Folder
}

// follow accepts a new promotion request from the spec, if there is one, and synchronizes the accepted request with the
// Git server. If the new request is rejected, follow still tracks the pull request of the previous one.
func (p *promoter) follow(ctx context.Context) error {
	now := p.w.Now()
	p.app.Status.RefusedPromotion = promotion.Refusal(p.app, now)
	if !promotion.IsNew(p.app) {
		return p.sync(ctx)
	}
	next, err := promotion.Accept(p.app, p.class, now)
	if err != nil {
		syncErr := p.sync(ctx)
		return cmp.Or(err, syncErr)
	}
	promoted, err := p.isPromoted(ctx, next)
	if err != nil {
		return err
	}
	if promoted {
		p.app.Status.Promotion.Request = next.Request
		promotion.AddWarning(p.app.Status.Promotion, "(a later promotion request opened no pull request, because Git "+
			"already has the same image, purpose and data scopes)")
		p.w.Event(v1alpha1.ReasonPromoted, "did not open a pull request, because the base branch already contains %s "+
			"with the same purpose and data scopes", next.Snapshot.Image)
		return nil
	}
	if err = p.supersede(ctx); err != nil {
		return err
	}
	next.Warning = p.leftover
	p.app.Status.Promotion = next
	// Save the accepted request before creating anything in Git. After a crash, the operator might otherwise accept the
	// request again with a newer build.
	if err = p.savePromotion(ctx); err != nil {
		return err
	}
	return p.sync(ctx)
}

// isPromoted reports whether a new promotion request would change nothing. That is the case if it is for the same image
// as the last merged request, and the base branch still contains that image with the App's current purpose and data
// scopes.
func (p *promoter) isPromoted(ctx context.Context, next *v1alpha1.Promotion) (bool, error) {
	last := p.app.Status.Promotion
	if last == nil || last.Decision != v1alpha1.Merged {
		return false, nil
	}
	if last.Snapshot.Image != next.Snapshot.Image || last.DeclaredImage != next.DeclaredImage {
		return false, nil
	}
	_, base, err := p.readBase(ctx)
	if err != nil {
		return false, err
	}
	state, _ := promotion.Observe(p.app)
	isComplete := base.Folder[promotion.ManifestFile] != "" && base.Folder[promotion.EvidenceFile] != ""
	return state == v1alpha1.StatePromoted && isComplete, nil
}

// savePromotion writes the App's status between the steps that change Git. It first recomputes the state and the
// Promotion condition, so that the saved values do not describe a previous request.
func (p *promoter) savePromotion(ctx context.Context) error {
	state, condition := promotion.Observe(p.app)
	p.app.Status.State = state
	// While a new request is refused, the Promotion condition reports that refusal instead.
	if p.app.Status.RefusedPromotion != nil {
		return p.w.Save(ctx)
	}
	return p.w.SaveConditions(ctx, condition)
}

// supersede withdraws the pull request of the previous promotion request, before a new request replaces it.
//
// If the Git server rejects the withdrawal, supersede normally returns the error. It only records a warning instead if
// both of these are true:
//   - The pull request no longer exists, or it is in a repository that the AppClass no longer uses.
//   - The AppClass's current repository can be read, which rules out a general loss of access.
func (p *promoter) supersede(ctx context.Context) error {
	err := p.withdraw(ctx)
	if gitprovider.Status(err) == 0 {
		return err
	}
	moved := cmp.Or(p.app.Status.Promotion.Repository, p.class.Spec.Git.Repository) != p.class.Spec.Git.Repository
	if (moved || gitprovider.Status(err) == http.StatusNotFound) && p.readProduction(ctx) == nil {
		p.warnNotClosed(err)
		return nil
	}
	return err
}

// warnNotClosed tells the user to remove a promotion's branch and pull request manually, because the operator could
// not. It adds the warning to the status, and records an Event that includes the error.
func (p *promoter) warnNotClosed(err error) {
	p.leftover = "(remove branch " + p.app.Status.Promotion.Branch + " and its pull request yourself)"
	promotion.AddWarning(p.app.Status.Promotion, p.leftover)
	p.w.Warning(v1alpha1.EventPromotionClosed, "the operator could not clean up after the promotion, so remove branch "+
		"%s and its pull request yourself: %s",
		p.app.Status.Promotion.Branch, status.Shorten(err.Error()))
}

// withdraw closes the pull request of the last accepted promotion request and deletes its branch, unless it was merged.
func (p *promoter) withdraw(ctx context.Context) error {
	if !promotion.NeedsWithdrawal(p.app) {
		return nil
	}
	r, err := p.findPullRequest(ctx)
	if err != nil {
		return err
	}
	return r.withdraw(ctx)
}

// sync brings the pull request in line with the accepted promotion request, and records its state. It opens a missing
// pull request, and withdraws one whose request is no longer valid. A closed pull request is still polled, because it
// can be reopened. After a successful merge, only the base branch is read.
func (p *promoter) sync(ctx context.Context) error {
	accepted := p.app.Status.Promotion
	if accepted == nil {
		return nil
	} else if accepted.Decision == v1alpha1.Merged {
		return p.readProduction(ctx)
	}
	r, err := p.findPullRequest(ctx)
	if err != nil {
		return err
	}
	switch wanted := promotion.IsWanted(p.app); {
	case wanted && r.number == 0:
		r, err = p.propose(ctx)
	case !wanted && (accepted.Decision == "" || r.pull.State == gitprovider.Open):
		err = r.withdraw(ctx)
	}
	if err != nil {
		return err
	}
	// The request was withdrawn before a pull request was opened, so there is no outcome to record.
	if r.number == 0 {
		p.app.Status.Promotion = nil
		return nil
	}
	return r.observe(ctx)
}

// propose commits the proposed files to a new branch, and opens the pull request.
func (p *promoter) propose(ctx context.Context) (*pullRequest, error) {
	git := p.class.Spec.Git
	repository, base, err := p.readBase(ctx)
	if err != nil {
		return nil, err
	}
	contents, err := p.readSandbox(ctx)
	if err != nil {
		return nil, err
	}
	proposal, err := promotion.Propose(p.app, p.class, contents, base.Folder)
	if err != nil {
		return nil, err
	}
	r := &pullRequest{promoter: p, repository: repository}
	if err = r.commit(ctx, base, proposal); err != nil {
		return nil, err
	}
	r.number, err = r.repository.Open(ctx, gitprovider.Proposal{
		Base: git.BaseBranch, Branch: r.accepted().Branch, Title: proposal.Title, Body: proposal.Body,
	})
	if err != nil {
		return nil, err
	}
	if err = r.read(ctx); err == nil {
		p.w.Event(v1alpha1.ReasonInReview, "opened a pull request to promote %s: %s",
			r.accepted().Snapshot.Image, r.pull.URL)
	}
	return r, err
}
