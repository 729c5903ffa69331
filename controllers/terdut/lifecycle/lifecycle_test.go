package lifecycle

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/terduttest"
)

// spy is a Kind that records the calls that it receives.
type spy struct {
	calls []string
	// failure is the error that Sync returns.
	failure error
}

func (*spy) New() *v1alpha1.TerdutDeadmanSwitch { return &v1alpha1.TerdutDeadmanSwitch{} }

func (s *spy) Prepare(context.Context, *status.Writer, *v1alpha1.TerdutDeadmanSwitch) error {
	s.calls = append(s.calls, "prepare")
	return nil
}

func (s *spy) Forget(types.NamespacedName) { s.calls = append(s.calls, "forget") }

func (s *spy) Member(w *status.Writer, sw *v1alpha1.TerdutDeadmanSwitch, at *access.Target) Member {
	return &spyMember{Recorder: record.Recorder{Resource: sw, Place: at.Place()}, kind: s, w: w}
}

type spyMember struct {
	record.Recorder
	kind *spy
	w    *status.Writer
}

func (m *spyMember) note(call string) error {
	m.kind.calls = append(m.kind.calls, fmt.Sprint(call, " in ", m.Place.TeamID))
	return nil
}

func (m *spyMember) Sync(ctx context.Context) ([]metav1.Condition, error) {
	switch {
	case m.kind.failure != nil:
		return nil, m.kind.failure
	case m.Load().Current != nil:
		return nil, m.note("keep")
	}
	m.Store(remote.State{Current: &remote.Record{ID: 7}})
	return nil, errors.Join(m.note("create"), m.w.AddFinalizer(ctx))
}

func (m *spyMember) Remove(context.Context) error { return m.note("remove") }

func (m *spyMember) RemoveFormer(context.Context, remote.Record) error {
	return m.note("remove former")
}

func (*spyMember) Grace() time.Duration { return time.Hour }

// story is a fixture with two teams, ops (ID 1) and dev (ID 2), and a TerdutDeadmanSwitch that belongs to ops.
type story struct {
	*terduttest.Fixture
	kind *spy
	sw   *v1alpha1.TerdutDeadmanSwitch
}

func newStory(t *testing.T) *story {
	s := &story{Fixture: terduttest.New(t), kind: &spy{}, sw: &v1alpha1.TerdutDeadmanSwitch{ObjectMeta: terduttest.Meta("tenant", "dog")}}
	s.Team("ops")
	s.Team("dev")
	s.sw.Spec.TeamRef.Name = "ops"
	s.Create(s.sw)
	s.Expect(s.reconcile()).To(Equal("True Ready: prepare, create in 1"))
	return s
}

// reconcile runs one reconcile, and returns the Ready condition and the calls that the spy received.
func (s *story) reconcile() string {
	s.kind.calls = nil
	ready := s.Reconcile(NewReconciler(s.kind, s.Resolver, s.Reporter), s.sw)
	return ready + ": " + strings.Join(s.kind.calls, ", ")
}

func (s *story) referTo(team string) {
	s.sw.Spec.TeamRef.Name = team
	s.sw.Generation++
	s.Update(s.sw)
}

func TestPause(t *testing.T) {
	s := newStory(t)
	s.sw.Annotations = map[string]string{v1alpha1.AnnotationPaused: "true"}
	s.referTo("dev")
	s.Expect(s.reconcile()).To(Equal("Unknown Paused: prepare"))
}

func TestFormerObjectHasItsGracePeriod(t *testing.T) {
	s := newStory(t)
	s.referTo("dev")
	s.Expect(s.reconcile()).To(Equal("True Ready: prepare, create in 2"))
	s.Now = s.Now.Add(time.Hour)
	s.Expect(s.reconcile()).To(Equal("True Ready: prepare, keep in 2, remove former in 1"))
	s.Expect(s.sw.Status.Former).To(BeEmpty())
}

func TestFormerObjectStaysUntilTheNewOneWorks(t *testing.T) {
	s := newStory(t)
	s.referTo("typo")
	s.Expect(s.reconcile()).To(Equal("False WaitingForTeam: prepare"))

	s.kind.failure = status.Stalled(v1alpha1.ConditionSynced, v1alpha1.ReasonInvalid, "refused")
	s.referTo("dev")
	s.reconcile()
	s.Now = s.Now.Add(2 * time.Hour)
	s.Expect(s.reconcile()).To(Equal("False Invalid: prepare"))

	s.kind.failure = nil
	s.referTo("ops")
	s.Expect(s.reconcile()).To(Equal("True Ready: prepare, keep in 1"))
	s.Expect(s.sw.Status.Former).To(BeEmpty())
}

func TestDeletionRemovesAllObjects(t *testing.T) {
	s := newStory(t)
	s.referTo("dev")
	s.reconcile()
	s.Delete(s.sw)
	s.Expect(s.reconcile()).To(Equal("gone: remove former in 1, remove in 2"))
	s.Expect(s.reconcile()).To(Equal("gone: forget"))
}

func TestRequeue(t *testing.T) {
	s := newStory(t)
	watches := &Watches{Cache: s.Cluster}
	q := workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[reconcile.Request]())
	defer q.ShutDown()
	watches.queues.Store(&v1alpha1.TerdutTeam{}, q)
	watches.queues.Store(&v1alpha1.TerdutDeadmanSwitch{}, q)

	watches.Requeue(t.Context(), types.NamespacedName{Namespace: "tenant", Name: "dev"})
	s.Expect(q.Len()).To(Equal(1), "a team without members")
	watches.Requeue(t.Context(), types.NamespacedName{Namespace: "tenant", Name: "ops"})
	s.Expect(q.Len()).To(Equal(3), "another team, and its switch")
}
