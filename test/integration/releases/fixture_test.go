//go:build integration

package releases_test

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"go.yaml.in/yaml/v3"
)

const (
	storedFile      = "stored.yaml"
	definitionsFile = "definitions.yaml.gz"
)

// fixture is the complete state that an earlier operator version stored in the cluster, on the servers and in Git.
type fixture struct {
	CapturedAt time.Time `json:"capturedAt"`
	// Servers holds the state of each reference server, keyed by the name of its TerdutServer.
	Servers map[string]serverState `json:"servers"`
	Git     *repository            `json:"git,omitempty"`
	Cluster objects                `json:"cluster"`

	// definitions contains the CRDs of that operator version, as YAML documents.
	definitions []byte
}

// serverState is a backup of a reference server, keyed by table name. Each table has its last assigned ID and its rows.
type serverState map[string]struct {
	Last int64
	Rows map[int64]any `json:",omitempty"`
}

func readFixture(name string) (*fixture, error) {
	f := &fixture{}
	text, err := os.ReadFile(filepath.Join("testdata", name, storedFile))
	if err != nil {
		return nil, err
	}
	var content any
	if err = yaml.Unmarshal(text, &content); err != nil {
		return nil, err
	}
	if err = convert(content, f); err != nil {
		return nil, err
	}
	compressed, err := os.ReadFile(filepath.Join("testdata", lastRelease(name), definitionsFile))
	if err != nil {
		return nil, err
	}
	reader, err := gzip.NewReader(bytes.NewReader(compressed))
	if err != nil {
		return nil, err
	}
	f.definitions, err = io.ReadAll(reader)
	return f, err
}

// lastRelease returns the operator version that ran last in a fixture. For example, it returns "0.2" for the fixture
// "0.1-0.2".
func lastRelease(name string) string { return name[strings.LastIndex(name, "-")+1:] }

// firstRelease returns the operator version that created a fixture's objects, such as "0.1" for "0.1-0.2".
func firstRelease(name string) string {
	first, _, _ := strings.Cut(name, "-")
	return first
}

func (f *fixture) write(name string) error {
	content, err := json.Marshal(f)
	if err != nil {
		return err
	}
	var document yaml.Node
	if err = yaml.Unmarshal(content, &document); err != nil {
		return err
	}
	layOut(&document, "")
	text, compressed := bytes.NewBufferString("# Captured from the binary of the release: see ../../README.md. DO NOT EDIT.\n"), &bytes.Buffer{}
	encoder, compressor := yaml.NewEncoder(text), gzip.NewWriter(compressed)
	encoder.SetIndent(2)
	_, err = compressor.Write(f.definitions)
	if err = errors.Join(err, compressor.Close(), encoder.Encode(&document), encoder.Close()); err != nil {
		return err
	}
	return errors.Join(
		os.WriteFile(filepath.Join("testdata", name, storedFile), text.Bytes(), 0o644),
		os.WriteFile(filepath.Join("testdata", lastRelease(name), definitionsFile), compressed.Bytes(), 0o644),
	)
}

// layOut formats a YAML node that was parsed from JSON in block style. To keep the file short, each item of a typically
// long list goes on a single line.
func layOut(node *yaml.Node, field string) {
	node.Style = 0
	for i, child := range node.Content {
		name := ""
		if node.Kind == yaml.MappingNode && i%2 == 1 {
			name = node.Content[i-1].Value
		}
		layOut(child, name)
		if slices.Contains([]string{"managedFields", "ownerReferences", "conditions", "capabilities", "env", "rules", "Rows"}, field) {
			child.Style = yaml.FlowStyle
		}
	}
}

// convert converts a value to another type through a JSON round trip.
func convert(from, to any) error {
	content, err := json.Marshal(from)
	if err != nil {
		return err
	}
	return json.Unmarshal(content, to)
}
