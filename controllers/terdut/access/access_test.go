package access

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta/testrestmapper"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

func TestAllowed(t *testing.T) {
	selector := func(s *metav1.LabelSelector) v1alpha1.AllowedNamespaces {
		return v1alpha1.AllowedNamespaces{From: v1alpha1.FromSelector, Selector: s}
	}
	for name, c := range map[string]struct {
		allowed     v1alpha1.AllowedNamespaces
		same, other bool
	}{
		"not set":           {v1alpha1.AllowedNamespaces{}, true, false},
		"Same":              {v1alpha1.AllowedNamespaces{From: v1alpha1.FromSame}, true, false},
		"All":               {v1alpha1.AllowedNamespaces{From: v1alpha1.FromAll}, true, true},
		"matching labels":   {selector(&metav1.LabelSelector{MatchLabels: map[string]string{"team": "a"}}), true, true},
		"other labels":      {selector(&metav1.LabelSelector{MatchLabels: map[string]string{"team": "b"}}), true, false},
		"empty selector":    {selector(&metav1.LabelSelector{}), true, true},
		"no selector":       {selector(nil), true, false},
		"unusable selector": {selector(&metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "a", Operator: "Near"}}}), true, false},
	} {
		server := &v1alpha1.TerdutServer{ObjectMeta: metav1.ObjectMeta{Namespace: "home", Name: "pager"}}
		server.Spec.AllowedTeams.Namespaces = c.allowed
		labels := map[string]string{"team": "a"}
		if same, other := Allowed("home", server, labels), Allowed("tenant", server, labels); same != c.same || other != c.other {
			t.Errorf("%s: own namespace %v, another %v", name, same, other)
		}
	}
}

func TestMayAdopt(t *testing.T) {
	server := &v1alpha1.TerdutServer{ObjectMeta: metav1.ObjectMeta{Namespace: "home"}}
	server.Spec.AllowedTeams.Adopt = []v1alpha1.AdoptionGrant{{Namespace: "a", Names: []string{"ops"}}, {Namespace: "b"}}
	for who, want := range map[string]bool{"home/ops": true, "a/ops": true, "a/dev": false, "b/dev": true, "c/ops": false} {
		if namespace, name, _ := strings.Cut(who, "/"); MayAdopt(namespace, server, name) != want {
			t.Errorf("%s: %v", who, !want)
		}
	}
}

// team has recorded a team on the server home/pager.
func team() *v1alpha1.TerdutTeam {
	team := &v1alpha1.TerdutTeam{ObjectMeta: metav1.ObjectMeta{
		Namespace: "tenant", Name: "ops", UID: "1", Finalizers: []string{v1alpha1.Finalizer}, DeletionTimestamp: &metav1.Time{Time: time.Now()},
	}}
	team.Spec.ServerRef = v1alpha1.ServerRef{Namespace: "home", Name: "pager"}
	team.Status.Remote = &v1alpha1.RemoteIdentity{Server: "home/pager", TeamID: 7, ID: 7, OwnerUID: "1"}
	return team
}

func TestIndices(t *testing.T) {
	source := &v1alpha1.TerdutAlertSource{Spec: v1alpha1.TerdutAlertSourceSpec{TeamRef: v1alpha1.LocalRef{Name: "ops"}}}
	copied := team()
	copied.UID = "2"
	if got := []string{teamOf(source), recordedKey(team()), recordedKey(copied), ServerOf(team()).String()}; strings.Join(got, " ") != "ops home/pager/7/7  home/pager" {
		t.Errorf("%q", got)
	}
}

func TestTeamsPending(t *testing.T) {
	scheme := runtime.NewScheme()
	utilruntime.Must(v1alpha1.AddToScheme(scheme))
	server := &v1alpha1.TerdutServer{ObjectMeta: metav1.ObjectMeta{Namespace: "home", Name: "pager"}}
	recent, old := metav1.Now(), metav1.NewTime(time.Now().Add(-time.Hour))
	for name, c := range map[string]struct {
		created metav1.Time
		deleted *metav1.Time
		reason  string
		want    bool
	}{
		"new":              {recent, nil, "", true},
		"reconciled":       {recent, nil, v1alpha1.ReasonReady, false},
		"never reconciled": {old, nil, "", false},
		"deleted":          {old, &recent, v1alpha1.ReasonReady, true},
		"deletion fails":   {old, &recent, v1alpha1.ReasonServerUnreachable, false},
		"deleted long ago": {old, &old, v1alpha1.ReasonReady, false},
	} {
		o := team()
		o.CreationTimestamp, o.DeletionTimestamp = c.created, c.deleted
		if c.reason != "" {
			o.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionReady, Reason: c.reason}}
		}
		index := func(o client.Object) []string { return []string{ServerOf(o.(*v1alpha1.TerdutTeam)).String()} }
		r := &Resolver{Client: fake.NewClientBuilder().WithScheme(scheme).WithObjects(o).WithIndex(o, byServer, index).Build()}
		if got := r.TeamsPending(t.Context(), server, recent.Add(-time.Minute)); got != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}

func TestFinalize(t *testing.T) {
	scheme := runtime.NewScheme()
	utilruntime.Must(corev1.AddToScheme(scheme))
	utilruntime.Must(v1alpha1.AddToScheme(scheme))
	key := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "home", Name: v1alpha1.CredentialsSecretName("pager")}, Data: map[string][]byte{"key": []byte("k")}}
	server := func(deleting, forced bool) *v1alpha1.TerdutServer {
		s := &v1alpha1.TerdutServer{ObjectMeta: metav1.ObjectMeta{Namespace: "home", Name: "pager", Finalizers: []string{v1alpha1.Finalizer}}}
		if deleting {
			s.DeletionTimestamp = &metav1.Time{Time: time.Now()}
		}
		if forced {
			s.Annotations = map[string]string{v1alpha1.AnnotationForceOrphan: "true"}
		}
		return s
	}
	home := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "home"}}
	down := errors.New("no answer")
	unrecorded := func(o *v1alpha1.TerdutTeam) { o.Status.Remote = nil }
	for name, c := range map[string]struct {
		change     func(*v1alpha1.TerdutTeam)
		cluster    []client.Object
		references error
		clean      error
		// want has "cleaned", "orphaned" and "gone" in this order.
		want string
	}{
		"cleaned up":                       {nil, []client.Object{server(false, false), home}, nil, nil, "cleaned gone"},
		"the server does not answer":       {nil, []client.Object{server(false, false), home}, nil, down, "cleaned"},
		"the team is gone from the server": {nil, []client.Object{server(false, false), home}, nil, terdutapi.ErrNotFound, "cleaned gone"},
		"force-orphan": {func(o *v1alpha1.TerdutTeam) {
			o.Annotations = map[string]string{v1alpha1.AnnotationForceOrphan: "true"}
		},
			[]client.Object{server(false, false), home}, nil, down, "orphaned gone"},
		"the TerdutServer is gone":           {nil, []client.Object{home}, nil, down, "orphaned gone"},
		"it is deleted with force-orphan":    {nil, []client.Object{server(true, true), home}, nil, down, "orphaned gone"},
		"it is deleted, and does not answer": {nil, []client.Object{server(true, false), home}, nil, down, "cleaned"},
		"its namespace is deleted, too":      {nil, []client.Object{server(true, false)}, nil, down, "cleaned orphaned gone"},
		"nothing recorded":                   {unrecorded, nil, nil, nil, "cleaned gone"},
		"nothing recorded, and no server":    {unrecorded, nil, waiting(v1alpha1.ReasonWaitingForServer, "x"), nil, "gone"},
		"nothing recorded, and an outage":    {unrecorded, nil, down, nil, ""},
	} {
		obj := team()
		if c.change != nil {
			c.change(obj)
		}
		api := fake.NewClientBuilder().WithScheme(scheme).WithRESTMapper(testrestmapper.TestOnlyStaticRESTMapper(scheme)).
			WithStatusSubresource(obj).WithObjects(append(c.cluster, obj, key.DeepCopy())...).Build()
		if err := api.Get(t.Context(), client.ObjectKeyFromObject(obj), obj); err != nil {
			t.Fatal(err)
		}
		recorder := events.NewFakeRecorder(5)
		r := &Resolver{Client: api, Live: api, Servers: terdut.New(terdut.Options{Reader: api, Live: api, Now: time.Now})}
		w := (&status.Reporter{Client: api, Live: api, Recorder: recorder, Domain: v1alpha1.Domain, Now: time.Now}).For(obj)
		var got []string
		err := r.Finalize(t.Context(), w, obj,
			func(context.Context) (*Target, error) { return &Target{}, c.references },
			func(context.Context, *Target) error { got = append(got, "cleaned"); return c.clean })
		if len(recorder.Events) > 0 {
			got = append(got, "orphaned")
		}
		if err == nil && !w.HasFinalizer() {
			got = append(got, "gone")
		}
		if text := strings.Join(got, " "); text != c.want {
			t.Errorf("%s: %q, %v; want %q", name, text, err, c.want)
		}
	}
}
