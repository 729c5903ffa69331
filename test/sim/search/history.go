package search

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// History is a test case: a sequence of user actions and faults to simulate.
type History []Step

// Step is one action in a [History], followed by a pause. Its text form looks like "edit tier: critical; cache: null
// @5s".
type Step struct {
	// Verb identifies the action. It is one of [Suite.Verbs].
	Verb string
	// Args are the arguments of the action.
	Args []string
	// Pause is the simulated time that passes before the next step.
	Pause time.Duration
}

// String implements fmt.Stringer.
func (s Step) String() string {
	return fmt.Sprintf("%s @%s", strings.TrimSpace(s.Verb+" "+strings.Join(s.Args, "; ")), s.Pause)
}

// String returns the history with one step per line.
func (h History) String() string {
	var lines []string
	for _, s := range h {
		lines = append(lines, s.String())
	}
	return strings.Join(lines, "\n")
}

// Parse parses a history in the format that [History.String] produces. It ignores lines that begin with #.
func (s *Suite) Parse(text string) (h History, err error) {
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if strings.HasPrefix(line, "#") {
			continue
		}
		at := strings.LastIndex(line, " @")
		verb, args, _ := strings.Cut(line[:max(at, 0)], " ")
		if !slices.Contains(s.Verbs, verb) {
			return nil, fmt.Errorf("%q is no step: write a verb, its arguments and a pause such as @5s. The verbs are %q", line, s.Verbs)
		}
		step := Step{Verb: verb}
		if args != "" {
			step.Args = strings.Split(args, "; ")
		}
		step.Pause, err = time.ParseDuration(line[at+len(" @"):])
		if err != nil {
			return nil, err
		}
		h = append(h, step)
	}
	return h, nil
}

// shrink reduces a failing history to a simpler one that still fails. It removes steps, replaces pauses with
// PlainPause, and removes optional arguments. Each change is kept only if the fails function still returns true.
func (s *Suite) shrink(h History, fails func(History) bool) History {
	try := func(candidate History) bool {
		if !fails(candidate) {
			return false
		}
		h = candidate
		return true
	}
	for shorter := true; shorter; {
		shorter = false
		for i := len(h) - 1; i >= 0; i-- {
			shorter = try(slices.Delete(slices.Clone(h), i, i+1)) || shorter
		}
		for i := range h {
			if s.PlainPause != 0 && h[i].Pause != s.PlainPause {
				candidate := slices.Clone(h)
				candidate[i].Pause = s.PlainPause
				shorter = try(candidate) || shorter
			}
		}
	}
	for i := range h {
		first, hasOptional := s.OptionalFrom[h[i].Verb]
		for j := len(h[i].Args) - 1; hasOptional && j >= first; j-- {
			candidate := slices.Clone(h)
			candidate[i].Args = slices.Delete(slices.Clone(h[i].Args), j, j+1)
			try(candidate)
		}
	}
	return h
}
