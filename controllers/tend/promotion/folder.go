package promotion

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"regexp"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/yaml"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
)

// These are the names of the files in an App's folder in the production repository.
const (
	// ManifestFile contains the App's Application.
	ManifestFile = "application.yaml"
	// EvidenceFile contains the [Evidence] as JSON. It does not use the .json extension, because kubectl and Argo CD
	// would then treat it as a manifest.
	EvidenceFile = "evidence.txt"
	// legacyEvidenceFile is the name that operator version 0.2 used for the evidence file. The next promotion deletes a
	// file with this name.
	legacyEvidenceFile = "evidence.json"
)

// Files lists the names of all files that a promotion may change in an App's folder.
var Files = []string{ManifestFile, EvidenceFile, legacyEvidenceFile}

// Folder represents an App's folder in the production repository. It maps file names to their content, and only
// includes those of [Files] that exist.
type Folder map[string]string

// Evidence is the record of a promotion that is committed for its reviewers. It states who requested the promotion,
// what the App is for, which data it uses, and how its image was built.
type Evidence struct {
	App         string         `json:"app"`
	UID         types.UID      `json:"uid"`
	Request     string         `json:"request"`
	RequestedBy string         `json:"requestedBy"`
	RequestedAt metav1.Time    `json:"requestedAt"`
	Owner       v1alpha1.Owner `json:"owner"`
	Expiry      metav1.Time    `json:"expiry"`
	v1alpha1.Answers
	Build v1alpha1.Artifact `json:"build"`
	// DeclaredBy is the user who specified the image in spec.promotion.image. It is empty if the image came from a
	// build.
	DeclaredBy string `json:"declaredBy,omitempty"`
}

// A file from Git is parsed only within these limits. Each separator can introduce a YAML or JSON value, which takes
// several hundred bytes once it is parsed. An Application that the API server can store is smaller than maxFileSize.
const (
	maxFileSize   = 2 << 20
	maxSeparators = 100_000
	separators    = ",:-?[{"
)

// CheckFile returns an error if a file from an App's folder is too large to parse.
func CheckFile(name, content string) error {
	count := 0
	for _, separator := range separators {
		count += strings.Count(content, string(separator))
	}
	if len(content) <= maxFileSize && count <= maxSeparators {
		return nil
	}
	return reject(v1alpha1.ReasonRepositoryRefused,
		"the repository's %s is larger than %d MiB, or has more than %d of the characters %q. Make the file smaller",
		name, maxFileSize>>20, maxSeparators, separators)
}

// Digest returns a hash of the names and contents of the folder's files.
func (f Folder) Digest() string { return digest(f) }

// Evidence parses the folder's evidence file. It returns the zero value if the file is missing or invalid.
func (f Folder) Evidence() (e Evidence) {
	if json.Unmarshal([]byte(cmp.Or(f[EvidenceFile], f[legacyEvidenceFile])), &e) != nil {
		return Evidence{}
	}
	return e
}

// manifest parses the folder's Application manifest. It returns an empty object if the file is missing or invalid.
func (f Folder) manifest() *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	// The error is ignored here, because WithImage reports an invalid manifest.
	_ = yaml.Unmarshal([]byte(f[ManifestFile]), &o.Object)
	return o
}

// Production returns the value for status.production that describes the folder: the image that it deploys, and a hash
// of the purpose and data scopes that were approved.
func (f Folder) Production() *v1alpha1.Production {
	e := f.Evidence()
	production := &v1alpha1.Production{Image: e.Build.Image}
	if f[ManifestFile] != "" {
		production.Image = valuesOf(f.manifest())["workload.image"]
	}
	if e.Purpose != nil {
		production.AnswersDigest = answersDigest(e.Answers)
	}
	// Truncate the image to fit into the status. It comes from Git, where users can write any value.
	production.Image = fmt.Sprintf("%.*s", maxResult, production.Image)
	return production
}

// belongsTo reports whether an App may propose changes to the folder. The next parameter is the evidence of that App's
// new promotion. One of these must be true:
//   - The folder is empty.
//   - The folder was last promoted by the same App, or by an App with the same name and owner.
//   - The folder deploys the same image, ignoring the tag and digest.
//   - The folder was assigned to the App by setting the `app` label on its Application.
func (f Folder) belongsTo(next Evidence) bool {
	last := f.Evidence()
	isSameAppOrOwner := last.App == next.App && (last.UID == next.UID || last.Owner.User == next.Owner.User)
	return len(f) == 0 || isSameAppOrOwner ||
		imageName(f.Production().Image) == imageName(next.Build.Image) ||
		f.manifest().GetLabels()[v1alpha1.LabelApp] == next.App
}

var imageVersion = regexp.MustCompile(`(:[^/@]*)?(@.*)?$`)

// imageName returns an image reference without its tag and digest.
func imageName(image string) string { return imageVersion.ReplaceAllString(image, "") }

// OtherFiles returns the paths changed by a pull request that are not among the files that a promotion writes. It
// returns the paths inside the App's folder separately from those outside it.
func OtherFiles(p *v1alpha1.Promotion, changed []string) (inFolder, outside []string) {
	others := sets.New(changed...)
	for _, name := range Files {
		others.Delete(path.Join(p.Path, name))
	}
	for _, name := range sets.List(others) {
		if strings.HasPrefix(name, path.Clean(p.Path)+"/") {
			inFolder = append(inFolder, name)
		} else {
			outside = append(outside, name)
		}
	}
	return inFolder, outside
}

// IsRebased reports whether the head folder is the result of applying the proposed change to a newer version of the
// base branch, which the base folder represents. This happens if the manifest on the base branch was edited during the
// review. The head folder must then contain the proposed evidence file, and its manifest must differ from the base
// folder's only in the promoted image.
func IsRebased(p *v1alpha1.Promotion, proposed, base, head Folder) bool {
	var err error
	want := maps.Clone(proposed)
	// If the proposal had no manifest, only the evidence file changes and the base's manifest is expected unmodified.
	want[ManifestFile] = base[ManifestFile]
	if proposed[ManifestFile] != "" {
		want[ManifestFile], err = WithImage(base[ManifestFile], p.Snapshot.Image)
	}
	// Reject a base that equals head. Such a base already contains the merge, so comparing with it proves nothing.
	return err == nil && proposed.Digest() == p.Digest && maps.Equal(head, want) && !maps.Equal(base, head)
}
