package staging

import (
	"cmp"
	"encoding/json"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
)

// These are the annotations that staging stores on a Cluster.
const (
	// AnnotationCatalog names the ClusterImageCatalog that a pinned Cluster follows. An administrator removes it to keep
	// the database on its image.
	AnnotationCatalog = "terdut.ryuvia.com/image-catalog"
	// AnnotationInitialCatalog takes the place of [AnnotationCatalog] on a new Cluster until that has started. It is the
	// only one of these annotations that is applied together with the Cluster.
	AnnotationInitialCatalog = "terdut.ryuvia.com/initial-image-catalog"
	// AnnotationUpdate contains the [Turn] that is running or has failed, as JSON.
	AnnotationUpdate = "terdut.ryuvia.com/image-update"
	// AnnotationPending names the catalog's image for as long as the database has not been updated to it.
	AnnotationPending = "terdut.ryuvia.com/pending-image"
	// AnnotationState contains the [State] of the database. It is absent if the database is up to date.
	AnnotationState = "terdut.ryuvia.com/image-state"
)

const (
	// overdueAfter is how long a turn may take before the next one starts. Time never reverts a turn, because a crash
	// recovery may rightly take an hour.
	overdueAfter = 15 * time.Minute
	// haltAt is the number of namespaces in which an image must have caused trouble before all updates to it stop. A
	// single namespace is not enough, because a team can make its own turn fail.
	haltAt = 2
)

// Turn records the update of one database.
type Turn struct {
	From  string    `json:"from"`
	To    string    `json:"to"`
	Since time.Time `json:"since"`
	// Failed is true if an instance could not run the new image, and the pin has been restored.
	Failed bool `json:"failed,omitempty"`
}

// parseTurn decodes the value of [AnnotationUpdate]. It returns nil if the value is empty or invalid.
func parseTurn(value string) *Turn {
	var turn *Turn
	if value == "" || json.Unmarshal([]byte(value), &turn) != nil {
		return nil
	}
	return turn
}

// String returns the value for [AnnotationUpdate].
func (t Turn) String() string {
	raw, _ := json.Marshal(t) // cannot fail for this type
	return string(raw)
}

// state returns [Updating], [Overdue] or [Failed].
func (t Turn) state(now time.Time) State {
	switch {
	case t.Failed:
		return Failed
	case now.Sub(t.Since) >= overdueAfter:
		return Overdue
	}
	return Updating
}

// IsUpdating reports whether a database's turn has begun, and is neither finished, failed nor overdue.
func IsUpdating(cluster metav1.Object, now time.Time) bool {
	turn := parseTurn(cluster.GetAnnotations()[AnnotationUpdate])
	return turn != nil && turn.state(now) == Updating
}

// FollowedCatalog returns the name of the catalog that a pinned Cluster follows, or "" if it follows none.
func FollowedCatalog(cluster *cnpg.Cluster) string {
	if cluster.Spec.ImageName == "" {
		return ""
	}
	return cmp.Or(cluster.Annotations[AnnotationCatalog], cluster.Annotations[AnnotationInitialCatalog])
}

// RunningImage returns the image of a Cluster's primary. During a turn, that is the old image, because the primary is
// updated last and CloudNativePG reports the new image before any instance runs it.
func RunningImage(cluster *cnpg.Cluster) string {
	return runningImage(parseTurn(cluster.Annotations[AnnotationUpdate]), cluster.Spec.ImageName, cluster.Status.Image)
}

func runningImage(turn *Turn, pin, reported string) string {
	if turn != nil && !turn.Failed && turn.To == pin {
		return turn.From
	}
	return cmp.Or(pin, reported)
}

// rollout summarizes the turns of all databases.
type rollout struct {
	// isBusy is true while a turn is running and not overdue.
	isBusy bool
	// troubled maps an image to the namespaces in which a turn with that image has failed or is overdue.
	troubled map[string]sets.Set[string]
}

// add includes a database's turn, which may be nil, in the summary.
func (r *rollout) add(namespace string, turn *Turn, now time.Time) {
	if turn == nil {
		return
	}
	if turn.state(now) == Updating {
		r.isBusy = true
		return
	}
	if r.troubled == nil {
		r.troubled = map[string]sets.Set[string]{}
	}
	r.troubled[turn.To] = r.troubled[turn.To].Union(sets.New(namespace))
}

// hold returns [Halted] or [Held] if the databases of a namespace must not be updated to an image, and "" otherwise.
func (r *rollout) hold(namespace, image string) State {
	switch troubled := r.troubled[image]; {
	case troubled.Len() >= haltAt:
		return Halted
	case troubled.Has(namespace):
		return Held
	}
	return ""
}
