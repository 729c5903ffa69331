package database

import (
	"cmp"
	"context"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/staging"
)

// readPin chooses the first image of a database. It repeats the choice until the database has started, so that
// correcting the catalog repairs a database that cannot start.
func readPin(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	cluster := snap.ClusterOrEmpty()
	initial := cluster.Annotations[staging.AnnotationInitialCatalog]
	name := cmp.Or(snap.Site.ImageCatalog, initial)
	hasOwnImage := (cluster.Spec.ImageName != "" && initial == "") || spec.ImportFrom(app) != ""
	if !spec.Database(app).Managed || name == "" || cnpg.HasStarted(snap.Database) || hasOwnImage {
		return nil
	}
	catalog, err := staging.ReadCatalog(ctx, reader.API, name)
	if err != nil {
		return err
	}
	recorded := recordedImage(app, snap, facts)
	major := cmp.Or(wantedMajor(app), restoreMajor(app, snap), cluster.Spec.Major(), catalogMajor)
	offered, _ := catalog.Pinnable(major)
	switch {
	case offered == "", cluster.Spec.NeedsCatalogExtensions():
	case recorded == "":
		facts.Pin.Catalog = name
		facts.Pin.Image, err = staging.StartingImage(ctx, reader, offered)
	case cnpg.WithMajor(offered, major) == cnpg.WithMajor(recorded, cnpg.MajorOf(recorded)):
		facts.Pin = Pin{Image: recorded, Catalog: name}
	}
	return err
}
