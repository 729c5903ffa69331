package faults

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// state describes all objects in Kubernetes, on the terdut-servers and in Git as lines of text, and returns how often
// each line occurs. It omits the values that vary between runs. Each key in a Secret is replaced by a description of
// the access that it grants.
func (r *run) state() map[string]int {
	lines := map[string]int{}
	for _, o := range r.world.Objects() {
		content := maps.Clone(o.Object)
		metadata := map[string]any{"deleted": o.GetDeletionTimestamp() != nil}
		for _, name := range []string{"labels", "annotations", "finalizers"} {
			metadata[name], _, _ = unstructured.NestedFieldNoCopy(content, "metadata", name)
		}
		for _, owner := range o.GetOwnerReferences() {
			metadata["owner"] = owner.Kind + " " + owner.Name
		}
		content["metadata"] = metadata
		if o.GetKind() == "Secret" {
			opened := map[string]any{}
			for name, value := range secretData(o) {
				opened[name] = r.describeSecretValue(value)
			}
			content["data"] = opened
		}
		if slices.Contains(reconciledKinds, o.GetKind()) {
			content["recorded"] = slices.Contains(r.remoteObjects(), recordedRemote(o))
		}
		flatten(lines, world.IDOf(o).String(), content)
	}
	for name, server := range r.servers {
		for _, line := range serverContents(server) {
			lines[serverStateLine(name, line)]++
		}
	}
	for _, line := range r.gitContents() {
		lines[line]++
	}
	return lines
}

func serverStateLine(server, line string) string { return "terdut-server " + server + " has " + line }

// flatten adds one line for each leaf value of an unstructured object.
func flatten(lines map[string]int, path string, value any) {
	switch value := value.(type) {
	case map[string]any:
		for name, item := range value {
			// Skip key IDs, because the operator knows them only if it received the server's response.
			if !strings.HasSuffix(name, "/key-id") {
				flatten(lines, path+" "+withoutArchiveTime(name), item)
			}
		}
	case []any:
		for i, item := range value {
			flatten(lines, path+" "+strconv.Itoa(i), item)
		}
	default:
		text := fmt.Sprint(value)
		if isVariableNumber(path) && isNumber(text) {
			text = "#"
		}
		lines[path+": "+maskVariableParts(text)]++
	}
}

var (
	// archiveTimePattern matches the timestamp in the name of a backup archive. These names are map keys in the status
	// of an ObjectStore.
	archiveTimePattern = regexp.MustCompile(`\d{8}t\d{6}`)
	keyPattern         = regexp.MustCompile(`[0-9a-f]{64}`)
	variablePattern    = regexp.MustCompile(`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z|\d{8}t\d{6}|\b([0-9a-f]{8}-[0-9a-f-]{27}|[0-9a-f]{16,}|[0-9a-f]{12}|[0-9a-f]{8}|[A-Z2-7]{26,})\b`)
)

// maskVariableParts replaces the timestamps, UIDs, hashes and keys in a text with "#".
func maskVariableParts(text string) string {
	if !mayVary(text) {
		return text
	}
	return variablePattern.ReplaceAllString(text, "#")
}

func withoutArchiveTime(name string) string {
	if !mayVary(name) {
		return name
	}
	return archiveTimePattern.ReplaceAllString(name, "#")
}

// mayVary is a fast check that avoids the slow regular expressions for most texts. It reports whether a text contains
// four consecutive hexadecimal digits or capital letters, as every match of variablePattern and archiveTimePattern
// does.
func mayVary(text string) bool {
	inRow := 0
	for _, c := range []byte(text) {
		inRow++
		if (c < '0' || c > '9') && (c < 'a' || c > 'f') && (c < 'A' || c > 'Z') {
			inRow = 0
		}
		if inRow == 4 {
			return true
		}
	}
	return false
}

// isVariableNumber reports whether the field at a path is an ID or an observedGeneration. These numbers vary between
// runs.
func isVariableNumber(path string) bool {
	return strings.EqualFold(path[len(path)-2:], "id") || strings.HasSuffix(path, "observedGeneration")
}

func isNumber(text string) bool {
	_, err := strconv.ParseInt(text, 10, 64)
	return err == nil
}

// serverContents returns one line of text for each object on a terdut-server, in sorted order.
func serverContents(s *refserver.Server) (out []string) {
	say := func(format string, args ...any) { out = append(out, fmt.Sprintf(format, args...)) }
	teams := map[int64]string{}
	for _, t := range s.Teams() {
		teams[t.ID] = t.Name
		say("team %s groups %q %q", t.Name, t.MemberGroup, t.OwnerGroup)
		if p := s.Escalation(t.ID); len(p.Levels) > 0 {
			say("policy of %s: repeat %d, first level %s, %d levels", t.Name, p.RepeatCount, p.Levels[0].Timeout,
				len(p.Levels))
		}
		for _, d := range s.Switches(t.ID) {
			say("switch %s of %s: %s %s %s", d.Name, t.Name, d.Matcher, d.Timeout, d.Severity)
		}
		for _, i := range s.Integrations(t.ID) {
			say("integration %s of %s: %s", maskVariableParts(i.Name), t.Name, i.Kind)
		}
	}
	for _, u := range s.Users() {
		say("user %s", u.Username)
	}
	for _, a := range s.Accounts() {
		team := ptr.Deref(a.TeamID, 0)
		say("account %s of team %q", maskVariableParts(a.Name), teams[team])
	}
	slices.Sort(out)
	return out
}

const invalidKeyText = "an invalid key"

// describeSecretValue replaces the key in a Secret value with a description of the access that it grants, such as "a
// live key of user alice".
func (r *run) describeSecretValue(value string) string {
	key := keyPattern.FindString(value)
	if key == "" {
		return maskVariableParts(value)
	}
	opened := invalidKeyText
	for name, s := range r.servers {
		for _, k := range s.LiveKeys() {
			if k.ID == s.KeyID(key) {
				opened = "a live key of " + keyOwner(s, k.UserID)
			}
		}
		for _, o := range r.remoteObjects() {
			if o.server == name && o.kind == "TerdutAlertSource" && o.id == s.IntegrationID(key) {
				opened = "the live key of integration " + maskVariableParts(o.name)
			}
		}
	}
	return strings.Replace(value, key, opened, 1)
}

// keyOwner describes the user or service account that has the given ID.
func keyOwner(s *refserver.Server, id int64) string {
	for _, u := range s.Users() {
		if u.ID == id {
			return "user " + u.Username
		}
	}
	for _, a := range s.Accounts() {
		if a.ID == id {
			return "account " + maskVariableParts(a.Name)
		}
	}
	return "nobody"
}
