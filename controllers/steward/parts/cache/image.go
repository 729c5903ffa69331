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
	// image03 is the image of the caches of release 0.3 and earlier, which have no record of it.
	image03 = "docker.io/valkey/valkey:8.1"
	// annotationImage records the image of a cache. The live one may have drifted, or have been rewritten by admission.
	annotationImage = v1alpha1.Domain + "/cache-image"
)

// chooseSingleImage returns the image of a single cache. If its pod does not start, it has no keys to lose, and takes the
// image of the site, which may have been corrected.
func chooseSingleImage(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) string {
	deployment := facts.Pods.Deployment
	if deployment == nil || deployment.Status.ReadyReplicas == 0 && isUnreadyFor(app, pods.ImagePullFailed, pods.RolloutFailed) {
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

// chooseFailoverImage returns the image of a highly available cache, and whether the existing one has to be deleted for it.
func chooseFailoverImage(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) (image string, replace bool) {
	existing := facts.Failover
	if existing == nil {
		return siteImage(snap), false
	}
	kept := keptImage(snap, existing.Annotations, existing.Spec.Redis.Image)
	switch {
	case isUnreadyFor(app, pods.ImagePullFailed): // its operator replaces no pod while one is pending
		return siteImage(snap), kept != siteImage(snap)
	case kept == image03 && isUnreadyFor(app, v1alpha1.ReasonProgressing, v1alpha1.ReasonNotReady):
		// The probe of its operator passes the password in a variable that valkey-cli reads only from 9.0.
		// That operator replaces the replicas first, so the keys stay.
		return siteImage(snap), false
	}
	return kept, false
}

// siteImage returns the image that the site gives to new caches.
func siteImage(snap *live.Snapshot) string {
	return cmp.Or(snap.Site.CacheImage, site.DefaultCacheImage)
}

// keptImage returns the image of an existing cache, given its annotations and the image that it has now.
func keptImage(snap *live.Snapshot, annotations map[string]string, liveImage string) string {
	if liveImage == siteImage(snap) {
		return cmp.Or(annotations[annotationImage], liveImage)
	}
	return cmp.Or(annotations[annotationImage], image03)
}

// imageAnnotations returns a new map with the annotation for an image.
func imageAnnotations(image string) map[string]string {
	if image == image03 {
		return map[string]string{}
	}
	return map[string]string{annotationImage: image}
}

// isUnreadyFor reports whether the status says that the cache is not ready, for one of the reasons.
func isUnreadyFor(app *v1alpha1.Application, reasons ...string) bool {
	ready := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionCacheReady)
	return ready != nil && ready.Status == metav1.ConditionFalse && slices.Contains(reasons, ready.Reason)
}
