package database

import (
	"cmp"
	"context"
	"fmt"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/staging"
)

// CloudNativePG annotates a PVC as "initializing" until the bootstrap has filled it with data. No instance runs on the
// PVC before then.
const (
	annotationClaimStatus = "cnpg.io/pvcStatus"
	claimInitializing     = "initializing"
)

// nodesPerPage is the page size for listing Nodes. In most clusters, the first page already contains enough nodes for
// all database instances.
const nodesPerPage = 20

// Facts contains the cluster state that only the database package needs, in addition to the shared snapshot. [Read]
// fills it in.
type Facts struct {
	// LogicalDatabases contains the existing CloudNativePG Database objects, keyed by object name.
	LogicalDatabases map[string]*cnpg.Database
	// GivenUp is true if CloudNativePG cannot make progress with the Cluster without manual intervention.
	GivenUp bool
	// Bootstrap describes a Cluster that has never started. It is filled in only when the user has requested a retry.
	Bootstrap FailedBootstrap
	// Disks lists the data PVCs of the Cluster. It is filled in only while one of them is full.
	Disks []Disk
	// Upgrade describes a major upgrade that has not started yet. It is filled in only while the Application requests a
	// newer PostgreSQL major version than the Cluster has.
	Upgrade UpgradeFacts
	// Origin is nil unless the Cluster is about to be restored, and Source is nil unless the source of an import exists.
	Origin *Origin
	Source *Source
	// Check is the state of the Job that checks restored data, or the source of an import.
	Check Check
	// Pin is the first image of a database that has not started yet.
	Pin Pin
	// LimitRanges contains the namespace's resource limits. It is filled in only while the database needs a Job.
	LimitRanges []corev1.LimitRangeItem
	// Stores records which ObjectStores exist. It is filled in only for a database that was restored from a backup, or
	// that is retained after its removal from the spec.
	Stores Stores
	// Nodes is the number of nodes that can run a database instance. Counting stops once there are enough nodes to give
	// each instance its own. Nodes are counted only when the operator has to choose the anti-affinity type, and 0 means
	// that the number is unknown.
	Nodes int
}

// Read loads the cluster state that the database needs into facts. It also updates snap with the backup ObjectStore to
// use, and whether that ObjectStore exists.
func Read(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	for _, read := range []func() error{
		func() error { return readLogicalDatabases(ctx, reader, app, snap, facts) },
		func() error { return readNodes(ctx, reader, app, snap, facts) },
		func() error { return readOrigin(ctx, reader, app, snap, facts) },
		func() error { return readSource(ctx, reader, app, snap, facts) },
		func() error { return readPin(ctx, reader, app, snap, facts) },
		func() error { return readUpgrade(ctx, reader, app, snap, facts) },
		func() error { return keepBackupStore(ctx, reader, app, snap) },
		func() error { return readBackupStore(ctx, reader, app, snap) },
		func() error { return readStores(ctx, reader, app, snap, &facts.Stores) },
		// Whether a source is checked depends on the backup store.
		func() error { return readCheck(ctx, reader, app, snap, facts) },
		func() error { return readDisks(ctx, reader, app, snap, facts) },
		func() error { return readGivenUp(ctx, reader, app, snap, facts) },
		func() error { return readFailedBootstrap(ctx, reader, app, snap, facts) },
	} {
		if err := read(); err != nil {
			return err
		}
	}
	return nil
}

// readGivenUp sets facts.GivenUp if CloudNativePG has given up on the Cluster. It lists the database pods only while
// the Cluster's phase calls for manual intervention.
func readGivenUp(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	cluster := snap.ClusterOrEmpty()
	if !spec.Database(app).Managed || !cluster.Status.ReportsManualIntervention() {
		return nil
	}
	members, err := live.ListPods(ctx, app, reader.API, spec.DatabasePods(app))
	facts.GivenUp = cnpg.HasGivenUp(cluster, members)
	return err
}

// readLogicalDatabases reads the CloudNativePG Database objects, which create the logical databases and install their
// extensions.
func readLogicalDatabases(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts,
) error {
	facts.LogicalDatabases = map[string]*cnpg.Database{}
	for _, logical := range logicalDatabases(app) {
		var existing *cnpg.Database
		// LoadChild adds the object to snap, so it must run before the object is decoded.
		loadErr := reader.LoadChild(ctx, app, snap, logical.Ref, true)
		decodeErr := live.Decode(snap.Owned(logical.Ref), &existing)
		if err := cmp.Or(loadErr, decodeErr); err != nil {
			return err
		}
		facts.LogicalDatabases[logical.Name] = existing
	}
	return nil
}

// readNodes counts the nodes that can run a database instance. Nodes are not cached, so it lists them only when the
// anti-affinity type has to be chosen, which happens once per database. If the operator lacks permission to list nodes,
// the count stays 0, which means unknown.
func readNodes(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts,
) error {
	if !needsNodes(app, snap) {
		return nil
	}
	placement := effectivePlacement(snap)
	for next := ""; ; {
		page := &corev1.NodeList{}
		err := reader.API.List(ctx, page, client.MatchingLabels(placement.NodeSelector),
			client.Limit(nodesPerPage), client.Continue(next))
		if apierrors.IsForbidden(err) {
			return nil
		}
		if err != nil {
			return fmt.Errorf("count the nodes: %w", err)
		}
		for i := range page.Items {
			if takesInstances(&page.Items[i], placement.Tolerations) {
				facts.Nodes++
			}
		}
		next = page.Continue
		if next == "" || facts.Nodes >= nodesForStandbys {
			return nil
		}
	}
}

// readUpgrade reads the state for a major upgrade that has not started yet: the image catalog, the Job that tests the
// new image, and the LimitRanges that this Job must satisfy. It does nothing if no upgrade is pending.
func readUpgrade(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts,
) error {
	upgrade := PendingUpgrade(app, snap, facts)
	if upgrade == nil {
		return nil
	}
	if upgrade.Catalog != "" {
		if err := readCatalog(ctx, reader, snap, upgrade, &facts.Upgrade); err != nil {
			return err
		}
	}
	check := ImageCheckRef(app)
	err := reader.Load(ctx, app, snap, check, reader.Cached, reader.API)
	if err != nil {
		return err
	}
	facts.Upgrade.Check, _ = snap.Owned(check).(*batchv1.Job)
	facts.LimitRanges, err = reader.LimitRanges(ctx, app)
	return err
}

// readCatalog looks up the image for the new major version in the upgrade's ClusterImageCatalog, and stores the result
// in facts.
func readCatalog(ctx context.Context, reader *live.Reader, snap *live.Snapshot, upgrade *Upgrade, facts *UpgradeFacts) error {
	catalog, err := staging.ReadCatalog(ctx, reader.API, upgrade.Catalog)
	if err != nil {
		return err
	}
	if snap.Database.Spec.ImageName == "" {
		facts.CatalogHidden = catalog.Hidden
		facts.CatalogImage = catalog.Images[upgrade.Major]
		return nil
	}
	if offered, _ := catalog.Pinnable(upgrade.Major); offered != "" {
		facts.CatalogImage, err = staging.StartingImage(ctx, reader, offered)
	}
	return err
}

// readBackupStore records in snap whether the ObjectStore named in the site settings exists in the Application's
// namespace.
func readBackupStore(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	if !spec.Database(app).Managed || snap.Site.BackupStore == "" {
		return nil
	}
	store, err := reader.ObjectStore(ctx, app, snap.Site.BackupStore)
	snap.BackupStoreExists = store != nil
	return err
}

// readFailedBootstrap reads the pods and PVCs that determine whether a Cluster that has never started can be deleted
// and recreated. It queries the API server only if the user has requested a retry.
func readFailedBootstrap(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts,
) error {
	if !snap.Retry || !mayRecreate(app, snap) {
		return nil
	}
	cluster := snap.Database
	attempts, err := live.ListPods(ctx, app, reader.API, spec.DatabasePods(app))
	if err != nil {
		return err
	}
	claims, err := listClaims(ctx, reader, cluster)
	if err != nil {
		return err
	}
	facts.Bootstrap.Failed = failsToStart(cluster, attempts)
	for i := range claims {
		if claim := &claims[i]; claim.Annotations[annotationClaimStatus] != claimInitializing {
			facts.Bootstrap.ClaimWithData = claim.Name
		}
	}
	return nil
}

// readDisks reads the Cluster's data PVCs, and the Job that looks for replication slots. It does nothing unless one of
// the disks is full.
func readDisks(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	if !hasFullDisk(app, snap) {
		return nil
	}
	claims, err := listClaims(ctx, reader, snap.Database)
	for i := range claims {
		claim := &claims[i]
		if claim.Labels["cnpg.io/pvcRole"] == "PG_DATA" && metav1.IsControlledBy(claim, snap.Database) {
			facts.Disks = append(facts.Disks, Disk{Claim: claim})
		}
	}
	if err != nil {
		return err
	}
	facts.LimitRanges, err = reader.LimitRanges(ctx, app)
	return cmp.Or(err, reader.Load(ctx, app, snap, slotCheckRef(app), reader.Cached, reader.API))
}

// listClaims lists the PVCs that are labeled with the Cluster's name. It queries the API server, because these PVCs are
// not cached.
func listClaims(ctx context.Context, reader *live.Reader, cluster *cnpg.Cluster) ([]corev1.PersistentVolumeClaim, error) {
	claims := &corev1.PersistentVolumeClaimList{}
	ofCluster := client.MatchingLabels{cnpg.LabelCluster: cluster.Name}
	if err := reader.API.List(ctx, claims, client.InNamespace(cluster.Namespace), ofCluster); err != nil {
		return nil, fmt.Errorf("list the PersistentVolumeClaims of Cluster %s: %w", cluster.Name, err)
	}
	return claims.Items, nil
}
