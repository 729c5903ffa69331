//go:build integration

package terdut_test

import (
	"fmt"
	"net/http"
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

// deletion is a test case for deleting a team together with its rule, dead man's switch and alert source.
type deletion struct{ server, policy, trigger, consent string }

var deletionValues = [][]string{
	{"up", "failing", "unreachable", "key rejected", "terminating", "gone"},
	{"Delete", "Orphan"},
	{"one by one", "tenant namespace", "both namespaces", "foreground"},
	{"consent", "no consent"},
}

func (d deletion) possible() bool {
	switch d.server {
	case "gone":
		return d.consent == "consent" && d.trigger != "both namespaces"
	case "terminating":
		return d.trigger != "both namespaces"
	}
	return true
}

// cleaned reports whether this case is expected to delete the objects on terdut-server.
func (d deletion) cleaned() bool {
	return d.policy == "Delete" && (d.server == "up" || d.server == "terminating")
}

// held reports whether this case is expected to block the deletion of the resources until terdut-server responds again.
func (d deletion) held() bool {
	return (d.server == "failing" || d.server == "unreachable" || d.server == "key rejected") && d.trigger != "both namespaces"
}

// deletions returns a pairwise selection of test cases, in which every possible pair of values occurs at least once.
func deletions() []deletion {
	var all []deletion
	for _, server := range deletionValues[0] {
		for _, policy := range deletionValues[1] {
			for _, trigger := range deletionValues[2] {
				for _, consent := range deletionValues[3] {
					if d := (deletion{server, policy, trigger, consent}); d.possible() {
						all = append(all, d)
					}
				}
			}
		}
	}
	seen, out := map[string]bool{}, []deletion{}
	unseen := func(d deletion) int {
		return len(slices.DeleteFunc(d.pairs(), func(pair string) bool { return seen[pair] }))
	}
	for {
		best := slices.MaxFunc(all, func(a, b deletion) int { return unseen(a) - unseen(b) })
		if unseen(best) == 0 {
			return out
		}
		for _, pair := range best.pairs() {
			seen[pair] = true
		}
		out = append(out, best)
	}
}

func (d deletion) pairs() []string {
	values, out := []string{d.server, d.policy, d.trigger, d.consent}, []string{}
	for i, a := range values {
		for _, b := range values[i+1:] {
			out = append(out, a+"/"+b)
		}
	}
	return out
}

func TestDeletion(t *testing.T) {
	for _, d := range deletions() {
		t.Run(fmt.Sprintf("%s, %s, %s, %s", d.server, d.policy, d.trigger, d.consent), func(t *testing.T) {
			x := env.Install(t, refserver.Options{})
			f := x.NewTeamResources()
			policy := v1alpha1.DeletionPolicy(d.policy)
			f.Team.Spec.DeletionPolicy, f.Rule.Spec.DeletionPolicy, f.Switch.Spec.DeletionPolicy, f.Source.Spec.DeletionPolicy = policy, policy, policy, policy
			x.Create(f.Objects()...)
			x.Ready(f.Objects()...)
			d.arrange(x, f)
			d.delete(t, x, f)
			if d.held() {
				x.AwaitCondition(f.Team, "Degraded", "True ")
				x.Expect(f.Team.Finalizers).To(ContainElement(v1alpha1.Finalizer))
				force := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"annotations":{"`+v1alpha1.AnnotationForceOrphan+`":"true"}}}`))
				// Ignore NotFound, because resources that need no cleanup are already gone.
				for _, o := range f.Objects() {
					x.Expect(client.IgnoreNotFound(env.Admin.Patch(t.Context(), o, force))).To(Succeed())
				}
			}
			x.Gone(f.Objects()...)
			if d.trigger == "both namespaces" {
				// Whether terdut-server is cleaned up depends on which namespace is deleted first.
				return
			}
			if d.cleaned() {
				x.Expect(x.Peer.Teams()).To(BeEmpty())
				return
			}
			if d.trigger != "tenant namespace" && d.server != "up" && d.server != "terminating" {
				x.Event(f.Team, "Warning Orphaned")
			}
			id := f.Team.Status.TeamID
			x.Expect(x.Peer.Teams()).To(ConsistOf(HaveField("ID", id)))
			x.Expect(x.Peer.Switches(id)).To(HaveLen(1))
			x.Expect(x.Peer.Integrations(id)).To(HaveLen(1))
		})
	}
}

// TestDeletionOfARuleThatOutlivesItsTeam checks that the rule notices a change of the server, although no TerdutTeam
// connects the two any more.
func TestDeletionOfARuleThatOutlivesItsTeam(t *testing.T) {
	x := env.Install(t, refserver.Options{})
	f := x.NewTeamResources()
	f.Rule.Spec.DeletionPolicy = "Delete"
	x.Create(f.Team, f.Rule)
	x.Ready(f.Team, f.Rule)
	x.Delete(f.Team)
	x.Gone(f.Team)
	// The quota keeps the operator from restoring its Secret, as the deletion of the namespace would.
	quota := &corev1.ResourceQuota{ObjectMeta: metav1.ObjectMeta{Namespace: x.Platform, Name: "no-secrets"}}
	quota.Spec.Hard = corev1.ResourceList{corev1.ResourceSecrets: resource.MustParse("0")}
	x.Create(quota)
	quota.Status = corev1.ResourceQuotaStatus{Hard: quota.Spec.Hard, Used: quota.Spec.Hard}
	x.Expect(env.Admin.Status().Update(t.Context(), quota)).To(Succeed())
	admit := func() error {
		return env.Admin.Create(t.Context(), testenv.NewSecret(x.Platform, "trial", "key", "value"), client.DryRunAll)
	}
	x.Eventually(admit).Should(MatchError(ContainSubstring("exceeded quota")))
	credentials := metav1.ObjectMeta{Namespace: x.Platform, Name: v1alpha1.CredentialsSecretName(x.Server.Name)}
	x.Delete(&corev1.Secret{ObjectMeta: credentials})
	x.AwaitCondition(x.Server, "Ready", "False ")
	x.Delete(f.Rule)
	x.AwaitCondition(f.Rule, "Degraded", "True WaitingForServer")

	x.Annotate(x.Server, v1alpha1.AnnotationForceOrphan, "true")
	x.Delete(x.Server)
	x.Gone(f.Rule)
}

// arrange puts the server, and the tenant's permission to use it, into the state that the test case requires.
func (d deletion) arrange(x *testenv.Install, f *testenv.TeamResources) {
	if d.consent == "no consent" {
		namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: x.Tenant}}
		x.Change(namespace, func() { delete(namespace.Labels, testenv.AdmittedLabel) })
		x.AwaitCondition(f.Source, "Ready", "False RefNotPermitted")
	}
	switch d.server {
	case "failing":
		x.Peer.SetFault(refserver.Below("", refserver.JSONError(http.StatusInternalServerError, "internal error")))
	case "unreachable":
		x.Peer.SetDown(true)
	case "key rejected":
		x.Peer.SetFault(refserver.Below("", refserver.JSONError(http.StatusUnauthorized, "unauthorized")))
	case "terminating":
		x.Delete(x.Server)
		x.AwaitCondition(x.Server, "Degraded", "True TeamsAttached")
	case "gone":
		x.Annotate(x.Server, v1alpha1.AnnotationForceOrphan, "true")
		x.Delete(x.Server)
		x.Gone(x.Server)
	}
}

func (d deletion) delete(t *testing.T, x *testenv.Install, f *testenv.TeamResources) {
	namespace := func(name string) client.Object { return &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}} }
	switch d.trigger {
	case "one by one":
		x.Delete(f.Children()...)
		if !d.held() {
			x.Gone(f.Children()...)
		}
		x.Delete(f.Team)
	case "tenant namespace":
		x.Delete(namespace(x.Tenant))
	case "both namespaces":
		x.Delete(namespace(x.Platform), namespace(x.Tenant))
	case "foreground":
		for _, o := range f.Objects() {
			x.Expect(env.Admin.Delete(t.Context(), o, client.PropagationPolicy(metav1.DeletePropagationForeground))).To(Succeed())
		}
	}
}

// Deleting a TerdutServer blocks while teams are attached. The force-orphan annotation lets the deletion finish, and an
// identical new TerdutServer then takes over the teams, the data and the key.
func TestDeleteServerByMistake(t *testing.T) {
	x := env.Install(t, refserver.Options{})
	f := x.CreateTeamResources()
	x.Ready(x.Server)
	key, again := x.Key(), testenv.NewServer(x.Platform)
	x.Expect(env.Admin.Delete(t.Context(), x.Server, client.PropagationPolicy(metav1.DeletePropagationForeground))).To(Succeed())
	x.AwaitCondition(x.Server, "Degraded", "True TeamsAttached")
	x.Expect(x.Condition(x.Server, "Degraded")).To(And(ContainSubstring(x.Tenant+"/payments"), ContainSubstring(v1alpha1.AnnotationForceOrphan)))
	x.Annotate(x.Server, v1alpha1.AnnotationForceOrphan, "true")
	x.Gone(x.Server)
	x.AwaitCondition(f.Team, "Ready", "False RefNotPermitted")
	x.Create(again)
	x.Ready(append(f.Objects(), again)...)
	x.Expect(x.Key()).To(Equal(key))
	x.Expect(x.Peer.Teams()).To(ConsistOf(HaveField("ID", f.Team.Status.TeamID)))
	x.Expect(x.Peer.Users()).To(HaveLen(1))
}

// The operator's key must outlive the TerdutServer, because it may be the only admin key for a database that still
// exists.
func TestKeySurvivesItsServer(t *testing.T) {
	x := env.Install(t, refserver.Options{})
	x.Ready(x.Server)
	key, again := x.Key(), testenv.NewServer(x.Platform)
	x.Delete(x.Server)
	x.Gone(x.Server)
	x.Event(x.Server, "Normal KeyKept")
	x.Expect(x.Key()).To(Equal(key))
	x.Create(again)
	x.Ready(again)
	x.Expect(x.Key()).To(Equal(key))
}
