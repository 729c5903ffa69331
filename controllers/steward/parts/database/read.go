package database

import (
	"cmp"
	"context"
	"fmt"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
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
	// Stores records which ObjectStores exist. It is filled in only for a database that was restored from a backup, or
	// that is retained after its removal from the spec.
	Stores Stores
	// Nodes is the number of nodes that can run a database instance. Counting stops once there are enough nodes to give
	// each instance its own. Nodes are counted only when the operator has to choose the anti-affinity type, and 0 means
	// that the number is unknown.
	Nodes int
}

// catalogSpec is the spec of a CloudNativePG ClusterImageCatalog.
type catalogSpec struct {
	Images []struct {
		Major int    `json:"major"`
		Image string `json:"image"`
	} `json:"images"`
}

// Read loads the cluster state that the database needs into facts. It also updates snap with the backup ObjectStore to
// use, and whether that ObjectStore exists.
func Read(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	if err := readLogicalDatabases(ctx, reader, app, snap, facts); err != nil {
		return err
	}
	if err := readNodes(ctx, reader, app, snap, facts); err != nil {
		return err
	}
	if err := readUpgrade(ctx, reader, app, snap, facts); err != nil {
		return err
	}
	if err := keepBackupStore(ctx, reader, app, snap); err != nil {
		return err
	}
	if err := readBackupStore(ctx, reader, app, snap); err != nil {
		return err
	}
	if err := readStores(ctx, reader, app, snap, &facts.Stores); err != nil {
		return err
	}
	if err := readDisks(ctx, reader, app, snap, facts); err != nil {
		return err
	}
	if err := readGivenUp(ctx, reader, app, snap, facts); err != nil {
		return err
	}
	return readFailedBootstrap(ctx, reader, app, snap, facts)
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
		if err := readCatalog(ctx, reader, upgrade, &facts.Upgrade); err != nil {
			return err
		}
	}
	check := ImageCheckRef(app)
	err := reader.Load(ctx, app, snap, check, reader.Cached, reader.API)
	if err != nil {
		return err
	}
	facts.Upgrade.Check, _ = snap.Owned(check).(*batchv1.Job)
	facts.Upgrade.LimitRanges, err = reader.LimitRanges(ctx, app)
	return err
}

// readCatalog looks up the image for the new major version in the upgrade's ClusterImageCatalog, and stores the result
// in facts.
func readCatalog(ctx context.Context, reader *live.Reader, upgrade *Upgrade, facts *UpgradeFacts) error {
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(kinds.ImageCatalog.GroupVersionKind)
	switch err := reader.API.Get(ctx, client.ObjectKey{Name: upgrade.Catalog}, object); {
	case apierrors.IsForbidden(err):
		facts.CatalogHidden = true
		return nil
	case apierrors.IsNotFound(err), apply.NotServed(err):
		return nil
	case err != nil:
		return fmt.Errorf("read %s: %w", kinds.ImageCatalog.Named(upgrade.Catalog), err)
	}
	var catalog *kinds.Object[catalogSpec, struct{}]
	if err := live.Decode(object, &catalog); err != nil {
		return err
	}
	for _, entry := range catalog.Spec.Images {
		if entry.Major == upgrade.Major {
			facts.CatalogImage = entry.Image
		}
	}
	return nil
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

// readDisks adds the Cluster's data PVCs to facts. It does nothing unless one of the disks is full.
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
	return err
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
