package application

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

const (
	// maxCachedFiles is the size up to which the files of an Application are cached.
	maxCachedFiles = 32 << 10
	// annotationTrimmed marks a cached Application whose files are empty. It is never written.
	annotationTrimmed = v1alpha1.Domain + "/trimmed"
)

// Trim empties large files of an Application before it is cached. Each of its reconciles then reads it once.
func Trim(app *v1alpha1.Application) {
	if spec.FilesSize(app) <= maxCachedFiles {
		return
	}
	for _, files := range spec.FileSets(app) {
		for path := range files {
			files[path] = ""
		}
	}
	delete(app.Annotations, corev1.LastAppliedConfigAnnotation)
	metav1.SetMetaDataAnnotation(&app.ObjectMeta, annotationTrimmed, "true")
}

// getApplication returns an Application with all its files.
func (r *Reconciler) getApplication(ctx context.Context, key client.ObjectKey) (*v1alpha1.Application, error) {
	app := &v1alpha1.Application{}
	if err := r.Client.Get(ctx, key, app); err != nil || app.Annotations[annotationTrimmed] == "" {
		return app, err
	}
	app = &v1alpha1.Application{}
	return app, r.Live.Get(ctx, key, app)
}
