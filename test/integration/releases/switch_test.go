//go:build integration

package releases_test

import (
	"fmt"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// The Applications of the fixtures since 0.5 whose spec names the database of the Application "copy" in place of their own.
const (
	switching           = applications + "search/orders"
	rolledBackByPolicy  = applications + "search/ledger"
	rolledBackByRequest = applications + "search/invoices"

	copySecret = "copy-db-app"
)

// switchEnds deletes the last pod with the old database. Only then do the processes start on the new database.
func (u upgrade) switchEnds() {
	u.Expect(u.databasesOf(u.current().Cluster, switching)).To(ConsistOf("0 pods on orders-db-app", "0 pods on orders-db-app"))
	u.Expect(u.Admin.Delete(u.t.Context(), u.stored.Cluster["/registry/pods/search/orders-old"].DeepCopy())).To(Succeed())
	u.runsOnTheCopy(switching)
	u.Expect(field(u.current().Cluster["/registry/cronjobs/search/orders-report"], "spec", "suspend")).NotTo(BeTrue())
}

// rollbacksAcrossASwitchStay checks that services stay on their old database until a person ends the rollback. Only 0.5 let
// the failure policy cross a switch.
func (u upgrade) rollbacksAcrossASwitchStay() {
	cancel := fmt.Sprintf(`{"metadata": {"annotations": {%q: null}}}`, steward.AnnotationRollback)
	u.rollbackStaysUntil(rolledBackByRequest, "invoices-db-app", cancel)
	if u.name == "0.5" {
		u.rollbackStaysUntil(rolledBackByPolicy, "ledger-db-app", `{"spec": {"workload": {"image": "registry.example.com/ledger:3"}}}`)
	}
}

// rollbackStaysUntil checks that an Application runs on the database of a Secret, and that a patch moves it to the copy.
func (u upgrade) rollbackStaysUntil(key, secret, patch string) {
	now := u.current().Cluster
	u.Expect(u.readiness(now[key])).To(Equal(isRolledBack), "%s", readyMessage(now[key]))
	u.Expect(u.databasesOf(now, key)).To(ConsistOf("2 pods on "+secret, "1 pods on "+secret))
	u.patch(now[key], patch)
	u.runsOnTheCopy(key)
}

// runsOnTheCopy waits until an Application is Ready, with its workload and its worker on the new database.
func (u upgrade) runsOnTheCopy(key string) {
	u.t.Helper()
	u.Eventually(func(g Gomega) {
		now := u.current().Cluster
		g.Expect(u.readiness(now[key])).To(Equal(isReady), "%s", readyMessage(now[key]))
		g.Expect(u.databasesOf(now, key)).To(ConsistOf("2 pods on "+copySecret, "1 pods on "+copySecret))
	}).Should(Succeed())
	delete(u.unfinished, key)
}

// databasesOf describes each Deployment of an Application by its replicas and the Secret of its database.
func (u upgrade) databasesOf(all objects, key string) (descriptions []string) {
	for _, o := range all.ofKind("Deployment") {
		if !metav1.IsControlledBy(o, all[key]) {
			continue
		}
		d := &appsv1.Deployment{}
		u.Expect(convert(o, d)).To(Succeed())
		for _, env := range d.Spec.Template.Spec.Containers[0].Env {
			if env.Name == "DATABASE_URL" {
				descriptions = append(descriptions, fmt.Sprintf("%d pods on %s", ptr.Deref(d.Spec.Replicas, 1), env.ValueFrom.SecretKeyRef.Name))
			}
		}
	}
	return descriptions
}
