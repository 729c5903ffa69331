//go:build integration

package plugin_test

import (
	"context"
	"encoding/pem"
	"fmt"
	"net/http/httptest"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/helm"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

// The users of a stage.
const (
	viewer       = "viewer"
	teamMember   = "member"
	appOwner     = "owner"
	platformTeam = "platform"
)

// stage is a cluster with the roles of the chart, their users, and the objects that advice names.
type stage struct {
	*releases
	// variables are the environment of each user.
	variables map[string][]string
	// inGit are the objects that Flux would apply. objects are the others, which a command may delete.
	inGit, objects []*unstructured.Unstructured
}

// newStage runs before the other tests and not beside them, because it has a Node and kinds that they do not expect.
func newStage(t *testing.T) *stage {
	t.Helper()
	s := &stage{releases: &releases{Install: env.Alone(t, refserver.Options{}), t: t}, variables: map[string][]string{}}
	withLogs.Store(s.Tenant, true)
	withLogs.Store(s.Platform, true)
	s.addUsers()
	for _, kind := range s.read("advice-kinds.yaml") {
		s.Create(kind)
		s.Eventually(func() string { return s.Field(kind, "{.status}") }).Should(ContainSubstring("InitialNamesAccepted")) // established
	}
	server := httptest.NewTLSServer(s.Peer)
	t.Cleanup(server.Close)
	authority := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	_, key, err := s.Peer.AddUser("alice")
	s.Expect(err).NotTo(HaveOccurred())
	s.inGit = s.read("advice-git.yaml", "ADDRESS", strconv.Quote(server.URL), "AUTHORITY", strconv.Quote(string(authority)), "ADMINKEY", key)
	s.Create(testenv.NewBackupStore(s.Tenant))
	for _, o := range s.inGit {
		s.Create(o)
	}
	s.app = s.inGit[0]
	settle(s.Install, s.app, "Ready")
	s.change(`{workload: {image: "example.com/shop:2"}}`, "Ready") // a revision to return to
	s.restartContainers()
	s.objects = s.read("advice-objects.yaml")
	s.reset()
	s.Eventually(func() bool { return s.may(appOwner, "tend-app-shop", "list", kinds.Service) }).Should(BeTrue())
	return s
}

// read returns the objects in a file of testdata, after replacing some words. They are deleted at the end of the test.
func (s *stage) read(file string, replacements ...string) (objects []*unstructured.Unstructured) {
	content, err := os.ReadFile("testdata/" + file)
	s.Expect(err).NotTo(HaveOccurred())
	for document := range strings.SplitSeq(string(content), "\n---\n") {
		objects = append(objects, parse(s.Install, strings.NewReplacer(replacements...).Replace(document)))
	}
	s.t.Cleanup(func() {
		for _, o := range objects {
			s.Expect(client.IgnoreNotFound(env.Admin.Delete(context.Background(), o))).To(Succeed())
		}
	})
	return objects
}

// addUsers applies the chart's roles for people, and binds them as a platform team would.
func (s *stage) addUsers() {
	h := helm.Helm{Home: s.t.TempDir()}
	chart, err := h.Run(s.t.Context(), "template", "terdut-operator", testenv.Path("charts", "terdut-operator"),
		"--set=modules.steward.enabled=true,modules.tend.enabled=true")
	s.Expect(err).NotTo(HaveOccurred())
	for document := range strings.SplitSeq(chart, "\n---\n") {
		isForPeople := strings.Contains(document, "/aggregate-to-") || strings.Contains(document, "\n  name: tend-")
		if isForPeople && strings.Contains(document, "\nkind: ClusterRole\n") {
			role := client.ApplyConfigurationFromUnstructured(parse(s.Install, document))
			s.Expect(env.Admin.Apply(s.t.Context(), role, client.FieldOwner("helm"), client.ForceOwnership)).To(Succeed())
		}
	}
	cache := s.t.TempDir()
	for user, role := range map[string]string{viewer: "view", teamMember: "edit", appOwner: "tend-user", platformTeam: "cluster-admin"} {
		name := metav1.ObjectMeta{GenerateName: user + "-"}
		ref := rbacv1.RoleRef{Kind: "ClusterRole", Name: role}
		subjects := []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: user}}
		if user == viewer || user == teamMember {
			name.Namespace = s.Tenant
			s.Create(&rbacv1.RoleBinding{ObjectMeta: name, RoleRef: ref, Subjects: subjects})
		} else {
			s.Create(&rbacv1.ClusterRoleBinding{ObjectMeta: name, RoleRef: ref, Subjects: subjects})
		}
		// The context has no namespace, so a command must name it.
		s.variables[user] = []string{
			access(s.t, user, func(*rest.Config) {}), "KUBECACHEDIR=" + cache, "KUBE_EDITOR=sed -i /edits:/s/x/xx/",
			"GOGC=off", "GOMAXPROCS=1", // for a cheaper start of each program
		}
	}
}

// restartContainers gives the pods of the Application a present and a previous container, so that the plugin asks for their logs.
func (s *stage) restartContainers() {
	pods := &corev1.PodList{}
	s.Expect(env.Admin.List(s.t.Context(), pods, client.InNamespace(s.Tenant))).To(Succeed())
	for i := range pods.Items {
		pod := &pods.Items[i]
		patch := client.MergeFrom(pod.DeepCopy())
		for j := range pod.Status.ContainerStatuses {
			container := &pod.Status.ContainerStatuses[j]
			container.ContainerID = "containerd://2"
			container.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{ContainerID: "containerd://1"}
		}
		s.Expect(client.IgnoreNotFound(env.Admin.Status().Patch(s.t.Context(), pod, patch))).To(Succeed())
	}
}

// reset undoes what would keep the next command from working, or hide what it does.
func (s *stage) reset() {
	for _, o := range s.objects {
		if apierrors.IsNotFound(s.Read(o.DeepCopy())) {
			s.Create(o.DeepCopy())
		}
	}
	job := objects.New("batch/v1", "Job", s.Tenant, "shop")
	s.Eventually(func() string { return s.Field(job, "{.status.succeeded}") }).Should(Equal("1"))
	created := objects.New("v1", "Secret", s.Tenant, "shop")
	s.Expect(client.IgnoreNotFound(env.Admin.Delete(s.t.Context(), created))).To(Succeed())
	for _, o := range s.inGit {
		if slices.ContainsFunc(o.GetManagedFields(), isOfKubectl) {
			s.Change(o, func() { o.SetManagedFields(slices.DeleteFunc(o.GetManagedFields(), isOfKubectl)) }) // it writes no field
		}
	}
}

func isOfKubectl(entry metav1.ManagedFieldsEntry) bool {
	return strings.HasPrefix(entry.Manager, "kubectl")
}

// keptInGit returns for each object in Git what Flux puts back: its content, and the fields of a manager that begins with kubectl.
func (s *stage) keptInGit() map[string]string {
	out := map[string]string{}
	for _, o := range s.inGit {
		s.Expect(s.Read(o)).To(Succeed())
		out[key(o)] = fmt.Sprint(o.Object["spec"], o.Object["data"], slices.ContainsFunc(o.GetManagedFields(), isOfKubectl))
	}
	return out
}

func (s *stage) may(user, namespace, verb string, kind *kinds.Kind) bool {
	resource, _ := meta.UnsafeGuessKindToResource(kind.GroupVersionKind)
	review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
		User:               user,
		ResourceAttributes: &authorizationv1.ResourceAttributes{Namespace: namespace, Verb: verb, Group: kind.Group, Resource: resource.Resource},
	}}
	s.Create(review)
	return review.Status.Allowed
}

// checkRights wants the role view to read all children but Secrets, and the role edit to write none of another project.
func (s *stage) checkRights(t *testing.T) {
	g := NewWithT(t)
	for _, kind := range slices.Concat(kinds.Children, []*kinds.Kind{kinds.Revision, kinds.Backup}) {
		g.Expect(s.may(viewer, s.Tenant, "list", kind)).To(BeTrue(), "view cannot list %s", kind.Kind)
		if kind.Provider == "" || kind == kinds.AlertSource { // teams have alert sources of their own
			continue
		}
		for _, verb := range []string{"create", "patch", "delete"} {
			g.Expect(s.may(teamMember, s.Tenant, verb, kind)).To(BeFalse(), "edit can %s %s", verb, kind.Kind)
		}
	}
	g.Expect(s.may(viewer, s.Tenant, "get", kinds.Secret)).To(BeFalse())
}
