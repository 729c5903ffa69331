// Package terduttest provides the fixture for the unit tests of the terdut controllers. The fixture consists of a fake
// Kubernetes client and the reference server, an in-memory implementation of terdut-server.
package terduttest

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta/testrestmapper"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/announce"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

// Fixture is a test environment with a fake cluster and an in-memory terdut-server. The cluster contains the namespaces
// "home" and "tenant", and the TerdutServer home/pager, which admits teams from all namespaces.
type Fixture struct {
	*gomega.WithT
	// Cluster is the fake Kubernetes client, which serves as both the cached and the uncached client.
	Cluster client.Client
	// Server is the TerdutServer resource home/pager.
	Server *v1alpha1.TerdutServer
	// Remote is the in-memory terdut-server that receives the operator's requests.
	Remote *refserver.Server

	// Resolver resolves references against the fake cluster and the in-memory server.
	Resolver *access.Resolver
	// Reporter writes the status of resources to the fake cluster.
	Reporter *status.Reporter
	// Events receives the Kubernetes Events that the code under test emits.
	Events *events.FakeRecorder
	// Now is the current time as seen by the Reporter and the terdut-server clients.
	Now time.Time

	t *testing.T
}

// New returns a Fixture that contains no teams yet.
func New(t *testing.T) *Fixture {
	t.Helper()
	f := &Fixture{WithT: gomega.NewWithT(t), Events: events.NewFakeRecorder(100), Now: time.Now(), t: t}
	f.Cluster = f.newCluster()
	now := func() time.Time { return f.Now }
	f.Reporter = &status.Reporter{
		Client: f.Cluster, Live: f.Cluster, Recorder: f.Events, Resync: time.Hour, Domain: v1alpha1.Domain, Now: now,
		Announce: announce.Conditions,
	}

	var err error
	f.Remote, err = refserver.New(refserver.Options{SkipValidation: true})
	f.Must(err)
	_, key, err := f.Remote.AddUser(v1alpha1.ManagedBy)
	f.Must(err)
	clients := terdut.New(terdut.Options{Reader: f.Cluster, Live: f.Cluster, Resync: time.Hour, Transport: f.Remote.Transport(), Now: now})
	f.Resolver = &access.Resolver{Cache: f.Cluster, Live: f.Cluster, Servers: clients}

	f.Server = &v1alpha1.TerdutServer{ObjectMeta: Meta("home", "pager")}
	f.Server.Spec.AllowedTeams.Namespaces.From = v1alpha1.FromAll
	f.Create(
		&corev1.Namespace{ObjectMeta: Meta("", "home")},
		&corev1.Namespace{ObjectMeta: Meta("", "tenant")},
		&corev1.Secret{ObjectMeta: Meta("home", v1alpha1.CredentialsSecretName("pager")), Data: map[string][]byte{v1alpha1.KeyKey: []byte(key)}},
		f.Server,
	)
	return f
}

// Run runs a subtest with a new Fixture inside a synctest bubble. The code under test and the in-memory server share
// the bubble's fake clock.
func Run(t *testing.T, name string, test func(*Fixture)) {
	t.Helper()
	t.Run(name, func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) { test(New(t)) })
	})
}

// Sleep advances the fake clock by d and updates f.Now. It is meant for tests that were started with Run.
func (f *Fixture) Sleep(d time.Duration) { f.Now = <-time.After(d) }

// Context returns the context of the test.
func (f *Fixture) Context() context.Context { return f.t.Context() }

// Backup returns a copy of the in-memory server's state, which can be passed to f.Remote.Restore.
func (f *Fixture) Backup() []byte {
	f.t.Helper()
	backup, err := f.Remote.Backup()
	f.Must(err)
	return backup
}

// Fail injects a fault into the in-memory server, which then handles all requests for the given route. It replaces any
// fault that was injected earlier.
func (f *Fixture) Fail(route string, fault refserver.Fault) {
	f.Remote.SetFault(func(_ *http.Request, called string) refserver.Fault {
		if called == route {
			return fault
		}
		return nil
	})
}

// TakeEvents returns the Kubernetes Events that were emitted since the last call, each formatted as "Type Reason
// message".
func (f *Fixture) TakeEvents() (all []string) {
	for len(f.Events.Events) > 0 {
		all = append(all, <-f.Events.Events)
	}
	return all
}

func (f *Fixture) newCluster() client.Client {
	scheme := runtime.NewScheme()
	f.Must(errors.Join(corev1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme)))
	cluster := fake.NewClientBuilder().WithScheme(scheme).WithRESTMapper(testrestmapper.TestOnlyStaticRESTMapper(scheme))
	for _, kind := range append(record.MemberKinds(), &v1alpha1.TerdutTeam{}) {
		cluster.WithStatusSubresource(kind)
	}
	f.Must(record.Index(f.t.Context(), indexer{cluster}))
	return cluster.Build()
}

// indexer implements client.FieldIndexer by adding the indexes to a fake client's builder.
type indexer struct{ *fake.ClientBuilder }

func (i indexer) IndexField(_ context.Context, kind client.Object, name string, values client.IndexerFunc) error {
	i.WithIndex(kind, name, values)
	return nil
}

// Meta returns the metadata for a new object, including a UID that is derived from its namespace and name.
func Meta(namespace, name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: namespace, Name: name, UID: types.UID(name + "." + namespace + ".uid"), Generation: 1}
}

// Must fails the test if err is not nil.
func (f *Fixture) Must(err error) {
	f.t.Helper()
	f.Expect(err).NotTo(gomega.HaveOccurred())
}

// Create creates objects in the fake cluster, including their status.
func (f *Fixture) Create(objects ...client.Object) {
	f.t.Helper()
	for _, o := range objects {
		f.Must(f.Cluster.Create(f.t.Context(), o))
	}
}

// Update updates an object in the fake cluster. It does not write the object's status.
func (f *Fixture) Update(o client.Object) {
	f.t.Helper()
	f.Must(f.Cluster.Update(f.t.Context(), o))
}

// Delete deletes an object from the fake cluster. If a finalizer keeps the object from being removed, o is updated with
// its new state.
func (f *Fixture) Delete(o client.Object) {
	f.t.Helper()
	f.Must(f.Cluster.Delete(f.t.Context(), o))
	f.Read(o)
}

// Read updates o with its current state in the fake cluster, and reports whether the object exists.
func (f *Fixture) Read(o client.Object) bool {
	f.t.Helper()
	err := f.Cluster.Get(f.t.Context(), client.ObjectKeyFromObject(o), o)
	f.Must(client.IgnoreNotFound(err))
	return err == nil
}

// NewTeam returns a TerdutTeam that refers to the fixture's TerdutServer, with the deletionPolicy Delete. It does not
// create the TerdutTeam in the cluster.
func NewTeam(namespace, name string) *v1alpha1.TerdutTeam {
	ref := v1alpha1.ServerRef{Namespace: "home", Name: "pager"}
	spec := v1alpha1.TerdutTeamSpec{ServerRef: ref, DisplayName: name, DeletionPolicy: v1alpha1.DeletionDelete}
	return &v1alpha1.TerdutTeam{ObjectMeta: Meta(namespace, name), Spec: spec}
}

// Team creates a team on the in-memory server. It also creates and returns a TerdutTeam in the "tenant" namespace whose
// status already records that team.
func (f *Fixture) Team(name string) *v1alpha1.TerdutTeam {
	f.t.Helper()
	made, err := f.Remote.Admin().CreateTeam(f.t.Context(), name)
	f.Must(err)
	team := NewTeam("tenant", name)
	team.Finalizers = []string{v1alpha1.Finalizer}
	team.Status.TeamID = made.ID
	recorder := record.Recorder{Resource: team, Place: record.Place{Server: "home/pager"}}
	recorder.Store(remote.State{Current: &remote.Record{ID: made.ID, CreatedAt: record.Created(made.CreatedAt), Name: name}})
	f.Create(team)
	return team
}

// Reconcile reconciles a resource once, and then updates it from the fake cluster. It returns the status and reason of
// the Ready condition, separated by a space, or "gone" if the resource no longer exists.
func (f *Fixture) Reconcile(reconciler reconcile.Reconciler, resource record.Resource) string {
	f.t.Helper()
	_, err := reconciler.Reconcile(f.t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(resource)})
	if err != nil {
		f.t.Log("the reconcile is retried:", err)
	}
	if !f.Read(resource) {
		return "gone"
	}
	ready := record.Ready(resource)
	return fmt.Sprint(ready.Status, " ", ready.Reason)
}
