package promotion

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
)

// Evidence returns what an approver has to know, as JSON.
func Evidence(app *v1alpha1.App, now *v1alpha1.Promotion) (string, error) {
	text, err := json.MarshalIndent(map[string]any{
		"app": app.Name, "uid": app.UID, "request": now.Request, "requestedBy": now.RequestedBy, "requestedAt": now.RequestedAt,
		"owner": app.Spec.Owner, "purpose": app.Spec.Purpose, "dataScopes": app.Spec.DataScopes, "expiry": app.Spec.Expiry, "build": now.Snapshot,
	}, "", "  ")
	return string(text) + "\n", err
}

// issueNumber matches what Gitea takes for the number of an issue, also in its address. A squashed commit
// has the text of its pull request, and "closes #1" in a commit closes the issue.
var issueNumber = regexp.MustCompile(`([#!]|/issues/|/pulls/)(\d)`)

// Summary returns the evidence as the text of a pull request. It is indented, which makes it code, so
// that the owner of the App cannot write links.
func Summary(app *v1alpha1.App, now *v1alpha1.Promotion) string {
	scopes := make([]string, 0, len(app.Spec.DataScopes))
	for _, scope := range app.Spec.DataScopes {
		scopes = append(scopes, fmt.Sprintf("%s (%s)", scope.Name, scope.Access))
	}
	people := "no"
	if ptr.Deref(app.Spec.Purpose.DecisionsAboutPeople, false) {
		people = "YES"
	}
	text := strings.Builder{}
	for _, row := range [][2]string{
		{"Purpose", app.Spec.Purpose.Summary}, {"Decisions about people", people}, {"Data", strings.Join(scopes, ", ")},
		{"Owner", app.Spec.Owner.User}, {"Requested by", now.RequestedBy}, {"Sandbox expires", app.Spec.Expiry.UTC().Format(time.DateOnly)},
		{"Image", now.Snapshot.Image}, {"Attestation", now.Snapshot.Attestation}, {"Model", now.Snapshot.Model},
		{"Prompt", now.Snapshot.PromptHash}, {"Built", now.Snapshot.BuiltAt.UTC().Format(time.RFC3339)},
	} {
		if row[1] != "" { // who asked is known only with the admission policies
			fmt.Fprintf(&text, "    %-24s%s\n", row[0], issueNumber.ReplaceAllString(strings.Join(strings.Fields(row[1]), " "), "$1 $2"))
		}
	}
	text.WriteString("\nThe image and its evidence are frozen. Another commit on this branch makes the evidence void.\n")
	return text.String()
}
