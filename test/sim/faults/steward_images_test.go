package faults

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

const (
	oldImage = "pg:18.1-trixie"
	newImage = "pg:18.2-trixie"

	catalogAnnotation = "terdut.ryuvia.com/image-catalog"
	turnAnnotation    = "terdut.ryuvia.com/image-update"
	// turnsKey is the key in run.saved for the Clusters whose turns have started, in order.
	turnsKey = "turns"

	databasePod = "Pod platform/shop-db-1"
)

// stagingKey is the only queue key of the controller that stages image updates.
var stagingKey = world.ID{Kind: "database_images"}

func publishImage(image string) step {
	return apply("{apiVersion: postgresql.cnpg.io/v1, kind: ClusterImageCatalog, metadata: {name: site}, "+
		"spec: {images: [{major: 17, image: 'pg:17.1-trixie'}, {major: 18, image: '%s'}]}}", image)
}

func useCatalog() step {
	return action(func(r *run) error {
		r.site.ImageCatalog = "site"
		r.operator.terminate()
		r.startOperator()
		return nil
	})
}

// forbidCatalog denies or restores the operator's permission to read the catalog.
func forbidCatalog(isForbidden bool) step {
	return action(func(r *run) error {
		r.forbiddenKind = ""
		if isForbidden {
			r.forbiddenKind = "ClusterImageCatalog"
		}
		r.enqueueAll()
		return nil
	})
}

// applyDatabase applies an Application that has only a database, in a namespace of its own choice.
func applyDatabase(namespace, name, tier string) step {
	return apply("{apiVersion: v1, kind: Namespace, metadata: {name: %[1]s}}\n---\n"+
		"{apiVersion: platform.steward.sh/v1alpha1, kind: Application, metadata: {name: %[2]s, namespace: %[1]s}, "+
		"spec: {team: a, owner: b, tier: %[3]s, database: {highAvailability: false, backup: {enabled: false}}}}",
		namespace, name, tier)
}

func givenCatalog() steps {
	return steps{together(apply(namespacesYAML), apply(storeYAML), publishImage(oldImage), useCatalog())}
}

// expectImage checks a Cluster's pin and its state.
func expectImage(cluster, pin, state string) step {
	return expectField(cluster, `{.spec.imageName} {.metadata.annotations.terdut\.ryuvia\.com/image-state}`, pin+" "+state)
}

func expectTurns(clusters ...string) step {
	return assertion(func(r *run) error {
		if got, _ := r.saved[turnsKey].([]string); !slices.Equal(got, clusters) {
			return fmt.Errorf("the turns were %q, want %q", got, clusters)
		}
		return nil
	})
}

// turnStart returns the time at which a Cluster's running turn began, or the zero time.
func turnStart(cluster *unstructured.Unstructured) time.Time {
	var turn struct {
		Since  time.Time
		Failed bool
	}
	if cluster == nil {
		return time.Time{}
	}
	value, _, _ := unstructured.NestedString(cluster.Object, "metadata", "annotations", turnAnnotation)
	if json.Unmarshal([]byte(value), &turn) != nil || turn.Failed {
		return time.Time{}
	}
	return turn.Since
}

// checkOneTurn requires that a turn starts only while every other running turn is overdue. It also records the order of
// the turns.
func checkOneTurn(r *run, c change) string {
	if c.Kind != "Cluster" || turnStart(c.after).IsZero() || !turnStart(c.before).IsZero() {
		return ""
	}
	started, _ := r.saved[turnsKey].([]string)
	r.saved[turnsKey] = append(started, c.String())
	for _, id := range r.world.IDs("Cluster") {
		other := r.world.Object(id)
		if id != c.ID && other != nil && time.Since(turnStart(other)) < 15*time.Minute {
			return "began its turn during that of " + id.String()
		}
	}
	return ""
}

// imageUpdateScenarios cover the update of running databases to a new image of their catalog.
func imageUpdateScenarios() []scenario {
	const (
		sibling = "Cluster platform/wiki-db"
		second  = "Cluster second/blog-db"
		third   = "Cluster third/bank-db"
	)
	shop := givenCatalog().and(applyApplication("shop", "tier: development, database: {}"))
	fleet := shop.and(together(
		applyDatabase("third", "bank", "critical"),
		applyDatabase("second", "blog", "standard"),
		applyDatabase("platform", "wiki", "standard"),
	))
	// Without the permission to read the catalog, the Cluster refers to it, as it did in operator version 0.11.
	unpinned := givenCatalog().and(forbidCatalog(true), applyApplication("shop", "database: {highAvailability: true}"))
	cuttingOver := givenCatalog().and(
		together(applyApplication("shop", webSpec+", tier: development, database: {}"), applyApplication("copy", "database: {}")),
		apply(oldPodYAML), patch(shopApplication, "spec: {database: {secretRef: {name: copy-db-app}}}"),
	)
	expectUntouched := together(expectCreations(databasePod, 0), expectReady(shopApplication))
	return []scenario{
		{name: "image-is-pinned", before: unpinned, steps: steps{
			expectImage(databaseCluster, "", "UnreadableCatalog"),
			expectMessage("DatabaseReady", "restarts as soon as its image catalog changes"),
			forbidCatalog(false), expectImage(databaseCluster, oldImage, ""),
			expectField(databaseCluster, "{.spec.imageCatalogRef}", ""),
			expectField(shopApplication, "{.status.database.image}", oldImage), expectUntouched, expectNoEvent("Drift"),
			publishImage(newImage), expectImage(databaseCluster, newImage, ""), expectNoEvent("Drift"),
		}},
		{name: "image-is-not-pinned", before: unpinned, steps: steps{
			annotate(shopApplication, "platform.steward.sh/paused", "true"),
			forbidCatalog(false), expectImage(databaseCluster, "", "PausedBeforePin"),
			patch(databaseCluster, "spec: {postgresql: {extensions: [{name: pgvector}]}}"),
			unannotate(shopApplication, "platform.steward.sh/paused"), expectImage(databaseCluster, "", "CatalogExtensions"),
			expectMessage("DatabaseReady", "the catalog also supplies the images of its extensions"),
		}},
		{name: "image-waits-for-a-cutover", before: cuttingOver, steps: steps{
			publishImage(newImage),
			expectImage(databaseCluster, oldImage, "CuttingOver"), expectImage(copyCluster, oldImage, "CuttingOver"),
			remove("Pod platform/old"), expectImage(databaseCluster, newImage, ""), expectImage(copyCluster, newImage, ""),
		}},
		{name: "image-updates-tiers-in-order", before: fleet, steps: steps{
			annotate("Application second/blog", "platform.steward.sh/paused", "true"),
			publishImage(newImage), expectTurns(databaseCluster, sibling, third), expectImage(second, oldImage, "Paused"),
			expectField(shopApplication, "{.status.database.image}", newImage), expectReady(shopApplication),
			expectAbsent("Job platform/shop-db.image"),
			unannotate("Application second/blog", "platform.steward.sh/paused"), expectImage(second, newImage, ""),
		}},
		{name: "image-fails-its-test", before: shop, steps: steps{
			publishImage(newImage + incompleteImage), expectImage(databaseCluster, oldImage, "TestFailed"), expectUntouched,
			expectMessage("DatabaseReady", "the image "+newImage+incompleteImage+" is pending: it failed its test"),
			publishImage(newImage + unpullableImage), expectImage(databaseCluster, oldImage, "TestStuck"), expectUntouched,
			publishImage("pg:2027.01-pg18"), expectImage(databaseCluster, oldImage, "UnsupportedTag"), expectUntouched,
			publishImage(newImage), expectImage(databaseCluster, newImage, ""),
		}},
		{name: "image-crashes-and-halts", before: fleet, steps: steps{
			publishImage(newImage + crashingImage), expectTurns(databaseCluster, second),
			expectImage(databaseCluster, oldImage, "Failed"), expectImage(second, oldImage, "Failed"),
			expectImage(sibling, oldImage, "Halted"), expectImage(third, oldImage, "Halted"),
			expectReady(shopApplication, "Application second/blog"),
			applyDatabase("third", "new", "standard"), expectImage("Cluster third/new-db", oldImage, "Halted"),
			publishImage(newImage), expectImage(databaseCluster, newImage, ""), expectImage(third, newImage, ""),
		}},
		{name: "image-is-reverted-on-a-standby", before: unpinned.and(forbidCatalog(false)), steps: steps{
			publishImage(newImage + withdrawnImage), expectImage(databaseCluster, oldImage, "Failed"), expectUntouched,
			unannotate(databaseCluster, turnAnnotation), expectTurns(databaseCluster, databaseCluster), expectUntouched,
		}},
		{name: "image-is-slow-in-one-namespace", before: fleet, steps: steps{
			publishImage(newImage + slowImage), expectImage(databaseCluster, newImage+slowImage, "Overdue"),
			expectCreations(databasePod, 1), expectImage(sibling, oldImage, "Held"),
			expectTurns(databaseCluster, second, third), expectField(shopApplication, "{.status.database.image}", oldImage),
		}},
		{name: "image-is-kept-back-and-hurried", before: shop, steps: steps{
			unannotate(databaseCluster, catalogAnnotation),
			publishImage(newImage), expectImage(databaseCluster, oldImage, ""), expectUntouched,
			annotate(databaseCluster, catalogAnnotation, "site"), expectImage(databaseCluster, newImage, ""),
			publishImage(newImage + incompleteImage),
			patch(databaseCluster, "spec: {imageName: '"+newImage+incompleteImage+"'}"),
			expectImage(databaseCluster, newImage+incompleteImage, ""), expectAbsent("Job platform/shop-db.image"),
		}},
		{name: "image-is-reverted-by-hand", before: shop, steps: steps{
			patch(databaseCluster, "spec: {imageName: '"+newImage+crashingImage+"'}"),
			expectImage(databaseCluster, newImage+crashingImage, "Unhealthy"),
			patch(databaseCluster, "spec: {imageName: '"+oldImage+"'}"), expectReady(shopApplication),
		}},
		{name: "image-of-a-suspended-or-retained-database", before: shop.and(suspendShop()), steps: steps{
			publishImage(newImage), expectImage(databaseCluster, oldImage, "Suspended"),
			resumeShop(), expectImage(databaseCluster, newImage, ""),
			patch(shopApplication, "spec: {database: {deletionPolicy: Retain}}"), remove(shopApplication),
			publishImage("pg:18.3-trixie"), expectImage(databaseCluster, "pg:18.3-trixie", ""),
		}},
	}
}

// firstImageScenarios cover the image that a database gets when it is created, restored or upgraded.
func firstImageScenarios() []scenario {
	blog := givenCatalog().and(applyDatabase("second", "blog", "standard"))
	return []scenario{
		{name: "first-image-is-proven", before: blog.and(publishImage(newImage + incompleteImage)), steps: steps{
			applyApplication("shop", "database: {}"), expectImage(databaseCluster, oldImage, "TestFailed"),
			expectCreations(databasePod, 1),
			expectField(databaseCluster, `{.metadata.annotations.terdut\.ryuvia\.com/initial-image-catalog}`, ""),
		}},
		{name: "first-image-is-current", before: blog.and(publishImage(newImage)), steps: steps{
			applyApplication("shop", "database: {}"), expectImage(databaseCluster, newImage, ""), expectCreations(databasePod, 1),
		}},
		{
			name:   "first-image-of-a-major-upgrade",
			before: blog.and(publishImage(newImage+incompleteImage), applyApplication("shop", "database: {version: '17'}")),
			steps: steps{
				patch(shopApplication, "spec: {database: {version: '19'}}"),
				expectCondition(shopApplication, "Stalled", "True Invalid"), expectImage(databaseCluster, "pg:17.1-trixie", ""),
				patch(shopApplication, "spec: {database: {version: '18'}}"),
				expectImage(databaseCluster, oldImage, "TestFailed"), expectReady(shopApplication),
			},
		},
		{
			name:   "first-image-of-a-lost-database",
			before: givenCatalog().and(applyApplication("shop", "database: {}"), publishImage(newImage+incompleteImage)),
			steps: steps{
				deleteByAccident(databaseCluster), applySuggestedRestore(),
				expectImage(databaseCluster, oldImage, "TestFailed"), expectReady(shopApplication),
			},
		},
	}
}

// TestImageUpdateAndMigration checks that an image update and a migration never overlap, and that a failed test holds
// no release. It injects no faults, because it checks the state at exact times.
func TestImageUpdateAndMigration(t *testing.T) {
	const retained = "Cluster platform/old-db"
	shop := givenCatalog().and(givenReleasedShop()...)
	withRetained := givenCatalog().and(
		applyApplication("old", "database: {deletionPolicy: Retain}"),
		applyApplication("shop", webSpec+", database: {secretRef: {name: old-db-app}}, migration: {args: [migrate]}, "+processesSpec),
		remove("Application platform/old"),
	)
	for _, s := range []scenario{
		{name: "the migration waits", before: shop, steps: steps{
			together(
				freezeStatus(databaseCluster), publishImage(newImage), runFor(11*time.Minute),
				expectImage(databaseCluster, newImage, "Updating"),
				release("2"), runFor(time.Minute), expectCreations(migrationJob, 0),
				expectMessage("MigrationReady", "is restarting with a new PostgreSQL image"),
				unannotate(databaseCluster, cnpg.AnnotationLoop),
			),
			expectImageTag("2"), expectImage(databaseCluster, newImage, ""),
		}},
		{name: "the migration waits for a retained database", before: withRetained, steps: steps{
			together(
				freezeStatus(retained), publishImage(newImage), runFor(time.Minute), expectImage(retained, newImage, "Updating"),
				release("2"), runFor(time.Minute), expectCreations(migrationJob, 0),
				expectMessage("MigrationReady", "old-db is restarting with a new PostgreSQL image"),
				unannotate(retained, cnpg.AnnotationLoop),
			),
			expectImageTag("2"), expectImage(retained, newImage, ""),
		}},
		{name: "the update waits", before: shop.and(release("hangs")), steps: steps{
			publishImage(newImage), expectImage(databaseCluster, oldImage, "Migrating"),
			completeMigration(), expectImage(databaseCluster, newImage, ""),
		}},
		{name: "a failed test holds nothing", before: shop.and(publishImage(newImage + incompleteImage)), steps: steps{
			release("2"), expectImageTag("2"), expectReady(shopApplication),
		}},
		{name: "a suspension ends the turn", before: shop, steps: steps{
			together(
				freezeStatus(databaseCluster), publishImage(newImage), runFor(time.Minute),
				suspendShop(), runFor(time.Minute), unannotate(databaseCluster, cnpg.AnnotationLoop),
			),
			expectImage(databaseCluster, oldImage, "Suspended"),
		}},
	} {
		t.Run(s.name, func(t *testing.T) { referenceRun(t, &s) })
	}
}
