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
	// maxCachedFiles is the largest total size, in bytes, of an Application's inline files that the informer cache
	// keeps.
	maxCachedFiles = 32 << 10
	// annotationTrimmed marks a cached Application whose file contents were removed by Trim. The annotation exists only
	// in the cache, and is never written to the API server.
	annotationTrimmed = v1alpha1.Domain + "/trimmed"
)

// Trim removes the contents of an Application's inline files before it enters the informer cache, if their total size
// exceeds maxCachedFiles. Each reconcile of such an Application reads the complete object from the API server.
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

// getApplication returns the complete Application. It reads from the cache, and falls back to the API server if the
// cached copy was trimmed.
func (r *Reconciler) getApplication(ctx context.Context, key client.ObjectKey) (*v1alpha1.Application, error) {
	app := &v1alpha1.Application{}
	if err := r.Client.Get(ctx, key, app); err != nil || app.Annotations[annotationTrimmed] == "" {
		return app, err
	}
	app = &v1alpha1.Application{}
	return app, r.Live.Get(ctx, key, app)
}
