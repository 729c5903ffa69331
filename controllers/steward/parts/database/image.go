package database

import (
	"cmp"
	"fmt"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/staging"
)

// This file chooses the image for a new database and for a major upgrade. Otherwise, a Cluster keeps the image that it
// has, and package staging moves it to newer images of its catalog.

const (
	// catalogMajor is the default PostgreSQL major version for a new database that uses an image catalog.
	catalogMajor = 18
	// postgresImage is the format string for the image of a new database that requests a major version and does not use
	// an image catalog.
	postgresImage = "ghcr.io/cloudnative-pg/postgresql:%d-standard-trixie"
)

// Pin is the first image of a database that will follow an image catalog. It is empty if the database has started, or
// if the catalog has no image that can be pinned. A new Cluster then refers to the catalog instead.
type Pin struct {
	Image, Catalog string
}

// recordedImage returns the image in the Application's status if a lost database is restored from its own archive.
// That image may come from a registry mirror, and its collations match the data. A copy of an imported database gets
// its original's image, which has the libraries that the imported settings load.
func recordedImage(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) string {
	restore := guard.DatabaseSource(app, snap)
	last := app.Status.Database
	if facts.Origin != nil && facts.Origin.Settings != "" {
		last = facts.Origin.Status
	}
	if restore == nil || last == nil || last.Archive != restore.Archive {
		return ""
	}
	// A Cluster that referred to a catalog may have run an image whose tag does not state its version.
	if major := cnpg.MajorOf(last.Image); major == 0 || (last.Version != 0 && major != int(last.Version)) {
		return ""
	}
	return last.Image
}

// followedCatalog returns the name of the catalog that a pinned Cluster follows, or "" if it follows none.
func followedCatalog(snap *live.Snapshot) string {
	if own := staging.FollowedCatalog(snap.ClusterOrEmpty()); own != "" {
		return cmp.Or(snap.Site.ImageCatalog, own)
	}
	return ""
}

// catalogAnnotations returns the annotation that tells package staging to take over a new Cluster, until it has.
func catalogAnnotations(snap *live.Snapshot, facts *Facts) map[string]string {
	existing := snap.ClusterOrEmpty().Annotations
	catalog := cmp.Or(facts.Pin.Catalog, existing[staging.AnnotationInitialCatalog])
	if catalog == "" || existing[staging.AnnotationCatalog] != "" {
		return nil
	}
	return map[string]string{staging.AnnotationInitialCatalog: catalog}
}

// chooseImage returns either the image name or the image catalog reference for the Cluster. If both results are empty,
// CloudNativePG uses its default image.
func chooseImage(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) (string, cnpg.CatalogRef) {
	major := cmp.Or(wantedMajor(app), restoreMajor(app, snap))
	source := &snap.ClusterOrEmpty().Spec
	data := snap.ClusterOrEmpty().Status.Data
	upgrade := PendingUpgrade(app, snap, facts)
	switch recorded := recordedImage(app, snap, facts); {
	case snap.Database == nil && facts.Source != nil:
		return staging.RunningImage(facts.Source.Cluster), cnpg.CatalogRef{}
	case facts.Pin.Image != "":
		return facts.Pin.Image, cnpg.CatalogRef{}
	case snap.Database == nil && recorded != "":
		source = &cnpg.ClusterSpec{ImageName: recorded}
	// The upgrade cannot start yet, so keep the current version.
	case upgrade != nil && (!isChecked(app, snap, facts, upgrade) || StopsForUpgrade(app, snap, facts)):
		major = 0
	case upgrade != nil && source.ImageName != "":
		return upgrade.Image, cnpg.CatalogRef{}
	// The user has returned to the version of the data after a failed upgrade, so go back to the image that last ran on
	// it.
	case data.Image != "" && source.ImageName != "" && major == data.MajorVersion && major != source.Major():
		return data.Image, cnpg.CatalogRef{}
	}
	return imageForVersion(snap, source, major)
}

// imageForVersion returns either the image name or the image catalog reference for a PostgreSQL major version. A
// database that names an image keeps using that repository, and one that refers to a catalog keeps doing so. If major
// is 0, an existing database also keeps its version.
func imageForVersion(snap *live.Snapshot, existing *cnpg.ClusterSpec, major int) (string, cnpg.CatalogRef) {
	catalog := existing.ImageCatalogRef
	if name := snap.Site.ImageCatalog; name != "" {
		catalog = cnpg.CatalogRef{APIGroup: kinds.Cluster.Group, Kind: kinds.ImageCatalog.Kind, Name: name}
	}
	switch {
	case existing.ImageName != "" && (major == 0 || major == existing.Major()):
		return existing.ImageName, cnpg.CatalogRef{}
	case existing.ImageName != "":
		return cnpg.WithMajor(existing.ImageName, major), cnpg.CatalogRef{}
	case catalog.Name != "":
		catalog.Major = cmp.Or(major, existing.Major(), catalogMajor)
		return "", catalog
	case major != 0:
		return fmt.Sprintf(postgresImage, major), cnpg.CatalogRef{}
	}
	return "", cnpg.CatalogRef{}
}
