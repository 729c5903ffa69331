package status

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

const domain = "example.com"

type thing struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`
	Status            struct {
		Conditions         []metav1.Condition `json:"conditions"`
		Warnings           []warning.Entry    `json:"warnings,omitzero"`
		ObservedGeneration int64              `json:"observedGeneration"`
		Reconciled         string             `json:"reconciled"`
	} `json:"status"`
}

func (t *thing) StatusFields() (conditions *[]metav1.Condition, observedGeneration *int64, reconciled *string) {
	return &t.Status.Conditions, &t.Status.ObservedGeneration, &t.Status.Reconciled
}

func (t *thing) StatusWarnings() *[]warning.Entry { return &t.Status.Warnings }

func (t *thing) DeepCopyObject() runtime.Object {
	out := *t
	out.ObjectMeta = *t.ObjectMeta.DeepCopy()
	out.Status.Conditions = slices.Clone(t.Status.Conditions)
	out.Status.Warnings = slices.Clone(t.Status.Warnings)
	return &out
}

// conditions formats the object's conditions on one line, without their messages.
func (t *thing) conditions() string {
	var out []string
	for _, c := range t.Status.Conditions {
		out = append(out, fmt.Sprintf("%s=%s/%s", c.Type, c.Status, c.Reason))
	}
	return strings.Join(out, " ")
}

var now = time.Date(2031, 1, 1, 0, 0, 0, 0, time.UTC)

var announcements = Announcements{
	Progress:      []string{"RolloutInProgress"},
	Waits:         []string{"WaitingForServer", "WaitingForTeam"},
	Intended:      []string{"Suspended"},
	CommonAtFirst: map[string]string{"MonitoringReady": "DependencyNotInstalled"},
	Alarms:        map[string]Recovery{"OnFire": {Reason: "Extinguished", Format: "%s has ended"}},
}

// reporter returns a Reporter whose fake client contains obj, and the Reporter's Event recorder. It updates obj to the
// stored version.
func reporter(t *testing.T, obj *thing, funcs interceptor.Funcs) (*Reporter, *events.FakeRecorder) {
	t.Helper()
	scheme, group := runtime.NewScheme(), schema.GroupVersion{Group: domain, Version: "v1"}
	scheme.AddKnownTypes(group, &thing{})
	c := fake.NewClientBuilder().WithScheme(scheme).WithStatusSubresource(&thing{}).WithObjects(obj).WithInterceptorFuncs(funcs).Build()
	if err := c.Get(t.Context(), client.ObjectKeyFromObject(obj), obj); err != nil {
		t.Fatal(err)
	}
	recorder := events.NewFakeRecorder(20)
	return &Reporter{
		Client: c, Live: c, Recorder: recorder, Resync: 10 * time.Minute, Domain: domain, Now: func() time.Time { return now },
		Announce: announcements,
	}, recorder
}

// settled returns a Ready object whose current generation has been applied. In contrast, fresh returns an object that
// has never been reconciled, and edited returns one with a new generation.
func settled() *thing {
	obj := &thing{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "it", Generation: 2}}
	obj.Status.ObservedGeneration = 2
	obj.Status.Conditions = []metav1.Condition{True("Ready", "Ready", "fine"), True("Synced", "InSync", "fine")}
	return obj
}

func fresh() *thing {
	obj := &thing{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "it", Generation: 1}}
	obj.Status.ObservedGeneration = -1
	return obj
}

func edited() *thing {
	obj := settled()
	obj.Generation = 3
	return obj
}

func deleted(ago time.Duration) *thing {
	obj := settled()
	obj.Finalizers, obj.DeletionTimestamp = []string{domain + "/cleanup"}, &metav1.Time{Time: now.Add(-ago)}
	return obj
}

func outage() *Error {
	e := Unknown("Synced", "ServerUnreachable", "no answer").Because(errors.New("refused"))
	e.Outage = true
	return e
}

func after(e *Error, d time.Duration) *Error {
	e.After = d
	return e
}

func TestFinish(t *testing.T) {
	const resync, untouched = 10 * time.Minute, "Ready=True/Ready Synced=True/InSync"
	waits, stuck := Waiting("Synced", "WaitingForTeam", "no team"), Stalled("Synced", "Invalid", "bad name")
	for _, c := range []struct {
		name string
		obj  *thing
		err  error
		// conditions and events are the expected conditions and Events. next is the expected delay until the next
		// reconcile, or 0 if the reconcile must return an error and be retried with backoff.
		conditions, events string
		next               time.Duration
	}{
		{"in sync", fresh(), nil, untouched, "Normal Ready", resync},
		{"still in sync", settled(), nil, untouched, "", resync},
		{"waits", fresh(), waits, "Ready=False/WaitingForTeam Reconciling=True/Progressing Synced=False/WaitingForTeam", "Normal WaitingForTeam", resync},
		{"waits after a while", edited(), after(Waiting("Synced", "UserNotFound", "who"), time.Minute),
			"Ready=False/UserNotFound Reconciling=True/Progressing Synced=False/UserNotFound", "Warning UserNotFound", time.Minute},
		{"with a cause", fresh(), Waiting("Synced", "ApplyFailed", "refused").Because(errors.New("x")),
			"Ready=False/ApplyFailed Reconciling=True/Progressing Synced=False/ApplyFailed", "Warning ApplyFailed", 0},
		{"stalled", edited(), stuck, "Ready=False/Invalid Stalled=True/Invalid Synced=False/Invalid", "Warning Invalid", resync},
		{"two problems", fresh(), errors.Join(waits, Stalled("Keys", "NameConflict", "taken")),
			"Ready=False/WaitingForTeam Keys=False/NameConflict Stalled=True/NameConflict Synced=False/WaitingForTeam", "Normal WaitingForTeam, Warning NameConflict", resync},
		{"outage", settled(), outage(), untouched, "", 30 * time.Second},
		{"outage before the new generation", edited(), outage(),
			"Ready=Unknown/ServerUnreachable Reconciling=True/Progressing Synced=Unknown/ServerUnreachable", "Warning ServerUnreachable", 0},
		{"another error", settled(), errors.New("x"), untouched, "", 0},
		{"not its turn", settled(), Later(5 * time.Second), untouched, "", 5 * time.Second},
		{"conflict", settled(), apierrors.NewConflict(schema.GroupResource{}, "it", nil), untouched, "", conflictRetry},
		{"clean-up fails", deleted(time.Minute), outage(),
			"Ready=Unknown/ServerUnreachable Degraded=True/ServerUnreachable Synced=Unknown/ServerUnreachable", "Warning ServerUnreachable", 0},
		{"clean-up is stuck", deleted(time.Hour), after(Waiting("Synced", "WaitingForTeam", "no team"), time.Minute),
			"Ready=False/WaitingForTeam Degraded=True/DeletionStuck Synced=False/WaitingForTeam", "Normal WaitingForTeam, Warning DeletionStuck", time.Minute},
	} {
		t.Run(c.name, func(t *testing.T) {
			r, recorder := reporter(t, c.obj, interceptor.Funcs{})
			var good []metav1.Condition
			if c.err == nil {
				good = append(good, True("Synced", "InSync", "fine"))
			}
			result, err := r.For(c.obj).Finish(t.Context(), c.err, good...)
			stored := &thing{}
			if getErr := r.Live.Get(t.Context(), client.ObjectKeyFromObject(c.obj), stored); getErr != nil {
				t.Fatal(getErr)
			}
			if got := stored.conditions(); got != c.conditions {
				t.Errorf("conditions %s\nwant       %s", got, c.conditions)
			}
			if near := (result.RequeueAfter - c.next).Abs() <= c.next/10; !near || (err != nil) != (c.next == 0) {
				t.Errorf("next after %s, %v; want %s", result.RequeueAfter, err, c.next)
			}
			if applied := stored.Status.ObservedGeneration == stored.Generation; applied != (c.err == nil || c.obj.Generation == 2) {
				t.Errorf("observedGeneration %d of %d", stored.Status.ObservedGeneration, stored.Generation)
			}
			if got := recorded(recorder); got != c.events {
				t.Errorf("Events %q, want %q", got, c.events)
			}
		})
	}
}

// recorded drains the recorder and returns the type and reason of each Event.
func recorded(r *events.FakeRecorder) string {
	var out []string
	for len(r.Events) > 0 {
		words := strings.Fields(<-r.Events)
		out = append(out, strings.Join(words[:2], " "))
	}
	return strings.Join(out, ", ")
}

func TestSettledObjectIsNotWritten(t *testing.T) {
	writes := 0
	obj := settled()
	r, _ := reporter(t, obj, interceptor.Funcs{SubResourceUpdate: func(ctx context.Context, c client.Client, _ string, o client.Object, opts ...client.SubResourceUpdateOption) error {
		writes++
		return c.Status().Update(ctx, o, opts...)
	}})
	// The first iteration writes the status to set observedGeneration in the conditions. The others must not write.
	for range 3 {
		if _, err := r.For(obj).Finish(t.Context(), nil, True("Synced", "InSync", "fine")); err != nil {
			t.Fatal(err)
		}
	}
	if writes != 1 {
		t.Errorf("%d writes", writes)
	}
}

func TestRefusal(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*thing)
		after  time.Duration
		want   bool
	}{
		"the same generation": {func(*thing) {}, 59 * time.Second, true},
		"a resync later":      {func(*thing) {}, time.Minute, false},
		"a new generation":    {func(o *thing) { o.Generation++ }, 0, false},
		"asked for":           {func(o *thing) { o.Annotations = map[string]string{domain + "/reconcile": "now"} }, 0, false},
	} {
		obj, now := edited(), time.Now()
		r := &Reporter{Resync: time.Minute, Domain: domain, Now: func() time.Time { return now }}
		r.For(obj).RememberRejection("Synced", Stalled("Synced", "Invalid", "bad name"))
		c.change(obj)
		now = now.Add(c.after)
		if got := r.For(obj).Rejection("Synced") != nil; got != c.want {
			t.Errorf("%s: still refused is %v", name, got)
		}
	}
}

func TestPause(t *testing.T) {
	for want, obj := range map[string]*thing{
		"Ready=True/Ready Paused=True/Paused Synced=True/InSync":     settled(),
		"Ready=Unknown/Paused Paused=True/Paused Synced=True/InSync": edited(),
	} {
		r, _ := reporter(t, obj, interceptor.Funcs{})
		if _, err := r.For(obj).Pause(t.Context()); err != nil || obj.conditions() != want {
			t.Errorf("%s, %v; want %s", obj.conditions(), err, want)
		}
	}
}

// Refresh reads the object from the API server, so that the operator does not act on a stale cached version.
func TestRefresh(t *testing.T) {
	for name, change := range map[string]func(o *thing){
		"paused":   func(o *thing) { o.Annotations = map[string]string{domain + "/paused": "true"} },
		"replaced": func(o *thing) { o.UID = "another" },
		"edited":   func(o *thing) { o.Generation = 9 },
	} {
		obj := settled()
		r, _ := reporter(t, obj, interceptor.Funcs{})
		w, live := r.For(obj), clone(obj).(*thing) //nolint:forcetypeassert // a clone has the same type
		change(live)
		if err := r.Client.Update(t.Context(), live); err != nil {
			t.Fatal(err)
		}
		err := w.Refresh(t.Context())
		if name == "edited" && (err != nil || obj.Generation != 9) || name != "edited" && !errors.Is(err, ErrStale) {
			t.Errorf("%s: %v, generation %d", name, err, obj.Generation)
		}
	}
}

func TestWaitIsNormalOnlyAtFirst(t *testing.T) {
	pending := Waiting("Synced", "RouteNotAccepted", "no answer").AtFirst()
	obj := fresh()
	r, recorder := reporter(t, obj, interceptor.Funcs{})
	for i, step := range []struct {
		err  error
		want string
	}{
		{pending, "Normal RouteNotAccepted"},
		{pending, ""},
		{Waiting("Synced", "RouteNotAccepted", "refused"), "Warning RouteNotAccepted"},
		{nil, "Normal Ready"},
		{pending, "Warning RouteNotAccepted"},
	} {
		_, err := r.For(obj).Finish(t.Context(), step.err, True("Synced", "InSync", "fine"))
		if got := recorded(recorder); err != nil || got != step.want {
			t.Errorf("step %d: Events %q, %v; want %q", i, got, err, step.want)
		}
	}
}

func TestLongEventFitsTheAPIServer(t *testing.T) {
	recorder := events.NewFakeRecorder(1)
	Emit(recorder, fresh(), "Normal", "Long", "x"+strings.Repeat("é", 2000))
	if got := strings.Fields(<-recorder.Events)[2]; got != "x"+strings.Repeat("é", 511) {
		t.Errorf("the message has %d bytes", len(got))
	}
}

func TestMissingMonitoringIsAnEventOnlyForAnExistingObject(t *testing.T) {
	monitoring := False("MonitoringReady", "DependencyNotInstalled", "the Prometheus operator is not installed")
	route := False("RouteReady", "DependencyNotInstalled", "the Gateway API is not installed")
	for name, test := range map[string]struct {
		obj        *thing
		conditions []metav1.Condition
		want       string
	}{
		"new object":                 {fresh(), []metav1.Condition{monitoring}, "Normal Ready"},
		"another dependency too":     {fresh(), []metav1.Condition{monitoring, route}, "Normal Ready, Warning DependencyNotInstalled"},
		"object with a first status": {settled(), []metav1.Condition{monitoring}, "Warning DependencyNotInstalled"},
	} {
		r, recorder := reporter(t, test.obj, interceptor.Funcs{})
		_, err := r.For(test.obj).Finish(t.Context(), nil, test.conditions...)
		if got := recorded(recorder); err != nil || got != test.want {
			t.Errorf("%s: Events %q, %v; want %q", name, got, err, test.want)
		}
		if got := test.obj.conditions(); !strings.Contains(got, "MonitoringReady") {
			t.Errorf("%s: the status lacks MonitoringReady: %s", name, got)
		}
	}
}
