package record_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/terduttest"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

var pager = record.Place{Server: "home/pager"}

func recorder(f *terduttest.Fixture, team *v1alpha1.TerdutTeam) *record.Recorder {
	return &record.Recorder{Resource: team, Place: pager, Cache: f.Cluster}
}

func TestStoreAndLoad(t *testing.T) {
	g := NewWithT(t)
	object := remote.Record{ID: 7, CreatedAt: time.Unix(1000, 0), Name: "dog"}
	place := record.Place{Server: "home/pager", TeamID: 3}
	sw := &v1alpha1.TerdutDeadmanSwitch{ObjectMeta: terduttest.Meta("tenant", "watchdog")}
	r := &record.Recorder{Resource: sw, Place: place}
	g.Expect(r.Provisional()).To(Equal("new-watchdog"))

	r.Store(remote.State{Current: &object})
	g.Expect(r.Load().Current).To(Equal(&object))
	g.Expect(record.PlaceOf(sw)).To(Equal(place))
	g.Expect(record.Key(sw)).To(Equal("home/pager/3/7"))
	g.Expect(place.ServerKey()).To(Equal(types.NamespacedName{Namespace: "home", Name: "pager"}))

	copied := sw.DeepCopy()
	copied.UID = "another"
	g.Expect(record.Of(copied)).To(BeNil())
	g.Expect(record.Key(copied)).To(BeEmpty())

	r.Store(remote.State{})
	g.Expect(r.Load().Current).To(BeNil())
}

func TestIsListed(t *testing.T) {
	g := NewWithT(t)
	then, later := time.Unix(1000, 0), time.Unix(2000, 0)
	recorded := &v1alpha1.RemoteIdentity{ID: 7, CreatedAt: record.MetaTime(then)}
	g.Expect(record.IsListed(recorded, []terdutapi.Team{{ID: 7, CreatedAt: &then}})).To(BeTrue())
	g.Expect(record.IsListed(recorded, []terdutapi.Team{{ID: 7}})).To(BeTrue(), "a server without creation times")
	g.Expect(record.IsListed(recorded, []terdutapi.Team{{ID: 7, CreatedAt: &later}})).To(BeFalse(), "an ID that is used again")
	g.Expect(record.IsListed(recorded, []terdutapi.Team{{ID: 8, CreatedAt: &then}})).To(BeFalse())

	named := &v1alpha1.RemoteIdentity{ID: 7, Name: "ops"}
	g.Expect(record.IsListed(named, []terdutapi.Team{{ID: 7, Name: "ops"}})).To(BeTrue())
	g.Expect(record.IsListed(named, []terdutapi.Team{{ID: 7, Name: "dev"}})).To(BeFalse(), "an ID that is used again, without times")
}

func TestHolders(t *testing.T) {
	f := terduttest.New(t)
	holder := f.Team("ops")
	f.Team("dev")
	object := remote.Object{ID: holder.Status.TeamID, CreatedAt: record.Time(record.Of(holder).CreatedAt)}
	stranger := recorder(f, terduttest.NewTeam("home", "ops"))

	f.Expect(stranger.Holders(t.Context(), object)).To(ConsistOf(HaveField("UID", holder.UID)))
	f.Expect(recorder(f, holder).Holders(t.Context(), object)).To(BeEmpty())
	object.CreatedAt = object.CreatedAt.Add(time.Hour)
	f.Expect(stranger.Holders(t.Context(), object)).To(BeEmpty(), "an ID that is used again")
}

func TestClaimant(t *testing.T) {
	f := terduttest.New(t)
	holder := f.Team("ops")
	namesake := terduttest.NewTeam("home", "ops")
	f.Expect(recorder(f, namesake).Claimant(t.Context())).To(BeNil(), "the first reconcile does not look")

	namesake.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionReady, Reason: v1alpha1.ReasonNameConflict}}
	f.Expect(recorder(f, namesake).Claimant(t.Context())).To(HaveField("UID", holder.UID))

	f.Delete(holder)
	f.Expect(record.IsCleaningUp(holder)).To(BeTrue())
	f.Expect(recorder(f, namesake).Claimant(t.Context())).To(BeNil())
}

func TestSuccessor(t *testing.T) {
	f := terduttest.New(t)
	team := f.Team("ops")
	never, renamed := terduttest.NewTeam("tenant", "never"), terduttest.NewTeam("tenant", "renamed")
	never.Spec.DisplayName, renamed.Spec.DisplayName = "ops", "ops"
	never.Spec.AdoptionPolicy = v1alpha1.AdoptionNever

	f.Create(never, terduttest.NewTeam("home", "ops"))
	f.Expect(record.Successor(t.Context(), f.Cluster, team)).To(BeNil())
	f.Create(renamed)
	f.Expect(record.Successor(t.Context(), f.Cluster, team)).To(HaveField("Name", "renamed"))
}

func TestInTeam(t *testing.T) {
	f := terduttest.New(t)
	ref := v1alpha1.LocalRef{Name: "ops"}
	for _, namespace := range []string{"home", "tenant"} {
		member := terduttest.Meta(namespace, "member")
		f.Create(
			&v1alpha1.TerdutEscalationRule{ObjectMeta: member, Spec: v1alpha1.TerdutEscalationRuleSpec{TeamRef: ref}},
			&v1alpha1.TerdutDeadmanSwitch{ObjectMeta: member, Spec: v1alpha1.TerdutDeadmanSwitchSpec{TeamRef: ref}},
			&v1alpha1.TerdutAlertSource{ObjectMeta: member, Spec: v1alpha1.TerdutAlertSourceSpec{TeamRef: ref}},
		)
	}
	for _, kind := range record.MemberKinds() {
		ops, dev := types.NamespacedName{Namespace: "tenant", Name: "ops"}, types.NamespacedName{Namespace: "tenant", Name: "dev"}
		f.Expect(record.List(t.Context(), f.Cluster, kind, record.InTeam(ops))).To(ConsistOf(HaveField("Namespace", "tenant")))
		f.Expect(record.List(t.Context(), f.Cluster, kind, record.InTeam(dev))).To(BeEmpty())
	}
}

func TestMigrate(t *testing.T) {
	f := terduttest.New(t)
	f.Team("ops")
	rule := &v1alpha1.TerdutEscalationRule{ObjectMeta: terduttest.Meta("tenant", "policy")}
	rule.Spec.TeamRef.Name = "ops"
	rule.Status.Remote = &v1alpha1.RemoteIdentity{TeamID: 1, ID: 1, OwnerUID: rule.UID}
	f.Create(rule)

	f.Must(record.Migrate(t.Context(), f.Reporter.For(rule), rule))
	f.Read(rule)
	f.Expect(record.PlaceOf(rule)).To(Equal(record.Place{Server: "home/pager", TeamID: 1}))
}
