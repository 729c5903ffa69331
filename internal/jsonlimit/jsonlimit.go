// Package jsonlimit reads the responses of other servers within limits, so that decoding them needs bounded memory.
//
// A limit on bytes is not enough, because the three bytes "{}," can decode into a struct of several hundred bytes.
package jsonlimit

import (
	"bytes"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"io"
)

// ErrTooLarge matches the error for a body that exceeds a limit. That error never quotes the body.
var ErrTooLarge = errors.New("the body is too large")

// propertiesPerElement determines how many object properties a body may contain, relative to [Limits.Elements].
const propertiesPerElement = 10

// Limits restricts the size of a response body.
type Limits struct {
	// Bytes is the maximum length of the body. It must be a whole number of mebibytes.
	Bytes int
	// Elements is the maximum number of elements in all arrays together, at any depth. All objects together may have
	// ten times as many properties.
	Elements int
}

// Read returns the complete body, or an error that matches [ErrTooLarge]. It accepts a body that is not JSON, such as a
// proxy's error page, and leaves it to the caller to report that.
func (l Limits) Read(from io.Reader) ([]byte, error) {
	body, err := io.ReadAll(io.LimitReader(from, int64(l.Bytes)+1))
	if err != nil {
		return nil, err
	}
	if len(body) > l.Bytes {
		return nil, fmt.Errorf("%w: it exceeds %d MiB", ErrTooLarge, l.Bytes>>20)
	}
	if err = l.count(body); err != nil {
		return nil, err
	}
	return body, nil
}

// count returns an error if the JSON at the start of the body has too many elements or properties.
func (l Limits) count(body []byte) error {
	// Accept everything that encoding/json accepts. Otherwise the count would end before the decoding does.
	decoder := jsontext.NewDecoder(bytes.NewBuffer(body), jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
	elements, properties := 0, 0
	for {
		parent, position := decoder.StackIndex(decoder.StackDepth())
		token, err := decoder.ReadToken()
		switch kind := token.Kind(); {
		case err != nil:
			return nil //nolint:nilerr // the body has ended, or no decoder can read beyond this point
		case parent == '[' && kind != ']':
			elements++
		case parent == '{' && position%2 == 1:
			properties++
		}
		if elements > l.Elements {
			return fmt.Errorf("%w: it has more than %d list elements", ErrTooLarge, l.Elements)
		}
		if properties > l.Elements*propertiesPerElement {
			return fmt.Errorf("%w: it has more than %d properties", ErrTooLarge, l.Elements*propertiesPerElement)
		}
	}
}
