package revision

import (
	"encoding/json"
	"strings"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// EnvPrefix begins the field name of an environment variable in [Digests], as in "env LOG_LEVEL".
const EnvPrefix = "env "

// Digests contains a digest of each field of the spec that a revision covers, so that the history can name the fields
// that changed. The first key is the path of a worker, job or sidecar, such as "workers[mail]", or "" for the workload
// and for the blocks beside it. The second key is the name of the field.
//
// A short value can be guessed from its digest. A field therefore has its own digest only if the revision's pod
// templates show its value. They do not show the migration or the content of the files, which each have one digest as a
// whole, like the [Migration.ID] and the hash of the files that a revision stores anyway.
type Digests map[string]map[string]string

// DigestsOf returns the digests of the settings that [ID] hashes. The processes must have been rendered from the spec.
func DigestsOf(manifest *v1alpha1.ApplicationSpec, credentials []string, processes []Process) Digests {
	fields := identityOf(manifest, credentials)
	d := Digests{}
	d.add("", fields.Workload)
	for i := range fields.Workers {
		d.add("workers["+string(fields.Workers[i].Name)+"]", fields.Workers[i])
	}
	for i := range fields.Jobs {
		d.add("jobs["+string(fields.Jobs[i].Name)+"]", fields.Jobs[i])
	}
	if fields.Migration != nil {
		d[""]["migration"] = digest(fields.Migration)
	}
	if fields.Volume != nil {
		d[""]["volume"] = digest(fields.Volume)
	}
	for _, entry := range fields.Credentials {
		block, secret, _ := strings.Cut(entry, "=")
		d[""][block] = digest(secret)
	}
	for i := range processes {
		if hash := processes[i].Template().Annotations[v1alpha1.AnnotationFilesHash]; hash != "" {
			d[""]["files"] = hash
		}
	}
	return d
}

// add stores the digests of a process or sidecar. It takes the fields from the JSON encoding, so that a field that is
// added to the API is covered automatically.
func (d Digests) add(owner string, container any) {
	var fields map[string]json.RawMessage
	// The types of a spec always encode, and decode as objects.
	encoded, _ := json.Marshal(container)
	_ = json.Unmarshal(encoded, &fields)
	d[owner] = map[string]string{}
	for field, value := range fields {
		switch field {
		case "name", "files":
			continue
		case "env":
			for name, variable := range byName(value) {
				d[owner][EnvPrefix+name] = digest(variable)
			}
		case "sidecars":
			for name, sidecar := range byName(value) {
				d.add(FieldPath(owner, "sidecars["+name+"]"), sidecar)
			}
		default:
			d[owner][field] = digest(value)
		}
	}
}

// byName splits an encoded list of named objects into its items.
func byName(list json.RawMessage) map[string]json.RawMessage {
	var items []json.RawMessage
	var names []struct{ Name string }
	// The list was encoded from the types of a spec, so decoding cannot fail.
	_ = json.Unmarshal(list, &items)
	_ = json.Unmarshal(list, &names)
	named := map[string]json.RawMessage{}
	for i, item := range items {
		named[names[i].Name] = item
	}
	return named
}

// FieldPath joins the two keys of [Digests], as in "workers[mail].image".
func FieldPath(owner, field string) string { return strings.TrimPrefix(owner+"."+field, ".") }
