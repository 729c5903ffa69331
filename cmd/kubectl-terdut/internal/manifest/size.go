package manifest

import (
	"bytes"
	"cmp"
	"fmt"

	"go.yaml.in/yaml/v3"
	"sigs.k8s.io/kustomize/kyaml/filesys"
)

// MaxSize is the maximum size in bytes of all input to one command, including the expansion of YAML aliases.
const MaxSize = 32 << 20

// nodeSize is the number of bytes charged for each value that a YAML alias copies, in addition to the value's text.
const nodeSize = 100

// indicators are the characters that can introduce a value in YAML or JSON.
const indicators = ",:-?[{"

// maxIndicators limits the number of indicators in the input, and thereby the number of values. MaxSize alone does not
// bound memory use, because even a very short value takes several hundred bytes once it is parsed. Indicators in
// strings and comments count too, so the limit leaves room for them: MaxSize bytes of typical manifests contain about 2
// million.
const maxIndicators = 3_000_000

var (
	errTooManyValues = fmt.Errorf("the input has more than %d million of the characters %q, which separate YAML "+
		"values: pass fewer or smaller files", maxIndicators/1_000_000, indicators)
	errTooLarge       = fmt.Errorf("the input is larger than %d MiB: pass fewer files at a time", MaxSize>>20)
	errAliasesTooMany = fmt.Errorf("the YAML aliases expand to more than %d MiB: use fewer aliases, or pass fewer "+
		"files at a time", MaxSize>>20)
)

// budget tracks how much input has been read. It limits the bytes to MaxSize, and the indicators to maxIndicators.
type budget struct{ used, indicators int }

// parse passes each YAML document in content to a function. It returns an error instead if the number of indicators or
// the expanded size of the aliases exceeds the budget.
func (b *budget) parse(content []byte, use func(document)) error {
	for _, c := range indicators {
		b.indicators += bytes.Count(content, []byte{byte(c)})
	}
	if b.indicators > maxIndicators {
		return errTooManyValues
	}
	for d := range parse(content) {
		if err := b.addAliases(d); err != nil {
			return err
		}
		use(d)
	}
	return nil
}

func (b *budget) add(size int) error {
	if b.used += size; b.used > MaxSize {
		return errTooLarge
	}
	return nil
}

// addAliases counts the expanded size of each YAML alias against the budget. It computes the sizes without actually
// expanding the aliases.
func (b *budget) addAliases(d document) error {
	sizes := expansion{}
	for node := range nodes(d.root) {
		if node.Alias != nil && b.add(sizes.of(node.Alias)) != nil {
			return errAliasesTooMany
		}
	}
	return nil
}

// expansion caches the expanded size of each YAML value that has an anchor.
type expansion map[*yaml.Node]int

// of returns the size of a YAML value with all its aliases expanded. The result is capped at MaxSize+1.
func (e expansion) of(node *yaml.Node) int {
	node = cmp.Or(node.Alias, node)
	if size, known := e[node]; known {
		return size
	}
	if node.Anchor != "" {
		// Count the value as too large while it is being measured, so that a value that contains itself is rejected.
		e[node] = MaxSize + 1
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

// boundedFiles is a file system for Kustomize that rejects a file if the file itself, or the expansion of its YAML
// aliases, is too large.
type boundedFiles struct {
	filesys.FileSystem
	parsed budget
	// limitErr is the first error for a file that exceeded a size limit. It is recorded here because Kustomize ignores
	// some read errors and wraps others many times.
	limitErr error
}

// ReadFile implements filesys.FileSystem.
func (f *boundedFiles) ReadFile(path string) ([]byte, error) {
	content, err := f.FileSystem.ReadFile(path)
	if err != nil {
		return nil, err
	}
	if err = (&budget{}).add(len(content)); err == nil {
		err = f.parsed.parse(content, func(document) {})
	}
	if err != nil {
		f.limitErr = cmp.Or(f.limitErr, fmt.Errorf("%s: %w", path, err))
		return nil, err
	}
	return content, nil
}
