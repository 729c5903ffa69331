package main

import (
	"bytes"
	"compress/flate"
	"encoding/json"
	"io"

	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
	"git.ryuvia.com/niklas/terdut-operator/internal/yamltext"
)

// manifests prints objects without their status. It writes YAML documents by default, and a JSON List for -o json.
func (p *plugin) manifests(objects []client.Object) error {
	list := p.newManifestList()
	for _, o := range objects {
		text, err := list.encode(o)
		if err != nil {
			return err
		}
		list.add(text)
	}
	return list.print()
}

// manifestList holds back output until the command is known to succeed. It keeps the text compressed, which takes about
// a hundredth of the memory of the objects.
type manifestList struct {
	out        io.Writer
	isJSON     bool
	hasItems   bool
	compressed bytes.Buffer
	compressor *flate.Writer
}

func (p *plugin) newManifestList() *manifestList {
	l := &manifestList{out: p.out, isJSON: p.output == "json"}
	// The level is valid, so there is no error.
	l.compressor, _ = flate.NewWriter(&l.compressed, flate.BestSpeed)
	if l.isJSON {
		l.write("{\n  \"apiVersion\": \"v1\",\n  \"items\": [")
	}
	return l
}

// encode returns the text of an object without its status. It is safe for concurrent use.
func (l *manifestList) encode(o client.Object) (string, error) {
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(o)
	if err != nil {
		return "", err
	}
	delete(fields, "status")
	printable := terminal.New(l.out).Printable
	if l.isJSON {
		item, jsonErr := json.MarshalIndent(fields, "    ", "  ")
		return "\n    " + printable(string(item)), jsonErr
	}
	text, err := yamltext.Marshal(fields)
	return "---\n" + printable(text), err
}

// add appends a result of encode.
func (l *manifestList) add(text string) {
	if l.isJSON && l.hasItems {
		l.write(",")
	}
	l.write(text)
	l.hasItems = true
}

func (l *manifestList) write(text string) {
	// Writing to a buffer cannot fail.
	_, _ = io.WriteString(l.compressor, text)
}

func (l *manifestList) print() error {
	if l.isJSON && l.hasItems {
		l.write("\n  ")
	}
	if l.isJSON {
		l.write("],\n  \"kind\": \"List\"\n}\n")
	}
	if err := l.compressor.Close(); err != nil {
		return err
	}
	_, err := io.Copy(l.out, flate.NewReader(&l.compressed))
	return err
}
