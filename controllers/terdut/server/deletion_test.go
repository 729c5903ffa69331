package server_test

import (
	"testing"

	. "github.com/onsi/gomega"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

const theCredentials = "Secret home/pager-operator-credentials"

func TestDeletedServerRunsUntilItsTeamsAreGone(t *testing.T) {
	s := newSite(t)
	s.install(plainDatabase, forAll)
	s.addTeam()

	s.delete(theServer)
	s.Expect(s.condition(v1alpha1.ConditionReady)).To(Equal("False TeamsAttached"))
	s.Expect(s.find(theDeployment)).NotTo(BeNil())

	s.delete(theTeam)
	s.Expect(s.remote.Teams()).To(HaveLen(1), "the team stays in the database")
	s.Expect(s.find(theServer)).To(BeNil())
	s.Expect(s.find(theDeployment)).To(BeNil())
	s.Expect(s.find(theCredentials)).NotTo(BeNil(), "it has the only key of a database that lives on")
}

func TestDeletionOfAServerCanBeUndone(t *testing.T) {
	s := newSite(t)
	s.install(plainDatabase, forAll)
	s.addTeam()
	teams := s.remote.Teams()

	s.delete(theServer)
	s.patch(theServer, "metadata: {annotations: {"+v1alpha1.AnnotationForceOrphan+": 'true'}}")
	s.Expect(s.find(theServer)).To(BeNil())

	s.install(plainDatabase, forAll)
	s.Expect(s.condition(v1alpha1.ConditionReady)).To(Equal("True Ready"))
	s.Expect(s.server().Status.AttachedTeams).To(BeEquivalentTo(1))
	s.Expect(s.remote.Teams()).To(Equal(teams))
}

func TestDeletedExternalServerLosesOnlyTheOperatorsKey(t *testing.T) {
	s := newSite(t)
	_, lent, err := s.remote.AddUser("admin")
	s.Expect(err).NotTo(HaveOccurred())
	s.create("v1", "Secret home/admin", "stringData: {key: '"+lent+"'}")
	s.install(`external: {url: "https://pager.example.com", adminKeySecretRef: {name: admin}}`)
	s.Expect(s.condition(v1alpha1.ConditionReady)).To(Equal("True Ready"))
	s.Expect(s.find(theDeployment)).To(BeNil())
	s.Expect(s.remote.LiveKeys()).To(HaveLen(2))

	s.takeDown()
	s.delete(theServer)
	s.Expect(s.find(theServer)).NotTo(BeNil(), "its key is not revoked yet")

	s.remote.SetFault(nil)
	s.settle()
	s.Expect(s.find(theServer)).To(BeNil())
	s.Expect(s.find(theCredentials)).To(BeNil())
	s.Expect(s.remote.LiveKeys()).To(ConsistOf(HaveField("Key", lent)))
}
