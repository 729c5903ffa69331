package jsonlimit_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/internal/jsonlimit"
)

func TestRead(t *testing.T) {
	object := func(properties int) string { return "{" + strings.Repeat(`"a":1,`, properties-1) + `"a":{}}` }
	for name, c := range map[string]struct{ body, want string }{
		"most elements":       {`[1, {}, []]`, ""},
		"one more element":    {`[1, {}, [], null]`, "more than 3 list elements"},
		"nested elements":     {`{"a": [1, 2], "b": {"c": [3, 4]}}`, "more than 3 list elements"},
		"most properties":     {object(30), ""},
		"one more property":   {"[" + object(15) + "," + object(16) + "]", "more than 30 properties"},
		"commas in a string":  {`["a,b,c,[],{}"]`, ""},
		"after invalid UTF-8": {"[\"\xff\", 1, 2, 3]", "more than 3 list elements"},
		"before an error":     {`[1, 2, 3, 4, oops`, "more than 3 list elements"},
		"not JSON":            {"<html>", ""},
		"most bytes":          {strings.Repeat("a", 1<<20), ""},
		"one more byte":       {strings.Repeat("a", 1<<20+1), "exceeds 1 MiB"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			body, err := jsonlimit.Limits{Bytes: 1 << 20, Elements: 3}.Read(strings.NewReader(c.body))
			if c.want == "" {
				g.Expect(string(body), err).To(Equal(c.body))
				return
			}
			g.Expect(err).To(And(MatchError(jsonlimit.ErrTooLarge), MatchError(HaveSuffix(c.want))))
		})
	}
}
