// Package helmvalues converts the values of the terdut-server Helm chart into a TerdutServer, for
// `kubectl terdut import-values`. The CRD schema determines the type of each value, so that a value such as the image
// tag 0.10 stays exactly as it was written.
package helmvalues

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/admission"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/manifest"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

// Draft is a TerdutServer that was converted from Helm values. It may need more settings before it can be applied.
type Draft struct {
	// Server is the converted TerdutServer.
	Server *unstructured.Unstructured
	// Dropped contains a message for each Helm value that was not converted. Null and empty values are skipped without
	// a message.
	Dropped []string
}

// Convert reads a file of Helm values, and converts them into a TerdutServer with the given namespace and name. The
// file "-" means standard input. It returns an error if a value has the wrong type, or if no value can be converted.
func Convert(file, namespace, name string) (*Draft, error) {
	values, err := readValues(file)
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", file, err)
	}
	server := resource.Server.Object(namespace, name)
	schema := admission.Schema(server.GroupVersionKind()).Properties["spec"]
	c := &converter{}
	spec := c.object("", values, &schema)
	if c.err != nil {
		return nil, c.err
	}
	if len(spec) == 0 {
		return nil, fmt.Errorf("%s contains no values that apply to a TerdutServer. Create the file with helm get "+
			"values --all", file)
	}
	server.Object["spec"] = spec
	if spec["oidc"] != nil && resource.At(server, "spec", "oidc", "enabled") != true {
		delete(spec, "oidc")
		c.dropped = append(c.dropped, "oidc is not converted because oidc.enabled is not true")
	}
	return &Draft{Server: server, Dropped: c.dropped}, nil
}

// readValues parses a values file into a YAML node, which preserves each scalar as it was written. It returns an error
// if the file contains more than one non-empty document.
func readValues(name string) (*yaml.Node, error) {
	raw, err := manifest.ReadFile(name)
	if err != nil {
		return nil, err
	}
	var values *yaml.Node
	for decoder := yaml.NewDecoder(bytes.NewReader(raw)); ; {
		var document yaml.Node
		// Also decode the document into a plain Go value, because that rejects duplicate keys and excessive use of
		// aliases.
		var content any
		parseErr := decoder.Decode(&document)
		switch err = cmp.Or(parseErr, document.Decode(&content)); {
		case errors.Is(err, io.EOF):
			return cmp.Or(values, &yaml.Node{Kind: yaml.MappingNode}), nil
		case err != nil:
			return nil, err
		case content != nil && values != nil:
			return nil, errors.New("the file contains several documents: merge them into one")
		case content != nil:
			values = document.Content[0]
		}
	}
}

// Gaps returns a message for each setting that must be added or corrected before the draft can replace a running
// server.
func (d *Draft) Gaps(ctx context.Context) (out []string) {
	server := d.Server
	if server.GetNamespace() == "" {
		out = append(out, "metadata.namespace is missing: pass the namespace of the Helm release with --namespace")
	}
	if resource.Text(server, "spec", "image", "tag")+resource.Text(server, "spec", "image", "digest") == "" {
		out = append(out, "spec.image.tag is missing. Set it to the version that is currently running, or the "+
			"operator will deploy its default version instead")
	}
	if resource.At(server, "spec", "bootstrap", "adminKeySecretRef") == nil {
		out = append(out, "spec.bootstrap.adminKeySecretRef is missing. Set it to a Secret that contains an "+
			"administrator's API key, or the operator cannot sign in to the server")
	}
	hostname := resource.Text(server, "spec", "networking", "hostname")
	if hostname != "" && resource.Text(server, "spec", "networking", "gatewayListener") == "" {
		out = append(out, "no route will be created for the hostname "+hostname+
			", so alerts from outside the cluster would not arrive. Set "+
			"spec.networking.gatewayListener to <namespace>/<gateway>, or create a route or an Ingress yourself")
	}
	for _, mistake := range admission.Admit(ctx, server.DeepCopy()) {
		out = append(out, admission.Describe(mistake))
	}
	return out
}

// renamed maps keys of the Helm chart to the TerdutServer fields that have a different name.
var renamed = map[string]string{
	"listener":       "gatewayListener",
	"passwordSecret": "passwordSecretRef",
	"tokenSecret":    "tokenSecretRef",
	"clientSecret":   "clientSecretRef",
}

// converter converts Helm values into a TerdutServer spec. It decodes each value into the type that the CRD schema
// declares for its field.
type converter struct {
	// dropped contains the messages for [Draft.Dropped].
	dropped []string
	// err describes the first value that has the wrong type.
	err error
}

func (c *converter) check(ok bool, path string, node *yaml.Node, s *structural.Structural) {
	if !ok && c.err == nil {
		c.err = fmt.Errorf("line %d: %s must be of type %s", node.Line, cmp.Or(path, "the file"), cmp.Or(s.Type, "string"))
	}
}

func (c *converter) value(path string, node *yaml.Node, s *structural.Structural) any {
	switch node = cmp.Or(node.Alias, node); s.Type {
	case "object":
		return c.object(path, node, s)
	case "array":
		c.check(node.Kind == yaml.SequenceNode, path, node, s)
		items := make([]any, len(node.Content))
		for i, item := range node.Content {
			items[i] = c.value(fmt.Sprintf("%s[%d]", path, i), item, s.Items)
		}
		return items
	case "boolean":
		var value bool
		c.check(node.Value != "" && yaml.Unmarshal([]byte(node.Value), &value) == nil, path, node, s)
		return value
	case "integer":
		value, err := strconv.ParseInt(node.Value, 0, 64)
		c.check(err == nil, path, node, s)
		return value
	}
	c.check(node.Kind == yaml.ScalarNode, path, node, s)
	return node.Value
}

func (c *converter) object(path string, node *yaml.Node, s *structural.Structural) map[string]any {
	fields, out := map[string]yaml.Node{}, map[string]any{}
	c.check(node.Decode(&fields) == nil, path, node, s)
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		inner := fields[name]
		innerPath := strings.TrimPrefix(path+"."+name, ".")
		to := cmp.Or(renamed[name], name)
		if inner.ShortTag() == "!!null" {
			continue
		}
		switch property, known := s.Properties[to]; {
		case s.AdditionalProperties != nil:
			out[name] = c.value(innerPath, &inner, s.AdditionalProperties.Structural)
		case isUnset(to, &inner) && !strings.Contains(path, "["):
			// Skip empty placeholders, except inside a list, where a value such as emptyDir: {} is meaningful.
			continue
		case !known:
			c.dropped = append(c.dropped, innerPath+" is not converted because a TerdutServer has no such field. See "+
				"kubectl explain terdutserver.spec")
		default:
			out[to] = c.value(innerPath, &inner, &property)
		}
		if block, ok := out[to].(map[string]any); ok && len(block) == 0 && path == "" {
			delete(out, to)
		}
	}
	return out
}

// isUnset reports whether a Helm value is only a placeholder: an empty value, or a Secret reference without a name.
func isUnset(field string, node *yaml.Node) bool {
	if node.Value == "" && len(node.Content) == 0 {
		return true
	}
	var secret struct{ Name string }
	return strings.HasSuffix(field, "SecretRef") && node.Decode(&secret) == nil && secret.Name == ""
}
