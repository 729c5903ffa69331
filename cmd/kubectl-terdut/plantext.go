package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

func (p *plugin) showPlan(changes []change) {
	if len(changes) == 0 {
		p.say("nothing changes")
	}
	unseen := sets.New[string]()
	for _, c := range changes {
		p.say("%s", c.Resource)
		for _, f := range c.Fields {
			p.say("  %s: %s", f.Field, transition(f.Before, f.After))
		}
		for _, effect := range c.Effects {
			p.say("  * %s", effect)
		}
		if c.Destroys {
			p.say("  * %s", p.red("DATA IS DESTROYED"))
		}
		unseen.Insert(c.Unseen...)
	}
	if len(unseen) > 0 {
		p.say("\nCould not read, and assumed to be as the spec expects: %s", strings.Join(sets.List(unseen), ", "))
	}
}

// transition returns two values, each shortened to the part where they begin to differ.
func transition(before, after any) string {
	const width, context = 60, 20
	if format(before) == format(after) && reflect.TypeOf(before) != reflect.TypeOf(after) { // 16 and "16"
		return fmt.Sprintf("%#v -> %#v", before, after)
	}
	was, is, common := []rune(format(before)), []rune(format(after)), 0
	for common < min(len(was), len(is)) && was[common] == is[common] {
		common++
	}
	shorten := func(value []rune) string {
		if max(len(was), len(is)) > width && common > 2*context {
			value = append([]rune("…"), value[common-context:]...)
		}
		if len(value) > width {
			return string(value[:width-1]) + "…"
		}
		return string(value)
	}
	return shorten(was) + " -> " + shorten(is)
}

func format(value any) string {
	if value == nil {
		return "(none)"
	}
	if line, ok := value.(string); ok && line != "" && !strings.Contains(line, "\n") {
		return line
	}
	raw, _ := json.Marshal(value) // it was JSON before
	return string(raw)
}

// setChildren adds the children to which something happens. Those that wait for a migration follow it.
func (c *change) setChildren(namespace string, all []preview.Change) {
	for _, afterMigration := range []bool{false, true} {
		for _, child := range all {
			if child.AfterMigration == afterMigration && (child.Action != preview.Unchanged || len(child.Notes) > 0) {
				c.Children, c.Effects = append(c.Children, child), append(c.Effects, describe(namespace, &child))
				c.Destroys = c.Destroys || child.Destroys
			}
		}
	}
}

func describe(namespace string, child *preview.Change) string {
	verbs := map[preview.Action]string{preview.Run: "runs the migration", preview.Kept: "is kept with its data", preview.TakenBack: "is taken back with its data"}
	sentence, details := key(child.Kind, namespace, child.Name)+" "+cmp.Or(verbs[child.Action], "is "+string(child.Action)), strings.Join(child.Notes, "; ")
	if child.AfterMigration {
		sentence += " after the migration"
	}
	if child.Action == preview.Changed && details == "" {
		details = summarize(child.Fields)
	}
	return strings.TrimSuffix(sentence+": "+details, ": ")
}

// summarize returns the first two steps of paths, such as spec.ports.
func summarize(paths []string) string {
	starts := sets.New[string]()
	for _, path := range paths {
		steps := strings.FieldsFunc(path, func(r rune) bool { return r == '.' || r == '[' })
		starts.Insert(strings.Join(steps[:min(len(steps), 2)], "."))
	}
	return strings.Join(sets.List(starts), ", ")
}

// notes returns the effects that no rendered child shows: those on a terdut-server, in a sandbox, or on the operator.
func notes(desired *unstructured.Unstructured, fields []preview.Field) (out []string) {
	if len(fields) > 0 && isPaused(desired) {
		out = append(out, pausedNote)
	}
	for _, f := range fields {
		if effect := note(desired, f); effect != "" && !slices.Contains(out, effect) {
			out = append(out, effect)
		}
	}
	return out
}

func note(o *unstructured.Unstructured, f preview.Field) string {
	switch secret := any(v1alpha1.WebhookSecretName(o.GetName())); {
	case f.Field == annotationPath+v1alpha1.AnnotationRotate && f.After != nil:
		return rotation(o)
	case f.Field == "spec.webhookSecretName" && cmp.Or(f.Before, secret) != cmp.Or(f.After, secret):
		return "moves URL and key to another Secret: change what reads the old one"
	case o.GetKind() == "TerdutDeadmanSwitch" && f.Below("spec.name", "spec.matcher", "spec.timeout", "spec.severity"):
		return "creates the switch anew, and its timer starts again"
	case o.GetKind() == "App":
		return sandboxNote(f)
	}
	return ""
}

func sandboxNote(f preview.Field) string {
	switch expiry, err := sandbox.ParseDate(fmt.Sprint(f.After)); {
	case f.Field == "spec.suspended" && (f.Before == true || f.After == true):
		return "stops or starts everything in the sandbox"
	case f.Field == "spec.expiry" && err == nil && expiry.Before(time.Now()):
		return "the expiry has passed: stops everything in the sandbox"
	case f.Field == "spec.deletionPolicy" && f.After == "Delete":
		return "the sandbox and its data will be destroyed with the App"
	}
	return ""
}
