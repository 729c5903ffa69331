package compare

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
)

// kubernetesDefaults maps field names to the JSON values that mean the same as omitting the field.
var kubernetesDefaults = map[string]string{
	"completionMode":           `"NonIndexed"`,
	"completions":              "1",
	"dnsPolicy":                `"ClusterFirst"`,
	"externalTrafficPolicy":    `"Cluster"`,
	"hostUsers":                "true",
	"internalTrafficPolicy":    `"Cluster"`,
	"ipFamilyPolicy":           `"SingleStack"`,
	"manualSelector":           "false",
	"parallelism":              "1",
	"privileged":               "false",
	"procMount":                `"Default"`,
	"schedulerName":            `"default-scheduler"`,
	"sessionAffinity":          `"None"`,
	"setHostnameAsFQDN":        "false",
	"shareProcessNamespace":    "false",
	"suspend":                  "false",
	"terminationMessagePath":   `"/dev/termination-log"`,
	"terminationMessagePolicy": `"File"`,
}

// tuning lists the fields without which a service still does its work.
var tuning = sets.New(
	"appArmorProfile", "ipFamilyPolicy", "paused", "podFailurePolicy", "podReplacementPolicy", "resizePolicy",
	"startingDeadlineSeconds", "stdin", "stdinOnce", "terminationMessagePath", "terminationMessagePolicy",
	"trafficDistribution", "tty", "os", "suspend", "priorityClassName",
)

func jsonFields(object any) map[string]json.RawMessage {
	// The objects were decoded from JSON, so neither step can fail.
	raw, _ := json.Marshal(object)
	fields := map[string]json.RawMessage{}
	_ = json.Unmarshal(raw, &fields)
	return fields
}

// fieldsOf returns the JSON fields of a struct, except for those that are empty or have their default value.
func fieldsOf(object any) map[string]json.RawMessage {
	fields := jsonFields(object)
	maps.DeleteFunc(fields, func(name string, value json.RawMessage) bool {
		return slices.Contains([]string{"null", "{}", "[]", `""`, kubernetesDefaults[name]}, string(value))
	})
	return fields
}

// remainder notes each field in which two structs differ, except for the fields that the caller has handled. The prefix
// leads the name of the field in a note.
func (c *comparer) remainder(prefix string, before, after any, handled ...string) {
	was, is := fieldsOf(before), fieldsOf(after)
	for _, name := range keysOf(was, is) {
		note := c.Lose
		if tuning.Has(name) {
			note = c.Change
		}
		switch {
		case slices.Contains(handled, name), string(was[name]) == string(is[name]):
			continue
		case is[name] == nil:
			note("%s%s has no equivalent in the Application.", prefix, name)
		case was[name] == nil:
			c.Change("%s%s is now set.", prefix, name)
		default:
			note("%s%s has another value.", prefix, name)
		}
	}
}

// unknownFields notes the fields that the Go types lack. A field that a pod or container has elsewhere is most likely
// indented wrongly, so the original never had its effect. Any other field may belong to a later Kubernetes version.
func (c *comparer) unknownFields() {
	for _, path := range c.Before.unknown {
		if isPodField(path[strings.LastIndex(path, ".")+1:]) {
			c.Change("%s is dropped. It seems to be in the wrong place, where Kubernetes ignores it too.", path)
		} else {
			c.Lose("%s is dropped, because this version of the plugin does not know that field.", path)
		}
	}
}

func isPodField(name string) bool {
	for _, of := range []any{
		corev1.PodSpec{}, corev1.PodSecurityContext{}, corev1.Container{}, corev1.SecurityContext{}, corev1.Probe{},
	} {
		for field := range reflect.TypeOf(of).Fields() {
			if tag, _, _ := strings.Cut(field.Tag.Get("json"), ","); tag == name {
				return true
			}
		}
	}
	return false
}

// keysOf returns the sorted keys of both maps.
func keysOf[V any](a, b map[string]V) []string {
	return sets.List(sets.KeySet(a).Union(sets.KeySet(b)))
}

// missingKeys returns the sorted keys of before whose value is missing or different in after. It skips the keys for
// which isIrrelevant returns true.
func missingKeys(before, after map[string]string, isIrrelevant func(string) bool) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(before)), func(key string) bool {
		value, found := after[key]
		return (found && value == before[key]) || isIrrelevant(key)
	})
}
