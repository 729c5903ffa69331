package database

import (
	"context"
	"fmt"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Origin describes the database that wrote the archive which a new Cluster restores.
type Origin struct {
	// Status is nil unless an Application in the same namespace reports the archive as its own.
	Status *v1alpha1.DatabaseStatus
	// Settings is the value of [cnpg.AnnotationSettings] if that database was imported.
	Settings string
}

func (o *Origin) names() cnpg.Names {
	return cnpg.Names{Database: o.Status.Name, Owner: o.Status.User}.WithDefaults()
}

// readOrigin sets facts.Origin if a Cluster is about to be restored.
func readOrigin(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	restore := guard.DatabaseSource(app, snap)
	if restore == nil || snap.Database != nil {
		return nil
	}
	facts.Origin = &Origin{}
	apps := &v1alpha1.ApplicationList{}
	if err := reader.Cached.List(ctx, apps, client.InNamespace(app.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return fmt.Errorf("find the Application of archive %s: %w", restore.Archive, err)
	}
	for i := range apps.Items {
		if original := &apps.Items[i]; original.Status.Database != nil && original.Status.Database.Archive == restore.Archive {
			facts.Origin.Status = original.Status.Database
			return readSettings(ctx, reader, original, facts.Origin)
		}
	}
	return nil
}

// readSettings reads the imported settings of an Application's database. Its ScheduledBackup has a copy of them,
// because it outlives a lost Cluster.
func readSettings(ctx context.Context, reader *live.Reader, original *v1alpha1.Application, origin *Origin) error {
	for _, kind := range []*kinds.Kind{kinds.Cluster, kinds.ScheduledBackup} {
		object, err := reader.Get(ctx, original, kind.Named(spec.Database(original).Name), reader.Cached)
		if err != nil {
			return err
		}
		if object != nil {
			origin.Settings = object.GetAnnotations()[cnpg.AnnotationSettings]
			return nil
		}
	}
	return nil
}

// readCheck fills in facts.Check while restored data is unchecked, or an import waits for the demotion of its source.
func readCheck(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) (err error) {
	if !spec.Database(app).Managed {
		return nil
	}
	check := &facts.Check
	check.Names = wantedNames(app, snap, facts)
	switch cluster := snap.Database; {
	case checksSource(app, snap, facts):
		check.Subject = facts.Source.Cluster
	case cnpg.IsUnchecked(cluster) && cnpg.HasStarted(cluster) && cluster.Spec.Names() == check.Names:
		err = readLogin(ctx, reader, app, cluster, check)
	}
	if err != nil || check.Subject == nil {
		return err
	}
	if facts.LimitRanges, err = reader.LimitRanges(ctx, app); err != nil {
		return err
	}
	if err = reader.Load(ctx, app, snap, checkRef(app), reader.Cached, reader.API); err != nil {
		return err
	}
	job, _ := snap.Owned(checkRef(app)).(*batchv1.Job)
	if job == nil || job.DeletionTimestamp != nil || job.Annotations[spec.AnnotationMadeFor] != check.digest(app) {
		return nil
	}
	check.Job = job
	check.Attempts, err = reader.Attempts(ctx, app, job)
	return err
}

// readLogin makes a restored Cluster the subject of the check once its credentials Secret has the expected names.
// CloudNativePG never updates that Secret, but generates a new one if it is missing.
func readLogin(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, cluster *cnpg.Cluster, check *Check) error {
	secret := &corev1.Secret{}
	if err := reader.API.Get(ctx, live.Key(app, cnpg.LoginSecret(cluster)), secret); err != nil {
		return client.IgnoreNotFound(fmt.Errorf("read the credentials of Cluster %s: %w", cluster.Name, err))
	}
	names := cnpg.Names{Database: string(secret.Data["dbname"]), Owner: string(secret.Data["username"])}
	if names != check.Names && metav1.IsControlledBy(secret, cluster) {
		check.StaleLogin = &corev1.Secret{ObjectMeta: secret.ObjectMeta}
		return nil
	}
	check.Subject = cluster
	return nil
}
