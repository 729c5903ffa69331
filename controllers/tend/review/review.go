// Package review keeps the pull request of an App's promotion: it opens, follows and withdraws it.
// Package promotion decides what is proposed, and what the result means.
package review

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
	utilcache "k8s.io/apimachinery/pkg/util/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/promotion"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// Reviewer talks to the Git servers of all AppClasses. All fields are required.
type Reviewer struct {
	Live client.Reader
	Git  *gitprovider.Clients
	// Polls has the time of the next request to the Git server, for each App.
	Polls *utilcache.Expiring
}

// promoter is a Reviewer for one App. It changes only the App's status.
type promoter struct {
	*Reviewer
	w     *status.Writer
	app   *v1alpha1.App
	class *v1alpha1.AppClass
}

// Reconcile brings the pull request and the status of a promotion up to date. Failures are reported in
// the condition Promotion, and do not keep the sandbox from being Ready.
func (r *Reviewer) Reconcile(ctx context.Context, w *status.Writer, app *v1alpha1.App, class *v1alpha1.AppClass) (found status.Findings) {
	// Most reconciles have other causes, and must not use up the rate limit of the Git server.
	key := fmt.Sprint(app.UID, "/", app.Generation, class.Generation)
	if next, polled := r.Polls.Get(key); polled && !w.Forced() {
		w.RequeueAfter(time.Until(next.(time.Time)))
		return found
	}
	p, before := &promoter{r, w, app, class}, app.Status.DeepCopy()
	err := p.follow(ctx)
	state, condition := promotion.Observe(app)
	app.Status.State = state
	if app.Spec.Promotion == nil && app.Status.Promotion == nil {
		meta.RemoveStatusCondition(&app.Status.Conditions, v1alpha1.ConditionPromotion)
		return found
	}
	if apierrors.IsConflict(err) {
		found.Add(status.ErrStale)
	}
	interval := p.pollInterval(err)
	w.RequeueAfter(interval)
	if err != nil {
		condition = asCondition(err)
	} else if isSaved(before, app, condition) { // else the write of the status may still fail
		r.Polls.Set(key, time.Now().Add(interval), interval)
	}
	found.SetCondition(condition)
	return found
}

// Withdraw closes the pull request of an App that is being deleted. It tries once, and records a
// failure as an Event: no deletion waits for Git.
func (r *Reviewer) Withdraw(ctx context.Context, w *status.Writer, app *v1alpha1.App, class *v1alpha1.AppClass) {
	p := &promoter{r, w, app, class}
	if err := p.withdraw(ctx); err != nil {
		p.warnNotClosed(err)
	}
}

// isSaved reports whether the status before the reconcile already had its result.
func isSaved(before *v1alpha1.AppStatus, app *v1alpha1.App, condition metav1.Condition) bool {
	last := meta.FindStatusCondition(before.Conditions, condition.Type)
	return last != nil && last.Message == condition.Message && last.ObservedGeneration == app.Generation && equality.Semantic.DeepEqual(before, &app.Status)
}

// pollInterval returns the time until the Git server is asked again.
func (p *promoter) pollInterval(err error) time.Duration {
	switch git := p.class.Spec.Git; {
	case err == nil && p.app.Status.State != v1alpha1.StateInReview:
		return p.w.Resync
	case git != nil && git.Provider == v1alpha1.GitHub: // it allows 5,000 requests an hour
		return min(5*time.Minute, p.w.Resync)
	}
	return min(time.Minute, p.w.Resync)
}

// asCondition returns the condition Promotion for an error.
func asCondition(err error) metav1.Condition {
	reason, message := v1alpha1.ReasonUnreachable, status.Shorten(err.Error())
	if known, isKnown := errors.AsType[*status.Error](err); isKnown {
		reason, message = known.Reason, known.Message
	} else if gitprovider.Status(err) != 0 {
		reason, message = v1alpha1.ReasonRepositoryRefused, message+": ask the platform team"
	}
	return status.False(v1alpha1.ConditionPromotion, reason, message)
}

// follow accepts a new request, and brings the accepted one up to date. A new request that is
// refused does not hide what becomes of the last one.
func (p *promoter) follow(ctx context.Context) error {
	if !promotion.IsNew(p.app) {
		return p.sync(ctx)
	}
	next, err := promotion.Accept(p.app, p.class, p.w.Now())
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
func (p *promoter) savePromotion(ctx context.Context) error {
	state, condition := promotion.Observe(p.app)
	p.app.Status.State = state
	return p.w.SaveConditions(ctx, condition)
}

// supersede withdraws the last request. It gives up only on a pull request that is gone, or in a former
// repository, and only if the repository of the class can be read.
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

func (p *promoter) warnNotClosed(err error) {
	p.w.Warning(v1alpha1.EventPromotionClosed, "remove branch %s and its pull request yourself: %s", p.app.Status.Promotion.Branch, status.Shorten(err.Error()))
}

// withdraw closes the pull request of the last request, and deletes its branch.
func (p *promoter) withdraw(ctx context.Context) error {
	if last := p.app.Status.Promotion; last == nil || last.Decision == v1alpha1.Merged {
		return nil
	}
	r, err := p.findPullRequest(ctx)
	if err != nil {
		return err
	}
	return r.withdraw(ctx)
}

// sync opens, closes or reads the pull request of the accepted request. Only a merge is final.
func (p *promoter) sync(ctx context.Context) error {
	accepted := p.app.Status.Promotion
	if accepted == nil {
		return nil
	} else if accepted.Decision == v1alpha1.Merged {
		return p.readProduction(ctx)
	}
	r, err := p.findPullRequest(ctx)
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
func (p *promoter) propose(ctx context.Context) (*pullRequest, error) {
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
	r := &pullRequest{promoter: p, repository: repository}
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
func (p *promoter) application(ctx context.Context) (*unstructured.Unstructured, error) {
	o := &unstructured.Unstructured{}
	o.SetGroupVersionKind(sandbox.ApplicationKind)
	err := p.Live.Get(ctx, client.ObjectKey{Namespace: v1alpha1.NamespaceName(p.app.Name), Name: p.app.Name}, o)
	if apierrors.IsNotFound(err) || apply.NotServed(err) {
		return nil, nil
	}
	return o, err
}
