package spec

import (
	"testing"

	. "github.com/onsi/gomega"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

func TestAnnotateCommandQuotesItsValue(t *testing.T) {
	g := NewWithT(t)
	app := &v1alpha1.Application{}
	g.Expect(AnnotateCommand(app, "a", "KEY=Secret/shop,B=env")).To(ContainSubstring(" a=KEY=Secret/shop,B=env "))
	g.Expect(AnnotateCommand(app, "a", "KEY=Secret/$(it's)")).To(ContainSubstring(` a='KEY=Secret/$(it'"'"'s)' `))
}
