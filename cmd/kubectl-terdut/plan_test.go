package main

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestFieldsAndNotes(t *testing.T) {
	long := strings.Repeat("a", 70)
	for _, c := range []struct{ kind, before, after, want string }{
		{"TerdutEscalationRule", "spec: {levels: [{timeout: 5m}, {timeout: 5m}]}", "spec: {levels: [{timeout: 5m}, {timeout: 9m}]}", "spec.levels[1].timeout: 5m -> 9m"},
		{"TerdutServer", "spec: {extraEnv: [{name: B, value: b}]}", "spec: {extraEnv: [{name: A}, {name: B, value: c}]}", "spec.extraEnv[A].name: (none) -> A; spec.extraEnv[B].value: *** -> ***"},
		{"TerdutServer", "spec: {extraEnv: [{name: A}, {name: B}]}", "spec: {extraEnv: [{name: B}, {name: A}]}", "spec.extraEnv[0].name: A -> B; spec.extraEnv[1].name: B -> A"},
		{"TerdutServer", "spec: {a: " + long + "1}", "spec: {a: " + long + "2}", "spec.a: …" + long[:20] + "1 -> …" + long[:20] + "2"},
		{"TerdutServer", "metadata: {labels: {of: flux}}", "", ""},
		{"TerdutServer", "", "metadata: {annotations: {terdut.ryuvia.com/rotate: a}}", "metadata.annotations.terdut.ryuvia.com/rotate: (none) -> a; gets a new API key"},
		{"TerdutTeam", "", "metadata: {annotations: {terdut.ryuvia.com/paused: 'true'}}", "metadata.annotations.terdut.ryuvia.com/paused: (none) -> true; " + pausedNote},
		{"App", "", "spec: {expiry: '2020-01-01T00:00:00Z'}", "spec.expiry: (none) -> 2020-01-01T00:00:00Z; the expiry has passed: stops everything in the sandbox"},
		{"App", "", "spec: {deletionPolicy: Delete}", "spec.deletionPolicy: (none) -> Delete; the sandbox and its data will be destroyed with the App"},
	} {
		head := "apiVersion: " + kindOf(c.kind).GroupVersion().String() + "\nkind: " + c.kind + "\n"
		after := parse(t, head+c.after)
		fields, lines := difference(parse(t, head+c.before), after), []string{}
		for _, f := range fields {
			lines = append(lines, f.Field+": "+transition(f.Before, f.After))
		}
		NewWithT(t).Expect(strings.Join(append(lines, notes(after, fields)...), "; ")).To(Equal(c.want))
	}
}
