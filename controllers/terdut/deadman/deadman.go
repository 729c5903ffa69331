// Package deadman keeps a dead man's switch on a terdut-server in sync with a TerdutDeadmanSwitch.
//
// The server can create and delete switches, but cannot update or rename them, and it may require names to be unique
// within a team. To change a switch, the operator therefore takes these steps:
//
//   - It creates a temporary switch, called the stand-in, with the new settings and a temporary name.
//   - It deletes the old switch, creates the new one, and records the new one in the status.
//   - It deletes the stand-in.
//
// If any of these steps fails, the team still has a working switch.
package deadman

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/lifecycle"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutdeadmanswitches,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutdeadmanswitches/status,verbs=update

// Kind implements lifecycle.Kind for TerdutDeadmanSwitches.
type Kind struct{}

// New implements lifecycle.Kind.
func (*Kind) New() *v1alpha1.TerdutDeadmanSwitch { return &v1alpha1.TerdutDeadmanSwitch{} }

// Prepare implements lifecycle.Kind. It does nothing, because all the work for a dead man's switch needs the server.
func (*Kind) Prepare(context.Context, *status.Writer, *v1alpha1.TerdutDeadmanSwitch) error {
	return nil
}

// Forget implements lifecycle.Kind. It does nothing, because dead man's switches have no in-memory state.
func (*Kind) Forget(types.NamespacedName) {}

// Member implements lifecycle.Kind.
func (*Kind) Member(w *status.Writer, sw *v1alpha1.TerdutDeadmanSwitch, at *access.Target) lifecycle.Member {
	return &member{Recorder: record.Recorder{Resource: sw, Place: at.Place(), Cache: w.Client}, w: w, sw: sw, at: at}
}

// member implements lifecycle.Member and remote.Kind for one TerdutDeadmanSwitch.
type member struct {
	record.Recorder
	w  *status.Writer
	sw *v1alpha1.TerdutDeadmanSwitch
	at *access.Target
	// standIn is the temporary dead man's switch that keeps the team covered while the real switch is being replaced.
	// It is nil if there is none on the server.
	standIn *terdutapi.DeadmanSwitch
}

// Sync creates or replaces the dead man's switch on the server so that it matches the spec. It then deletes any
// switches that are left over from a replacement.
func (m *member) Sync(ctx context.Context) ([]metav1.Condition, error) {
	resolved := status.True(v1alpha1.ConditionReferencesResolved, v1alpha1.ReasonResolved,
		"the team exists on the server")
	err := remote.Reconcile(ctx, m.w, m.sw, m)
	if err == nil {
		err = m.deleteSurplus(ctx)
	}
	if err != nil {
		return []metav1.Condition{resolved}, err
	}
	m.sw.Status.Applied = new(specOf(m.sw))
	message := "the dead man's switch on the server matches the spec"
	if terdut.NeedsQuotes(m.sw.Spec.Matcher) {
		message += ". A value in spec.matcher requires quotes, which the server might not support. In that case the " +
			"switch would never fire, so test the switch or match a different label"
	}
	return []metav1.Condition{resolved, status.True(v1alpha1.ConditionSynced, v1alpha1.ReasonInSync, message)}, nil
}

// Remove deletes the dead man's switch from the server, together with any switches that are left over from a
// replacement.
func (m *member) Remove(ctx context.Context) error {
	if err := remote.Delete(ctx, m.w, m.sw, m); err != nil {
		return err
	}
	return m.deleteSurplus(ctx)
}

// RemoveFormer deletes the dead man's switch that the resource left behind in a previous team when its teamRef changed.
// It also deletes the stand-in, if the resource moved in the middle of a replacement.
func (m *member) RemoveFormer(ctx context.Context, former remote.Record) error {
	if err := remote.DeleteRecorded(ctx, m.w, m, former); err != nil {
		return err
	}
	return m.deleteStandIn(ctx)
}

// Grace returns 0, so that after a change of teamRef the dead man's switch in the previous team is deleted without
// delay. If it were kept, it would page that team needlessly.
func (*member) Grace() time.Duration { return 0 }

func (m *member) Desired() remote.Desired {
	return remote.Desired{Noun: "dead man's switch", Name: m.sw.Spec.Name, Keep: m.sw.Spec.DeletionPolicy == v1alpha1.DeletionOrphan}
}

func (m *member) Store(s remote.State) {
	m.Recorder.Store(s)
	m.sw.Status.SwitchID = 0
	if s.Current != nil {
		m.sw.Status.SwitchID = s.Current.ID
	}
}

func (m *member) List(ctx context.Context, fresh bool) ([]remote.Object, error) {
	fresh = fresh || m.IsEarlierOutdated(ctx, m.at.Object)
	switches, err := m.at.Switches(ctx, m.at.TeamID, fresh)
	out := make([]remote.Object, 0, len(switches))
	isNameInUse := slices.ContainsFunc(switches, func(s terdutapi.DeadmanSwitch) bool { return s.Name == m.sw.Spec.Name })
	m.standIn = nil
	for i := range switches {
		o := m.object(&switches[i])
		if len(o.Differs) == 0 && m.hasOldSpelling(&switches[i]) {
			o.Differs, o.Respelled = []string{wire.DeadmanSwitchMatcher}, true
		}
		// Another switch already uses the desired name, so a replacement for this switch could not be created. Report
		// no differences, so that this switch is left unchanged.
		if isNameInUse && o.Name != m.sw.Spec.Name {
			o.Differs = nil
		}
		if o.Name == m.Provisional() {
			m.standIn = &switches[i]
		}
		out = append(out, o)
	}
	if err == nil && fresh && !m.at.IsCleanUp() {
		_, err = m.Follow(ctx, m.w, m.at.Object, m, out)
	}
	return out, err
}

// object converts a dead man's switch from the server into a remote.Object, which lists the fields that differ from the
// spec. It returns the zero value if s is nil.
func (m *member) object(s *terdutapi.DeadmanSwitch) remote.Object {
	if s == nil {
		return remote.Object{}
	}
	o := remote.Object{ID: s.ID, Name: s.Name, CreatedAt: record.Created(s.CreatedAt)}
	o.Differs = terdut.SwitchDiff(request(specOf(m.sw)), s)
	o.Ours = record.Of(m.sw) == nil && s.Name == m.sw.Spec.Name && len(o.Differs) == 0
	return o
}

// hasOldSpelling reports whether a dead man's switch was created with a matcher in a different syntax than the operator
// would send now, for example with unnecessary quotes.
//
// It checks the matcher in status.applied rather than the one that the server returns. A server might add quotes to
// every matcher, which would make the operator replace the switch endlessly. The server's matcher is only used if
// status.applied does not describe the switch, as is the case after an adoption. That causes at most one replacement,
// because the replacement sets status.applied.
func (m *member) hasOldSpelling(s *terdutapi.DeadmanSwitch) bool {
	sent := s.Matcher
	if recorded, applied := record.Of(m.sw), m.sw.Status.Applied; recorded != nil && recorded.ID == s.ID && applied != nil {
		sent = applied.Matcher
	}
	return !terdut.SameSpelling(sent, specOf(m.sw).Matcher)
}

func request(s v1alpha1.AppliedSwitch) terdutapi.DeadmanSwitchRequest {
	return terdutapi.DeadmanSwitchRequest{Name: s.Name, Matcher: s.Matcher, Timeout: string(s.Timeout), Severity: s.Severity}
}

// specOf returns the settings of a TerdutDeadmanSwitch in the form in which they are sent to the server.
func specOf(sw *v1alpha1.TerdutDeadmanSwitch) v1alpha1.AppliedSwitch {
	return v1alpha1.AppliedSwitch{
		Name: sw.Spec.Name, Matcher: terdut.BareMatcher(sw.Spec.Matcher), Timeout: sw.Spec.Timeout, Severity: sw.Spec.Severity,
	}
}

// Create creates the dead man's switch on the server. If the server rejects the spec as invalid and no temporary
// stand-in switch exists, Create recreates the switch with the last applied settings instead. Otherwise, a typo in the
// spec would leave the team without a switch after the server has lost it in a restore.
func (m *member) Create(ctx context.Context, _ string) (remote.Object, error) {
	spec, previous := specOf(m.sw), m.sw.Status.Applied
	made, err := m.at.CreateSwitch(ctx, m.at.TeamID, request(spec))
	failure, explained := errors.AsType[*status.Error](err)
	switch {
	case made != nil:
		m.sw.Status.Applied = &spec
	case m.standIn != nil && explained:
		failure.Message += fmt.Sprintf(". In the meantime, the temporary dead man's switch %q is active in its place",
			m.standIn.Name)
	case errors.Is(err, terdutapi.ErrInvalid) && previous != nil && *previous != spec:
		restored, previousErr := m.at.CreateSwitch(ctx, m.at.TeamID, request(*previous))
		return m.object(restored), errors.Join(err, previousErr)
	}
	return m.object(made), err
}

// Update replaces a dead man's switch with a new one, because the server cannot modify an existing switch. A temporary
// stand-in switch covers the time in between.
func (m *member) Update(ctx context.Context, o remote.Object, name string) (remote.Object, error) {
	if err := m.createStandIn(ctx); err != nil {
		return remote.Object{}, err
	}
	if err := m.Delete(ctx, o); err != nil {
		return remote.Object{}, err
	}
	return m.Create(ctx, name)
}

// createStandIn ensures that a temporary dead man's switch exists with the settings in the spec. Creating it also
// proves that the server accepts those settings, before the old switch is deleted.
func (m *member) createStandIn(ctx context.Context) (err error) {
	want := request(specOf(m.sw))
	want.Name = m.Provisional()
	if m.standIn != nil && len(terdut.SwitchDiff(want, m.standIn)) == 0 {
		return nil
	}
	if err = m.deleteStandIn(ctx); err != nil {
		return err
	}
	m.standIn, err = m.at.CreateSwitch(ctx, m.at.TeamID, want)
	// The server created the stand-in with different settings than requested. Delete it, because it could page the team
	// needlessly.
	if errors.Is(err, terdut.ErrNoEffect) {
		return errors.Join(err, m.deleteStandIn(ctx))
	}
	return err
}

func (m *member) deleteStandIn(ctx context.Context) error {
	if m.standIn == nil {
		return nil
	}
	return m.at.DeleteSwitch(ctx, m.at.TeamID, m.standIn.ID)
}

// deleteSurplus deletes the dead man's switches that are left over from a replacement: the temporary stand-in, and any
// switches that operator version 0.1 replaced but did not delete.
func (m *member) deleteSurplus(ctx context.Context) error {
	return errors.Join(m.deleteStandIn(ctx), m.deleteLegacyRetired(ctx))
}

func (m *member) Delete(ctx context.Context, o remote.Object) error {
	return m.at.DeleteSwitch(ctx, m.at.TeamID, o.ID)
}

// Adopt allows any existing dead man's switch in the team to be adopted, because the TerdutTeam owns the team and
// everything in it. It clears status.applied, which describes an earlier switch rather than the adopted one.
func (m *member) Adopt(context.Context, remote.Object) error {
	m.sw.Status.Applied = nil
	return nil
}
