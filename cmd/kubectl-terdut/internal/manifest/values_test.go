package manifest

import "testing"

func TestCountValues(t *testing.T) {
	for text, want := range map[string]int{
		"a: [1, 2, 3]":                        4,
		"a:\n- 1\n- 2\n":                      3,
		"a: |\n  1,2,3\n\n  - 4\nb: [1, 2]\n": 4,
		"- a: >-\r\n    1,2\r\n  b: [1]\r\n":  4,
		"a: |\nb: [1, 2]\n":                   4,
		"a: |\n  1,2":                         1,
		`{"a":"1,\",2","b":[1,2]}`:            4,
		"a: '1,'',2'\nb: [1, 2]":              4,
		"a: it's\nb: [1, 2]\nc: it's":         5,
		"# a: 'tis\nb: [1, 2]\nc: it's":       4,
		"a: b#c, d # e, f":                    2,
		"a: 'open\nb: [1, 2]":                 4,
		"a: b | c\n  d: [1, 2]":               4,
	} {
		if got := countValues([]byte(text)); got != want {
			t.Errorf("%q has %d values, want %d", text, got, want)
		}
	}
}
