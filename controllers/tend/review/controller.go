package review

import (
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilcache "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/apimachinery/pkg/util/wait"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/promotion"
)

// Workers is the number of Apps whose promotions are reconciled concurrently. A single Git server can occupy at most a
// fifth of these workers.
const Workers = 5 * gitprovider.MaxSessions

const (
	// busyRetry is the minimum delay before a reconcile is retried when all sessions of the App's Git server are in
	// use.
	busyRetry = 500 * time.Millisecond
	// withdrawalGrace is how long the deletion of an App is delayed if its pull request cannot be closed because the
	// Git server fails. withdrawalRetry is the interval between attempts during that time.
	withdrawalGrace, withdrawalRetry = time.Minute, 15 * time.Second
)

// Reconciler maintains status.promotion, status.production, status.state and the Promotion condition of each App. It
// runs as a separate controller, so that enforcing a sandbox's rules never waits for a Git server. All fields are
// required.
type Reconciler struct {
	Client client.Reader
	Live   client.Reader
	// Secrets is a cache that contains the metadata of all Secrets.
	Secrets client.Reader
	Status  *status.Reporter
	Git     *gitprovider.Clients
	// Polls records the last poll of the Git server for each App, keyed by the App's UID.
	Polls *utilcache.Expiring
}

// poll records a reconcile that was allowed to query the Git server, regardless of whether the queries succeeded. The
// server is not polled again before the time in next, unless the inputs change.
type poll struct {
	inputs inputs
	next   time.Time
}

// inputs contains the values that determine whether an App's Git server is polled early. If any of them changes, the
// next reconcile polls without waiting for the interval to pass.
type inputs struct {
	generation int64
	// class and secret are the resource versions of the AppClass and of the Secret with the Git token.
	class, secret string
	// forced is the value of the App's `reconcile` annotation.
	forced string
	// build identifies the App's latest build. It is only set while a promotion request is waiting to be accepted.
	build string
	// waiver is the value of the App's `resume` annotation, which can postpone the App's expiry. It is only set while a
	// promotion request is waiting to be accepted.
	waiver string
}

// Reconcile implements reconcile.Reconciler. It does not send any requests if the App has no promotion, or if the next
// poll of the Git server is not due yet.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	app := &v1alpha1.App{}
	if err := r.Client.Get(ctx, req.NamespacedName, app); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	p := &promoter{Reconciler: r, w: r.Status.For(app), app: app, class: &v1alpha1.AppClass{}}
	if !p.hasWork() {
		return ctrl.Result{}, nil
	}
	// A missing AppClass ends the reconcile, unless the App is being deleted. A deletion must be able to finish without
	// the AppClass.
	err := r.Client.Get(ctx, client.ObjectKey{Name: app.Spec.ClassRef.Name}, p.class)
	if client.IgnoreNotFound(err) != nil || (err != nil && !p.w.Deleting()) {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	// Skip an App whose AppClass cannot be decoded. The sandbox controller reports that problem in the Ready condition.
	if decode.Check(p.class) != nil && !p.w.Deleting() {
		return ctrl.Result{}, nil
	}
	var next time.Duration
	if p.w.Deleting() {
		err = p.finalize(ctx)
	} else {
		next, err = p.pollIfDue(ctx)
	}
	if apierrors.IsConflict(err) {
		err = status.ErrStale
	}
	if later, ok := errors.AsType[status.Later](err); ok {
		return ctrl.Result{RequeueAfter: time.Duration(later)}, nil
	}
	return ctrl.Result{RequeueAfter: next}, err
}

// hasWork reports whether the App has a promotion that can be processed now.
//
// Unless the App is being deleted, it returns false until the sandbox controller has reconciled the current generation.
// That ensures that the sandbox's namespace belongs to the App, and that a new request finds the latest build in the
// status.
func (p *promoter) hasWork() bool {
	if p.w.Deleting() {
		return p.w.HasFinalizer() && promotion.NeedsWithdrawal(p.app)
	}
	conditions := p.app.Status.Conditions
	reported := meta.FindStatusCondition(conditions, v1alpha1.ConditionPromotion) != nil
	if p.app.Spec.Promotion == nil && p.app.Status.Promotion == nil && !reported {
		return false
	}
	namespace := meta.FindStatusCondition(conditions, v1alpha1.ConditionNamespaceReady)
	if namespace == nil || namespace.Status != metav1.ConditionTrue || namespace.ObservedGeneration != p.app.Generation {
		return false
	}
	return !p.w.Paused() && !meta.IsStatusConditionPresentAndEqual(conditions, v1alpha1.ConditionBuild, metav1.ConditionUnknown)
}

// begin reserves one of the Git server's sessions, and checks that the cached App is up to date. If it succeeds, the
// caller must call the returned function to free the session.
func (p *promoter) begin(ctx context.Context) (end func(), err error) {
	end = func() {}
	if git := p.class.Spec.Git; git != nil {
		if end = p.Git.Session(git.URL); end == nil {
			return nil, status.Later(wait.Jitter(busyRetry, 1))
		}
	}
	if err = p.w.CheckFresh(ctx); err != nil {
		end()
		return nil, err
	}
	return end, nil
}

// pollIfDue synchronizes the promotion with the Git server if the poll interval has passed or a relevant input has
// changed. It returns the time until the next poll. Most reconciles are triggered by unrelated changes to the App, and
// polling on each of them would use up the Git server's rate limit.
func (p *promoter) pollIfDue(ctx context.Context) (time.Duration, error) {
	secret, err := p.secretVersion(ctx)
	if err != nil {
		return 0, err
	}
	if last, found := p.Polls.Get(p.app.UID); found && last.(poll).inputs == p.inputs(secret) {
		return max(time.Until(last.(poll).next), time.Millisecond), nil
	}
	end, err := p.begin(ctx)
	if err != nil {
		return 0, err
	}
	defer end()
	problem := p.follow(ctx)
	if apierrors.IsConflict(problem) || errors.Is(problem, status.ErrStale) {
		return 0, problem
	}
	if err = p.report(ctx, problem); err != nil {
		return 0, err
	}
	// The previous request was dropped, but the request in the spec has not been accepted yet. Requeue the App so that
	// the next reconcile accepts it.
	if problem == nil && promotion.IsNew(p.app) {
		return 0, status.ErrStale
	}
	interval := p.pollInterval(problem)
	p.Polls.Set(p.app.UID, poll{inputs: p.inputs(secret), next: time.Now().Add(interval)}, interval)
	return interval, nil
}

// secretVersion returns the resource version of the Secret that contains the Git token. It returns an empty string if
// the AppClass does not configure Git or the Secret does not exist.
func (p *promoter) secretVersion(ctx context.Context) (string, error) {
	git := p.class.Spec.Git
	if git == nil {
		return "", nil
	}
	secret := &metav1.PartialObjectMetadata{}
	secret.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Secret"))
	if err := p.Secrets.Get(ctx, client.ObjectKey(git.TokenSecretRef), secret); client.IgnoreNotFound(err) != nil {
		return "", fmt.Errorf("look up Secret %s: %w", client.ObjectKey(git.TokenSecretRef), err)
	}
	return secret.ResourceVersion, nil
}

func (p *promoter) inputs(secretVersion string) inputs {
	in := inputs{
		generation: p.app.Generation,
		class:      p.class.ResourceVersion,
		secret:     secretVersion,
		forced:     p.app.Annotations[v1alpha1.Domain+"/reconcile"],
	}
	if !promotion.IsNew(p.app) {
		return in
	}
	in.waiver = p.app.Annotations[v1alpha1.AnnotationResume]
	if built := p.app.Status.SandboxArtifact; built != nil {
		in.build = built.Image
	}
	if c := meta.FindStatusCondition(p.app.Status.Conditions, v1alpha1.ConditionBuild); c != nil {
		in.build += " " + c.Reason
	}
	return in
}

// pollInterval returns the time until the next poll of the Git server. The interval is shorter while a pull request is
// in review or after a problem.
func (p *promoter) pollInterval(problem error) time.Duration {
	switch git := p.class.Spec.Git; {
	case problem == nil && p.app.Status.State != v1alpha1.StateInReview:
		return p.w.Resync
	// Poll GitHub less often, because it allows only 5,000 requests per hour.
	case git != nil && git.Provider == v1alpha1.GitHub:
		return min(5*time.Minute, p.w.Resync)
	}
	return min(time.Minute, p.w.Resync)
}

// report writes the App's state and Promotion condition to its status. If problem is not nil, it is reported in the
// Promotion condition, which does not affect the App's Ready condition.
func (p *promoter) report(ctx context.Context, problem error) error {
	state, condition := promotion.Observe(p.app)
	p.app.Status.State = state
	if p.app.Spec.Promotion == nil && p.app.Status.Promotion == nil {
		meta.RemoveStatusCondition(&p.app.Status.Conditions, v1alpha1.ConditionPromotion)
		return p.w.Save(ctx)
	}
	if problem != nil {
		condition = asCondition(problem)
	}
	if p.base != nil {
		p.w.Note(condition.Type, promotion.MissingManifest(p.app, p.base))
	}
	return p.w.SaveConditions(ctx, condition)
}

// asCondition converts an error to a Promotion condition with the status False.
func asCondition(err error) metav1.Condition {
	reason, message := v1alpha1.ReasonUnreachable, status.Shorten(err.Error())
	if known, isKnown := errors.AsType[*status.Error](err); isKnown {
		reason, message = known.Reason, known.Message
	} else if gitprovider.Status(err) != 0 {
		reason, message = v1alpha1.ReasonRepositoryRefused, message+"; ask the platform team to check the Git "+
			"repository and the operator's access to it"
	}
	return status.False(v1alpha1.ConditionPromotion, reason, message)
}

// finalize withdraws the pull request of an App that is being deleted. It then clears status.promotion, which allows
// the sandbox controller to remove the App's finalizer. If the withdrawal still fails after withdrawalGrace, finalize
// gives up and records a warning Event.
func (p *promoter) finalize(ctx context.Context) error {
	end, err := p.begin(ctx)
	if err != nil {
		return err
	}
	defer end()
	if err = p.withdraw(ctx); err != nil {
		// A status.Error means that the AppClass, its Git settings or its token Secret is missing. Retrying would not
		// help, so give up immediately.
		_, isMisconfigured := errors.AsType[*status.Error](err)
		if !isMisconfigured && time.Since(p.app.DeletionTimestamp.Time) < withdrawalGrace {
			return status.Later(withdrawalRetry)
		}
		p.warnNotClosed(err)
	}
	// Read the App again, because the sandbox controller has probably updated its status to report the deletion. A
	// conflict while saving would cause the whole withdrawal to be repeated.
	if err = p.w.Refresh(ctx); err != nil {
		return err
	}
	p.app.Status.Promotion = nil
	p.app.Status.State = v1alpha1.StateSandbox
	meta.RemoveStatusCondition(&p.app.Status.Conditions, v1alpha1.ConditionPromotion)
	return p.w.Save(ctx)
}
