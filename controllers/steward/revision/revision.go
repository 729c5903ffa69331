// Package revision describes the versions of an Application's processes: their IDs, their stored records, and
// rollback requests. It is pure. Package rollout chooses which revision runs.
package revision

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"slices"
	"strconv"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// annotationID accompanies [v1alpha1.AnnotationRevision].
const annotationID = v1alpha1.Domain + "/revision-id"

// Key names a revision. Numbers rise: a spec that comes back has the same ID and a new number.
type Key struct {
	Number int64
	// ID is "" for a revision that is known only by its objects, such as those of release 0.3.
	ID string
}

// KeyOf returns the key in the annotations of an object, or the zero value.
func KeyOf(annotations map[string]string) Key {
	number := parseNumber(annotations[v1alpha1.AnnotationRevision])
	if number == 0 {
		return Key{}
	}
	return Key{Number: number, ID: annotations[annotationID]}
}

// parseNumber returns the number of a revision, or 0 if the text is none.
func parseNumber(text string) int64 {
	number, err := strconv.ParseInt(text, 10, 32)
	if err != nil || number < 0 {
		return 0
	}
	return number
}

// Annotations returns a new map with the key.
func (k Key) Annotations() map[string]string {
	annotations := map[string]string{v1alpha1.AnnotationRevision: strconv.FormatInt(k.Number, 10)}
	if k.ID != "" {
		annotations[annotationID] = k.ID
	}
	return annotations
}

// Next returns the key of a spec with an ID: the latest of the known keys if that has this ID, and otherwise its successor.
// A number that two IDs claim, as after a restore in the wrong order, is not used again.
func Next(id string, known ...Key) Key {
	var latest Key
	for _, key := range known {
		if key.Number > latest.Number || key.Number == latest.Number && latest.ID == "" {
			latest = key
		}
	}
	if latest.ID == id && !slices.ContainsFunc(known, latest.Contradicts) {
		return latest
	}
	return Key{Number: latest.Number + 1, ID: id}
}

// Contradicts reports whether two keys give one number to different revisions.
func (k Key) Contradicts(other Key) bool {
	return k.Number == other.Number && k.ID != "" && other.ID != "" && k.ID != other.ID
}

// identity has the fields of a spec that make up a revision. Its JSON must not change: that would end all rollbacks.
type identity struct {
	Workload  v1alpha1.Workload   `json:"workload"`
	Migration *v1alpha1.Migration `json:"migration,omitempty"`
	Workers   []v1alpha1.Worker   `json:"workers,omitempty"`
	Jobs      []v1alpha1.Job      `json:"jobs,omitempty"`
	Volume    *v1alpha1.Volume    `json:"volume,omitempty"`
	// Credentials are the Secrets of the injected services.
	Credentials []string `json:"credentials,omitempty"`
}

// ID returns a hash of the processes of a spec with a workload. credentials name the Secrets of the injected services.
// It leaves out what applies to any revision, so that a new field of a process counts without a change here.
func ID(manifest *v1alpha1.ApplicationSpec, credentials []string) string {
	fields := identity{
		Workload:    *manifest.Workload,
		Migration:   manifest.Migration,
		Workers:     slices.Clone(manifest.GetWorkers()),
		Jobs:        slices.Clone(manifest.GetJobs()),
		Credentials: credentials,
	}
	fields.Workload.Replicas = nil
	fields.Workload.Ports = withoutProtocol(fields.Workload.Ports)
	fields.Workload.Sidecars = sidecarsWithoutProtocol(fields.Workload.Sidecars)
	fields.Workload.ServiceAccountAnnotations = nil
	for i := range fields.Workers {
		fields.Workers[i].Replicas = nil
		fields.Workers[i].Scaling = nil
		fields.Workers[i].Path = ""
		fields.Workers[i].Sidecars = sidecarsWithoutProtocol(fields.Workers[i].Sidecars)
		fields.Workers[i].Ports = withoutProtocol(fields.Workers[i].Ports)
	}
	for i := range fields.Jobs {
		fields.Jobs[i].Suspend = false
	}
	if manifest.Volume != nil {
		fields.Volume = &v1alpha1.Volume{Paths: manifest.Volume.Paths, Shared: manifest.Volume.Shared}
	}
	content, _ := json.Marshal(fields) // a spec has nothing that fails
	sum := sha256.Sum256(content)
	return hex.EncodeToString(sum[:8])
}

// withoutProtocol returns a copy of ports without their protocol, which is TCP whether or not it is written.
func withoutProtocol(ports []v1alpha1.Port) []v1alpha1.Port {
	ports = slices.Clone(ports)
	for i := range ports {
		ports[i].Protocol = ""
	}
	return ports
}

func sidecarsWithoutProtocol(sidecars []v1alpha1.Sidecar) []v1alpha1.Sidecar {
	sidecars = slices.Clone(sidecars)
	for i := range sidecars {
		sidecars[i].Ports = withoutProtocol(sidecars[i].Ports)
	}
	return sidecars
}
