// Package manifest reads manifests from files, URLs and kustomizations in the same way as kubectl apply. It also warns
// about input that kubectl or the API server would silently drop, such as a duplicate key, and about valid settings
// that probably do not do what their author intended.
//
// Start reading at [Input.Read] and [Manifest.Notes]. All input is checked against size limits before kubectl's decoder
// sees it, so that a huge file or nested YAML aliases cannot exhaust memory.
package manifest

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/wait"
	cliresource "k8s.io/cli-runtime/pkg/resource"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"

	tend "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

// Input specifies where to read manifests from, like the -f, -R and -k flags of kubectl.
type Input struct {
	// Filenames are files, directories, glob patterns, URLs, or "-" for standard input.
	Filenames []string
	// Recursive also reads the subdirectories of the directories in Filenames.
	Recursive bool
	// Kustomize is a directory that contains a kustomization. It cannot be combined with Filenames or Recursive.
	Kustomize string
}

// IsSet reports whether any file or a kustomization is specified.
func (in Input) IsSet() bool { return len(in.Filenames) > 0 || in.Kustomize != "" }

// Manifest is a Kubernetes object that was read from the user's input.
type Manifest struct {
	*unstructured.Unstructured
	// Source is the file, URL or kustomization that the object was read from.
	Source string
}

// IsOurs reports whether the object belongs to one of the operator's API groups.
func (m Manifest) IsOurs() bool { return resource.IsOurGroup(m.GroupVersionKind().Group) }

// Key returns the kind, namespace and name of the object, such as "Application payments/shop".
func (m Manifest) Key() string { return resource.Key(m.GetKind(), m.GetNamespace(), m.GetName()) }

// Place sets the namespace of one of the operator's resources. A namespaced object that specifies no namespace is put
// in the given one. If isRequired is true, the user has passed --namespace, and Place returns an error if the object
// specifies a different namespace.
func (m Manifest) Place(namespace string, isRequired bool) error {
	switch {
	// All kinds in this API group are cluster-scoped.
	case m.GroupVersionKind().Group == tend.Domain:
		m.SetNamespace("")
	case m.GetNamespace() == "":
		m.SetNamespace(namespace)
	case isRequired && namespace != m.GetNamespace():
		return fmt.Errorf("the manifest sets namespace %s, but --namespace is %s. Remove one of them",
			m.GetNamespace(), namespace)
	}
	return nil
}

// AdviceForForeign returns a suggestion for a user whose manifests contain none of the operator's resources.
func AdviceForForeign(all []Manifest) string {
	for _, m := range all {
		if kind := resource.KindOf(m.GetKind()); kind != nil {
			return fmt.Sprintf("if %s %s is meant for this operator, set apiVersion: %s",
				m.GetKind(), m.GetName(), kind.GroupVersion())
		}
		if m.GroupVersionKind().Group == "apps" {
			return fmt.Sprintf("turn %s %s into an Application with kubectl terdut convert, and see "+
				"docs/services/adopt.md if it is already running", m.GetKind(), m.GetName())
		}
	}
	return "check its apiVersion"
}

// source is the content of one file, URL or built kustomization.
type source struct {
	name    string
	content []byte
	// isBuilt is true if the content is the output of Kustomize, so its line numbers do not refer to any file.
	isBuilt bool
}

// Read returns all objects in the input, with Lists expanded into their items, and the warnings about their YAML. When
// it looks for duplicates, it assumes that objects without a namespace are in the given namespace.
func (in Input) Read(ctx context.Context, namespace string) (all []Manifest, warnings []string, _ error) {
	size := &budget{}
	sources, err := in.sources(ctx, size)
	if err != nil {
		return nil, nil, err
	}
	lint := newLinter(namespace)
	for _, s := range sources {
		lint.source = s
		if err = size.parse(s.content, lint.check); err != nil {
			return nil, nil, fmt.Errorf("%s: %w", s.name, err)
		}
		objects, decodeErr := decode(s)
		if decodeErr != nil {
			return nil, nil, decodeErr
		}
		all = append(all, objects...)
	}
	if len(all) == 0 {
		return nil, nil, errors.New("the manifest is empty: check the path, and add -R for subdirectories")
	}
	return all, lint.warnings, nil
}

// ReadFile returns the content of a file as UTF-8. The name "-" means standard input. It enforces the same size limits
// as [Input.Read].
func ReadFile(name string) ([]byte, error) {
	size := &budget{}
	content, err := readFile(name, size)
	if err != nil {
		return nil, err
	}
	return content, size.parse(content, func(document) {})
}

// sources reads the content of all files and URLs, or builds the kustomization. All content is read up front, so that
// oversized input is rejected before any of it is parsed.
func (in Input) sources(ctx context.Context, size *budget) ([]source, error) {
	switch {
	case !in.IsSet():
		return nil, errors.New(`required flag(s) "filename" not set`)
	case in.Kustomize != "" && len(in.Filenames) > 0:
		return nil, errors.New("only one of -f or -k can be specified")
	case in.Kustomize != "" && in.Recursive:
		return nil, errors.New("-R can only be used with -f, not with -k. Remove -R")
	case in.Kustomize != "":
		content, err := build(in.Kustomize, size)
		return []source{{name: in.Kustomize, content: content, isBuilt: true}}, err
	}
	var sources []source
	for _, name := range in.Filenames {
		if strings.HasPrefix(name, "http://") || strings.HasPrefix(name, "https://") {
			s, err := download(ctx, name, size)
			if err != nil {
				return nil, err
			}
			sources = append(sources, s)
			continue
		}
		files, err := in.expand(name)
		if err != nil {
			return nil, err
		}
		for _, file := range files {
			content, err := readFile(file, size)
			if err != nil {
				return nil, err
			}
			sources = append(sources, source{name: file, content: content})
		}
	}
	return sources, nil
}

// expand returns the files that a directory or glob pattern refers to. Any other name is returned unchanged.
func (in Input) expand(name string) (files []string, err error) {
	paths := []string{name}
	if _, missing := os.Stat(name); errors.Is(missing, os.ErrNotExist) {
		if paths, err = filepath.Glob(name); len(paths) == 0 {
			return []string{name}, err
		}
	}
	for _, path := range paths {
		visitors, err := cliresource.ExpandPathsToFileVisitors(nil, path, in.Recursive, cliresource.FileExtensions, nil)
		if err != nil {
			return nil, err
		}
		for _, visitor := range visitors {
			files = append(files, visitor.(*cliresource.FileVisitor).Path)
		}
	}
	return files, nil
}

func readFile(name string, size *budget) ([]byte, error) {
	if name == "-" {
		return readText(os.Stdin, size)
	}
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }()
	return readText(file, size)
}

// readText reads UTF-8 or UTF-16 text, returns it as UTF-8, and counts its size against the budget.
func readText(r io.Reader, size *budget) ([]byte, error) {
	text := transform.NewReader(r, unicode.BOMOverride(unicode.UTF8.NewDecoder()))
	content, err := io.ReadAll(io.LimitReader(text, MaxSize+1))
	return content, cmp.Or(size.add(len(content)), err)
}

// download fetches the content of a URL. Like kubectl, it makes up to three attempts. It retries only if the request
// fails or the server responds with a 5xx status.
func download(ctx context.Context, address string, size *budget) (source, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return source{}, fmt.Errorf("a URL passed to -f is not valid: %w", errors.Unwrap(err))
	}
	s := source{name: request.URL.Redacted()}
	var isTransient bool
	err = retry.OnError(wait.Backoff{Steps: 3, Duration: time.Second}, func(error) bool { return isTransient }, func() error {
		response, failure := (&http.Client{Timeout: time.Minute}).Do(request)
		if urlErr, ok := errors.AsType[*url.Error](failure); ok {
			isTransient = true
			return fmt.Errorf("read %s: %w", s.name, urlErr.Err)
		}
		defer func() { _ = response.Body.Close() }()
		isTransient = response.StatusCode >= http.StatusInternalServerError
		if response.StatusCode != http.StatusOK {
			return fmt.Errorf("read %s: the server responded with %s", s.name, response.Status)
		}
		s.content, failure = readText(response.Body, size)
		return failure
	})
	return s, err
}

// build runs Kustomize on a directory, and returns the resulting YAML with the objects in the order that kubectl uses.
func build(directory string, size *budget) ([]byte, error) {
	options := krusty.MakeDefaultOptions()
	options.Reorder = krusty.ReorderOptionLegacy
	files := &boundedFiles{FileSystem: filesys.MakeFsOnDisk()}
	objects, err := krusty.MakeKustomizer(options).Run(files, directory)
	if err = cmp.Or(files.limitErr, err); err != nil {
		return nil, err
	}
	content, err := objects.AsYaml()
	return content, cmp.Or(err, size.add(len(content)))
}

// decode parses a source into objects, using kubectl's resource builder.
func decode(s source) ([]Manifest, error) {
	check := &headerCheck{}
	infos, err := cliresource.NewLocalBuilder().Unstructured().Schema(check).Flatten().
		Stream(bytes.NewReader(s.content), s.name).Do().Infos()
	if err != nil {
		return nil, check.explain(locate(s, err))
	}
	var out []Manifest
	for _, info := range infos {
		out = append(out, Manifest{info.Object.(*unstructured.Unstructured), info.Source})
	}
	return out, nil
}

// header holds the fields that identify an object. For a List, it also holds the headers of the items.
type header struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	Metadata   struct {
		Name         string `json:"name"`
		GenerateName string `json:"generateName"`
	} `json:"metadata"`
	Items []header `json:"items"`
	// Services is the top-level key of a Docker Compose file. It is decoded to recognize such files.
	Services any `json:"services"`
}

func (h header) incomplete() bool {
	unnamed := h.Items == nil && cmp.Or(h.Metadata.Name, h.Metadata.GenerateName) == ""
	return h.APIVersion == "" || h.Kind == "" || unnamed || slices.ContainsFunc(h.Items, header.incomplete)
}

// headerCheck verifies that each YAML document of a source identifies a Kubernetes object. It counts the documents, so
// that errors can report the position of the faulty one.
type headerCheck struct{ documents int }

// ValidateBytes rejects a document that lacks apiVersion, kind or a name. It runs before kubectl's resource builder
// decodes the document, because the builder's own error would quote the content, which may be a Secret.
func (c *headerCheck) ValidateBytes(document []byte) error {
	c.documents++
	var h header
	switch err := json.Unmarshal(document, &h); {
	case h.Services != nil && h.APIVersion == "":
		return errors.New("this is a Compose file, not a Kubernetes manifest. To convert it into an Application, see " +
			"docs/services/deploy.md#from-a-compose-file")
	case err != nil || h.incomplete():
		return fmt.Errorf("document %d of the manifest lacks apiVersion, kind or metadata.name", c.documents)
	}
	return nil
}

// wrongMetadata matches the error that kubectl's resource builder returns if labels or annotations are not a map of
// strings.
var wrongMetadata = regexp.MustCompile(`^unable to decode (".*"): json: cannot unmarshal .*\bmetadata\.(labels|annotations)\b`)

// explain rewrites an error from kubectl's resource builder. It adds the document number to a syntax error, explains
// invalid labels and annotations, and removes the suggestion of a kubectl flag that the plugin does not have.
func (c *headerCheck) explain(err error) error {
	if strings.HasPrefix(err.Error(), "error parsing") {
		return fmt.Errorf("document %d of the manifest: %w", c.documents+1, err)
	}
	if wrong := wrongMetadata.FindStringSubmatch(err.Error()); wrong != nil {
		return fmt.Errorf("%s: metadata.%s must be a map such as {key: value}, with numbers, true and false in quotes", wrong[1], wrong[2])
	}
	message, _, _ := strings.Cut(err.Error(), "; if you choose to ignore")
	return errors.New(strings.NewReplacer("error validating data: ", "", "error validating ", "").Replace(message))
}
