package server_test

import (
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

func (s *site) strategy() appsv1.DeploymentStrategy {
	return world.View[appsv1.Deployment](s.world, idOf(theDeployment)).Spec.Strategy
}

func TestOldPodServesWhileTheNewOneCannotStart(t *testing.T) {
	s := newSite(t)
	s.install(plainDatabase, forAll)
	s.Expect(s.strategy().RollingUpdate.MaxUnavailable.IntValue()).To(BeZero())

	s.podsRun = false
	s.patch(theServer, "spec: {image: {tag: mistyped}}")
	s.report(theDeployment, "observedGeneration: 2, replicas: 2, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1")
	s.addTeam()
	s.Expect(s.condition(v1alpha1.ConditionAvailable)).To(Equal("True Available"))
	s.Expect(s.condition(v1alpha1.ConditionReady)).To(Equal("False RolloutInProgress"))
	s.Expect(s.remote.Teams()).To(ConsistOf(HaveField("Name", "ops")), "teams are still managed")
}

func TestPodsWithAClaimDoNotOverlap(t *testing.T) {
	s := newSite(t)
	s.install(plainDatabase)
	s.patch(theServer, "spec: {extraVolumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}")
	s.Expect(s.strategy()).To(Equal(appsv1.DeploymentStrategy{Type: appsv1.RecreateDeploymentStrategyType}))
}
