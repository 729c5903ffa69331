//go:build integration

package releases_test

import (
	"fmt"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
)

// editRetriesNoOldFailure edits what each failed migration inherits. Its Job has no digest of these fields, so it stays.
func (u upgrade) editRetriesNoOldFailure() {
	if u.isAtLeast("0.8") { // its Job has the digest
		return
	}
	edit := client.RawPatch(types.MergePatchType, []byte(`{"spec": {"workload": {"podLabels": {"edited": "true"}}}}`))
	for key, app := range u.heldApplications() {
		next := u.application(app).Status.Revision.Wanted + 1
		u.Expect(u.Admin.Patch(u.t.Context(), app.DeepCopy(), edit)).To(Succeed())
		u.eventually(func(now *fixture, problem report) {
			o := now.Cluster[key]
			if field(o, "status", "revision", "wanted") != next || u.readiness(o) != migrationFailed {
				problem("%s does not hold back revision %d: %s", key, next, readyMessage(o))
			}
		})
		job := fmt.Sprintf("/registry/jobs/%s/%s", app.GetNamespace(), steward.MigrationName(app.GetName()))
		u.Expect(u.current().Cluster[job].GetUID()).To(Equal(u.stored.Cluster[job].GetUID()))
	}
}

// migrationsKeepTheirResults checks a success whose pod is gone, and the tolerated failure of a revert.
func (u upgrade) migrationsKeepTheirResults() {
	u.Expect(u.stored.Cluster).To(HaveKey("/registry/jobs/books/migrated-migration"))
	u.Expect(u.stored.Cluster).NotTo(HaveKey("/registry/pods/books/migrated-migration"))
	now := u.current().Cluster
	for name, want := range map[string]revision.Result{"migrated": revision.Succeeded, "reverted": revision.Tolerated} {
		recorded := now["/registry/deployments/books/"+name].GetAnnotations()[steward.AnnotationMigration]
		u.Expect(revision.ParseMigration(recorded).Result).To(Equal(want), name)
		u.Expect(u.readiness(now[applications+"books/"+name])).To(Equal(isReady), name)
	}
}

// interruptedMigrationStaysUnknown checks that a complete Job without a pod does not become a success. reconcileHeld has
// checked that it still holds the release.
func (u upgrade) interruptedMigrationStaysUnknown() {
	const key = applications + "books/interrupted"
	u.Expect(u.heldApplications()).To(HaveKey(key))
	u.Expect(field(u.stored.Cluster["/registry/jobs/books/interrupted-migration"], "status", "succeeded")).To(BeEquivalentTo(1))
	u.Expect(readyMessage(u.current().Cluster[key])).To(ContainSubstring("unknown result"))
}
