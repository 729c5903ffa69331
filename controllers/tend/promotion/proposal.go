package promotion

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
	"git.ryuvia.com/niklas/terdut-operator/internal/yamltext"
)

// Proposal contains the files to commit and the text of the pull request for an accepted promotion request.
type Proposal struct {
	// Title and Body are the title and the description of the pull request. The title contains no free-form user input,
	// so it is safe to use in a commit message.
	Title, Body string
	// Warning tells the App's owner what the promotion does not include. It is empty if there is nothing to report.
	Warning string
	// Folder is the proposed content of the App's folder.
	Folder Folder
}

// Contents describes the workloads in a sandbox at the time of a promotion.
type Contents struct {
	// Application is the sandbox's Application that has the same name as the App. It is nil if there is none.
	Application *unstructured.Unstructured
	// SecretKeys lists the keys of the Secret that has the same name as the Application.
	SecretKeys []string
	// Others lists the kind and name of each other workload in the sandbox. These workloads are not promoted.
	Others []string
}

// Propose generates the files and the pull request text for an App's accepted promotion request. The base parameter is
// the App's folder on the base branch. If that folder already contains a manifest, only its image is changed. Otherwise
// the manifest is generated from the sandbox's Application.
func Propose(app *v1alpha1.App, class *v1alpha1.AppClass, contents Contents, base Folder) (*Proposal, error) {
	accepted := app.Status.Promotion
	source := contents.Application
	e := Evidence{
		App: app.Name, UID: app.UID, Owner: *app.Spec.Owner, Expiry: *sandbox.Expiry(app),
		Answers: *accepted.Answers, Build: accepted.Snapshot,
		Request: accepted.Request, RequestedBy: accepted.RequestedBy, RequestedAt: accepted.RequestedAt,
	}
	if accepted.DeclaredImage != "" {
		e.DeclaredBy = cmp.Or(accepted.RequestedBy, "an unknown user")
	}
	record, err := json.MarshalIndent(e, "", "  ")
	if credential.Match(record) {
		err = reject(v1alpha1.ReasonNotPromotable, "spec.purpose, spec.promotion.request or a result of the build "+
			"seems to contain a secret, which would be committed to Git. Remove the secret")
	}
	manifest, manifestErr := manifestOf(source, class, base, e.Build.Image)
	if err = cmp.Or(err, manifestErr); err != nil {
		return nil, err
	}
	if !base.belongsTo(e) {
		return nil, reject(v1alpha1.ReasonFolderTaken,
			"the folder %s in the production repository belongs to another service. Choose another name for the App. "+
				"Alternatively, assign the folder to this App by having the label \"%s: %s\" added to the folder's %s",
			Path(app, class.Spec.Git), v1alpha1.LabelApp, app.Name, ManifestFile)
	}
	p := &Proposal{Title: fmt.Sprintf("Promote %s to production", app.Name), Folder: Folder{EvidenceFile: string(record) + "\n"}}
	if manifest != "" {
		p.Folder[ManifestFile] = manifest
	}
	production := p.Folder.manifest()
	switch {
	case manifest == "":
		p.Warning = fmt.Sprintf("(evidence only: neither the sandbox nor Git has an Application named %s)", app.Name)
	case base[ManifestFile] == "" && wasPromoted(app):
		p.Warning = copiedAgain
	case source == nil:
		p.Warning = fmt.Sprintf("(not compared: the sandbox has no Application named %s)", app.Name)
	case len(differences(forProduction(source, class), production)) > 0:
		p.Warning = "(image only: the pull request lists how production differs from the sandbox)"
	}
	rows := summary(e, base, p.Warning)
	if namespace := production.GetNamespace(); base[ManifestFile] == "" && namespace != "" && namespace == class.Spec.Git.Namespace {
		warning := "all Apps of the class share namespace " + namespace + ": this one can use any Secret there"
		rows = append(rows, [2]string{"Warning", warning})
	}
	needs := slices.Concat(backupRequirements(production), ownSecret(production, contents.SecretKeys), requirements(production))
	p.Body = section("Evidence", rows) +
		section("Production's data is at risk", dataRisks(production, base[ManifestFile] != "")) +
		section("Production must have", needs) +
		section("The sandbox also runs", leftBehind(contents.Others)) +
		section("Production differs from the sandbox in", differences(source, production)) +
		"The branch may be brought up to date. The evidence covers no other change to it.\n"
	if len(contents.Others) > 0 {
		p.Warning = strings.TrimSpace(p.Warning + " (not promoted: " + status.Shorten(strings.Join(contents.Others, ", ")) + ")")
	}
	return p, nil
}

// leftBehind returns a row for the pull request's description for each workload that is not promoted.
func leftBehind(others []string) (rows [][2]string) {
	for _, other := range others {
		rows = append(rows, [2]string{"Not promoted", other})
	}
	return rows
}

// manifestOf returns the YAML of the production Application with the given image. It uses the manifest from the base
// branch if there is one, and otherwise converts the sandbox's Application. It returns an empty string if neither
// exists.
func manifestOf(source *unstructured.Unstructured, class *v1alpha1.AppClass, base Folder, image string) (string, error) {
	if manifest := base[ManifestFile]; manifest != "" {
		return WithImage(manifest, image)
	}
	if source == nil {
		return "", nil
	}
	production := forProduction(source, class)
	if production.GetNamespace() == "" {
		return "", reject(v1alpha1.ReasonNotPromotable,
			"AppClass %s does not give the Application a namespace in production. Ask the platform team to set git.namespace",
			class.Name)
	}
	if namespace := production.GetNamespace(); len(namespace) > validation.DNS1123LabelMaxLength {
		return "", reject(v1alpha1.ReasonNotPromotable,
			"the production namespace %s would be longer than 63 characters. Choose a shorter name for the App, or "+
				"ask the platform team to shorten git.namespace in the AppClass",
			namespace)
	}
	text, err := yamltext.Marshal(production)
	if err = cmp.Or(err, checkPromotable(valuesOf(source), valuesOf(production))); err != nil {
		return "", err
	}
	return WithImage(text, image)
}

// summary returns the rows of the "Evidence" section in the pull request's description.
func summary(e Evidence, base Folder, warning string) (rows [][2]string) {
	var scopes []string
	for _, scope := range e.DataScopes {
		scopes = append(scopes, fmt.Sprintf("%s (%s)", scope.Name, scope.Access))
	}
	built := e.Build.BuiltAt.UTC().Format(time.RFC3339)
	if e.DeclaredBy != "" {
		built = "not verified: the image was declared by " + e.DeclaredBy
	}
	people := "no"
	if ptr.Deref(e.Purpose.DecisionsAboutPeople, false) {
		people = "YES"
	}
	rows = [][2]string{
		{"Purpose", e.Purpose.Summary}, {"Decisions about people", people}, {"Data", strings.Join(scopes, ", ")},
		{"Owner", e.Owner.User}, {"Requested by", e.RequestedBy}, {"Sandbox expires", e.Expiry.UTC().Format(time.DateOnly)},
		{"Image", e.Build.Image}, {"Replaces", base.Production().Image}, {"Attestation", e.Build.Attestation}, {"Model", e.Build.Model},
		{"Prompt", e.Build.PromptHash}, {"Built", built}, {"Warning", strings.Trim(warning, "()")},
	}
	if len(base) > 0 && base.Evidence().UID != e.UID {
		rows = append(rows, [2]string{"Warning", "the folder exists, and does not come from this App"})
	}
	return rows
}

// reference matches text that a Git server interprets as a reference to an issue or as a mention of a user. Such text
// must be defused even inside a code block. A squash merge copies the pull request's description into the commit
// message, where "closes #1" closes the issue even if it is indented.
var reference = regexp.MustCompile(`(?i)([#!]|\bG[HL]-|/(?:issues|incident|pulls?|merge_requests|work_items)/)(\d)|(\B@)(\w)`)

// section formats a heading and its rows for the pull request's description. It returns an empty string if no row has a
// value.
//
// Each row is a single indented line, which Git servers render as code. This prevents user input from creating links,
// or from triggering GitLab's quick actions, which must be at the start of a line.
func section(heading string, rows [][2]string) string {
	// Five sections of this size fit into GitHub's limit of 65,536 characters.
	const maxBytes = 12_000
	rows = slices.DeleteFunc(slices.Clone(rows), func(row [2]string) bool { return strings.TrimSpace(row[1]) == "" })
	if len(rows) == 0 {
		return ""
	}
	text := table(rows)
	for most := len(rows) - 1; len(text) > maxBytes && most > 0; most = most * 3 / 4 {
		text = table(abridge(rows, most))
	}
	return heading + ":\n\n" + text + "\n"
}

// table aligns the values of the rows, and removes credentials and references from them.
func table(rows [][2]string) string {
	width := 22
	for _, row := range rows {
		width = max(width, len(row[0]))
	}
	var text strings.Builder
	for _, row := range rows {
		value := credential.ReplaceAllString(strings.Join(strings.Fields(row[1]), " "), "***")
		fmt.Fprintf(&text, "    %-*s  %s\n", width, row[0], reference.ReplaceAllString(value, "$1$3 $2$4"))
	}
	return text.String()
}

// abridge keeps at most the given number of rows for each label, and adds a row that counts the others. Many rows with
// one label therefore never displace the rows with another label.
func abridge(rows [][2]string, most int) (kept [][2]string) {
	total, seen := map[string]int{}, map[string]int{}
	for _, row := range rows {
		total[row[0]]++
	}
	for _, row := range rows {
		label := row[0]
		switch seen[label]++; {
		case seen[label] <= most:
			kept = append(kept, row)
		case seen[label] == most+1:
			kept = append(kept, [2]string{label, fmt.Sprintf("and %d more", total[label]-most)})
		}
	}
	return kept
}
