package faults

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"net/url"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// leaks reports each Secret value that appears in an object outside a Secret's data, in the log or in an Event. It
// looks for the plain, base64 and URL-encoded forms.
func (r *run) leaks() (out []string) {
	var objects strings.Builder
	for _, o := range r.world.Objects() {
		content := maps.Clone(o.Object)
		if o.GetKind() == "Secret" {
			delete(content, "data")
		}
		must(json.NewEncoder(&objects).Encode(content))
		for _, entry := range r.world.ManagedFields(world.IDOf(o)) {
			objects.WriteString(entry.Manager + " " + entry.FieldsV1.GetRawString() + "\n")
		}
	}
	places := map[string]string{
		"an object": objects.String(),
		"the log":   r.log.String(),
		"an Event":  strings.Join(r.events, "\n"),
	}
	for value, where := range r.secrets {
		for place, text := range places {
			if strings.Contains(text, value) ||
				strings.Contains(text, base64.StdEncoding.EncodeToString([]byte(value))) ||
				strings.Contains(text, url.QueryEscape(value)) {
				out = append(out, fmt.Sprintf("the value of %s is in %s", where, place))
			}
		}
	}
	return out
}

// secretData returns the decoded data of a Secret. It returns an empty map if the Secret is nil.
func secretData(secret *unstructured.Unstructured) map[string]string {
	out := map[string]string{}
	if secret != nil {
		data, _, _ := unstructured.NestedStringMap(secret.Object, "data")
		for name, encoded := range data {
			raw, err := base64.StdEncoding.DecodeString(encoded)
			must(err)
			out[name] = string(raw)
		}
	}
	return out
}
