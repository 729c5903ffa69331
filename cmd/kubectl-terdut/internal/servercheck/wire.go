package servercheck

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"sync"

	"github.com/getkin/kin-openapi/openapi3"

	"git.ryuvia.com/niklas/terdut-operator/openapi"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// The parameters in paths.
const (
	teamID        = "teamID"
	switchID      = "switchID"
	integrationID = "integrationID"
	accountID     = "accountID"
	keyID         = "keyID"
	userID        = "userID"
)

var nouns = map[string]string{teamID: "team", switchID: "switch", integrationID: "integration", accountID: "service account"}

// operation is one of openapi/terdut.yaml.
type operation struct {
	method, path string
	responses    *openapi3.Responses
}

// wire sends requests as the operator does, but keeps the answers untyped: one that differs must still be read.
type wire struct {
	client     *terdutapi.RawClient
	operations map[string]operation
	key        string
	// ids are the values of the parameters in paths.
	ids map[string]int64
	// secrets are removed from everything that is reported.
	secrets []string
	// broken is the error of a request without an answer. Nothing is sent after it.
	broken error

	// result is that of the assumption that is being tried.
	result Result
	// invalid are the violations of a schema that an earlier result has already.
	invalid map[Difference]bool
}

var loadDocument = sync.OnceValues(func() (*openapi3.T, error) { return openapi3.NewLoader().LoadFromData(openapi.Document) })

func newWire(url, key string, client *http.Client) (*wire, error) {
	if strings.ContainsFunc(key, func(r rune) bool { return r <= ' ' || r > '~' }) {
		return nil, terdutapi.ErrUnusableKey
	}
	api, err := terdutapi.New(url, terdutapi.WithHTTPClient(client)) //nolint:forbidigo // one short run of a person, not the operator
	if err != nil {
		return nil, err
	}
	document, err := loadDocument()
	if err != nil {
		return nil, fmt.Errorf("read the description of the API: %w", err)
	}
	w := &wire{
		client: api.Generated().ClientInterface.(*terdutapi.RawClient), operations: map[string]operation{},
		key: key, ids: map[string]int64{}, secrets: []string{key}, invalid: map[Difference]bool{},
	}
	for path, item := range document.Paths.Map() {
		for method, op := range item.Operations() {
			w.operations[op.OperationID] = operation{method, path, op.Responses}
		}
	}
	return w, nil
}

// send calls an operation with the administrator's key, and reports nothing.
func (w *wire) send(ctx context.Context, name string, body any) answer {
	return w.sendAs(ctx, w.key, name, body)
}

func (w *wire) sendAs(ctx context.Context, key, name string, body any) answer {
	op := w.operations[name]
	path := op.path
	for parameter, id := range w.ids {
		path = strings.ReplaceAll(path, "{"+parameter+"}", strconv.FormatInt(id, 10))
	}
	return w.sendTo(ctx, key, op, path, body)
}

func (w *wire) sendTo(ctx context.Context, key string, op operation, path string, body any) answer {
	a := answer{operation: op, err: w.broken}
	if w.broken != nil {
		return a
	}
	resp, err := w.do(ctx, key, op.method, path, body)
	var refusal *terdutapi.Error
	var unanswered *terdutapi.TransportError
	switch a.err = err; {
	case errors.As(err, &refusal):
		a.status, refusal.Method, refusal.Message = refusal.Status, "", w.redact(refusal.Message) // without a method, it prints no path
	case errors.As(err, &unanswered):
		unanswered.Path, w.broken = op.path, err // the real path may have a key
	case err == nil:
		a.status = resp.StatusCode
		decoder := json.NewDecoder(resp.Body) // which is in memory, and needs no Close
		decoder.UseNumber()
		a.isJSON = decoder.Decode(&a.value) == nil
		if op.method == http.MethodPost {
			w.learnSecrets(a.value)
		}
	}
	return a
}

func (w *wire) do(ctx context.Context, key, method, path string, body any) (*http.Response, error) {
	var content bytes.Buffer
	if body != nil {
		if err := json.NewEncoder(&content).Encode(body); err != nil {
			return nil, err
		}
	}
	req, err := http.NewRequestWithContext(ctx, method, strings.TrimSuffix(w.client.Server, "/")+path, &content)
	if err != nil {
		return nil, errors.New("the path is not that of a URL") // the error would quote it
	}
	req.Header.Set("User-Agent", "kubectl-terdut")
	if body != nil {
		req.Header.Set("Content-Type", "application/json")
	}
	if key != "" {
		req.Header.Set("Authorization", "Bearer "+key)
	}
	return w.client.Client.Do(req)
}

// minSecretLength is the length from which a text in the answer to a create call is taken for a key.
const minSecretLength = 16

// learnSecrets keeps every long text of an answer: the server may give a key any field name.
func (w *wire) learnSecrets(value any) {
	switch v := value.(type) {
	case string:
		if len(v) >= minSecretLength && !strings.Contains(v, NamePrefix) {
			w.secrets = append(w.secrets, v)
		}
	case []any:
		for _, item := range v {
			w.learnSecrets(item)
		}
	case map[string]any:
		for _, item := range v {
			w.learnSecrets(item)
		}
	}
}

func (w *wire) redact(text string) string {
	for _, secret := range w.secrets {
		text = strings.ReplaceAll(text, secret, "[key]")
	}
	return text
}

// answer is the answer to an operation, or a part of it.
type answer struct {
	operation
	status int
	// err is nil for a success.
	err    error
	isJSON bool
	value  any
}

func (a answer) ok() bool { return a.err == nil }

// String describes a failure.
func (a answer) String() string {
	if errors.Is(a.err, terdutapi.ErrNoAnswer) {
		return a.err.Error()
	}
	return fmt.Sprintf("%s %s: %v", a.method, a.path, a.err)
}

// field returns a property of an object. Its value is nil if there is none.
func (a answer) field(name string) answer {
	object, _ := a.value.(map[string]any)
	a.value = object[name]
	return a
}

// text returns a property that is a string, or "".
func (a answer) text(name string) string {
	text, _ := a.field(name).value.(string)
	return text
}

// number returns a property that is an integer, or 0.
func (a answer) number(name string) int64 {
	n, err := strconv.ParseInt(fmt.Sprint(a.field(name).value), 10, 64)
	if err != nil {
		return 0
	}
	return n
}

// isList reports whether the answer is a list. An empty one may be null.
func (a answer) isList() bool {
	_, is := a.value.([]any)
	return is || a.isJSON && a.value == nil
}

func (a answer) items() (items []answer) {
	list, _ := a.value.([]any)
	for _, a.value = range list {
		items = append(items, a)
	}
	return items
}

func (a answer) byID(id int64) (answer, bool) {
	for _, item := range a.items() {
		if item.number("id") == id {
			return item, true
		}
	}
	return a, false
}
