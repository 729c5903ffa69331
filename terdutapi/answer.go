package terdutapi

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"mime"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"time"
	"unicode"
)

const (
	maxMessage    = 200 // characters of a server's error
	maxRetryAfter = time.Minute
)

// check returns nil for a success, otherwise an *Error.
func check(op operation, resp *http.Response, body []byte, key string) error {
	status := resp.StatusCode
	media, _, err := mime.ParseMediaType(resp.Header.Get("Content-Type"))
	if err != nil {
		media = ""
	}
	if routeMissing(status, media, body) {
		failure := op.fail(status, "")
		failure.RouteMissing = true
		return failure
	}
	switch {
	case status >= 200 && status < 300:
		if len(body) > 0 && media != "application/json" && op.path != pathHealth {
			return op.unreadable(status, body, "the content type is not application/json")
		}
		return nil
	case status < 400:
		return op.fail(status, "a redirect that is not followed")
	}
	message, isJSON := errorMessage(media, body)
	failure := op.fail(status, "")
	failure.Message, failure.RetryAfter = tidy(message, key), retryAfter(resp.Header)
	if !isJSON && status < 500 && status != http.StatusTooManyRequests {
		failure.unexpected = "the body is not the JSON error of a terdut-server"
	}
	return failure
}

// routeMissing reports whether the server has no such route or method. Go's routers answer a plain text; a server with
// a web UI (v0.10.2 or later) may answer its page with 200.
func routeMissing(status int, media string, body []byte) bool {
	switch status {
	case http.StatusOK:
		return media == "text/html"
	case http.StatusNotFound:
		return media == "text/plain" && string(bytes.TrimSpace(body)) == "404 page not found"
	}
	return status == http.StatusMethodNotAllowed
}

// errorMessage returns the text of a JSON error and reports whether the body is one.
func errorMessage(media string, body []byte) (string, bool) {
	var failure struct {
		Error *string `json:"error"`
	}
	if media != "application/json" || json.Unmarshal(body, &failure) != nil || failure.Error == nil {
		return "", false
	}
	return *failure.Error, true
}

var keyLike = regexp.MustCompile(`[0-9A-Fa-f]{32,}`)

// tidy returns a server's message without unprintable characters and keys, cut to maxMessage characters. Keys are
// replaced before the cut, because half a key would not be recognised.
func tidy(message, key string) string {
	message = strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) || r == unicode.ReplacementChar {
			return -1
		}
		return r
	}, message)
	if key != "" {
		message = strings.ReplaceAll(message, key, "[key]")
	}
	runes := []rune(keyLike.ReplaceAllString(message, "[key]"))
	return string(runes[:min(len(runes), maxMessage)])
}

// retryAfter returns the time to wait that the server asks for, in seconds or as a date.
func retryAfter(header http.Header) time.Duration {
	value := header.Get("Retry-After")
	wait := time.Duration(0)
	if seconds, err := strconv.ParseInt(value, 10, 32); err == nil {
		wait = time.Duration(seconds) * time.Second
	} else if date, dateErr := http.ParseTime(value); dateErr == nil {
		wait = time.Until(date)
	}
	return min(max(wait, 0), maxRetryAfter)
}

// object decodes an answer with one object.
func object[T any](resp *http.Response, err error) (*T, error) {
	value := new(T)
	if err = decode(resp, err, value, func() string { return missingIn(value) }); err != nil {
		return nil, err
	}
	return value, nil
}

// array decodes an answer with a list. An empty list may be null, as Go encodes a nil slice.
func array[T any](resp *http.Response, err error) ([]T, error) {
	var values []T
	missing := func() (name string) {
		for i := 0; i < len(values) && name == ""; i++ {
			name = missingIn(&values[i])
		}
		return name
	}
	if err = decode(resp, err, &values, missing); err != nil {
		return nil, err
	}
	return values, nil
}

// nothing ignores the body of a success.
func nothing(_ *http.Response, err error) error { return err }

// decode reads the body of a success, and refuses it if a required property is missing then. It replaces the errors of
// encoding/json, which quote the body.
func decode(resp *http.Response, err error, into any, missing func() string) error {
	if err != nil {
		return err
	}
	var op operation
	if read, ok := resp.Body.(*answer); ok {
		op = read.op
	}
	body, err := io.ReadAll(resp.Body)
	if err == nil {
		err = json.Unmarshal(body, into)
	}
	var mistyped *json.UnmarshalTypeError
	switch {
	case errors.As(err, &mistyped) && mistyped.Field != "":
		return op.unreadable(resp.StatusCode, body, fmt.Sprintf("the property %q has another type", mistyped.Field))
	case err != nil:
		return op.unreadable(resp.StatusCode, body, "the body is not the JSON of this call")
	}
	if name := missing(); name != "" {
		return op.unreadable(resp.StatusCode, body, fmt.Sprintf("the property %q is missing", name))
	}
	return nil
}
