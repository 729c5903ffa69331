package cache

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
)

// A cache keeps the image that it was created with: a restart empties it, and an older Valkey cannot read what a newer
// one has stored.

const (
	// cacheImage03 is the image of the caches of release 0.3 and earlier, which have no record of it.
	cacheImage03 = "docker.io/valkey/valkey:8.1"
	// annotationCacheImage records the image of a cache. The live one may have drifted, or have been rewritten by admission.
	annotationCacheImage = v1alpha1.Domain + "/cache-image"
)

func newCacheImage(snap *live.Snapshot) string {
	return cmp.Or(snap.Site.CacheImage, site.DefaultCacheImage)
}

// keptCacheImage returns the image of an existing cache, given its annotations and the image that it has now.
func keptCacheImage(snap *live.Snapshot, annotations map[string]string, existing string) string {
	if existing == newCacheImage(snap) {
		return cmp.Or(annotations[annotationCacheImage], existing)
	}
	return cmp.Or(annotations[annotationCacheImage], cacheImage03)
}

// cacheImageRecord returns a new map with the annotation for an image.
func cacheImageRecord(image string) map[string]string {
	if image == cacheImage03 {
		return map[string]string{}
	}
	return map[string]string{annotationCacheImage: image}
}

// cacheIsUnready reports whether the status says that the cache is not ready, for one of the reasons.
func cacheIsUnready(app *v1alpha1.Application, reasons ...string) bool {
	c := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionCacheReady)
	return c != nil && c.Status == metav1.ConditionFalse && slices.Contains(reasons, c.Reason)
}

// singleCacheImage returns the image of a single cache. One whose pod does not start has no keys in memory,
// and follows the site, which may have corrected its image.
func singleCacheImage(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) string {
	deployment := facts.Pods.Deployment
	if deployment == nil || deployment.Status.ReadyReplicas == 0 && cacheIsUnready(app, pods.ImagePullFailed, pods.RolloutFailed) {
		return newCacheImage(snap)
	}
	image := ""
	for i := range deployment.Spec.Template.Spec.Containers {
		if c := &deployment.Spec.Template.Spec.Containers[i]; c.Name == cacheContainer {
			image = c.Image
		}
	}
	return keptCacheImage(snap, deployment.Annotations, image)
}

// chooseFailoverImage returns the image of a highly available cache, and whether the existing one has to be deleted for it.
func chooseFailoverImage(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) (image string, replace bool) {
	existing := facts.Failover
	if existing == nil {
		return newCacheImage(snap), false
	}
	kept := keptCacheImage(snap, existing.Annotations, existing.Spec.Redis.Image)
	switch {
	case cacheIsUnready(app, pods.ImagePullFailed): // its operator replaces no pod while one is pending
		return newCacheImage(snap), kept != newCacheImage(snap)
	case kept == cacheImage03 && cacheIsUnready(app, v1alpha1.ReasonProgressing, v1alpha1.ReasonNotReady):
		// The probe of its operator passes the password in a variable that valkey-cli reads only from 9.0.
		// That operator replaces the replicas first, so the keys stay.
		return newCacheImage(snap), false
	}
	return kept, false
}
