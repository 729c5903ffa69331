package terdutapi

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"mime"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"time"
	"unicode"
)

const (
	// maxMessage is the maximum number of characters that are kept from a server's error message.
	maxMessage    = 200
	maxRetryAfter = time.Minute
)

// check returns nil if an HTTP response is a success with an acceptable content type, and an *Error otherwise. The key
// argument is the request's API key, which is redacted from the server's error message.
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
	failure.Message, failure.RetryAfter = sanitizeMessage(message, key), retryAfter(resp.Header)
	if !isJSON && status < 500 && status != http.StatusTooManyRequests {
		failure.unexpected = "the body is not the JSON error of a terdut-server"
	}
	return failure
}

// routeMissing reports whether a response shows that the server does not implement the requested path or method. Go's
// HTTP routers respond with a plain-text 404 or a 405. A terdut-server with a web UI (v0.10.2 or later) may instead
// return the UI's HTML page with status 200.
func routeMissing(status int, media string, body []byte) bool {
	switch status {
	case http.StatusOK:
		return media == "text/html"
	case http.StatusNotFound:
		return media == "text/plain" && string(bytes.TrimSpace(body)) == "404 page not found"
	}
	return status == http.StatusMethodNotAllowed
}

// errorMessage extracts the message from a response body of the form {"error": "..."}. It returns false if the body
// does not have that form.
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

// sanitizeMessage makes a server's error message safe to display. It removes unprintable characters, redacts anything
// that looks like a key, and truncates the result to maxMessage characters. Keys are redacted before truncating,
// because a partial key would no longer be recognized.
func sanitizeMessage(message, key string) string {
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

// retryAfter returns the delay in a response's Retry-After header, which contains either a number of seconds or a date.
// The result is limited to maxRetryAfter, and is 0 if the header is missing or invalid.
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

// object decodes a response whose body is a single JSON object.
func object[T any](resp *http.Response, err error) (*T, error) {
	value := new(T)
	if err = decode(resp, err, value, func() string { return missingIn(value) }); err != nil {
		return nil, err
	}
	return value, nil
}

// array decodes a response whose body is a JSON array. It accepts null as an empty list, because that is how a Go
// server encodes a nil slice.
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

// nothing discards the response of a call that has no result, and returns only the error.
func nothing(_ *http.Response, err error) error { return err }

// decode unmarshals the JSON body of a successful response. It then calls the missing function, and returns an error if
// that names a required property that has no value. Errors from encoding/json are replaced with fixed messages, because
// they can quote the body, which may contain a key.
func decode(resp *http.Response, err error, into any, missing func() string) error {
	if err != nil {
		return err
	}
	// Every response has passed through the guard.
	buffered := resp.Body.(*responseBody)
	op, body := buffered.op, buffered.Bytes()
	err = json.Unmarshal(body, into)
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
