package testenv

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	stewardv1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

// Install is the fixture for one integration test. It consists of a TerdutServer in a platform team's namespace, and a
// tenant namespace whose teams are allowed to use that server. Most of its methods fail the test instead of returning
// an error.
type Install struct {
	*gomega.WithT
	Platform, Tenant string
	// Server is the TerdutServer resource in the Platform namespace.
	Server *v1alpha1.TerdutServer
	// Peer is the reference server that handles the operator's requests for this TerdutServer.
	Peer *Peer

	t   *testing.T
	env *Env
}

// New marks the test as parallel and returns an Install for it. The namespaces exist, but the TerdutServer has not been
// created yet. When the test ends, the operator's custom resources are removed from both namespaces.
func (e *Env) New(t *testing.T, options refserver.Options) *Install {
	t.Helper()
	t.Parallel()
	return e.Alone(t, options)
}

// Alone returns an Install like [Env.New], but does not mark the test as parallel. Use it for a test that must not
// overlap with other tests.
func (e *Env) Alone(t *testing.T, options refserver.Options) *Install {
	t.Helper()
	x := &Install{WithT: gomega.NewWithT(t), t: t, env: e}
	x.Platform, x.Tenant = x.Namespace("platform", nil), x.Namespace("tenant", map[string]string{AdmittedLabel: "true"})
	x.Server = NewServer(x.Platform)
	peer, err := e.Network.Serve(x.Platform, x.Server.Name, options)
	x.Expect(err).NotTo(gomega.HaveOccurred())
	x.Peer = peer
	return x
}

// Install calls [Env.New], applies the given changes to the TerdutServer's spec, and creates the TerdutServer and its
// database Secret.
func (e *Env) Install(t *testing.T, options refserver.Options, changes ...func(*v1alpha1.TerdutServerSpec)) *Install {
	t.Helper()
	x := e.New(t, options)
	for _, change := range changes {
		change(&x.Server.Spec)
	}
	x.Create(NewSecret(x.Platform, DatabaseSecret, "password", "opens nothing"), x.Server)
	return x
}

// Namespace creates a namespace whose name is generated from the prefix, and returns the name. When the test ends, the
// operator's custom resources are removed from the namespace. If the test has failed, the operator's log lines about
// the namespace are printed.
func (x *Install) Namespace(prefix string, labels map[string]string) string {
	x.t.Helper()
	name, err := x.env.Namespace(x.t.Context(), prefix, labels)
	x.Expect(err).NotTo(gomega.HaveOccurred())
	x.t.Cleanup(func() {
		if x.t.Failed() {
			x.t.Logf("the operator's log about namespace %s:\n%s", name, logged.about(name))
		}
		if err := x.env.abandon(name); err != nil {
			x.t.Error(err)
		}
	})
	return name
}

// abandon deletes the terdut resources and the Applications in a namespace. It removes their finalizers instead of
// waiting for the operator to clean up.
func (e *Env) abandon(namespace string) error {
	ctx := context.Background()
	for kind, list := range map[client.Object]client.ObjectList{
		&v1alpha1.TerdutAlertSource{}:    &v1alpha1.TerdutAlertSourceList{},
		&v1alpha1.TerdutDeadmanSwitch{}:  &v1alpha1.TerdutDeadmanSwitchList{},
		&v1alpha1.TerdutEscalationRule{}: &v1alpha1.TerdutEscalationRuleList{},
		&v1alpha1.TerdutTeam{}:           &v1alpha1.TerdutTeamList{},
		&v1alpha1.TerdutServer{}:         &v1alpha1.TerdutServerList{},
		&stewardv1alpha1.Application{}:   &stewardv1alpha1.ApplicationList{},
	} {
		if err := e.Admin.DeleteAllOf(ctx, kind, client.InNamespace(namespace)); err != nil {
			return err
		}
		if err := e.Admin.List(ctx, list, client.InNamespace(namespace)); err != nil {
			return err
		}
		err := meta.EachListItem(list, func(o runtime.Object) error {
			removeFinalizers := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`))
			return client.IgnoreNotFound(e.Admin.Patch(ctx, o.(client.Object), removeFinalizers))
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// NewTeamResources returns a TerdutTeam named Payments in the tenant namespace, together with an escalation rule, a dead man's
// switch and an alert source. It does not create them.
func (x *Install) NewTeamResources() *TeamResources {
	return NewTeamResources(x.Server, x.Tenant, "payments", "Payments")
}

// CreateTeamResources creates the team and the related resources that [Install.NewTeamResources] returns, and waits until all of them are
// Ready.
func (x *Install) CreateTeamResources() *TeamResources {
	x.t.Helper()
	f := x.NewTeamResources()
	x.Create(f.Objects()...)
	x.Ready(f.Objects()...)
	return f
}

// NewTeam returns a TerdutTeam for this Install's server, without creating it. The resource's name is the display name
// in lower case.
func (x *Install) NewTeam(namespace, displayName string) *v1alpha1.TerdutTeam {
	return NewTeamResources(x.Server, namespace, strings.ToLower(displayName), displayName).Team
}

// Create creates the objects as the cluster administrator.
func (x *Install) Create(objects ...client.Object) {
	x.t.Helper()
	for _, o := range objects {
		x.Expect(x.env.Admin.Create(x.t.Context(), o)).To(gomega.Succeed(), "create %T %s", o, o.GetName())
	}
}

// Read overwrites an object with its current state from the API server.
func (x *Install) Read(o client.Object) error {
	return x.env.Admin.Get(x.t.Context(), client.ObjectKeyFromObject(o), o)
}

// Field reads an object from the API server and evaluates a JSONPath template on it. It returns an empty string if the
// object does not exist.
func (x *Install) Field(o *unstructured.Unstructured, path string) string {
	x.t.Helper()
	if err := x.Read(o); err != nil {
		x.Expect(client.IgnoreNotFound(err)).To(gomega.Succeed())
		return ""
	}
	value, err := objects.JSONPath(o.Object, path)
	x.Expect(err).NotTo(gomega.HaveOccurred())
	return value
}

// Change reads an object, calls f to modify it in place, and writes it back. If that fails, for example with a
// conflict, it repeats all three steps.
func (x *Install) Change(o client.Object, f func()) {
	x.t.Helper()
	x.change(o, f, func() error { return x.env.Admin.Update(x.t.Context(), o, client.FieldOwner("kubectl-edit")) })
}

// ChangeStatus is like [Install.Change], but updates the status subresource.
func (x *Install) ChangeStatus(o client.Object, f func()) {
	x.t.Helper()
	x.change(o, f, func() error { return x.env.Admin.Status().Update(x.t.Context(), o) })
}

func (x *Install) change(o client.Object, f func(), write func() error) {
	x.t.Helper()
	x.Eventually(func() error {
		if err := x.Read(o); err != nil {
			return err
		}
		f()
		return write()
	}).Should(gomega.Succeed(), func() string { return describe(o) })
}

// Annotate sets an annotation on an object and writes the change to the API server.
func (x *Install) Annotate(o client.Object, annotation, value string) {
	x.t.Helper()
	x.Change(o, func() {
		annotations := o.GetAnnotations()
		if annotations == nil {
			annotations = map[string]string{}
		}
		annotations[annotation] = value
		o.SetAnnotations(annotations)
	})
}

// Delete deletes the objects without waiting for their finalizers.
func (x *Install) Delete(objects ...client.Object) {
	x.t.Helper()
	for _, o := range objects {
		x.Expect(x.env.Admin.Delete(x.t.Context(), o)).To(gomega.Succeed(), "delete %T %s", o, o.GetName())
	}
}

// Gone waits until the objects no longer exist.
func (x *Install) Gone(objects ...client.Object) {
	x.t.Helper()
	for _, o := range objects {
		x.Eventually(func() bool { return apierrors.IsNotFound(x.Read(o)) }).Should(gomega.BeTrue(), func() string { return describe(o) })
	}
}

// Ready waits until each object reports Ready=True for its current generation.
func (x *Install) Ready(objects ...client.Object) {
	x.t.Helper()
	for _, o := range objects {
		x.AwaitCondition(o, "Ready", "True Ready")
	}
}

// AwaitCondition waits until a condition of an object matches the want argument. The condition is formatted as "Status Reason:
// message", and the want argument must be a prefix of that text.
func (x *Install) AwaitCondition(o client.Object, conditionType, want string) {
	x.t.Helper()
	x.Eventually(func() string { return x.Condition(o, conditionType) }).
		Should(gomega.HavePrefix(want), func() string { return describe(o) })
}

// Condition reads an object and returns one of its conditions in the form "Status Reason: message". It returns an empty
// string if the condition is missing or refers to an older generation.
func (x *Install) Condition(o client.Object, conditionType string) string {
	if err := x.Read(o); err != nil {
		return err.Error()
	}
	c := meta.FindStatusCondition(conditions(o), conditionType)
	if c == nil || c.ObservedGeneration != o.GetGeneration() {
		return ""
	}
	return fmt.Sprintf("%s %s: %s", c.Status, c.Reason, c.Message)
}

// Event waits for a Kubernetes Event about an object that contains all of the given substrings. Events are matched in
// the form "Type Reason: message".
func (x *Install) Event(o client.Object, parts ...string) {
	x.t.Helper()
	want := make([]gomega.OmegaMatcher, 0, len(parts))
	for _, part := range parts {
		want = append(want, gomega.ContainSubstring(part))
	}
	x.Eventually(func() []string { return x.Events(o) }).
		Should(gomega.ContainElement(gomega.And(want...)), func() string { return describe(o) })
}

// Events returns the Kubernetes Events about an object in the form "Type Reason: message". Repetitions that were
// aggregated into an Event series appear only once.
func (x *Install) Events(o client.Object) []string {
	list := &eventsv1.EventList{}
	if err := x.env.Admin.List(x.t.Context(), list, client.InNamespace(o.GetNamespace())); err != nil {
		return []string{err.Error()}
	}
	var out []string
	for i := range list.Items {
		if e := &list.Items[i]; e.Regarding.UID == o.GetUID() {
			out = append(out, fmt.Sprintf("%s %s: %s", e.Type, e.Reason, e.Note))
		}
	}
	return out
}

// Secret returns the data of a Secret as strings. It returns nil if the Secret does not exist.
func (x *Install) Secret(namespace, name string) map[string]string {
	x.t.Helper()
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}}
	err := x.Read(secret)
	x.Expect(client.IgnoreNotFound(err)).To(gomega.Succeed())
	if err != nil {
		return nil
	}
	out := map[string]string{}
	for key, value := range secret.Data {
		out[key] = string(value)
	}
	return out
}

// Key returns the operator's API key for this Install's TerdutServer. It returns an empty string if no key has been
// stored yet.
func (x *Install) Key() string {
	x.t.Helper()
	return x.Secret(x.Platform, v1alpha1.CredentialsSecretName(x.Server.Name))[v1alpha1.KeyKey]
}

// withStatus is implemented by the operator's custom resources, and gives access to the status fields that they have in
// common.
type withStatus interface {
	StatusFields() (conditions *[]metav1.Condition, observedGeneration *int64, reconciled *string)
}

func conditions(o client.Object) []metav1.Condition {
	if object, ok := o.(withStatus); ok {
		list, _, _ := object.StatusFields()
		return *list
	}
	return nil
}

// describe summarizes an object's generation, deletion state and conditions for a failure message. It does not read the
// object again.
func describe(o client.Object) string {
	var out strings.Builder
	fmt.Fprintf(&out, "%T %s of generation %d", o, client.ObjectKeyFromObject(o), o.GetGeneration())
	if o.GetDeletionTimestamp() != nil {
		fmt.Fprintf(&out, ", being deleted, with finalizers %q", o.GetFinalizers())
	}
	for _, c := range conditions(o) {
		fmt.Fprintf(&out, "\n  %s=%s %s of generation %d: %s", c.Type, c.Status, c.Reason, c.ObservedGeneration, c.Message)
	}
	return out.String()
}
