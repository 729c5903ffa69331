package faults

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/cnpg"
)

// inCopy returns the name of an object of the namespace platform in the namespace payments.
func inCopy(object string) string { return strings.Replace(object, " platform/", " payments/", 1) }

// restoreCopies creates objects again in the namespace payments, as Velero does: without status and owners. It fails where Velero
// would skip one that exists.
func restoreCopies(objects ...string) step {
	return each(objects, func(object string) step {
		return on(object, func(r *run, saved *unstructured.Unstructured) error {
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

// leadsTo checks the address in the URL of a Secret.
func leadsTo(secret, address string) step {
	return checks(func(r *run) error {
		if _, got, _ := strings.Cut(secretData(r.find(secret))["uri"], "@"); got != address {
			return fmt.Errorf("%s leads to %q, not %q", secret, got, address)
		}
		return nil
	})
}

// archivesAs checks the beginning of the name of the archive of a Cluster.
func archivesAs(cluster, prefix string) step {
	return checks(func(r *run) error {
		if got := as[cnpg.Cluster](r.find(cluster)).Archive(); !strings.HasPrefix(got, prefix) {
			return fmt.Errorf("%s writes to the archive %q, not to %s...", cluster, got, prefix)
		}
		return nil
	})
}

// copies play restores of a namespace under another name.
func copies() []scenario {
	const (
		databaseSecret = "Secret platform/shop-db-app"
		cacheSecret    = "Secret platform/shop-cache"
		databaseClaim  = "PersistentVolumeClaim platform/shop-db-1"
	)
	empty := steps{together(apply(namespaces), apply(store))}
	original := empty.and(application("shop", withKey+", database: {version: '17'}, cache: {}, queue: {}, "+withVolume))
	files := restoreCopies(theStore, databaseClaim, theVolume, databaseSecret, cacheSecret, theKey, "Secret platform/shop")
	services := restoreCopies(theDatabase, theQueue)
	waits := together(says(inCopy(theShop), "Stalled", "True DataNotRestored"), absent(inCopy(theDatabase), inCopy(thePods)))
	separate := together(
		ready(inCopy(theShop)), archivesAs(inCopy(theDatabase), "payments.shop-db-"), archivesAs(theDatabase, "platform.shop-db-"),
		leadsTo(inCopy(databaseSecret), "shop-db-rw.payments:5432/app"), leadsTo(inCopy(cacheSecret), "shop-cache.payments.svc:6379"),
		leadsTo(cacheSecret, "shop-cache.platform.svc:6379"))
	fromGit := apply("{apiVersion: platform.steward.sh/v1alpha1, kind: Application, metadata: {name: shop, namespace: payments}, " +
		"spec: {team: a, owner: b, database: {}}}")
	giveUp := on(inCopy(theShop), func(r *run, app *unstructured.Unstructured) error {
		return annotate(inCopy(theShop), "platform.steward.sh/start-empty", string(app.GetUID())).do(r)
	})
	disposable := empty.and(application("shop", "tier: development, database: {restore: {archive: old}}"))
	restoredAgain := func(times int) step {
		return together(ready(theShop), created(theDatabase, times), shows(theDatabase, "{.spec.externalClusters..serverName}", "old"))
	}
	return []scenario{
		{name: "copy-application-last", before: original, steps: steps{files, services, restoreCopies(theShop), separate}},
		{name: "copy-application-before-services", before: original, steps: steps{files, restoreCopies(theShop), waits, services, separate}},
		{name: "copy-application-first", before: original, steps: steps{
			restoreCopies(theShop), waits, absent(inCopy(theKey), inCopy(theVolume), inCopy(theQueue)),
			restoreCopies(theStore, databaseClaim, theVolume, databaseSecret, theKey, "Secret platform/shop"), services, separate,
		}},
		{name: "copy-given-up", before: original, steps: steps{restoreCopies(theShop), waits, giveUp, ready(inCopy(theShop))}},
		{name: "copy-from-git", before: original.and(files), steps: steps{
			fromGit, waits, restoreCopies(theDatabase), ready(inCopy(theShop)), archivesAs(inCopy(theDatabase), "payments.shop-db-"),
		}},
		{name: "copy-of-a-database-is-renewed", before: disposable, steps: steps{
			remove(theDatabase), restoredAgain(1),
			patch(theShop, "spec: {database: null}"), absent(theDatabase),
			patch(theShop, "spec: {database: {restore: {archive: old}}}"), restoredAgain(2),
		}},
	}
}
