package manifest

import (
	"cmp"
	"fmt"

	"go.yaml.in/yaml/v3"
	"sigs.k8s.io/kustomize/kyaml/filesys"
)

// MaxSize limits the input of one command, in bytes, with what its aliases expand to.
const MaxSize = 32 << 20

// nodeSize is what a value costs beside its text when an alias copies it.
const nodeSize = 100

// maxIndicators limits the characters that can begin a YAML value. A parsed value takes several hundred bytes however short it
// is, so MaxSize alone does not bound memory. Ordinary manifests reach both limits at about the same size.
const maxIndicators = 2_000_000

var (
	errTooManyValues  = fmt.Errorf("the input has more than about %d million values: pass fewer or smaller files", maxIndicators/1_000_000)
	errTooLarge       = fmt.Errorf("the input is larger than %d MiB: pass fewer files at a time", MaxSize>>20)
	errAliasesTooMany = fmt.Errorf("its aliases expand to more than %d MiB: use fewer, or pass fewer files at a time", MaxSize>>20)
)

// budget counts bytes up to MaxSize, and indicators up to maxIndicators.
type budget struct{ used, indicators int }

// parse returns the documents of a text, unless its values or its aliases exceed the budget.
func (b *budget) parse(content []byte) ([]document, error) {
	b.indicators += countValues(content)
	if b.indicators > maxIndicators {
		return nil, errTooManyValues
	}
	documents := parse(content)
	return documents, b.addAliases(documents)
}

func (b *budget) add(bytes int) error {
	if b.used += bytes; b.used > MaxSize {
		return errTooLarge
	}
	return nil
}

// addAliases adds what the aliases of documents expand to, without expanding them.
func (b *budget) addAliases(documents []document) error {
	sizes := expansion{}
	for _, d := range documents {
		for node := range nodes(d.root) {
			if node.Alias != nil && b.add(sizes.of(node.Alias)) != nil {
				return errAliasesTooMany
			}
		}
	}
	return nil
}

// expansion remembers the expanded sizes of anchored values.
type expansion map[*yaml.Node]int

// of returns the size of a value with all its aliases, or just above MaxSize if it is more.
func (e expansion) of(node *yaml.Node) int {
	node = cmp.Or(node.Alias, node)
	if size, known := e[node]; known {
		return size
	}
	if node.Anchor != "" {
		e[node] = MaxSize + 1 // that of a value which contains itself
	}
	size := nodeSize + len(node.Value)
	for _, inner := range node.Content {
		size = min(size+e.of(inner), MaxSize+1)
	}
	if node.Anchor != "" {
		e[node] = size
	}
	return size
}

// boundedFiles keeps Kustomize from reading a file that is too large, or whose aliases are.
type boundedFiles struct {
	filesys.FileSystem
	parsed budget
	// refusal is the first error of that kind. Kustomize hides some errors, and wraps others many times.
	refusal error
}

// ReadFile implements filesys.FileSystem.
func (f *boundedFiles) ReadFile(path string) ([]byte, error) {
	content, err := f.FileSystem.ReadFile(path)
	if err != nil {
		return nil, err
	}
	if err = (&budget{}).add(len(content)); err == nil {
		_, err = f.parsed.parse(content)
	}
	if err != nil {
		f.refusal = cmp.Or(f.refusal, fmt.Errorf("%s: %w", path, err))
		return nil, err
	}
	return content, nil
}
