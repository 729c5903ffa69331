//go:build integration

package terdut_test

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

func TestForeignSecretWithTheNameOfATeamKeyIsDeleted(t *testing.T) {
	x := env.Install(t, refserver.Options{})
	team := x.NewTeam(x.Tenant, "Payments")
	foreign := testenv.NewSecret(x.Tenant, v1alpha1.TeamCredentialsSecretName(team.Name), "key", "of-another-owner")
	x.Create(foreign, team)
	x.AwaitCondition(team, "CredentialsReady", "False NameConflict")
	x.Reconcile(x.Server, team)

	x.Delete(foreign)
	x.Ready(team)
	x.Expect(x.Secret(x.Tenant, foreign.Name)).To(HaveKeyWithValue("key", Not(Equal("of-another-owner"))))
}

// With deletionPolicy Orphan, the webhook Secret has no owner reference.
func TestDeletedWebhookSecretWithoutOwnerIsReplaced(t *testing.T) {
	x := env.Install(t, refserver.Options{})
	f := x.NewTeamResources()
	f.Source.Spec.DeletionPolicy = v1alpha1.DeletionOrphan
	x.Create(f.Objects()...)
	x.Ready(f.Objects()...)
	x.Expect(x.Writes()).To(BeEmpty())
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: x.Tenant, Name: f.Source.WebhookSecret()}}
	x.Expect(x.Read(secret)).To(Succeed())
	x.Expect(secret.OwnerReferences).To(BeEmpty())

	x.Delete(secret)
	x.Eventually(func() (int64, error) {
		err := x.Read(secret)
		return x.Peer.IntegrationID(string(secret.Data[v1alpha1.KeyKey])), err
	}).ShouldNot(BeZero())
}
