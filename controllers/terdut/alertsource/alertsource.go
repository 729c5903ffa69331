// Package alertsource reconciles TerdutAlertSources: each is an integration of its team. The
// server shows the key of an integration once, in the answer to its creation; the operator
// keeps it in a Secret.
package alertsource

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/remote"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/secrets"
)

// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutalertsources,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutalertsources/status,verbs=update
// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutalertsources/finalizers,verbs=update
// +kubebuilder:rbac:groups="",resources=secrets,verbs=get;list;watch;create;patch;delete

// defaultGrace is how long a key works after it was replaced, unless the spec says it.
const defaultGrace = time.Hour

// Reconciler reconciles TerdutAlertSources. All fields are required.
type Reconciler struct {
	Client  client.Client
	Live    client.Reader
	Access  *access.Resolver
	Secrets *secrets.Outbox
	Status  *status.Reporter
}

// SetupWithManager adds the controller to the manager.
func (r *Reconciler) SetupWithManager(mgr ctrl.Manager) error {
	return r.Access.Controller(mgr, &v1alpha1.TerdutAlertSource{}, &v1alpha1.TerdutAlertSourceList{}).Owns(&corev1.Secret{}).Complete(r)
}

// Reconcile implements reconcile.Reconciler.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	source := &v1alpha1.TerdutAlertSource{}
	if err := r.Client.Get(ctx, req.NamespacedName, source); err != nil {
		if apierrors.IsNotFound(err) {
			r.Secrets.Forget(req.NamespacedName)
		}
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	w := r.Status.For(source)
	w.Requires(v1alpha1.ConditionReferencesResolved, v1alpha1.ConditionSynced)
	if err := r.Access.Migrate(ctx, w, source); err != nil {
		return w.Finish(ctx, err)
	}
	references := func(ctx context.Context) (*access.Target, error) {
		return r.Access.OfTeam(ctx, source.Namespace, source.Spec.TeamRef.Name)
	}
	deleteFormer := func(ctx context.Context, at *access.Target, former remote.Record) error {
		return remote.DeleteRecorded(ctx, w, r.kind(w, source, at), former)
	}
	if w.Deleting() {
		if err := r.Access.FinalizeFormer(ctx, w, source, deleteFormer); err != nil {
			return w.Finish(ctx, err)
		}
		return w.Finish(ctx, r.Access.Finalize(ctx, w, source, references, func(ctx context.Context, at *access.Target) error {
			return r.kind(w, source, at).cleanUp(ctx)
		}))
	}
	if err := r.Secrets.Flush(ctx, source); err != nil {
		return w.Finish(ctx, err)
	}
	if err := r.repeatCannotPage(ctx, w, source); err != nil {
		return w.Finish(ctx, err)
	}
	if w.Paused() {
		return w.Pause(ctx)
	}
	at, err := references(ctx)
	if err != nil {
		return w.Finish(ctx, err)
	}
	resolved := status.True(v1alpha1.ConditionReferencesResolved, v1alpha1.ReasonResolved, "the team is on the server")
	k := r.kind(w, source, at)
	if err = k.sync(ctx); err != nil {
		return w.Finish(ctx, err, resolved)
	}
	k.observeTestAlert(ctx)
	r.Access.ExpireFormer(ctx, w, source, k.Desired().Grace, deleteFormer)
	return w.Finish(ctx, nil, resolved, status.True(v1alpha1.ConditionSynced, v1alpha1.ReasonInSync, "the integration is on the server, and its key in the Secret"))
}

// repeatCannotPage copies the condition CannotPage of the team to a source that has a controller, such as an Application,
// which reads it there. Other sources are not written: an outage would cost a team two writes for each.
func (r *Reconciler) repeatCannotPage(ctx context.Context, w *status.Writer, source *v1alpha1.TerdutAlertSource) error {
	if metav1.GetControllerOfNoCopy(source) == nil || access.Recorded(source) == nil {
		return nil
	}
	team := &v1alpha1.TerdutTeam{}
	err := r.Client.Get(ctx, client.ObjectKey{Namespace: source.Namespace, Name: source.Spec.TeamRef.Name}, team)
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("read TerdutTeam %s/%s: %w", source.Namespace, source.Spec.TeamRef.Name, err)
	}
	if c := access.CannotPage(team); c != nil {
		return w.SaveConditions(ctx, *c)
	}
	meta.RemoveStatusCondition(&source.Status.Conditions, v1alpha1.ConditionCannotPage)
	return w.Save(ctx)
}

// kind implements remote.Kind for one TerdutAlertSource.
type kind struct {
	access.Record
	*Reconciler
	w      *status.Writer
	source *v1alpha1.TerdutAlertSource
	// keyOf is the integration whose key the Secret had when the list was read or we last wrote it, or 0.
	keyOf int64
}

func (r *Reconciler) kind(w *status.Writer, source *v1alpha1.TerdutAlertSource, at *access.Target) *kind {
	return &kind{Reconciler: r, w: w, source: source, Record: access.Record{Resource: source, At: at, Cache: r.Client, Kind: &v1alpha1.TerdutAlertSourceList{}}}
}

// sync makes the integration and its Secret as the spec asks.
func (k *kind) sync(ctx context.Context) error {
	if err := k.moveSecret(ctx); err != nil {
		return err
	}
	if err := k.endGrace(ctx); err != nil {
		return err
	}
	if err := k.Access.Move(ctx, k.w, k.source, k.At, k); err != nil {
		return err
	}
	if err := remote.Reconcile(ctx, k.w, k.source, k); err != nil {
		return err
	}
	return k.keepSecret(ctx)
}

// endGrace ends the grace period of the keys in former teams if a rotation is asked for: one of them may have leaked.
func (k *kind) endGrace(ctx context.Context) error {
	is := &k.source.Status
	if k.Desired().Rotate == is.Rotated {
		return nil
	}
	for i := range is.Former {
		if access.Time(is.Former[i].DeleteAfter).After(k.w.Now()) {
			is.Former[i].DeleteAfter = access.MetaTime(k.w.Now())
		}
	}
	return k.w.Save(ctx)
}

// cleanUp deletes the integration, and all that it has replaced.
func (k *kind) cleanUp(ctx context.Context) error {
	for is := &k.source.Status; ; is.Retiring = is.Retiring.Earlier {
		if err := remote.Delete(ctx, k.w, k.source, k); err != nil || is.Retiring == nil || is.Retiring.Earlier == nil {
			return err
		}
	}
}

func (k *kind) Desired() remote.Desired {
	// A missing annotation is no request.
	rotate := cmp.Or(v1alpha1.Token(k.source, v1alpha1.AnnotationRotate), k.source.Status.Rotated)
	return remote.Desired{
		Noun: "integration", Name: k.source.Spec.Name, Provisional: k.Provisional(), Grace: secrets.GracePeriod(k.source.Spec.RotationGrace, defaultGrace),
		Rotate: rotate, Keep: k.source.Spec.DeletionPolicy == v1alpha1.DeletionOrphan,
	}
}

func (k *kind) Load() remote.State {
	s := k.Record.Load()
	s.Rotated = k.source.Status.Rotated
	if retiring := k.source.Status.Retiring; retiring != nil {
		s.Retiring, s.DeleteAfter = &remote.Record{ID: retiring.ID, CreatedAt: access.Time(retiring.CreatedAt)}, retiring.DeleteAfter.Time
	}
	return s
}

func (k *kind) Store(s remote.State) {
	k.Record.Store(s)
	is := &k.source.Status
	is.Rotated, is.IntegrationID = s.Rotated, 0
	if s.Current != nil {
		is.IntegrationID, is.WebhookURLSecretRef = s.Current.ID, &v1alpha1.LocalRef{Name: k.secretName()}
	}
	switch { // the retiring integrations are a stack
	case s.Retiring == nil && is.Retiring != nil:
		is.Retiring = is.Retiring.Earlier
	case s.Retiring != nil && (is.Retiring == nil || is.Retiring.ID != s.Retiring.ID):
		is.Retiring = &v1alpha1.RetiringIntegration{
			ID: s.Retiring.ID, CreatedAt: access.MetaTime(s.Retiring.CreatedAt), DeleteAfter: metav1.NewTime(s.DeleteAfter), Earlier: is.Retiring,
		}
	}
}

// List marks the integration whose key is in our Secret. Nobody can read a key again: any
// other integration of ours has to be replaced.
func (k *kind) List(ctx context.Context, fresh bool) ([]remote.Object, error) {
	integrations, err := k.At.Integrations(ctx, k.At.TeamID, fresh)
	if err != nil {
		return nil, err
	}
	secret, err := k.secret(ctx, k.secretName(), fresh)
	if err != nil {
		return nil, err
	}
	owner := secrets.KeyOwnerOf(secret)
	k.keyOf = owner.ID
	out := make([]remote.Object, 0, len(integrations))
	for i := range integrations {
		o := remote.Object{ID: integrations[i].ID, Name: integrations[i].Name, CreatedAt: access.Created(integrations[i].CreatedAt)}
		o.Ours = owner.Is(o.ID, o.CreatedAt)
		o.KeyLost = !o.Ours
		if err = terdut.CheckKind(integrations[i].Kind, string(k.source.Spec.Kind)); err != nil && o.Ours && !k.w.Deleting() {
			return nil, err
		}
		out = append(out, o)
	}
	return out, nil
}

// Create makes sure that the Secret can be written before it creates an integration whose
// key belongs there.
func (k *kind) Create(ctx context.Context, name string) (remote.Object, error) {
	secret, err := k.prepareSecret(ctx)
	if err != nil {
		return remote.Object{}, err
	}
	if now := secrets.KeyOwnerOf(secret).ID; now != 0 && now != k.keyOf { // another instance has created one since
		return remote.Object{}, status.ErrStale
	}
	made, err := k.At.CreateIntegration(ctx, k.At.TeamID, string(k.source.Spec.Kind), name)
	if err != nil {
		return remote.Object{}, err
	}
	o := remote.Object{ID: made.ID, Name: made.Name, CreatedAt: access.Created(made.CreatedAt)}
	k.keyOf = o.ID
	return o, errors.Join(k.publish(ctx, secret, o, made.URL, made.Key), terdut.CheckKind(made.Kind, string(k.source.Spec.Kind)))
}

func (k *kind) Update(ctx context.Context, o remote.Object, name string) (remote.Object, error) {
	now, err := k.At.RenameIntegration(ctx, k.At.TeamID, o.ID, name)
	if err != nil {
		return remote.Object{}, err
	}
	o.Name = now.Name
	return o, nil
}

func (k *kind) Delete(ctx context.Context, o remote.Object) error {
	return k.At.DeleteIntegration(ctx, k.At.TeamID, o.ID)
}
