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

// An existing cache keeps the image that it was created with, even if the site settings change. Changing the image
// restarts the cache, which can empty it, and an older Valkey version cannot read the data that a newer version has
// stored.

const (
	// legacyImage is the image of caches that were created by operator version 0.3 or earlier. These caches have no
	// annotation that records their image.
	legacyImage = "docker.io/valkey/valkey:8.1"
	// annotationImage records the image that the operator chose for a cache. The image in the live object is not
	// reliable, because a user or an admission webhook may have changed it.
	annotationImage = v1alpha1.Domain + "/cache-image"
)

// chooseSingleImage returns the image for a cache that is not highly available. An existing cache normally keeps its
// image. If it has no ready pod because the image pull or the rollout has failed, there are no keys in memory to lose.
// The cache then switches to the image from the site settings, which may have been corrected in the meantime.
func chooseSingleImage(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) string {
	deployment := facts.Pods.Deployment
	if deployment == nil {
		return siteImage(snap)
	}
	if deployment.Status.ReadyReplicas == 0 && isUnreadyFor(app, pods.ImagePullFailed, pods.RolloutFailed) {
		return siteImage(snap)
	}
	image := ""
	for i := range deployment.Spec.Template.Spec.Containers {
		if container := &deployment.Spec.Template.Spec.Containers[i]; container.Name == containerName {
			image = container.Image
		}
	}
	return keptImage(snap, deployment.Annotations, image)
}

// chooseFailoverImage returns the image for a highly available cache. The second result is true if the existing
// RedisFailover must be deleted and recreated in order to use that image.
func chooseFailoverImage(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) (image string, replace bool) {
	existing := facts.Failover
	if existing == nil {
		return siteImage(snap), false
	}
	kept := keptImage(snap, existing.Annotations, existing.Spec.Redis.Image)
	switch {
	// The Redis operator does not replace any pod while one is pending, so a different image requires a new
	// RedisFailover.
	case isUnreadyFor(app, pods.ImagePullFailed):
		return siteImage(snap), kept != siteImage(snap)
	case kept == legacyImage && isUnreadyFor(app, v1alpha1.ReasonProgressing, v1alpha1.ReasonNotReady):
		// The old image may be the reason why the cache is not ready. The Redis operator's probe passes the password in
		// an environment variable that valkey-cli reads only in version 9.0 and later. Updating the image in place
		// preserves the keys, because the Redis operator replaces the replicas before the master.
		return siteImage(snap), false
	}
	return kept, false
}

// siteImage returns the image for new caches: the one from the site settings, or else the default.
func siteImage(snap *live.Snapshot) string {
	return cmp.Or(snap.Site.CacheImage, site.DefaultCacheImage)
}

// keptImage returns the image that an existing cache should keep, which is the one recorded in its annotations. A cache
// without that annotation is assumed to date from operator version 0.3 or earlier, unless it already runs the image for
// new caches.
func keptImage(snap *live.Snapshot, annotations map[string]string, liveImage string) string {
	if liveImage == siteImage(snap) {
		return cmp.Or(annotations[annotationImage], liveImage)
	}
	return cmp.Or(annotations[annotationImage], legacyImage)
}

// imageAnnotations returns a new map with the annotation that records a cache's image. The map is empty for the image
// of operator version 0.3, which is not recorded.
func imageAnnotations(image string) map[string]string {
	if image == legacyImage {
		return map[string]string{}
	}
	return map[string]string{annotationImage: image}
}

// isUnreadyFor reports whether the Application's CacheReady condition is False with one of the given reasons.
func isUnreadyFor(app *v1alpha1.Application, reasons ...string) bool {
	ready := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionCacheReady)
	return ready != nil && ready.Status == metav1.ConditionFalse && slices.Contains(reasons, ready.Reason)
}
