package cluster

import (
	"github.com/onsi/ginkgo/v2"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/page"
)

// CodeBlock is [page.Code] for a spec of Ginkgo.
func CodeBlock(name, heading, text string, replacements ...string) string {
	ginkgo.GinkgoHelper()
	return page.Code(ginkgo.GinkgoTB(), name, heading, text, replacements...)
}
