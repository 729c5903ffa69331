package remote_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	clienttesting "k8s.io/client-go/testing"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// thing is the custom resource of these tests.
type thing struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`
	Spec              spec        `json:"spec"`
	Status            thingStatus `json:"status"`
}

type spec struct {
	Name   string `json:"name"`
	Value  string `json:"value"`
	Rotate string `json:"rotate"`
	Keep   bool   `json:"keep"`
	Adopt  bool   `json:"adopt"`
}

type thingStatus struct {
	Conditions         []metav1.Condition `json:"conditions"`
	Warnings           []warning.Entry    `json:"warnings,omitzero"`
	ObservedGeneration int64              `json:"observedGeneration"`
	Reconciled         string             `json:"reconciled"`
	// State is a remote.State encoded as JSON. Owner is the UID of the resource for which the state was written.
	State string    `json:"state"`
	Owner types.UID `json:"owner"`
	// Applied is the spec from which an immutable object on the server was created.
	Applied spec `json:"applied"`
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

type thingList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata"`
	Items           []thing `json:"items"`
}

func (l *thingList) DeepCopyObject() runtime.Object {
	out := *l
	out.Items = slices.Clone(l.Items)
	return &out
}

var scheme = func() *runtime.Scheme {
	s, group := runtime.NewScheme(), schema.GroupVersion{Group: domain, Version: "v1"}
	s.AddKnownTypes(group, &thing{}, &thingList{})
	metav1.AddToGroupVersion(s, group)
	return s
}()

// object is an object on the server.
type object struct {
	id          int64
	name, value string
	created     time.Time
	// foreign is true for an object that was created outside the operator and has not been adopted.
	foreign bool
}

// style describes the features that the server supports for one kind of object.
type style struct {
	name string
	// renames is false if objects can only be created and deleted.
	renames bool
	// keyed is true if objects have a key, which the server returns only in the response to the create request.
	keyed bool
	// timeless is true if the server does not report when objects were created.
	timeless bool
}

var (
	team        = style{name: "team", renames: true}
	deadman     = style{name: "switch"}
	integration = style{name: "integration", renames: true, keyed: true}
	old         = style{name: "timeless", renames: true, timeless: true}
)

// fault is a failure that is injected into a single call.
type fault int

const (
	none fault = iota
	crashBefore
	crashAfter
	answerLost
	rejected
)

var errCrashed = errors.New("the operator has ended")

// world simulates a cluster, a remote server and the in-memory state of one operator process.
type world struct {
	t     *testing.T
	style style
	now   time.Time
	// api gives the tests and the simulated cache direct access to the cluster. live is the operator's client, which is
	// subject to fault injection.
	api, live client.WithWatch
	reporter  *status.Reporter

	objects map[int64]object
	lastID  int64
	// secrets records, for each resource, the integration whose key is stored in the resource's Secret.
	secrets map[types.UID]object
	// folds makes the server trim names and make them lower case.
	folds bool

	// list is the cached list of objects; nil if it was not read.
	list map[int64]object
	// If lag is true, the cache returns the previous version of a changed resource once before it catches up.
	lag  bool
	past map[string]*thing

	// writes holds the sequence numbers of the mutating calls.
	writes                   []int
	calls, requests, changes int
	faultAt                  int
	fault                    fault
	crashed                  bool
}

func newWorld(t *testing.T, s style) *world {
	w := &world{t: t, style: s, now: time.Date(2031, 1, 1, 0, 0, 0, 123456789, time.UTC), objects: map[int64]object{}, secrets: map[types.UID]object{}, past: map[string]*thing{}}
	// This tracker does not maintain managedFields, which is slow and which these tests do not need.
	tracker := clienttesting.NewObjectTracker(scheme, nil)
	w.api = fake.NewClientBuilder().WithScheme(scheme).WithStatusSubresource(&thing{}).WithObjectTracker(tracker).Build()
	conflict := apierrors.NewConflict(schema.GroupResource{Resource: "things"}, "it", errors.New("changed"))
	w.live = interceptor.NewClient(w.api, interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
			return w.call(conflict, func() error { return c.Get(ctx, key, o) })
		},
		Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
			return w.change(conflict, func() error { w.keep(o); return c.Patch(ctx, o, p, opts...) })
		},
		SubResourceUpdate: func(ctx context.Context, c client.Client, _ string, o client.Object, opts ...client.SubResourceUpdateOption) error {
			return w.change(conflict, func() error { w.keep(o); return c.Status().Update(ctx, o, opts...) })
		},
	})
	w.reporter = &status.Reporter{
		Client: w.live, Live: w.live, Recorder: &events.FakeRecorder{}, Resync: time.Hour, Domain: domain,
		Now: func() time.Time { return w.now },
	}
	return w
}

// call performs one of the operator's calls, and injects the configured fault if this is call number faultAt.
func (w *world) call(rejection error, do func() error) error {
	if w.crashed {
		return errCrashed
	}
	w.calls++
	if w.calls != w.faultAt {
		return do()
	}
	// Count the fault as a change, so that settle keeps reconciling and the call is retried.
	w.changes++
	switch w.fault {
	case crashAfter, answerLost:
		_ = do() // the call takes effect, but the caller never sees its result
	case rejected:
		return rejection
	}
	w.crashed = w.fault != answerLost
	return unavailable()
}

func (w *world) change(rejection error, do func() error) error {
	w.writes = append(w.writes, w.calls+1)
	return w.call(rejection, func() error { w.changes++; return do() })
}

func unavailable() error {
	e := status.Unknown("Synced", "ServerUnreachable", "no answer").Because(errors.New("no answer"))
	e.Outage = true
	return e
}

var (
	errInvalid = errors.New("422")
	errMissing = status.Waiting("Synced", "NotFound", "404")
)

// write modifies one object on the server, and updates the cached list in the same way as package client.
func (w *world) write(do func() (object, error)) (object, error) {
	w.requests++
	var now object
	err := w.change(unavailable(), func() (err error) { now, err = do(); return err })
	if err != nil {
		w.list = nil
		return object{}, err
	}
	if w.list != nil {
		w.list[now.id] = now
	}
	return now, nil
}

// put creates an object, or changes the one with this ID.
func (w *world) put(id int64, name, value string) (object, error) {
	if w.folds {
		name = strings.ToLower(strings.TrimSpace(name))
	}
	o, exists := w.objects[id]
	switch {
	case value == "invalid":
		return o, status.Stalled("Synced", "Invalid", "the server refuses it").Because(errInvalid)
	case id != 0 && !exists:
		return o, errMissing
	case o.foreign:
		w.t.Errorf("changed an object of somebody else: %+v", o)
	}
	for _, other := range w.objects {
		if other.name == name && other.id != id {
			return o, status.Stalled("Synced", "NameConflict", "409")
		}
	}
	if id == 0 {
		w.lastID++
		o = object{id: w.lastID, created: w.now}
	}
	if w.style.timeless {
		o.created = time.Time{}
	}
	o.name, o.value = name, value
	w.objects[o.id] = o
	w.objects[o.id] = stored(o)
	return o, nil
}

// stored returns an object as a list request reports it. The server's database stores times with microsecond precision.
func stored(o object) object {
	o.created = o.created.Round(time.Microsecond)
	return o
}

// kind implements remote.Kind for one thing, as the kinds of package terdut do.
type kind struct {
	*world
	obj *thing
}

func (k *kind) Desired() remote.Desired {
	d := remote.Desired{Noun: "object", Name: k.obj.Spec.Name, Rotate: k.obj.Spec.Rotate, Keep: k.obj.Spec.Keep, Grace: time.Hour}
	if k.style.renames {
		d.Provisional = "new-" + string(k.obj.UID)
	}
	return d
}

func (k *kind) Load() remote.State { return k.obj.state() }

func (t *thing) state() (s remote.State) {
	if t.Status.Owner == t.UID && t.Status.State != "" {
		if err := json.Unmarshal([]byte(t.Status.State), &s); err != nil {
			panic(err)
		}
	}
	return s
}

func (k *kind) Store(s remote.State) {
	if s.Current != nil {
		s.Current.CreatedAt = s.Current.CreatedAt.Truncate(time.Second)
	}
	text, err := json.Marshal(s)
	if err != nil {
		panic(err)
	}
	k.obj.Status.State, k.obj.Status.Owner = string(text), k.obj.UID
}

func (k *kind) List(_ context.Context, fresh bool) ([]remote.Object, error) {
	if fresh || k.list == nil {
		k.requests++
		if err := k.call(unavailable(), func() error { k.list = maps.Clone(k.objects); return nil }); err != nil {
			return nil, err
		}
	}
	var out []remote.Object
	for _, id := range slices.Sorted(maps.Keys(k.list)) {
		out = append(out, k.seen(k.list[id]))
	}
	return out, nil
}

func (k *kind) seen(o object) remote.Object {
	out := remote.Object{ID: o.id, Name: o.name, CreatedAt: o.created}
	if o.value != k.obj.Spec.Value {
		out.Differs = []string{"value"}
	}
	recorded := k.obj.state().Current
	switch {
	case k.style.keyed:
		held := k.secrets[k.obj.UID] == object{id: o.id, created: o.created.Truncate(time.Second)}
		out.KeyLost, out.Ours = !held, held
	case k.style.renames:
	case recorded != nil && recorded.ID == o.id && k.obj.Status.Applied == k.made():
		out.Differs = nil
	default:
		out.Ours = recorded == nil && o.name == k.obj.Spec.Name && out.Differs == nil
	}
	return out
}

// made returns the fields of the spec that are stored on the server.
func (k *kind) made() spec { return spec{Name: k.obj.Spec.Name, Value: k.obj.Spec.Value} }

func (k *kind) Create(_ context.Context, name string) (remote.Object, error) {
	o, err := k.write(func() (object, error) { return k.put(0, name, k.obj.Spec.Value) })
	if previous := k.obj.Status.Applied; !k.style.renames && errors.Is(err, errInvalid) && previous.Name != "" && previous != k.made() {
		var backErr error
		if o, backErr = k.write(func() (object, error) { return k.put(0, previous.Name, previous.Value) }); backErr != nil {
			return remote.Object{}, errors.Join(err, backErr)
		}
		return k.seen(o), err
	}
	if err != nil {
		return remote.Object{}, err
	}
	k.obj.Status.Applied = k.made()
	err = k.publish(o.id, o.created)
	out := k.seen(o)
	out.KeyLost = false
	return out, err
}

// publish writes the key of an object into the Secret.
func (k *kind) publish(id int64, created time.Time) error {
	if !k.style.keyed {
		return nil
	}
	return k.change(errors.New("conflict"), func() error {
		k.secrets[k.obj.UID] = object{id: id, created: created.Truncate(time.Second)}
		return nil
	})
}

func (k *kind) Update(ctx context.Context, o remote.Object, name string) (remote.Object, error) {
	if !k.style.renames {
		if err := k.Delete(ctx, o); err != nil {
			return remote.Object{}, err
		}
		return k.Create(ctx, name)
	}
	now := k.list[o.ID]
	for _, next := range []object{{name: o.Name, value: k.obj.Spec.Value}, {name: name, value: k.obj.Spec.Value}} {
		if now.name == next.name && now.value == next.value {
			continue
		}
		var err error
		if now, err = k.write(func() (object, error) { return k.put(o.ID, next.name, next.value) }); err != nil {
			return remote.Object{}, err
		}
	}
	return k.seen(now), nil
}

func (k *kind) Delete(_ context.Context, o remote.Object) error {
	_, err := k.write(func() (object, error) {
		if k.objects[o.ID].foreign {
			k.t.Errorf("deleted an object of somebody else: %+v", k.objects[o.ID])
		}
		if k.secrets[k.obj.UID].id == o.ID && k.obj.DeletionTimestamp == nil {
			k.t.Errorf("deleted the integration whose key is in use: %+v", k.objects[o.ID])
		}
		delete(k.objects, o.ID)
		return object{id: o.ID}, nil
	})
	if k.list != nil {
		delete(k.list, o.ID)
	}
	return err
}

func (k *kind) Adopt(_ context.Context, o remote.Object) error {
	if k.style.renames && !k.obj.Spec.Adopt {
		return status.Stalled("Synced", "NameConflict", "not permitted")
	}
	mine := k.objects[o.ID]
	mine.foreign = false
	k.objects[o.ID] = mine
	return k.publish(o.ID, o.CreatedAt)
}

func (k *kind) Holders(_ context.Context, o remote.Object) ([]client.Object, error) {
	var out []client.Object
	for _, other := range k.things() {
		if record := other.state().Current; other.UID != k.obj.UID && record != nil && record.ID == o.ID && remote.SameTime(record.CreatedAt, o.CreatedAt) {
			out = append(out, other)
		}
	}
	return out, nil
}

func (*kind) Claimant(context.Context) (client.Object, error) { return nil, nil }

// things returns all resources, by name.
func (w *world) things() []*thing {
	list := &thingList{}
	if err := w.api.List(context.Background(), list); err != nil {
		w.t.Fatal(err)
	}
	var out []*thing
	for i := range list.Items {
		out = append(out, &list.Items[i])
	}
	return out
}

// keep saves the current version of a resource before it is changed, so that a lagging cache can return it later.
func (w *world) keep(o client.Object) {
	before := &thing{}
	if w.lag && w.api.Get(context.Background(), client.ObjectKeyFromObject(o), before) == nil {
		w.past[o.GetName()] = before
	}
}

// cached returns the resources as the cache sees them, including stale versions. The cache then catches up.
func (w *world) cached() []*thing {
	out := w.things()
	for i, obj := range out {
		if past := w.past[obj.Name]; past != nil {
			out[i] = past
			delete(w.past, obj.Name)
		}
	}
	// The cache also still contains the resources that have since been deleted.
	out = slices.AppendSeq(out, maps.Values(w.past))
	clear(w.past)
	return out
}

func (w *world) reconcile(obj *thing) {
	ctx, k := context.Background(), &kind{w, obj}
	writer := w.reporter.For(obj)
	var err error
	var good []metav1.Condition
	switch {
	case !writer.Deleting():
		if err = remote.Reconcile(ctx, writer, obj, k); err == nil {
			good = append(good, status.True("Synced", "InSync", "as asked"))
		}
	case writer.HasFinalizer():
		if err = writer.Refresh(ctx); err == nil {
			err = remote.Delete(ctx, writer, obj, k)
		}
		if err == nil {
			err = writer.RemoveFinalizer(ctx)
		}
	}
	if _, err = writer.Finish(ctx, err, good...); err != nil && strings.Contains(err.Error(), "still differs from its desired state") {
		w.t.Error(err)
	}
	// After a crash, simulate a restarted operator with an empty list cache.
	if w.crashed {
		w.crashed, w.list = false, nil
	}
}

// settle reconciles all resources until nothing changes, even after a resync.
func (w *world) settle() {
	resynced := false
	for range 30 {
		before := w.changes
		for _, obj := range w.cached() {
			w.reconcile(obj)
		}
		w.now = w.now.Add(time.Second)
		switch {
		case w.changes != before || len(w.past) > 0:
			resynced = false
		case resynced:
			return
		default:
			w.list, resynced = nil, true
		}
	}
	w.t.Error("does not come to rest")
}

func (o object) String() string { return fmt.Sprintf("%d:%s=%s", o.id, o.name, o.value) }
