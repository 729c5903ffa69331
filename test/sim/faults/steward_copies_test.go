package faults

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/cnpg"
)

// copyOf takes the name of an object in the platform namespace, and returns the name of its copy in the payments
// namespace.
func copyOf(object string) string { return strings.Replace(object, " platform/", " payments/", 1) }

// restoreCopies copies objects to the payments namespace without their status and owner references, as a Velero restore
// does. It fails if a copy already exists, because Velero would skip that object.
func restoreCopies(objects ...string) step {
	return forEach(objects, func(object string) step {
		return withObject(object, func(r *run, saved *unstructured.Unstructured) error {
			delete(saved.Object, "status")
			restored := saved.DeepCopy()
			restored.Object["metadata"] = map[string]any{"name": saved.GetName(), "namespace": "payments"}
			restored.SetLabels(saved.GetLabels())
			restored.SetAnnotations(saved.GetAnnotations())
			restored.SetFinalizers(saved.GetFinalizers())
			return r.user.Create(ctx, restored)
		})
	})
}

// expectURIAddress checks the connection URI in a Secret. The part after the "@" must equal address.
func expectURIAddress(secret, address string) step {
	return assertion(func(r *run) error {
		if _, got, _ := strings.Cut(secretData(r.find(secret))["uri"], "@"); got != address {
			return fmt.Errorf("%s contains the address %q, want %q", secret, got, address)
		}
		return nil
	})
}

// expectArchivePrefix checks that the name of the archive that a Cluster writes to starts with the prefix.
func expectArchivePrefix(cluster, prefix string) step {
	return assertion(func(r *run) error {
		if got := as[cnpg.Cluster](r.find(cluster)).Archive(); !strings.HasPrefix(got, prefix) {
			return fmt.Errorf("%s writes to the archive %q, not to %s...", cluster, got, prefix)
		}
		return nil
	})
}

// namespaceCopyScenarios cover restoring a namespace's objects into a namespace with a different name.
func namespaceCopyScenarios() []scenario {
	const (
		databaseSecret = "Secret platform/shop-db-app"
		cacheSecret    = "Secret platform/shop-cache"
		databaseClaim  = "PersistentVolumeClaim platform/shop-db-1"
	)
	empty := steps{together(apply(namespacesYAML), apply(storeYAML))}
	original := empty.and(applyApplication("shop",
		generatedKeySpec+", database: {version: '17'}, cache: {}, queue: {}, "+volumeSpec))
	restoreFiles := restoreCopies(backupStore, databaseClaim, volumeClaim, databaseSecret, cacheSecret,
		generatedKeySecret, "Secret platform/shop")
	restoreServices := restoreCopies(databaseCluster, queueCluster)
	expectWaitingForData := together(
		expectCondition(copyOf(shopApplication), "Stalled", "True DataNotRestored"),
		expectAbsent(copyOf(databaseCluster), copyOf(shopDeployment)),
	)
	expectIndependentCopy := together(
		expectReady(copyOf(shopApplication)), expectArchivePrefix(copyOf(databaseCluster), "payments.shop-db-"),
		expectArchivePrefix(databaseCluster, "platform.shop-db-"),
		expectURIAddress(copyOf(databaseSecret), "shop-db-rw.payments:5432/app"),
		expectURIAddress(copyOf(cacheSecret), "shop-cache.payments.svc:6379"),
		expectURIAddress(cacheSecret, "shop-cache.platform.svc:6379"),
	)
	applyFromGit := apply("{apiVersion: platform.steward.sh/v1alpha1, kind: Application, metadata: {name: shop, " +
		"namespace: payments}, " +
		"spec: {team: a, owner: b, database: {}}}")
	startCopyEmpty := withObject(copyOf(shopApplication), func(r *run, app *unstructured.Unstructured) error {
		return annotate(copyOf(shopApplication), "platform.steward.sh/start-empty", string(app.GetUID())).do(r)
	})
	disposable := empty.and(applyApplication("shop", "tier: development, database: {deletionPolicy: Delete, restore: {archive: old}}"))
	expectRestoredAgain := func(times int) step {
		return together(
			expectReady(shopApplication), expectCreations(databaseCluster, times),
			expectField(databaseCluster, "{.spec.externalClusters..serverName}", "old"),
		)
	}
	return []scenario{
		{name: "copy-application-last", before: original, steps: steps{
			restoreFiles,
			restoreServices,
			restoreCopies(shopApplication), expectIndependentCopy,
		}},
		{name: "copy-application-before-services", before: original, steps: steps{
			restoreFiles,
			restoreCopies(shopApplication), expectWaitingForData,
			restoreServices, expectIndependentCopy,
		}},
		{name: "copy-application-first", before: original, steps: steps{
			restoreCopies(shopApplication), expectWaitingForData,
			expectAbsent(copyOf(generatedKeySecret), copyOf(volumeClaim), copyOf(queueCluster)),
			restoreCopies(backupStore, databaseClaim, volumeClaim, databaseSecret, generatedKeySecret,
				"Secret platform/shop"),
			restoreServices, expectIndependentCopy,
		}},
		{name: "copy-given-up", before: original, steps: steps{
			restoreCopies(shopApplication), expectWaitingForData,
			startCopyEmpty, expectReady(copyOf(shopApplication)),
		}},
		{name: "copy-from-git", before: original.and(restoreFiles), steps: steps{
			applyFromGit, expectWaitingForData,
			restoreCopies(databaseCluster), expectReady(copyOf(shopApplication)),
			expectArchivePrefix(copyOf(databaseCluster), "payments.shop-db-"),
		}},
		{name: "copy-of-a-database-is-renewed", before: disposable, steps: steps{
			remove(databaseCluster), expectRestoredAgain(1),
			patch(shopApplication, "spec: {database: null}"), expectAbsent(databaseCluster),
			patch(shopApplication, "spec: {database: {deletionPolicy: Delete, restore: {archive: old}}}"), expectRestoredAgain(2),
		}},
	}
}
