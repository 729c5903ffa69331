package client

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestBareMatcher(t *testing.T) {
	g := NewWithT(t)
	for written, want := range map[string]string{
		``:                     ``,
		`a=b,c=d`:              `a=b,c=d`,
		`a="b"`:                `a=b`,
		` a = "b" , c = d `:    `a=b,c=d`,
		`a=""`:                 `a=`,
		`a="x y=z"`:            `a=x y=z`,
		`a="say \"x\"",b="\\"`: `a=say "x",b=\`,
		`a=x"y,b=z"`:           `a=x"y,b=z"`,
	} {
		g.Expect(BareMatcher(written)).To(Equal(want))
		g.Expect(BareMatcher(want)).To(Equal(want), "the second time")
		g.Expect(NeedsQuotes(written)).To(BeFalse(), written)
	}
	for _, value := range []string{`"x,y"`, `"x, c=\"d\""`, `" x"`, `"~x"`, `"=x"`, `"\"x\""`, `"'x'"`, `"x\ny"`, `"\d"`} {
		g.Expect(BareMatcher(`a = ` + value + `, b="c"`)).To(Equal(`a=` + value + `,b=c`))
		g.Expect(NeedsQuotes(`a=`+value)).To(BeTrue(), value)
	}
}
