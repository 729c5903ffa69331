package apply

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func entry(manager string, operation metav1.ManagedFieldsOperationType, fields string) metav1.ManagedFieldsEntry {
	return metav1.ManagedFieldsEntry{Manager: manager, Operation: operation, FieldsV1: metav1.NewFieldsV1(fields)}
}

func TestMissing(t *testing.T) {
	const ports = `{"f:spec":{"f:ports":{"k:{\"port\":80,\"protocol\":\"TCP\"}":{".":{},"f:name":{},"f:port":{},"f:protocol":{}}}}}`
	for name, test := range map[string]struct{ owned, content, lost string }{
		"value":                        {`{"f:spec":{"f:replicas":{}}}`, `{"spec":{"replicas":1}}`, ""},
		"lost value":                   {`{"f:spec":{"f:paused":{}}}`, `{"spec":{"replicas":1}}`, "spec.replicas"},
		"lost map":                     {`{"f:spec":{}}`, `{"a":{"b":{"c":1,"d":2}}}`, "a.b.c a.b.d"},
		"atomic map":                   {`{"f:selector":{}}`, `{"selector":{"app":"demo"}}`, ""},
		"atomic list":                  {`{"f:args":{}}`, `{"args":["a","b"]}`, ""},
		"empty map":                    {`{"f:emptyDir":{}}`, `{"emptyDir":{}}`, ""},
		"lost empty map":               {`{}`, `{"emptyDir":{}}`, "emptyDir"},
		"empty list and null":          {`{}`, `{"env":[],"command":null}`, ""},
		"item":                         {ports, `{"spec":{"ports":[{"port":80,"protocol":"TCP","name":"http"}]}}`, ""},
		"item with a default key":      {ports, `{"spec":{"ports":[{"port":80,"name":"http"}]}}`, ""},
		"item with another key":        {ports, `{"spec":{"ports":[{"port":81,"name":"http"}]}}`, "spec.ports[name=http]"},
		"lost field of an item":        {ports, `{"spec":{"ports":[{"port":80,"targetPort":"http"}]}}`, "spec.ports[].targetPort"},
		"lost list":                    {`{}`, `{"ports":[{"port":80}]}`, "ports"},
		"item of a set":                {`{"f:finalizers":{"v:\"a\"":{}}}`, `{"finalizers":["a","b"]}`, "finalizers.b"},
		"key with dots is in brackets": {`{}`, `{"labels":{"example.com/a":"1"}}`, "labels[example.com/a]"},
	} {
		t.Run(name, func(t *testing.T) {
			content := map[string]any{}
			if err := json.Unmarshal([]byte(test.content), &content); err != nil {
				t.Fatal(err)
			}
			lost := []string{}
			for _, path := range missing(fieldsOf(entry("", "", test.owned)), content, nil) {
				lost = append(lost, path.String())
			}
			if got := strings.Join(lost, " "); got != test.lost {
				t.Errorf("lost %q, want %q", got, test.lost)
			}
		})
	}
}

func TestOwner(t *testing.T) {
	const replicas = `{"f:spec":{"f:replicas":{}}}`
	const resources = `{"f:spec":{"f:containers":{"k:{\"name\":\"server\"}":{"f:resources":{"f:limits":{"f:cpu":{}}}}}}}`
	ours, theirs := entry(FieldManager, "Apply", replicas), entry("autoscaler", "Update", replicas)
	theirs.Subresource = "scale"
	container := map[string]any{"name": "server"}
	for name, test := range map[string]struct {
		entries []metav1.ManagedFieldsEntry
		path    []any
		owner   string
	}{
		"nobody":           {nil, []any{"spec", "replicas"}, ""},
		"ours":             {[]metav1.ManagedFieldsEntry{ours}, []any{"spec", "replicas"}, FieldManager},
		"patched":          {[]metav1.ManagedFieldsEntry{entry(FieldManager, "Update", replicas)}, []any{"spec", "replicas"}, FieldManager},
		"theirs":           {[]metav1.ManagedFieldsEntry{theirs}, []any{"spec", "replicas"}, "autoscaler"},
		"both":             {[]metav1.ManagedFieldsEntry{theirs, ours}, []any{"spec", "replicas"}, FieldManager},
		"another field":    {[]metav1.ManagedFieldsEntry{theirs}, []any{"spec", "paused"}, ""},
		"below an item":    {[]metav1.ManagedFieldsEntry{entry("vpa", "Apply", resources)}, []any{"spec", "containers", container, "resources"}, "vpa"},
		"unreadable entry": {[]metav1.ManagedFieldsEntry{entry("broken", "Update", "{")}, []any{"spec", "replicas"}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			live := &metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{ManagedFields: test.entries}}
			got := findManagers(live, test.path)[0].Manager
			if Owns(live, test.path...) {
				got = FieldManager
			}
			if got != test.owner {
				t.Errorf("owner %q, want %q", got, test.owner)
			}
		})
	}
}

func TestDisowned(t *testing.T) {
	ours := entry(FieldManager, "Apply", `{"f:spec":{"f:ports":{"k:{\"port\":80}":{".":{},"f:port":{}}}}}`)
	foreign := entry("kubectl-edit", "Update", `{"f:spec":{"f:ports":{"k:{\"port\":80}":{"f:nodePort":{}}}}}`)
	replaced := entry("kubectl-replace", "Update", `{"f:spec":{"f:ports":{"k:{\"port\":80}":{".":{},"f:port":{},"f:protocol":{}}},"f:type":{}}}`)
	if got := withoutSharedFields([]metav1.ManagedFieldsEntry{ours, foreign}); got != nil {
		t.Errorf("changed entries that have no field of ours: %v", got)
	}
	if got := withoutSharedFields([]metav1.ManagedFieldsEntry{replaced}); got != nil {
		t.Errorf("changed entries although we own nothing: %v", got)
	}
	got := withoutSharedFields([]metav1.ManagedFieldsEntry{ours, foreign, replaced})
	if len(got) != 3 || got[2].FieldsV1.GetRawString() != `{"f:spec":{"f:type":{}}}` {
		t.Errorf("entries are %v", got)
	}
}

func TestMessage(t *testing.T) {
	at := metav1.NewTime(time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC))
	edited := Drift{Path: "spec.replicas", Manager: "kubectl-edit", Operation: "Update", Time: at}
	for want, change := range map[string]Change{
		"Created Service demo": {Kind: "Service", Name: "demo", Action: Created},
		"Corrected Service demo: spec.replicas (changed by kubectl-edit at 2026-01-02T03:04:05Z), a (removed), b (changed by scaler)": {
			Kind: "Service", Name: "demo", Action: Corrected, Drift: []Drift{edited, {Path: "a"}, {Path: "b", Manager: "scaler"}},
		},
		"Contested Service demo, which keeps being changed by a user or another controller, " +
			"so the operator now corrects it only once per resync interval: a (removed)": {
			Kind: "Service", Name: "demo", Action: Contested, Drift: []Drift{{Path: "a"}},
		},
		"Updated Service demo: a (removed), a (removed), a (removed), a (removed) and 2 more": {
			Kind: "Service", Name: "demo", Action: Updated, Drift: slices.Repeat([]Drift{{Path: "a"}}, 6),
		},
	} {
		if got := change.Message(); got != want {
			t.Errorf("message %q, want %q", got, want)
		}
	}
}
