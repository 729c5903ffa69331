package main

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/pflag"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/json"
	cliresource "k8s.io/cli-runtime/pkg/resource"

	tend "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
)

// maxInput limits the input of one command, in bytes.
const maxInput = 32 << 20

var errTooLarge = fmt.Errorf("the input is larger than %d MiB: pass fewer files at a time", maxInput>>20)

// input reads manifests as kubectl apply does.
type input struct {
	cliresource.FilenameOptions
	// read and decoded count bytes. Kustomizations and URLs are seen only as decoded documents.
	read, decoded int
	// documents counts those of the current source.
	documents int
}

// manifest is an object, and the file that it comes from.
type manifest struct {
	*unstructured.Unstructured
	source string
}

func (in *input) addFlags(flags *pflag.FlagSet) {
	flags.StringArrayVarP(&in.Filenames, "filename", "f", nil, fmt.Sprintf("file, directory, URL, or - for the standard input; can be repeated, up to %d MiB in all", maxInput>>20))
	flags.StringVarP(&in.Kustomize, "kustomize", "k", "", "directory with a kustomization")
	flags.BoolVarP(&in.Recursive, "recursive", "R", false, "also read the subdirectories of -f")
}

// manifests returns all objects, with the items of Lists.
func (in *input) manifests() (all []manifest, err error) {
	sources, err := in.sources()
	if err != nil {
		return nil, err
	}
	for _, source := range sources {
		in.documents = 0
		infos, err := source.Do().Infos()
		if err != nil {
			return nil, in.explain(err)
		}
		for _, info := range infos {
			all = append(all, manifest{info.Object.(*unstructured.Unstructured), info.Source})
		}
	}
	if len(all) == 0 {
		return nil, errors.New("the manifest is empty: check the path, and add -R for subdirectories")
	}
	return all, nil
}

// explain adds the position to a syntax error of the builder, and removes its advice of a flag that only kubectl has.
func (in *input) explain(err error) error {
	if strings.HasPrefix(err.Error(), "error parsing") {
		return fmt.Errorf("document %d of the manifest: %w", in.documents+1, err)
	}
	message, _, _ := strings.Cut(err.Error(), "; if you choose to ignore")
	return errors.New(strings.NewReplacer("error validating data: ", "", "error validating ", "").Replace(message))
}

func (in *input) builder() *cliresource.Builder {
	return cliresource.NewLocalBuilder().Unstructured().Schema(in).Flatten()
}

// sources returns a builder for each source. It reads the files itself, to refuse too much before anything is parsed.
func (in *input) sources() (sources []*cliresource.Builder, err error) {
	switch {
	case in.Kustomize != "":
		return append(sources, in.builder().FilenameParam(false, &in.FilenameOptions)), nil
	case len(in.Filenames) == 0:
		return nil, errors.New(`required flag(s) "filename" not set`)
	}
	for _, name := range in.Filenames {
		if strings.HasPrefix(name, "http://") || strings.HasPrefix(name, "https://") {
			sources = append(sources, in.builder().FilenameParam(false, &cliresource.FilenameOptions{Filenames: []string{name}}))
			continue
		}
		files, err := in.expand(name)
		if err != nil {
			return nil, err
		}
		for _, file := range files {
			content, err := in.readFile(file)
			if err != nil {
				return nil, err
			}
			sources = append(sources, in.builder().Stream(bytes.NewReader(content), file))
		}
	}
	return sources, nil
}

// expand returns the files of a directory or a pattern, or else the name itself.
func (in *input) expand(name string) (files []string, err error) {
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

// readFile returns a file, or for "-" the standard input, as UTF-8.
func (in *input) readFile(name string) (content []byte, err error) {
	file := os.Stdin
	if name != "-" {
		if file, err = os.Open(name); err != nil {
			return nil, err
		}
		defer func() { _ = file.Close() }()
	}
	content, err = io.ReadAll(io.LimitReader(transform.NewReader(file, unicode.BOMOverride(unicode.UTF8.NewDecoder())), maxInput+1))
	if in.read += len(content); in.read > maxInput {
		return nil, errTooLarge
	}
	return content, err
}

// header is what identifies an object or the items of a List.
type header struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	Metadata   struct {
		Name         string `json:"name"`
		GenerateName string `json:"generateName"`
	} `json:"metadata"`
	Items []header `json:"items"`
}

func (h header) incomplete() bool {
	unnamed := h.Items == nil && cmp.Or(h.Metadata.Name, h.Metadata.GenerateName) == ""
	return h.APIVersion == "" || h.Kind == "" || unnamed || slices.ContainsFunc(h.Items, header.incomplete)
}

// ValidateBytes checks a document before the builder decodes it, whose errors would quote the content of a Secret.
func (in *input) ValidateBytes(document []byte) error {
	in.documents++
	if in.decoded += len(document); in.decoded > maxInput {
		return errTooLarge
	}
	var h header
	if json.Unmarshal(document, &h) != nil || h.incomplete() {
		return fmt.Errorf("document %d of the manifest lacks apiVersion, kind or metadata.name", in.documents)
	}
	return nil
}

// setNamespace gives an object of the operator its namespace. It refuses one that contradicts --namespace.
func (p *plugin) setNamespace(m manifest, fallback string) error {
	switch flag := p.overrides.Context.Namespace; {
	case m.GroupVersionKind().Group == tend.Domain: // its kinds are cluster-scoped
		m.SetNamespace("")
	case m.GetNamespace() == "":
		m.SetNamespace(fallback)
	case flag != "" && flag != m.GetNamespace():
		return fmt.Errorf("its namespace is %s, and --namespace is %s: remove one of them", m.GetNamespace(), flag)
	}
	return nil
}

// isOurs reports whether the object is in an API group of the operator.
func (m manifest) isOurs() bool {
	return slices.ContainsFunc(kinds, func(k kind) bool { return k.Group == m.GroupVersionKind().Group })
}

func (m manifest) key() string { return key(m.GetKind(), m.GetNamespace(), m.GetName()) }
