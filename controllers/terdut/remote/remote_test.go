package remote_test

import (
	"context"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const domain = "example.com"

// create creates a resource whose creation timestamp is one minute later than the previous resource's.
func (w *world) create(name string, s spec) {
	age := metav1.NewTime(w.now.Add(time.Duration(len(w.things())) * time.Minute))
	obj := &thing{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: name, UID: types.UID("uid-" + name), Generation: 1, CreationTimestamp: age}, Spec: s}
	obj.Status.ObservedGeneration = -1
	if err := w.api.Create(context.Background(), obj); err != nil {
		w.t.Fatal(err)
	}
}

// edit changes a resource, its status included.
func (w *world) edit(name string, change func(*thing)) {
	obj := &thing{}
	if err := w.api.Get(context.Background(), client.ObjectKey{Namespace: "ns", Name: name}, obj); err != nil {
		w.t.Fatal(err)
	}
	before := obj.Spec
	change(obj)
	if obj.Spec != before {
		obj.Generation++
	}
	changed := obj.Status
	if err := w.api.Update(context.Background(), obj); err != nil {
		w.t.Fatal(err)
	}
	obj.Status = changed
	if err := w.api.Status().Update(context.Background(), obj); err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) remove(name string) {
	if err := w.api.Delete(context.Background(), &thing{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: name}}); err != nil {
		w.t.Fatal(err)
	}
}

// foreign creates an object directly on the server, without a corresponding resource.
func (w *world) foreign(name, value string) int64 {
	w.lastID++
	w.objects[w.lastID] = object{id: w.lastID, name: name, value: value, created: w.now, foreign: true}
	return w.lastID
}

// adoptOlder creates an object named ops with the value 0 on the server. An hour later, it creates the resource "a",
// which adopts that object and specifies the given value.
func (w *world) adoptOlder(value string) {
	w.foreign("ops", "0")
	w.now = w.now.Add(time.Hour)
	w.create("a", spec{Name: "ops", Value: value, Adopt: true})
	w.settle()
}

func named(name string) func(*thing)    { return func(t *thing) { t.Spec.Name = name } }
func valued(value string) func(*thing)  { return func(t *thing) { t.Spec.Value = value } }
func rotated(token string) func(*thing) { return func(t *thing) { t.Spec.Rotate = token } }

var all = []style{team, deadman, integration, old}

type scenario struct {
	name   string
	styles []style
	// If empty is true, the scenario starts without any resource.
	empty bool
	// If calm is true, the scenario runs without fault injection. Faults are also never injected with the `old` style.
	calm bool
	// If same is true, the original object on the server must not be replaced, unless its kind is immutable.
	same           bool
	before, change func(w *world)
	// want lists the expected Ready reason of each resource, followed by the expected objects on the server.
	want string
}

// scenarios lists the test scenarios. Unless empty is set, each starts in a steady state in which the resource "a"
// manages an object named ops with the value 1. After the change, the test reconciles until nothing changes, and
// injects one fault into one call.
var scenarios = []scenario{
	{name: "create", styles: all, empty: true, change: func(w *world) { w.create("a", spec{Name: "ops", Value: "1"}) }, want: "a:Ready ops=1"},
	{name: "nothing", styles: all, same: true, change: func(*world) {}, want: "a:Ready ops=1"},
	{name: "change a field", styles: all, same: true, change: func(w *world) { w.edit("a", valued("2")) }, want: "a:Ready ops=2"},
	{name: "rename", styles: all, same: true, change: func(w *world) { w.edit("a", named("dev")) }, want: "a:Ready dev=1"},
	{name: "delete", styles: all, change: func(w *world) { w.remove("a") }},
	{name: "delete and keep", styles: all, before: func(w *world) { w.edit("a", func(t *thing) { t.Spec.Keep = true }) }, change: func(w *world) { w.remove("a") }, want: "ops=1"},
	{name: "deleted on the server", styles: all, change: func(w *world) { clear(w.objects) }, want: "a:Ready ops=1"},
	{name: "changed on the server", styles: []style{team, integration}, same: true, change: func(w *world) { w.drift("dev", "3") }, want: "a:Ready ops=1"},
	{name: "refused", styles: all, same: true, change: func(w *world) { w.edit("a", valued("invalid")) }, want: "a:Invalid ops=1"},
	{name: "refused at once", styles: all, empty: true, change: func(w *world) { w.create("a", spec{Name: "ops", Value: "invalid"}) }, want: "a:Invalid"},
	{name: "corrected", styles: all, same: true, before: func(w *world) { w.edit("a", valued("invalid")) }, change: func(w *world) { w.edit("a", valued("2")) }, want: "a:Ready ops=2"},
	{name: "adopt", styles: all, empty: true, change: func(w *world) {
		w.foreign("ops", "0")
		w.create("a", spec{Name: "ops", Value: "1", Adopt: true})
	}, want: "a:Ready ops=1"},
	{name: "delete after an adoption that was refused", styles: []style{team}, empty: true, before: func(w *world) {
		w.adoptOlder("invalid")
	}, change: func(w *world) { w.remove("a") }, want: "ops=0"},
	{name: "delete after an adoption and a refused edit", styles: []style{team}, empty: true, before: func(w *world) {
		w.adoptOlder("1")
		w.edit("a", valued("invalid"))
	}, change: func(w *world) { w.remove("a") }},
	{name: "may not adopt", styles: []style{team, integration}, empty: true, change: func(w *world) {
		w.foreign("ops", "0")
		w.create("a", spec{Name: "ops", Value: "1"})
	}, want: "a:NameConflict ops=0"},
	{name: "rename to a name in use", styles: []style{team, integration}, same: true, change: func(w *world) {
		w.foreign("dev", "0")
		w.edit("a", named("dev"))
	}, want: "a:NameConflict dev=0 ops=1"},
	{name: "two of one name", styles: all, same: true, change: func(w *world) { w.create("b", spec{Name: "ops", Value: "1", Adopt: true}) }, want: "a:Ready b:NameConflict ops=1"},
	{name: "the first of one name goes", styles: all, before: func(w *world) { w.create("b", spec{Name: "ops", Value: "1"}) }, change: func(w *world) { w.remove("a") }, want: "b:Ready ops=1"},
	{name: "swap names", styles: []style{integration}, before: func(w *world) { w.create("b", spec{Name: "dev", Value: "2"}) }, change: func(w *world) {
		w.edit("a", named("dev"))
		w.edit("b", named("ops"))
	}, want: "a:NameConflict b:NameConflict dev=2 ops=1"},
	{name: "copied status", styles: all, same: true, change: func(w *world) {
		w.create("b", spec{Name: "dev", Value: "2"})
		w.copyStatus("b", "uid-a")
	}, want: "a:Ready b:Ready dev=2 ops=1"},
	{name: "one object recorded twice", styles: all, same: true, change: func(w *world) {
		w.create("b", spec{Name: "dev", Value: "2"})
		w.copyStatus("b", "uid-b")
	}, want: "a:Ready b:Ready dev=2 ops=1"},
	{name: "one object recorded twice under one name", styles: all, same: true, change: func(w *world) {
		w.create("b", spec{Name: "ops", Value: "1"})
		w.copyStatus("b", "uid-b")
	}, want: "a:Ready b:NameConflict ops=1"},
	{name: "one object recorded twice, and one resource deleted", styles: []style{team}, same: true, change: func(w *world) {
		w.create("b", spec{Name: "ops", Value: "1"})
		w.copyStatus("b", "uid-b")
		w.remove("a")
	}, want: "b:Ready ops=1"},
	{name: "server restored, and the ID used again", styles: []style{team, deadman, integration, old}, change: func(w *world) {
		clear(w.objects)
		w.lastID, w.now = 0, w.now.Add(time.Hour)
		w.foreign("sales", "0")
	}, want: "a:Ready ops=1 sales=0"},
	{name: "server comes back empty, and the younger of one name is first", styles: []style{team, deadman, integration}, calm: true, before: func(w *world) {
		w.create("0", spec{Name: "ops", Value: "1"})
	}, change: func(w *world) {
		clear(w.objects)
		w.lastID, w.now = 0, w.now.Add(time.Hour)
	}, want: "0:Ready a:NameConflict ops=1"},
	{name: "deleted after an interrupted creation", styles: all, empty: true, change: func(w *world) {
		w.create("a", spec{Name: "ops", Value: "1"})
		w.faultAt, w.fault = 5, crashAfter // call 5 is the POST request
		w.reconcile(w.things()[0])
		w.remove("a")
	}},
	{name: "created by a second operator", styles: []style{team, integration}, same: true, change: func(w *world) {
		_, _ = w.put(0, "new-uid-a", "1") // never fails
	}, want: "a:Ready ops=1"},
	{name: "status lost", styles: []style{deadman, integration}, change: func(w *world) {
		w.edit("a", func(t *thing) { t.Status = thingStatus{ObservedGeneration: -1} })
	}, want: "a:Ready ops=1"},
	{name: "key lost", styles: []style{integration}, change: func(w *world) { clear(w.secrets) }, want: "a:Ready ops=1"},
	{name: "rotate", styles: []style{integration}, change: func(w *world) { w.edit("a", rotated("x")) }, want: "a:Ready ops=1"},
	{name: "rotate again", styles: []style{integration}, before: func(w *world) { w.edit("a", rotated("x")) }, change: func(w *world) { w.edit("a", rotated("y")) }, want: "a:Ready ops=1"},
	{name: "status restored from before a rotation", styles: []style{integration}, change: func(w *world) {
		var old thingStatus
		w.edit("a", func(t *thing) { old, t.Spec.Rotate = t.Status, "x" })
		w.settle()
		w.edit("a", func(t *thing) { t.Status = old })
	}, want: "a:Ready ops=1"},
	{name: "grace is over", styles: []style{integration}, before: func(w *world) { w.edit("a", rotated("x")) }, change: func(w *world) { w.now = w.now.Add(2 * time.Hour) }, want: "a:Ready ops=1"},
	{name: "delete while rotating", styles: []style{integration}, before: func(w *world) { w.edit("a", rotated("x")) }, change: func(w *world) { w.remove("a") }},
	{name: "folded name", styles: []style{team, integration}, empty: true, change: func(w *world) {
		w.folds = true
		w.create("a", spec{Name: " Ops", Value: "1"})
	}, want: "a:Ready ops=1"},
	// If the record of the created object is also lost, the resource reports a name conflict, and a user must change
	// the name to the server's spelling.
	{name: "folded name that cannot be found again", styles: []style{deadman, old}, empty: true, calm: true, change: func(w *world) {
		w.folds = true
		w.create("a", spec{Name: " Ops", Value: "1"})
	}, want: "a:Ready ops=1"},
	{name: "change of a folded name", styles: []style{team, integration}, before: func(w *world) {
		w.folds = true
		w.edit("a", named("Dev "))
	}, change: func(w *world) { w.edit("a", valued("2")) }, want: "a:Ready dev=2"},
}

// drift changes the only object on the server.
func (w *world) drift(name, value string) {
	for id, o := range w.objects {
		o.name, o.value = name, value
		w.objects[id] = o
	}
}

// copyStatus gives a resource the status of "a".
func (w *world) copyStatus(to string, owner types.UID) {
	var from thingStatus
	w.edit("a", func(t *thing) { from = t.Status })
	w.edit(to, func(t *thing) {
		t.Finalizers, t.Status = []string{domain + "/cleanup"}, from
		t.Status.Owner, t.Status.ObservedGeneration = owner, 0
	})
}

// seen returns a summary of the resources in the cluster and the objects on the server. It also checks that each
// recorded object exists and that the resource's Secret holds that object's key.
func (w *world) seen() string {
	var out []string
	for _, obj := range w.things() {
		reason := ""
		if ready := meta.FindStatusCondition(obj.Status.Conditions, "Ready"); ready != nil {
			reason = ready.Reason
		}
		out = append(out, obj.Name+":"+reason)
		current := obj.state().Current
		if current == nil && reason == "Ready" || current != nil && w.objects[current.ID].id == 0 {
			w.t.Errorf("%s has recorded %+v, and the server has %v", obj.Name, current, w.objects)
		}
		if current != nil && reason == "Ready" && w.style.keyed && w.secrets[obj.UID].id != current.ID {
			w.t.Errorf("%s has the key of integration %d, not of %d", obj.Name, w.secrets[obj.UID].id, current.ID)
		}
	}
	var objects []string
	for _, o := range w.objects {
		objects = append(objects, o.name+"="+o.value)
	}
	slices.Sort(objects)
	return strings.Join(append(out, objects...), " ")
}

// run runs the scenario and injects the fault f, unless it is none, into the call whose sequence number is `at`. It
// returns the number of calls that the operator made, and the sequence numbers of the mutating calls.
func (s *scenario) run(t *testing.T, on style, at int, f fault, lag bool) (calls int, writes []int) {
	w := newWorld(t, on)
	if !s.empty {
		w.create("a", spec{Name: "ops", Value: "1"})
		w.settle()
	}
	if s.before != nil {
		s.before(w)
		w.settle()
	}
	s.change(w)
	w.calls, w.writes, w.faultAt, w.fault, w.lag = 0, nil, at, f, lag
	w.settle()
	calls, writes = w.calls, w.writes
	// Let the grace period expire, so that replaced objects are deleted.
	w.now = w.now.Add(2 * time.Hour)
	w.settle()
	if got := w.seen(); got != s.want {
		t.Errorf("there is %q, want %q; objects %v", got, s.want, slices.Collect(maps.Values(w.objects)))
	}
	if s.same && on.renames && w.objects[1].id == 0 {
		t.Error("the first object was replaced")
	}
	w.requests = 0
	for _, obj := range w.things() {
		w.reconcile(obj)
	}
	// A steady state causes no requests, except that a name conflict is rechecked in every reconcile.
	if w.requests > 0 && !strings.Contains(s.want, "NameConflict") {
		t.Errorf("%d requests at rest", w.requests)
	}
	return calls, writes
}

// TestReconcile runs each scenario without faults, and then once for each combination of a call and a fault. Any call
// can be rejected, but crashes and lost responses are injected only into mutating calls.
func TestReconcile(t *testing.T) {
	for i := range scenarios {
		s := &scenarios[i]
		for _, on := range s.styles {
			t.Run(s.name+"/"+on.name, func(t *testing.T) {
				s.run(t, on, 0, none, true)
				calls, writes := s.run(t, on, 0, none, false)
				for at := 1; at <= calls && !s.calm && on != old; at++ {
					for f := range rejected + 1 {
						if t.Failed() {
							t.Fatalf("with fault %d at call %d", f-1, at)
						}
						if f == rejected || f != none && slices.Contains(writes, at) {
							s.run(t, on, at, f, at%2 == 0)
						}
					}
				}
			})
		}
	}
}

// A replaced integration is renamed and keeps working for a grace period of one hour.
func TestGrace(t *testing.T) {
	w := newWorld(t, integration)
	w.create("a", spec{Name: "ops", Value: "1"})
	w.settle()
	w.edit("a", rotated("x"))
	w.settle()
	if got := w.seen(); got != "a:Ready ops=1 retired-1=1" {
		t.Errorf("after the rotation there is %q", got)
	}
	w.now = w.now.Add(50 * time.Minute)
	w.settle()
	if w.objects[1].id == 0 {
		t.Error("the replaced integration is gone before the hour is over")
	}
}
