package app

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider/gitea"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/promotion"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// reviewInterval is the time between two looks at a pull request.
const reviewInterval = time.Minute

// promote follows the way of a request to production: the latest build is frozen, and proposed
// with its evidence in a pull request, which people decide. No failure keeps the sandbox from
// being Ready.
func (p *pass) promote(ctx context.Context) {
	want, now := p.app.Spec.Promotion, p.app.Status.Promotion
	if want == nil && now == nil {
		p.app.Status.State = v1alpha1.StateSandbox
		p.drop(v1alpha1.ConditionPromotion)
		return
	}
	err := p.follow(ctx, want, now)
	p.app.Status.State = promotion.State(p.app.Status.Promotion)
	p.tellPromotion(p.app.Status.Promotion, err)
	if err != nil || p.app.Status.Promotion.Decision == "" {
		p.w.RequeueAfter(reviewInterval)
	}
}

// follow takes the next step of a promotion: it closes a request that was taken back, looks at the
// pull request, and begins a new one.
func (p *pass) follow(ctx context.Context, want *v1alpha1.PromotionRequest, now *v1alpha1.Promotion) error {
	if want == nil && now.Decision == "" {
		if err := p.withdraw(ctx, now); err != nil {
			return err
		}
		if now.URL == "" {
			now.Decision = v1alpha1.Closed // else the pull request says whether it was merged before
		}
	}
	err := p.review(ctx, now)
	if want == nil || now != nil && now.Request == want.Request {
		return err
	}
	// Whatever is wrong with the old request, a new one is the way out.
	if err = p.request(ctx, want); err != nil {
		return err
	}
	return p.review(ctx, p.app.Status.Promotion)
}

// tellPromotion sets the condition Promotion.
func (p *pass) tellPromotion(now *v1alpha1.Promotion, err error) {
	var known *status.Error
	switch {
	case errors.As(err, &known):
		p.report(v1alpha1.ConditionPromotion, false, known.Reason, "%s", known.Message)
	case err != nil:
		p.report(v1alpha1.ConditionPromotion, false, v1alpha1.ReasonUnreachable, "%s", status.Shorten(err.Error()))
	case now.Decision == "":
		p.report(v1alpha1.ConditionPromotion, false, v1alpha1.ReasonInReview, "%s waits for a decision: %s", now.Snapshot.Image, now.URL)
	case now.Decision == v1alpha1.Merged:
		p.report(v1alpha1.ConditionPromotion, true, v1alpha1.ReasonPromoted, "%s was merged by %s", now.Snapshot.Image, now.DecidedBy)
	case now.Decision == v1alpha1.EvidenceChanged:
		p.report(v1alpha1.ConditionPromotion, false, v1alpha1.ReasonEvidenceChanged, "another commit than %s was merged, for which there is no evidence: look at %s", now.SnapshotRef, now.URL)
	default:
		p.report(v1alpha1.ConditionPromotion, false, v1alpha1.ReasonRejected, "the pull request was closed: %s. Change spec.promotion.request to ask again", now.URL)
	}
}

// request closes the pull request of an older request, and freezes the latest build for a new one.
func (p *pass) request(ctx context.Context, want *v1alpha1.PromotionRequest) error {
	now := p.Status.Now()
	if err := promotion.Refusal(p.app, p.class, now); err != nil {
		return err
	}
	if old := p.app.Status.Promotion; old != nil && old.Decision == "" {
		if err := p.withdraw(ctx, old); err != nil {
			return err
		}
		p.w.Event(v1alpha1.EventPromotionClosed, "closed %s: there is a newer request", old.URL)
	}
	sum := sha256.Sum256([]byte(string(p.app.UID) + want.Request))
	p.app.Status.Promotion = &v1alpha1.Promotion{
		Request: want.Request, RequestedBy: want.RequestedBy, RequestedAt: metav1.NewTime(now.Truncate(time.Second)),
		Snapshot: *p.app.Status.SandboxArtifact, ApproverGroup: p.class.Spec.Git.ApproverGroup,
		Branch: "promote/" + p.app.Name + "/" + hex.EncodeToString(sum[:6]),
	}
	return p.w.Save(ctx) // a crash must not propose another build
}

// withdraw closes a pull request. One that was merged a moment ago counts as merged.
func (p *pass) withdraw(ctx context.Context, old *v1alpha1.Promotion) error {
	repository, err := p.repository(ctx)
	if err != nil {
		return err
	}
	git := p.class.Spec.Git
	request, err := repository.PullRequest(ctx, git.Repository, git.BaseBranch, old.Branch)
	if err != nil || request == nil {
		return refused(err)
	}
	return refused(repository.Close(ctx, git.Repository, request.Number))
}

// review brings a promotion up to date with its pull request, which it makes if it is missing.
func (p *pass) review(ctx context.Context, now *v1alpha1.Promotion) error {
	if now == nil || now.Decision != "" {
		return nil
	}
	repository, err := p.repository(ctx)
	if err != nil {
		return err
	}
	git := p.class.Spec.Git
	if now.URL == "" {
		return p.propose(ctx, repository, now)
	}
	request, err := repository.PullRequest(ctx, git.Repository, git.BaseBranch, now.Branch)
	if err != nil {
		return refused(err)
	}
	if request == nil { // deleted with its repository
		now.Decision = v1alpha1.Closed
		return nil
	}
	if now.ApprovedBy, err = repository.Approvals(ctx, git.Repository, request.Number, now.SnapshotRef); err != nil {
		return refused(err)
	}
	return promotion.Decide(now, request)
}

// propose makes the commit and the pull request. Both are found if they exist already.
func (p *pass) propose(ctx context.Context, repository *gitea.Client, now *v1alpha1.Promotion) error {
	git := p.class.Spec.Git
	files, err := p.files(ctx, repository, now)
	if err != nil {
		return refused(err)
	}
	title := fmt.Sprintf("Promote %s to production", p.app.Name)
	now.SnapshotRef, err = repository.Commit(ctx, git.Repository, gitea.Commit{
		Base: git.BaseBranch, Branch: now.Branch, Message: fmt.Sprintf("%s\n\nApp %s", title, sandbox.Reference(p.app)),
		Time: now.RequestedAt.Time, Files: files,
	})
	if err != nil {
		return refused(err)
	}
	proposal := gitea.Proposal{Base: git.BaseBranch, Branch: now.Branch, Title: title, Body: promotion.Summary(p.app, now)}
	if git.ApproverGroup != "" {
		proposal.Reviewers = []string{git.ApproverGroup}
	}
	request, err := repository.Open(ctx, git.Repository, proposal)
	if err != nil {
		return refused(err)
	}
	now.URL = request.URL
	p.w.Event(v1alpha1.ReasonInReview, "proposed %s: %s", now.Snapshot.Image, now.URL)
	return nil
}

// repository returns the client for the repository of the class.
func (p *pass) repository(ctx context.Context) (*gitea.Client, error) {
	git := p.class.Spec.Git
	if git == nil {
		return nil, status.Waiting(v1alpha1.ConditionPromotion, v1alpha1.ReasonNoRepository, "AppClass %s has no repository for production: ask the platform team", p.class.Name)
	}
	name, secret := client.ObjectKey{Namespace: git.TokenSecretRef.Namespace, Name: git.TokenSecretRef.Name}, &corev1.Secret{}
	err := p.Live.Get(ctx, name, secret)
	if client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("read Secret %s: %w", name, err)
	}
	token := strings.TrimSpace(string(secret.Data["token"]))
	if apierrors.IsNotFound(err) || token == "" {
		return nil, status.Waiting(v1alpha1.ConditionPromotion, v1alpha1.ReasonSecretNotFound, "Secret %s with the key token does not exist: ask the platform team", name)
	}
	return &gitea.Client{URL: git.URL, Token: token, HTTP: p.HTTP}, nil
}

// refused turns a refusal of Gitea into a condition.
func refused(err error) error {
	var refusal *gitea.Refused
	if errors.As(err, &refusal) {
		return status.Waiting(v1alpha1.ConditionPromotion, v1alpha1.ReasonRepositoryRefused, "%s: ask the platform team", status.Shorten(err.Error()))
	}
	return err
}
