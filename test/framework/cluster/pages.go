package cluster

import (
	"github.com/onsi/ginkgo/v2"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/page"
)

// CodeBlock returns a code block from a documentation page. It is a wrapper of [page.Code] for use in Ginkgo specs.
func CodeBlock(name, heading, text string, replacements ...string) string {
	ginkgo.GinkgoHelper()
	return page.Code(ginkgo.GinkgoTB(), name, heading, text, replacements...)
}
