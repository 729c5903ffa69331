package wire

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// TimeoutUnit specifies how terdut-server represents the timeouts of escalation levels and dead man's switches in JSON.
// If it is 0, timeouts are duration strings such as "5m". Otherwise they are numbers in this unit, such as time.Second.
// The Go types in package terdutapi use duration strings in both cases.
var TimeoutUnit = time.Duration(0)

// timeouts maps each route whose JSON bodies contain timeouts to a regular expression that matches the name and the
// value of those properties.
var timeouts = map[string]*regexp.Regexp{
	Masked(GetEscalation):       property(EscalationLevelTimeout),
	Masked(PutEscalation):       property(EscalationLevelTimeout),
	Masked(ListDeadmanSwitches): property(DeadmanSwitchTimeout),
	Masked(CreateDeadmanSwitch): property(DeadmanSwitchRequestTimeout, DeadmanSwitchTimeout),
}

func property(names ...string) *regexp.Regexp {
	return regexp.MustCompile(`("(?:` + strings.Join(names, "|") + `)"\s*:\s*)("[^"]*"|[-+.\deE]+)`)
}

// EncodeTimeouts converts the timeouts in a JSON request or response body from duration strings to numbers in
// TimeoutUnit, without rounding. It returns the body unchanged if TimeoutUnit is 0.
func EncodeTimeouts(route string, body []byte) []byte {
	return replaceTimeouts(route, body, func(value string) string {
		timeout, err := time.ParseDuration(strings.Trim(value, `"`))
		if err != nil {
			return value
		}
		return strconv.FormatFloat(float64(timeout)/float64(TimeoutUnit), 'f', -1, 64)
	})
}

// DecodeTimeouts converts the timeouts in a JSON request or response body from numbers in TimeoutUnit to duration
// strings. It returns the body unchanged if TimeoutUnit is 0.
func DecodeTimeouts(route string, body []byte) []byte {
	return replaceTimeouts(route, body, func(value string) string {
		units, err := strconv.ParseFloat(value, 64)
		if err != nil {
			return value
		}
		return strconv.Quote(time.Duration(math.Round(units * float64(TimeoutUnit))).String())
	})
}

func replaceTimeouts(route string, body []byte, convert func(value string) string) []byte {
	if TimeoutUnit == 0 {
		return body
	}
	pattern := timeouts[Masked(route)]
	if pattern == nil {
		return body
	}
	return pattern.ReplaceAllFunc(body, func(match []byte) []byte {
		parts := pattern.FindSubmatch(match)
		return fmt.Appendf(nil, "%s%s", parts[1], convert(string(parts[2])))
	})
}
