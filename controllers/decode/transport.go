package decode

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"reflect"
	"regexp"
	"strings"

	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/watch"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
)

// typedAccept is the Accept header that typed clients send. It distinguishes their requests from those of unstructured
// and metadata clients, which send different headers.
const typedAccept = runtime.ContentTypeJSON + ", */*"

// resourcePath matches the URL path of a request for custom resources. It captures the group, the version, the resource
// and the optional object name.
var resourcePath = regexp.MustCompile(`/apis/([^/]+)/([^/]+)/(?:namespaces/[^/]+/)?([^/]+)(?:/([^/]+))?(?:/status)?$`)

// Config returns a copy of a REST configuration whose typed clients and caches tolerate undecodable values in the
// scheme's custom resources. Such values are omitted, and each affected object is logged. Responses to unstructured
// clients are not modified.
//
// The values are removed from the HTTP responses, because controller-runtime does not support a custom decoder. An
// UnmarshalJSON method on the API types would also work, but every program that imports those types would then receive
// incomplete objects.
func Config(config *rest.Config, scheme *runtime.Scheme, log logr.Logger) *rest.Config {
	return wrap(config, scheme, log, false)
}

// StrictConfig is like [Config], but [Check] also fails for an object whose spec has a field that its Go type lacks.
// The operator uses it, so that it does not apply a spec that it understands only in part.
func StrictConfig(config *rest.Config, scheme *runtime.Scheme, log logr.Logger) *rest.Config {
	return wrap(config, scheme, log, true)
}

func wrap(config *rest.Config, scheme *runtime.Scheme, log logr.Logger, isStrict bool) *rest.Config {
	kinds := map[schema.GroupVersionResource]kind{}
	types := scheme.AllKnownTypes()
	for name, object := range types {
		list := types[name.GroupVersion().WithKind(name.Kind+"List")]
		if list != nil && !clientgoscheme.Scheme.Recognizes(name) {
			kinds[name.GroupVersion().WithResource(plural(name.Kind))] = kind{object: object, list: list, log: log, isStrict: isStrict}
		}
	}
	config = rest.CopyConfig(config)
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { return &transport{next: next, kinds: kinds} })
	return config
}

// plural returns the resource name of a kind, such as "appclasses" for "AppClass".
func plural(name string) string {
	if strings.HasSuffix(name, "s") || strings.HasSuffix(name, "ch") {
		name += "e"
	}
	return strings.ToLower(name) + "s"
}

// transport is an http.RoundTripper that repairs undecodable custom resources in the responses to typed clients.
type transport struct {
	next  http.RoundTripper
	kinds map[schema.GroupVersionResource]kind
}

// WrappedRoundTripper gives client-go access to the underlying transport, for example to close idle connections.
func (t *transport) WrappedRoundTripper() http.RoundTripper { return t.next }

// RoundTrip implements http.RoundTripper.
func (t *transport) RoundTrip(req *http.Request) (*http.Response, error) {
	resp, err := t.next.RoundTrip(req)
	if err != nil || resp.StatusCode != http.StatusOK || req.Method == http.MethodDelete || req.Header.Get("Accept") != typedAccept {
		return resp, err
	}
	path := resourcePath.FindStringSubmatch(req.URL.Path)
	if path == nil {
		return resp, nil
	}
	k, found := t.kinds[schema.GroupVersionResource{Group: path[1], Version: path[2], Resource: path[3]}]
	if !found {
		return resp, nil
	}
	original := resp.Body
	repaired := &body{Closer: original}
	switch {
	case req.URL.Query().Get("watch") == "true":
		events := json.NewDecoder(original)
		repaired.next = func() ([]byte, error) { return k.readEvent(events) }
	case path[4] == "":
		repaired.next = func() ([]byte, error) { return k.readAll(original, k.list) }
	default:
		repaired.next = func() ([]byte, error) { return k.readAll(original, k.object) }
	}
	resp.Body = repaired
	resp.ContentLength = -1
	return resp, nil
}

// body is an HTTP response body that streams a sequence of JSON documents. It calls next for each document, until next
// returns io.EOF.
type body struct {
	io.Closer
	next   func() ([]byte, error)
	unread bytes.Reader
}

// Read implements io.Reader.
func (b *body) Read(p []byte) (int, error) {
	if b.unread.Len() == 0 {
		// Free the previous document first, because a watch can block in next for a long time.
		b.unread.Reset(nil)
		document, err := b.next()
		if err != nil {
			return 0, err
		}
		b.unread.Reset(document)
	}
	return b.unread.Read(p)
}

// kind repairs the API server's responses for one custom resource kind. It holds the Go types of the object and of its
// list.
type kind struct {
	object, list reflect.Type
	log          logr.Logger
	// isStrict is true if objects with unknown fields in their spec are marked.
	isStrict bool
}

// isComplete reports whether a response can be decoded into target without omitting anything that must be reported.
func (k kind) isComplete(raw []byte, target any) bool {
	if utiljson.Unmarshal(raw, target) != nil {
		return false
	}
	return !k.isStrict || !hasUnknownFields(raw, k.object)
}

// readAll reads the response to a request other than a watch, and repairs it if it cannot be decoded into goType. It
// returns io.EOF if the response has already been read.
func (k kind) readAll(from io.Reader, goType reflect.Type) ([]byte, error) {
	raw, err := io.ReadAll(from)
	switch {
	case err != nil:
		return nil, err
	case len(raw) == 0:
		return nil, io.EOF
	case k.isComplete(raw, reflect.New(goType).Interface()):
		return raw, nil
	}
	return k.repairDocument(raw)
}

// readEvent reads the next event of a watch, and repairs the event's object if it cannot be decoded.
func (k kind) readEvent(from *json.Decoder) ([]byte, error) {
	var raw json.RawMessage
	if err := from.Decode(&raw); err != nil {
		return nil, err
	}
	typed := struct {
		Object any `json:"object"`
	}{reflect.New(k.object).Interface()}
	if k.isComplete(raw, &typed) {
		return raw, nil
	}
	event := &metav1.WatchEvent{}
	err := json.Unmarshal(raw, event)
	if err != nil || event.Type == string(watch.Error) {
		return raw, err
	}
	event.Object.Raw, err = k.repairDocument(event.Object.Raw)
	if err != nil {
		return nil, err
	}
	return json.Marshal(event)
}

// repairDocument makes the JSON of an object, or of each item in a list, decodable. It logs each object from which it
// omits fields.
func (k kind) repairDocument(raw []byte) ([]byte, error) {
	var document map[string]any
	if err := utiljson.Unmarshal(raw, &document); err != nil {
		return nil, err
	}
	items, isList := document["items"].([]any)
	if !isList {
		items = []any{document}
	}
	for _, item := range items {
		content, _ := item.(map[string]any)
		o := &unstructured.Unstructured{Object: content}
		if k.isStrict {
			markUnknownFields(o, k.object)
		}
		if err := repair(o, k.object); err != nil {
			k.log.Info("object is incomplete", "kind", o.GetKind(), "namespace", o.GetNamespace(), "name", o.GetName(), "error", err)
		}
	}
	return json.Marshal(document)
}
