//go:build integration

package releases_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

func (u upgrade) pullRequestsAreFollowed() {
	if u.stored.Git == nil {
		u.Expect(u.stored.Cluster.ofKind("App")).To(BeEmpty())
		return
	}
	u.Expect(u.forge.dump(u.t.Context())).To(Equal(u.stored.Git))
	u.Expect(u.forge.Merge(u.t.Context(), "alice", repositoryName, 1)).To(Succeed())
	u.annotate(u.stored.Cluster[inReview], "reconcile", "after-the-merge")
	u.eventually(func(now *fixture, problem report) {
		if state := field(now.Cluster[inReview], "status", "state"); state != "Promoted" {
			problem("%s is %s", inReview, state)
		}
	})
}

// passGracePeriods moves the operator's clock past the longest grace period of the fixtures.
func (u upgrade) passGracePeriods() {
	u.clockOffset.Add(int64(4 * time.Hour))
	u.wake("TerdutServer", "TerdutAlertSource")
}

// retiring returns the server rows that the fixture's statuses have scheduled for deletion after a grace period. Each
// is formatted as server/table/ID.
func (u upgrade) retiring() (rows []string) {
	for _, server := range u.stored.Cluster.ofKind("TerdutServer") {
		if id := field(server, "status", "credentials", "retiring", "keyID"); id != nil {
			rows = append(rows, fmt.Sprintf("%s/Keys/%d", server.GetName(), id))
		}
	}
	for _, source := range u.stored.Cluster.ofKind("TerdutAlertSource") {
		retiring := field(source, "status", "retiring")
		// Version 0.1 stored this field as a list.
		if list, ok := retiring.([]any); ok {
			retiring = list[0]
		}
		if integration, ok := retiring.(map[string]any); ok {
			team := fmt.Sprintf("/registry/%s/terdutteams/%s/%s", v1alpha1.Domain, source.GetNamespace(), field(source, "spec", "teamRef", "name"))
			rows = append(rows, fmt.Sprintf("%s/Integrations/%d", field(u.stored.Cluster[team], "spec", "serverRef", "name"), integration["id"]))
		}
	}
	return rows
}

func (u upgrade) gracePeriodsEnd() {
	retiring := u.retiring()
	u.Expect(retiring).To(HaveEach(BeKeyOf(u.stored.rows())))
	u.passGracePeriods()
	u.eventually(func(now *fixture, problem report) {
		for key := range now.rows() {
			if slices.Contains(retiring, key) {
				problem("%s exists", key)
			}
		}
	})
}

func (u upgrade) databaseCanBeRestored() {
	now := u.current().Cluster
	for _, server := range now.ofKind("TerdutServer") {
		u.Expect(lostDatabase(server)).To(Equal(u.name == "0.1-0.2" && server.GetName() == "database"))
		if lostDatabase(server) {
			deployment := "/registry/deployments/" + serverNamespace + "/" + server.GetName()
			u.Expect(now[deployment].GetGeneration()).To(Equal(u.stored.Cluster[deployment].GetGeneration()), "it was left alone so far")
			u.patch(server, `{"spec": {"database": {"cnpgClusterRef": {"name": "postgres"}}}}`)
			u.reconcileAll()
			u.Expect(fmt.Sprint(field(u.current().Cluster[deployment], "spec"))).To(ContainSubstring("postgres-rw"))
			u.obsoleteSecretsAreRemoved()
		}
	}
}

// accepted reports whether a server accepts an API key or a webhook key.
func (u upgrade) accepted(key string) bool {
	for _, server := range u.servers {
		if server.KeyID(key) != 0 || server.IntegrationID(key) != 0 {
			return true
		}
	}
	return false
}

// keysCanBeRotated rotates the keys of all servers and alert sources. Mirrored Secrets must receive the new keys too.
func (u upgrade) keysCanBeRotated() {
	before := u.current()
	secrets := before.keySecrets()
	maps.DeleteFunc(secrets, func(_ string, o *unstructured.Unstructured) bool {
		return o.GetLabels()[v1alpha1.LabelCredentials] == v1alpha1.CredentialsOfTeam
	})
	u.Expect(secrets).NotTo(BeEmpty())
	for _, o := range before.Cluster.ofKind("TerdutServer", "TerdutAlertSource") {
		u.annotate(o, "rotate", "after-the-upgrade")
	}
	u.eventually(func(now *fixture, problem report) {
		for name, secret := range secrets {
			if key := u.key(now.Cluster[name]); key == u.key(secret) || !u.accepted(key) {
				problem("%s has no new key that works", name)
			}
		}
	})
	u.reconcileAll()
	for key, source := range before.Cluster.ofKind("TerdutAlertSource") {
		u.Expect(u.accepted(u.key(secrets[secretOf(source)]))).To(BeTrue(), "the old key of %s has its grace period", key)
	}
	u.passGracePeriods()
	u.eventually(func(_ *fixture, problem report) {
		for name, secret := range secrets {
			if u.accepted(u.key(secret)) {
				problem("the old key of %s still works", name)
			}
		}
	})
}

// everythingCanBeDeleted deletes all resources and checks what remains. It deletes rules, switches and alert sources
// before their teams, because deleting a team on the server would also remove them and hide a failed cleanup.
func (u upgrade) everythingCanBeDeleted() {
	outlivesApplication := u.applicationSecrets()
	data := u.current().Cluster.retainedData()
	u.deleteAll("App", "Application")
	teams := u.remaining("Teams", "Policies")
	for _, team := range u.current().Cluster.ofKind("TerdutTeam").where(saysDelete) {
		id := fmt.Sprint("/", field(team, "status", "teamID"))
		teams = slices.DeleteFunc(teams, func(row string) bool { return strings.HasPrefix(row, "scoped/") && strings.HasSuffix(row, id) })
	}
	u.deleteAll("TerdutEscalationRule", "TerdutDeadmanSwitch", "TerdutAlertSource")
	var forgotten []string
	if u.name == "0.1-0.2" {
		// No status in the fixture records these two integrations. One record was removed manually so that version 0.2
		// could start, and version 0.2 lost the other.
		forgotten = []string{"scoped/Integrations/1", "external/Integrations/1"}
	}
	u.Expect(u.remaining("Switches", "Integrations")).To(ConsistOf(forgotten))
	u.deleteAll("TerdutTeam")
	u.Expect(u.remaining("Teams", "Policies")).To(ConsistOf(teams), "only an explicit Delete removes a team")
	u.deleteAll("TerdutServer")
	u.Expect(u.servers["external"].LiveKeys()).To(ConsistOf(HaveField("Name", "bootstrap")), "only its administrator has a key")

	u.eventually(func(now *fixture, problem report) {
		for key, o := range now.Cluster.ofKind("Deployment", "Service", "Secret", "Job", "CronJob", "RedisFailover") {
			retained := outlivesServer(o.GetName()) || outlivesApplication[key] != nil
			if o.GetLabels()[v1alpha1.LabelManagedBy] == v1alpha1.ManagedBy && !retained {
				problem("%s exists", key)
			}
		}
		for key, o := range u.stored.Cluster.ofKind("Secret") {
			kept := now.Cluster[key]
			if outlivesServer(o.GetName()) && (kept == nil || len(kept.GetFinalizers())+len(kept.GetOwnerReferences()) > 0) {
				problem("%s is not kept, free of finalizers and owners", key)
			}
		}
	})
	u.areKept(outlivesApplication)
	u.areKept(data)
}

// outlivesServer reports whether a Secret is retained when its TerdutServer is deleted. Such Secrets are needed
// to use the server's database and its teams again.
func outlivesServer(name string) bool {
	if name == v1alpha1.CredentialsSecretName("external") {
		return false
	}
	return strings.Contains(name, "-kept-team-") ||
		strings.HasSuffix(name, v1alpha1.CredentialsSecretName("")) || strings.HasSuffix(name, v1alpha1.FirstUserSecretName(""))
}

// deleteAll deletes all objects of the given kinds, and waits until they are gone.
func (u upgrade) deleteAll(kinds ...string) {
	u.t.Helper()
	for _, o := range u.current().Cluster.ofKind(kinds...) {
		u.Expect(client.IgnoreNotFound(u.Admin.Delete(u.t.Context(), o))).To(Succeed())
	}
	u.eventually(func(now *fixture, problem report) {
		for key, o := range now.Cluster.ofKind(kinds...) {
			problem("%s exists: %s", key, readyMessage(o))
		}
	})
}

// remaining returns the rows that still exist in the given tables of the reference servers, formatted as
// server/table/ID.
func (u upgrade) remaining(tables ...string) (rows []string) {
	for key := range u.current().rows() {
		if slices.Contains(tables, strings.Split(key, "/")[1]) {
			rows = append(rows, key)
		}
	}
	return rows
}
