//go:build integration

package releases_test

import (
	. "github.com/onsi/gomega"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// editsAreNamedOrReverted checks the kubectl edits made before the upgrade. An added variable stays and is named. An
// image that was changed during a rollback is reverted, and the rollback stays.
func (u upgrade) editsAreNamedOrReverted() {
	now := u.current().Cluster
	message := func(key string) string { return u.condition(now[key], steward.ConditionWorkloadReady).Message }
	u.Expect(message(applications + "search/edited")).To(ContainSubstring("added with kubectl: containers[name=edited].env[name=TOKEN]. "))

	u.Expect(u.processImages(now, now[editedInRollback])).To(HaveEach("registry.example.com/forced:1"))
	u.Expect(u.readiness(now[editedInRollback])).To(Equal(isRolledBack))
	u.Expect(message(editedInRollback)).NotTo(ContainSubstring("kubectl"))
}

// keptAnEdit reports whether the named Application still runs an image that was set with kubectl during its rollback.
func (u upgrade) keptAnEdit(application string) bool {
	return application == "forced" && firstRelease(u.name) == "0.7"
}
