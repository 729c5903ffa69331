package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// annotations returns the commands that set one annotation, which the operator acts on.
func (p *plugin) annotations() []*cobra.Command {
	now := time.Now().UTC().Format(time.RFC3339Nano)
	var out []*cobra.Command
	for _, c := range []struct {
		use, short, annotation string
		value                  any
		done                   string
		kinds                  []string
	}{
		{"pause", "Pause the reconciliation of a resource", "paused", "true", "is paused: the operator changes nothing until kubectl terdut resume", nil},
		{"resume", "Resume the reconciliation of a resource", "paused", nil, "is not paused", nil},
		{"reconcile", "Reconcile a resource now, and retry a failed migration", "reconcile", now, "is reconciled now", nil},
		{"rotate", "Replace the API key of a server, or the webhook key of an alert source", "rotate", now, "", []string{"TerdutServer", "TerdutAlertSource"}},
	} {
		out = append(out, &cobra.Command{Use: c.use + " kind/name", Short: c.short, Args: orKindAndName(cobra.ExactArgs(1)), ValidArgsFunction: p.complete, RunE: func(cmd *cobra.Command, args []string) error {
			k, name, err := find(args)
			if err != nil {
				return err
			}
			if c.kinds != nil && !slices.Contains(c.kinds, k.Kind) {
				return fmt.Errorf("a %s has no key: use %s", k.Kind, strings.Join(c.kinds, " or "))
			}
			api, namespace, err := p.connect()
			if err != nil {
				return err
			}
			patch, err := json.Marshal(map[string]any{"metadata": map[string]any{"annotations": map[string]any{k.Group + "/" + c.annotation: c.value}}})
			if err != nil {
				return err
			}
			o := object(k.GroupVersion().String(), k.Kind, namespace, name)
			if err = api.Patch(cmd.Context(), o, client.RawPatch(types.MergePatchType, patch)); err != nil {
				return err
			}
			done := cmp.Or(c.done, rotation(o))
			if c.annotation != "paused" && isPaused(o) {
				done = "has the request, but " + pausedNote
			}
			p.say("%s %s", key(k.Kind, o.GetNamespace(), name), done)
			return nil
		}})
	}
	return out
}

const pausedNote = "it is paused: nothing happens before kubectl terdut resume"

func isPaused(o *unstructured.Unstructured) bool {
	return o.GetAnnotations()[o.GroupVersionKind().Group+"/paused"] == "true"
}

// rotation returns what the annotation rotate does to a resource, or "".
func rotation(o *unstructured.Unstructured) string {
	switch o.GetKind() {
	case "TerdutServer":
		return "gets a new API key"
	case "TerdutAlertSource":
		return "gets a new webhook key; the old one works for " + cmp.Or(text(o, "spec", "rotationGrace"), "1h")
	}
	return ""
}
