package client

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// ErrNoEffect indicates that the server accepted a write, but reading the object back did not show the requested
// change.
var ErrNoEffect = errors.New("no effect")

// noEffect returns an ErrNoEffect that names the properties that still differ from the request after a write. It
// returns nil if no properties are given.
func noEffect(route string, properties ...string) error {
	if len(properties) == 0 {
		return nil
	}
	return fmt.Errorf("the request %s had %w. The server accepted the request, but then did not return the values "+
		"that the operator had sent for %q",
		wire.Masked(route), ErrNoEffect, properties)
}

// diff collects the names of the properties that differ between a requested object and the object on the server.
// Equivalent spellings of a value, such as "60s" and "1m", do not count as a difference.
type diff []string

// unless adds the property to the diff unless same is true.
func (d diff) unless(same bool, property string) diff {
	if same {
		return d
	}
	return append(d, property)
}

// SwitchDiff returns the names of the properties in which a dead man's switch differs from the request. It does not
// compare the name of the switch.
func SwitchDiff(want terdutapi.DeadmanSwitchRequest, got *terdutapi.DeadmanSwitch) []string {
	return diff{}.
		unless(sameMatcher(want.Matcher, got.Matcher), wire.DeadmanSwitchMatcher).
		unless(sameDuration(want.Timeout, got.Timeout), wire.DeadmanSwitchTimeout).
		unless(strings.EqualFold(want.Severity, got.Severity), wire.DeadmanSwitchSeverity)
}

// PolicyDiff returns the names of the properties in which an escalation policy differs from the requested policy.
func PolicyDiff(want, got *terdutapi.EscalationPolicy) []string {
	if len(want.Levels) != len(got.Levels) {
		return []string{wire.EscalationPolicyLevels}
	}
	// An escalation policy without levels is equivalent to no policy, so its other properties are irrelevant.
	if len(want.Levels) == 0 {
		return nil
	}
	d := diff{}.
		unless(want.RepeatCount == got.RepeatCount, wire.EscalationPolicyRepeatCount).
		unless(want.FallbackTopic == got.FallbackTopic, wire.EscalationPolicyFallbackTopic)
	const inLevel = wire.EscalationPolicyLevels + "[%d]."
	for i, level := range want.Levels {
		d = d.unless(sameDuration(level.Timeout, got.Levels[i].Timeout), fmt.Sprintf(inLevel+wire.EscalationLevelTimeout, i)).
			unless(slices.Equal(targets(level), targets(got.Levels[i])), fmt.Sprintf(inLevel+wire.EscalationLevelTargets, i))
	}
	return d
}

// targets returns the paging targets of an escalation level, sorted and without duplicates. Their order is irrelevant,
// because all targets of a level are paged at the same time.
func targets(level terdutapi.EscalationLevel) []string {
	all := make([]string, 0, len(level.Targets))
	for _, target := range level.Targets {
		all = append(all, fmt.Sprintf("%s/%d", strings.ToLower(string(target.Kind)), ptr.Deref(target.UserID, 0)))
	}
	slices.Sort(all)
	return slices.Compact(all)
}

func sameDuration(a, b string) bool {
	x, errX := time.ParseDuration(a)
	y, errY := time.ParseDuration(b)
	return a == b || (errX == nil && errY == nil && x == y)
}
