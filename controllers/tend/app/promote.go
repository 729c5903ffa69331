package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/promotion"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// promote follows a request to production: image and answers are frozen, and proposed in a pull request,
// which people decide. No failure keeps the sandbox from being Ready.
func (p *pass) promote(ctx context.Context) {
	// Most reconciles have other causes, and must not use up the rate limit of the Git server.
	key := fmt.Sprint(p.app.UID, "/", p.app.Generation, p.class.Generation)
	if next, found := p.Polls.Get(key); found && !p.w.Forced() {
		p.w.RequeueAfter(time.Until(next.(time.Time)))
		return
	}
	before := p.app.Status.DeepCopy()
	err := p.follow(ctx)
	state, condition := promotion.Observe(p.app)
	p.app.Status.State = state
	if p.app.Spec.Promotion == nil && p.app.Status.Promotion == nil {
		p.drop(v1alpha1.ConditionPromotion)
		return
	}
	if err != nil {
		condition = p.failure(err)
	}
	p.Holds(condition)
	interval := p.reviewInterval(err)
	p.w.RequeueAfter(interval)
	// A result is remembered only once the status has it, because its write may fail.
	last := ptr.Deref(meta.FindStatusCondition(before.Conditions, condition.Type), metav1.Condition{})
	if err == nil && last.Message == condition.Message && last.ObservedGeneration == p.app.Generation && equality.Semantic.DeepEqual(before, &p.app.Status) {
		p.Polls.Set(key, time.Now().Add(interval), interval)
	}
}

// reviewInterval returns the time until the Git server is asked again.
func (p *pass) reviewInterval(err error) time.Duration {
	switch git := p.class.Spec.Git; {
	case err == nil && p.app.Status.State != v1alpha1.StateInReview:
		return p.Status.Resync
	case git != nil && git.Provider == v1alpha1.GitHub: // it allows 5,000 requests an hour
		return min(5*time.Minute, p.Status.Resync)
	}
	return min(time.Minute, p.Status.Resync)
}

// failure returns the condition Promotion for an error.
func (p *pass) failure(err error) metav1.Condition {
	reason, message := v1alpha1.ReasonUnreachable, status.Shorten(err.Error())
	switch known, isKnown := errors.AsType[*status.Error](err); {
	case isKnown:
		reason, message = known.Reason, known.Message
	case gitprovider.Status(err) != 0:
		reason, message = v1alpha1.ReasonRepositoryRefused, message+": ask the platform team"
	case apierrors.IsConflict(err):
		p.Add(status.ErrStale)
	}
	return status.False(v1alpha1.ConditionPromotion, reason, message)
}

// follow accepts a new request, and brings the accepted one up to date. A new request that is
// refused does not hide what becomes of the last one.
func (p *pass) follow(ctx context.Context) error {
	if !promotion.IsNew(p.app) {
		return p.sync(ctx)
	}
	next, err := promotion.Accept(p.app, p.class, p.Status.Now())
	if err != nil {
		return cmp.Or(err, p.sync(ctx))
	}
	if err = p.supersede(ctx); err != nil {
		return err
	}
	p.app.Status.Promotion = next
	if err = p.savePromotion(ctx); err != nil { // a crash must not propose another build
		return err
	}
	return p.sync(ctx)
}

// savePromotion writes the status before a change in Git, without the state of an earlier request.
func (p *pass) savePromotion(ctx context.Context) error {
	state, condition := promotion.Observe(p.app)
	p.app.Status.State = state
	return p.w.SaveConditions(ctx, condition)
}

// supersede withdraws the last request. It gives up only on a pull request that is gone, or in a former
// repository, and only if the repository of the class can be read.
func (p *pass) supersede(ctx context.Context) error {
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

func (p *pass) warnNotClosed(err error) {
	p.w.Warning(v1alpha1.EventPromotionClosed, "remove branch %s and its pull request yourself: %s", p.app.Status.Promotion.Branch, status.Shorten(err.Error()))
}

// withdraw closes the pull request of the last request, and deletes its branch.
func (p *pass) withdraw(ctx context.Context) error {
	if last := p.app.Status.Promotion; last == nil || last.Decision == v1alpha1.Merged {
		return nil
	}
	r, err := p.findReview(ctx)
	if err != nil {
		return err
	}
	return r.withdraw(ctx)
}

// sync opens, closes or reads the pull request of the accepted request. Only a merge is final.
func (p *pass) sync(ctx context.Context) error {
	accepted := p.app.Status.Promotion
	if accepted == nil {
		return nil
	} else if accepted.Decision == v1alpha1.Merged {
		return p.readProduction(ctx)
	}
	r, err := p.findReview(ctx)
	switch wanted := promotion.IsWanted(p.app); {
	case err != nil:
	case wanted && r.number == 0:
		r, err = p.propose(ctx)
	case !wanted && (accepted.Decision == "" || r.pull.State == gitprovider.Open):
		err = r.withdraw(ctx)
	}
	if err != nil {
		return err
	}
	if r.number == 0 { // it was withdrawn before anybody saw it
		p.app.Status.Promotion = nil
		return nil
	}
	return r.observe(ctx)
}

// propose commits the files, and opens the pull request.
func (p *pass) propose(ctx context.Context) (*review, error) {
	git := p.class.Spec.Git
	repository, base, err := p.readBase(ctx)
	if err != nil {
		return nil, err
	}
	source, err := p.application(ctx)
	if err != nil {
		return nil, err
	}
	proposal, err := promotion.Propose(p.app, p.class, source, base.Folder)
	if err != nil {
		return nil, err
	}
	r := &review{pass: p, repository: repository}
	if err = r.commit(ctx, base, proposal); err != nil {
		return nil, err
	}
	r.number, err = r.repository.Open(ctx, gitprovider.Proposal{Base: git.BaseBranch, Branch: r.accepted().Branch, Title: proposal.Title, Body: proposal.Body})
	if err != nil {
		return nil, err
	}
	if err = r.read(ctx); err == nil {
		p.w.Event(v1alpha1.ReasonInReview, "proposed %s: %s", r.accepted().Snapshot.Image, r.pull.URL)
	}
	return r, err
}

// application returns the Application in the sandbox that has the name of the App, or nil.
func (p *pass) application(ctx context.Context) (*unstructured.Unstructured, error) {
	o := &unstructured.Unstructured{}
	o.SetGroupVersionKind(sandbox.ApplicationKind)
	err := p.Live.Get(ctx, client.ObjectKey{Namespace: p.box().Name(), Name: p.app.Name}, o)
	if apierrors.IsNotFound(err) || apply.NotServed(err) {
		return nil, nil
	}
	return o, err
}
