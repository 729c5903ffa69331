package revision

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// Limit is the number of recent ControllerRevisions that are kept for an Application. Older ones are kept in addition
// while they are still in use.
const Limit = 10

// annotationFacts is the annotation of a ControllerRevision that stores its [Facts] as JSON.
const annotationFacts = v1alpha1.Domain + "/facts"

// Name returns the name of the ControllerRevision that stores the given revision of an Application.
func Name(app string, number int64) string { return fmt.Sprintf("%s.%d", app, number) }

// Record describes one revision, using only the metadata of its ControllerRevision. The data of the ControllerRevision
// is a [Content], which is read separately and only when it is needed.
type Record struct {
	Key
	Facts
	Created time.Time
}

// Facts describes what has happened to a revision, such as the result of its migration and whether its rollout
// succeeded. It is stored in an annotation of the ControllerRevision.
type Facts struct {
	// Image is the container image of the workload in this revision.
	Image string `json:"image"`
	// Files is the name of the ConfigMap with the inline files that the pods of this revision mount. It is empty if
	// there are no files.
	Files     string    `json:"files,omitempty"`
	Migration Migration `json:"migration,omitzero"`
	// FirstSuccess is the number of the earlier revision in which the same migration first succeeded, or 0 if there is
	// none. It preserves the order of migrations after the ControllerRevision of that earlier revision has been
	// deleted.
	FirstSuccess int64 `json:"firstSuccess,omitempty"`
	// Served is the time at which all pods of the revision were ready for the first time.
	Served time.Time `json:"served,omitzero"`
	// Turn is a counter that orders revisions by when they most recently became the serving revision, with all pods
	// ready. The highest value is the most recent. It is 0 if the revision has never served.
	Turn int64 `json:"turn,omitempty"`
	// Failed is true if the rollout of the revision timed out before its pods had ever all been ready.
	Failed bool `json:"failed,omitempty"`
	// RolledOut is true if the revision was applied to the workload's Deployment, but its pods have never all been
	// ready. It is set only when the rollout is slow, fails or is superseded, so that a fast rollout does not need an
	// additional write.
	RolledOut bool `json:"rolledOut,omitempty"`
	// Unready is the time since which the rollout has been missing ready pods. It is set only if the Deployment's
	// progress deadline does not cover the rollout, so that the operator has to enforce the timeout itself.
	Unready time.Time `json:"unready,omitzero"`
	// Database and Volume are the UIDs of the CloudNativePG Cluster and the PersistentVolumeClaim that the revision
	// migrated or ran with. Each is empty if the revision did not use one.
	Database types.UID `json:"database,omitempty"`
	Volume   types.UID `json:"volume,omitempty"`
	// Alone lists the names of the Deployments that never run more than one pod at a time in this revision.
	Alone []string `json:"alone,omitempty"`
}

// RecordOf builds a Record from the metadata of a ControllerRevision. If the annotation with the facts cannot be
// parsed, the facts are left empty.
func RecordOf(object metav1.Object) Record {
	annotations := object.GetAnnotations()
	record := Record{Key: KeyOf(annotations), Created: object.GetCreationTimestamp().Time}
	if json.Unmarshal([]byte(annotations[annotationFacts]), &record.Facts) != nil {
		record.Facts = Facts{}
	}
	return record
}

// Annotations returns a new map with the annotations that store the record on a ControllerRevision: the revision's
// number, its ID and its facts.
func (r *Record) Annotations() map[string]string {
	// Marshaling cannot fail for the field types of Facts.
	facts, _ := json.Marshal(r.Facts)
	annotations := r.Key.Annotations()
	annotations[annotationFacts] = string(facts)
	return annotations
}

// HasServed reports whether all pods of the revision have been ready at some point.
func (r *Record) HasServed() bool { return r.Turn > 0 }

// WasRolledOut reports whether the revision was ever applied to the workload's Deployment. Only such a revision can be
// the target of a rollback.
func (r *Record) WasRolledOut() bool { return r.RolledOut || r.HasServed() }

// History contains the revision records of an Application, ordered from oldest to newest. Methods that look up a single
// record return a pointer to an empty Record, rather than nil, if nothing matches.
type History []Record

// NewHistory sorts the records by revision number and drops those without a number.
func NewHistory(records []Record) History {
	records = slices.DeleteFunc(records, func(r Record) bool { return r.Number == 0 })
	slices.SortFunc(records, func(a, b Record) int { return cmp.Compare(a.Number, b.Number) })
	return records
}

// Find returns the record with the given revision number, or an empty Record if there is none.
func (h History) Find(number int64) *Record {
	for i := range h {
		if h[i].Number == number {
			return &h[i]
		}
	}
	return &Record{}
}

// Has reports whether the history contains a record with the given revision number.
func (h History) Has(number int64) bool { return h.Find(number).Number != 0 }

// Latest returns the record with the highest revision number, or an empty Record if the history is empty.
func (h History) Latest() *Record {
	if len(h) == 0 {
		return &Record{}
	}
	return &h[len(h)-1]
}

// Before returns the records whose revision number is lower than number.
func (h History) Before(number int64) History {
	return slices.DeleteFunc(slices.Clone(h), func(r Record) bool { return r.Number >= number })
}

// WithImage returns the records of the revisions whose workload uses the given image.
func (h History) WithImage(image string) History {
	return slices.DeleteFunc(slices.Clone(h), func(r Record) bool { return r.Image != image })
}

// LastServed returns the record of the revision that most recently became the serving revision, with all pods ready.
// After a rollback, this is not the revision with the highest number.
func (h History) LastServed() *Record {
	last := &Record{}
	for i := range h {
		if h[i].Turn > last.Turn {
			last = &h[i]
		}
	}
	return last
}

// Kept returns the records that must not be pruned. The wanted parameter is the number of the revision that the spec
// describes. The result contains:
//   - the wanted revision and any revision with a higher number
//   - the Limit-1 most recent revisions before the wanted one
//   - the revision that most recently had all its pods ready
//   - the revisions listed in inUse
func (h History) Kept(wanted int64, inUse ...int64) History {
	inUse = append(inUse, wanted, h.LastServed().Number)
	earlier := h.Before(wanted)
	expired := earlier[:max(len(earlier)-(Limit-1), 0)]
	return slices.DeleteFunc(slices.Clone(h), func(r Record) bool {
		return expired.Has(r.Number) && !slices.Contains(inUse, r.Number)
	})
}
