package export

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

// This file detects values that were not read correctly from a terdut-server. Decoding does not report them, because
// encoding/json ignores unknown properties and leaves missing ones empty.

// bodyKey is the context key of the *bytes.Buffer that receives a copy of the response body.
type bodyKey struct{}

// responseRecorder is an HTTP transport that copies the response body to the buffer in the request's context.
type responseRecorder struct{ next http.RoundTripper }

// RoundTrip implements http.RoundTripper.
func (r responseRecorder) RoundTrip(req *http.Request) (*http.Response, error) {
	resp, err := r.next.RoundTrip(req)
	body, isRecorded := req.Context().Value(bodyKey{}).(*bytes.Buffer)
	if err != nil || !isRecorded {
		return resp, err
	}
	body.Reset()
	resp.Body = struct {
		io.Reader
		io.Closer
	}{io.TeeReader(resp.Body, body), resp.Body}
	return resp, nil
}

// leaveOut records that an object is omitted from the export, because one of its values could not be read.
func (e *Exporter) leaveOut(object string, team v1alpha1.LocalRef, value string) {
	e.unread = errors.Join(e.unread, fmt.Errorf("%s of team %s was not exported because %s could not be read",
		object, team.Name, value))
}

// unreadInRule describes the first value of an escalation rule that was missing or invalid in the server's response. It
// returns "" if all values were read.
func unreadInRule(spec *v1alpha1.TerdutEscalationRuleSpec) string {
	for i, level := range spec.Levels {
		if !isTimeout(level.Timeout) {
			return fmt.Sprintf("the timeout of level %d", i+1)
		}
		if len(level.Targets) == 0 || slices.ContainsFunc(level.Targets, isUnreadTarget) {
			return fmt.Sprintf("the targets of level %d", i+1)
		}
	}
	return ""
}

func isUnreadTarget(target v1alpha1.EscalationTarget) bool {
	if target.Kind == v1alpha1.TargetUser {
		return target.Username == ""
	}
	return target.Kind != v1alpha1.TargetOnCall
}

// unreadInSwitch describes the first value of a dead man's switch that was missing or invalid in the server's response.
// It returns "" if all values were read.
func unreadInSwitch(spec *v1alpha1.TerdutDeadmanSwitchSpec) string {
	switch {
	case !isTimeout(spec.Timeout):
		return "its timeout"
	case spec.Matcher == "":
		return "its matcher"
	case spec.Severity == "":
		return "its severity"
	}
	return ""
}

func isTimeout(text v1alpha1.Duration) bool {
	_, err := time.ParseDuration(string(text))
	return err == nil
}
