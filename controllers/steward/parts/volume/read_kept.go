package volume

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// keepSettings keeps existing volume backups running when the backupStore or volumeBackupSecret site setting is empty.
// It recovers each missing value from the volume's backup CronJob, provided that the ObjectStore or Secret that the
// value names still exists.
//
// A setting is easily omitted by accident during an upgrade of the operator, so omitting it does not stop the backups.
// To stop them on purpose, the platform team sets volumeBackupSecret to none, or deletes the ObjectStore or the
// Secret.
func keepSettings(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	schedule, _ := snap.Children[spec.VolumeBackupCronJob(app)].(*batchv1.CronJob)
	lacksStore := reader.Site.BackupStore == ""
	lacksSecret := reader.Site.VolumeBackupSecret == ""
	if schedule == nil || reader.SiteUnknown || reader.Site.NoVolumeBackups || (!lacksStore && !lacksSecret) {
		return nil
	}
	template := &schedule.Spec.JobTemplate.Spec.Template
	secret := cmp.Or(reader.Site.VolumeBackupSecret, secretOf(resticContainer(template), envPassword))
	if lacksSecret {
		if exists, err := hasPassword(ctx, reader, app, secret); !exists {
			return err
		}
	}
	if lacksStore {
		store, err := findStore(ctx, reader, schedule)
		if store == "" {
			return err
		}
		snap.Kept.VolumeStore = store
	}
	snap.Kept.VolumeSecret = lacksSecret
	snap.Site.VolumeBackupSecret = secret
	keepPodSettings(app, &snap.Site, template)
	return nil
}

// keepPodSettings recovers the restic image, the backup ServiceAccount and the SELinux setting from the pod template of
// the backup CronJob. It is called when other backup settings are missing, in which case these were probably omitted
// too. Without them, restic might fail to start, fail to access the bucket, or lock the workload out of the volume.
func keepPodSettings(app *v1alpha1.Application, settings *site.Settings, template *corev1.PodTemplateSpec) {
	settings.ResticImage = cmp.Or(settings.ResticImage, resticContainer(template).Image)
	if account := template.Spec.ServiceAccountName; account != app.Name {
		settings.BackupServiceAccount = cmp.Or(settings.BackupServiceAccount, account)
	}
	security := template.Spec.SecurityContext
	if security != nil && security.SELinuxOptions != nil && security.SELinuxOptions.Level == levelOf(app) {
		settings.SELinux = true
	}
}

// hasPassword reports whether the named Secret exists and contains the restic password. It returns false for an empty
// name.
func hasPassword(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, name string) (bool, error) {
	if name == "" {
		return false, nil
	}
	secret, err := reader.Sources.Get(ctx, kinds.Secret, live.Key(app, name))
	if err != nil {
		return false, fmt.Errorf("read Secret %s: %w", name, err)
	}
	return secret.Filled[site.ResticPasswordKey], nil
}

// findStore returns the name of the ObjectStore that the volume's backup CronJob writes to. It returns an empty string
// if that ObjectStore no longer exists.
//
// The name is taken from the CronJob's [AnnotationStore] annotation. Until that annotation is set, the ObjectStore is
// identified by comparing its bucket address and access key Secret with the CronJob's environment variables.
func findStore(ctx context.Context, reader *live.Reader, schedule *batchv1.CronJob) (string, error) {
	if installed, err := reader.Watches.Ensure(ctx, kinds.ObjectStore); !installed {
		return "", err
	}
	list := live.NewList(kinds.ObjectStore).(*unstructured.UnstructuredList)
	if err := reader.Cached.List(ctx, list, client.InNamespace(schedule.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return "", fmt.Errorf("list the ObjectStores: %w", err)
	}
	container := resticContainer(&schedule.Spec.JobTemplate.Spec.Template)
	var matches []string
	for i := range list.Items {
		name := list.Items[i].GetName()
		if name == schedule.Annotations[AnnotationStore] {
			return name, nil
		}
		store, err := decodeStore(name, list.Items[i].Object)
		if err != nil {
			return "", err
		}
		sameAddress := store.Address(schedule.Annotations[spec.AnnotationMadeFor]) == variable(container, envRepository).Value
		accessKey := ptr.Deref(store.S3Credentials.AccessKeyID, corev1.SecretKeySelector{})
		if sameAddress && accessKey.Name == secretOf(container, envAccessKey) {
			matches = append(matches, name)
		}
	}
	if len(matches) == 0 {
		return "", nil
	}
	return slices.Min(matches), nil
}

// variable returns the named environment variable of a container. It returns the zero value if the variable is not set.
func variable(container *corev1.Container, name string) corev1.EnvVar {
	for _, env := range container.Env {
		if env.Name == name {
			return env
		}
	}
	return corev1.EnvVar{}
}

// secretOf returns the name of the Secret from which a container reads the named environment variable. It returns an
// empty string if the variable does not come from a Secret.
func secretOf(container *corev1.Container, name string) string {
	source := variable(container, name).ValueFrom
	if source == nil || source.SecretKeyRef == nil {
		return ""
	}
	return source.SecretKeyRef.Name
}
