package canary

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"sync"
)

// minLength is the minimum length in bytes of a secret value to search for. Shorter values would match unrelated text
// by chance.
const minLength = 12

// window is the length in bytes of the prefix by which search patterns are indexed.
const window = 8

// Values is the set of all secret values that were seen during a test run. The zero value is an empty set. It is safe
// for concurrent use.
type Values struct {
	mu     sync.Mutex
	source map[string]string
}

// Add adds a secret value to the set. The source parameter describes where the value is legitimately stored, and
// appears in the report if the value leaks. Surrounding white space is trimmed, and values shorter than 12 bytes are
// ignored.
func (v *Values) Add(source string, value []byte) {
	value = bytes.TrimSpace(value)
	if len(value) < minLength {
		return
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.source == nil {
		v.source = map[string]string{}
	}
	if v.source[string(value)] == "" {
		v.source[string(value)] = source
	}
}

// Len returns the number of secret values in the set.
func (v *Values) Len() int {
	v.mu.Lock()
	defer v.mu.Unlock()
	return len(v.source)
}

// Hit describes a leak: a secret value that was found in a searched text. It does not contain the value itself.
type Hit struct {
	// Source describes where the value is legitimately stored, Form is the encoding in which it was found, and Place is
	// the name of the text that contained it.
	Source, Form, Place string
}

// String describes the leak in one sentence.
func (h Hit) String() string {
	return fmt.Sprintf("the value of %s stands in %s (%s)", h.Source, h.Place, h.Form)
}

// Find searches the given texts for every secret value. The keys of the map name the texts, and become the Place of
// each Hit. A value is reported once for each combination of text and encoding.
func (v *Values) Find(texts map[string][]byte) []Hit {
	index := v.index()
	found := map[Hit]bool{}
	for place, text := range texts {
		for i := 0; i+window <= len(text); i++ {
			for _, p := range index[string(text[i:i+window])] {
				if bytes.HasPrefix(text[i:], p.text) {
					found[Hit{Source: p.source, Form: p.form, Place: place}] = true
				}
			}
		}
	}
	hits := make([]Hit, 0, len(found))
	for hit := range found {
		hits = append(hits, hit)
	}
	slices.SortFunc(hits, func(a, b Hit) int { return cmp.Compare(a.String(), b.String()) })
	return hits
}

// pattern is a secret value in one specific encoding.
type pattern struct {
	text         []byte
	source, form string
}

// index returns the search patterns for all encodings of all values, keyed by their first bytes.
func (v *Values) index() map[string][]pattern {
	v.mu.Lock()
	defer v.mu.Unlock()
	index := map[string][]pattern{}
	for value, source := range v.source {
		for text, form := range forms(value) {
			index[text[:window]] = append(index[text[:window]], pattern{text: []byte(text), source: source, form: form})
		}
	}
	return index
}

// forms maps each encoded form of a value to the name of its encoding. If several encodings produce the same text, the
// name of the simplest one is used.
func forms(value string) map[string]string {
	out := map[string]string{}
	add := func(form, text string) {
		if _, known := out[text]; !known && len(text) >= window {
			out[text] = form
		}
	}
	add("as it is", value)
	quoted, err := json.Marshal(value)
	// Marshalling a string never fails.
	if err == nil {
		add("as JSON", strings.Trim(string(quoted), `"`))
	}
	add("in a query", url.QueryEscape(value))
	add("in a path", url.PathEscape(value))
	add("in hexadecimal", hex.EncodeToString([]byte(value)))
	for _, encoding := range []*base64.Encoding{base64.RawStdEncoding, base64.RawURLEncoding} {
		for before := range 3 {
			add("in base64", embeddedBase64(encoding, value, before))
		}
	}
	return out
}

// embeddedBase64 returns the base64 characters that represent a value when it is embedded in longer data. The before
// parameter is the number of preceding bytes, modulo three. The characters at either end that also depend on the
// surrounding bytes are omitted.
func embeddedBase64(encoding *base64.Encoding, value string, before int) string {
	const byteBits, charBits = 8, 6
	text := encoding.EncodeToString(append(make([]byte, before), value...))
	first := (before*byteBits + charBits - 1) / charBits
	return text[first : (before+len(value))*byteBits/charBits]
}
