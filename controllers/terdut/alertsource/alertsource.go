// Package alertsource keeps an integration on a terdut-server in sync with a TerdutAlertSource. An integration is a
// webhook through which a team receives alerts. The server only returns the webhook's key when the integration is
// created, so the operator stores the key in a Secret, and replaces the integration if the key is lost.
package alertsource

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/lifecycle"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/paging"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/secrets"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutalertsources,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutalertsources/status,verbs=update
// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutalertsources/finalizers,verbs=update
// +kubebuilder:rbac:groups="",resources=secrets,verbs=get;list;watch;create;patch;delete

// Kind implements lifecycle.Kind for TerdutAlertSources.
type Kind struct {
	// Secrets writes the Secrets that contain the webhook keys. It is required.
	Secrets *secrets.Outbox
}

// New implements lifecycle.Kind.
func (*Kind) New() *v1alpha1.TerdutAlertSource { return &v1alpha1.TerdutAlertSource{} }

// Prepare retries storing a webhook key that an earlier reconcile could not write to its Secret. It also copies the
// team's CannotPage condition to the alert source, where the Application that owns the alert source can read it.
func (k *Kind) Prepare(ctx context.Context, w *status.Writer, source *v1alpha1.TerdutAlertSource) error {
	if err := k.Secrets.Flush(ctx, source); err != nil {
		return err
	}
	return paging.CopyToSource(ctx, w, source)
}

// Forget discards any webhook key that is still waiting in memory to be stored for a deleted TerdutAlertSource.
func (k *Kind) Forget(name types.NamespacedName) { k.Secrets.Forget(name) }

// Member implements lifecycle.Kind.
func (k *Kind) Member(w *status.Writer, source *v1alpha1.TerdutAlertSource, at *access.Target) lifecycle.Member {
	recorder := record.Recorder{Resource: source, Place: at.Place(), Cache: w.Client}
	return &member{Recorder: recorder, outbox: k.Secrets, w: w, source: source, at: at}
}

// member implements lifecycle.Member and remote.Kind for one TerdutAlertSource.
type member struct {
	record.Recorder
	outbox *secrets.Outbox
	w      *status.Writer
	source *v1alpha1.TerdutAlertSource
	at     *access.Target
	// keyOwnerID is the ID of the integration whose key was in the webhook Secret when List last ran, or of the
	// integration that Create has created since. It is 0 if the Secret contained no key.
	keyOwnerID int64
	// isUntestable is true if the webhook URL in the Secret does not have the format that the operator expects, so that
	// the operator cannot test the webhook.
	isUntestable bool
}

// Sync brings the integration on the server and its webhook Secret to the desired state. It also updates the status
// with the progress of a test alert, if one was requested.
func (m *member) Sync(ctx context.Context) ([]metav1.Condition, error) {
	resolved := status.True(v1alpha1.ConditionReferencesResolved, v1alpha1.ReasonResolved,
		"the team exists on the server")
	if err := m.syncIntegration(ctx); err != nil {
		return []metav1.Condition{resolved}, err
	}
	m.observeTestAlert(ctx)
	m.warnOfWebhookForm()
	m.warnOfOlderKey()
	const message = "the integration exists on the server, and its key is stored in the Secret"
	return []metav1.Condition{resolved, status.True(v1alpha1.ConditionSynced, v1alpha1.ReasonInSync, message)}, nil
}

// warnOfWebhookForm adds a warning to the Synced condition if the operator cannot test the webhook because its URL has
// an unexpected format. The warning is only a hint, because the webhook still receives alerts.
func (m *member) warnOfWebhookForm() {
	if !m.isUntestable {
		return
	}
	checksAreOff := warning.Hint("the webhook URL has an unexpected format, so two checks are disabled. The operator " +
		"cannot verify the key of an integration that it adopts. It also cannot detect whether the server rejects " +
		"alerts. To enable the checks, see docs/on-call/real-server.md")
	m.w.Warn(v1alpha1.ConditionSynced, v1alpha1.ReasonUnexpectedAnswer, checksAreOff)
}

// warnOfOlderKey adds a warning to the Synced condition while the integration keeps its temporary name because an older
// integration uses the name in the spec. This can happen after the server is restored from a backup, if the operator
// cannot prove that it has revoked the older integration.
func (m *member) warnOfOlderKey() {
	if recorded := record.Of(m.source); recorded == nil || recorded.Name != m.Provisional() {
		return
	}
	olderKey := warning.Data(
		"an older integration already uses the name %q, so this alert source's integration is named %q. If the server "+
			"was restored from a backup, the older integration's key is valid again even though it had been replaced. "+
			"Delete the older integration on the server",
		m.source.Spec.Name, m.Provisional())
	m.w.Warn(v1alpha1.ConditionSynced, v1alpha1.ReasonNameConflict, olderKey)
}

func (m *member) syncIntegration(ctx context.Context) error {
	if err := m.moveSecret(ctx); err != nil {
		return err
	}
	if err := m.endGrace(ctx); err != nil {
		return err
	}
	if err := remote.Reconcile(ctx, m.w, m.source, m); err != nil {
		return err
	}
	return m.updateSecret(ctx)
}

// endGrace handles a pending key rotation for an alert source that has recently moved between teams. It ends the grace
// period of the integrations in the previous teams, so that they are deleted without further delay. The rotation may
// have been requested because one of their keys has leaked.
func (m *member) endGrace(ctx context.Context) error {
	sourceStatus := &m.source.Status
	if m.Desired().Rotate == sourceStatus.Rotated {
		return nil
	}
	for i := range sourceStatus.Former {
		if record.Time(sourceStatus.Former[i].DeleteAfter).After(m.w.Now()) {
			sourceStatus.Former[i].DeleteAfter = record.MetaTime(m.w.Now())
		}
	}
	return m.w.Save(ctx)
}

// Remove deletes the alert source's integration from the server, as well as all the retiring integrations that key
// rotations have replaced. remote.Delete only sees the newest retiring integration, so it is called once for each of
// them.
func (m *member) Remove(ctx context.Context) error {
	for {
		if err := remote.Delete(ctx, m.w, m.source, m); err != nil {
			return err
		}
		retiring := m.source.Status.Retiring
		if retiring == nil || retiring.Earlier == nil {
			return nil
		}
		m.source.Status.Retiring = retiring.Earlier
	}
}

// RemoveFormer deletes the integration that the alert source left behind in a previous team when its teamRef changed.
func (m *member) RemoveFormer(ctx context.Context, former remote.Record) error {
	return remote.DeleteRecorded(ctx, m.w, m, former)
}

// Grace returns how long an old webhook key stays valid after a key rotation or a move to another team.
func (m *member) Grace() time.Duration {
	return secrets.GracePeriod(m.source.Spec.RotationGrace, v1alpha1.DefaultRotationGrace)
}

func (m *member) Desired() remote.Desired {
	// If the `rotate` annotation is missing, use the last handled value, so that removing the annotation does not
	// trigger a rotation.
	rotate := cmp.Or(v1alpha1.Token(m.source, v1alpha1.AnnotationRotate), m.source.Status.Rotated)
	return remote.Desired{
		Noun: "integration", Name: m.source.Spec.Name, Provisional: m.Provisional(), NameIsOptional: true, Grace: m.Grace(),
		Rotate: rotate, Keep: m.source.Spec.DeletionPolicy == v1alpha1.DeletionOrphan,
	}
}

func (m *member) Load() remote.State {
	state := m.Recorder.Load()
	state.Rotated = m.source.Status.Rotated
	if retiring := m.source.Status.Retiring; retiring != nil {
		state.Retiring = &remote.Record{ID: retiring.ID, CreatedAt: record.Time(retiring.CreatedAt)}
		state.DeleteAfter = retiring.DeleteAfter.Time
	}
	return state
}

// Store records the state of the integrations in the alert source's status, in memory only. The status keeps the
// retiring integrations, which key rotations have replaced, as a stack. A state with a new retiring integration pushes
// it onto the stack, and a state without one pops the newest.
func (m *member) Store(state remote.State) {
	m.Recorder.Store(state)
	sourceStatus := &m.source.Status
	sourceStatus.Rotated = state.Rotated
	sourceStatus.IntegrationID = 0
	if state.Current != nil {
		sourceStatus.IntegrationID = state.Current.ID
		sourceStatus.WebhookURLSecretRef = &v1alpha1.LocalRef{Name: m.secretName()}
	}
	switch retiring := state.Retiring; {
	case retiring == nil && sourceStatus.Retiring != nil:
		m.rememberRevoked(sourceStatus.Retiring)
		sourceStatus.Retiring = sourceStatus.Retiring.Earlier
	case retiring != nil && !isSame(sourceStatus.Retiring, retiring):
		sourceStatus.Retiring = &v1alpha1.RetiringIntegration{
			ID: retiring.ID, CreatedAt: record.MetaTime(retiring.CreatedAt),
			DeleteAfter: metav1.NewTime(state.DeleteAfter), Earlier: sourceStatus.Retiring,
		}
	}
}

// isSame reports whether two records identify the same integration. Their IDs alone may be from different databases.
func isSame(stored *v1alpha1.RetiringIntegration, other *remote.Record) bool {
	return stored != nil && stored.ID == other.ID && remote.SameTime(record.Time(stored.CreatedAt), other.CreatedAt)
}

// List returns the team's integrations. The integration whose key is in the alert source's Secret is marked as Ours,
// and all others are marked as KeyLost. The server never returns a key again, so if one of those others belongs to this
// alert source, it has to be replaced.
func (m *member) List(ctx context.Context, fresh bool) ([]remote.Object, error) {
	fresh = fresh || m.IsEarlierOutdated(ctx, m.at.Object)
	integrations, secret, err := m.read(ctx, fresh)
	if err != nil {
		return nil, err
	}
	if !fresh && slices.ContainsFunc(integrations, m.isRevoked) {
		return m.List(ctx, true)
	}
	followsDatabase := fresh && !m.at.IsCleanUp()
	if followsDatabase {
		if integrations, err = m.revokeAgain(ctx, integrations); err != nil {
			return nil, err
		}
		if secret, err = m.restoreKey(ctx, secret, integrations); err != nil {
			return nil, err
		}
	}
	owner := secrets.KeyOwnerOf(secret)
	m.keyOwnerID = owner.ID
	out := make([]remote.Object, 0, len(integrations))
	for i := range integrations {
		o := remote.Object{ID: integrations[i].ID, Name: integrations[i].Name, CreatedAt: record.Created(integrations[i].CreatedAt)}
		o.Ours = owner.Is(o.ID, o.CreatedAt)
		o.KeyLost = !o.Ours
		if err = terdut.CheckKind(integrations[i].Kind, string(m.source.Spec.Kind)); err != nil && o.Ours && !m.w.Deleting() {
			return nil, err
		}
		out = append(out, o)
	}
	if followsDatabase {
		_, err = m.Follow(ctx, m.w, m.at.Object, m, out)
	}
	return out, err
}

// read returns the team's integrations, and the webhook Secret if it exists. If fresh is false, both may come from a
// cache.
func (m *member) read(ctx context.Context, fresh bool) ([]terdutapi.Integration, *corev1.Secret, error) {
	integrations, err := m.at.Integrations(ctx, m.at.TeamID, fresh)
	if err != nil {
		return nil, nil, err
	}
	secret, err := m.secret(ctx, m.secretName(), fresh)
	if err != nil {
		return nil, nil, err
	}
	id := secrets.KeyOwnerOf(secret).ID
	isListed := slices.ContainsFunc(integrations, func(i terdutapi.Integration) bool { return i.ID == id })
	if fresh && id != 0 && !isListed {
		// Another operator instance may have created the Secret's integration between the two reads.
		integrations, err = m.at.Integrations(ctx, m.at.TeamID, true)
	}
	return integrations, secret, err
}

// Create creates an integration on the server, and stores its webhook URL and key in the Secret. The server returns the
// key only once, so Create first ensures that the Secret exists and belongs to this alert source.
func (m *member) Create(ctx context.Context, name string) (remote.Object, error) {
	secret, err := m.prepareSecret(ctx)
	if err != nil {
		return remote.Object{}, err
	}
	// The Secret contains the key of a different integration than it did when List ran, so another operator instance
	// has created an integration in the meantime.
	if now := secrets.KeyOwnerOf(secret).ID; now != 0 && now != m.keyOwnerID {
		return remote.Object{}, status.ErrStale
	}
	made, err := m.at.CreateIntegration(ctx, m.at.TeamID, string(m.source.Spec.Kind), name)
	if err != nil {
		return remote.Object{}, err
	}
	o := remote.Object{ID: made.ID, Name: made.Name, CreatedAt: record.Created(made.CreatedAt)}
	m.keyOwnerID = o.ID
	return o, errors.Join(m.publish(ctx, secret, o, made.URL, made.Key), terdut.CheckKind(made.Kind, string(m.source.Spec.Kind)))
}

func (m *member) Update(ctx context.Context, o remote.Object, name string) (remote.Object, error) {
	now, err := m.at.RenameIntegration(ctx, m.at.TeamID, o.ID, name)
	if err != nil {
		return remote.Object{}, err
	}
	o.Name = now.Name
	return o, nil
}

func (m *member) Delete(ctx context.Context, o remote.Object) error {
	return m.at.DeleteIntegration(ctx, m.at.TeamID, o.ID)
}
