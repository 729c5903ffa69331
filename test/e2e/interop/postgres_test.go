//go:build e2e

package interop

import (
	. "github.com/onsi/ginkgo/v2"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
)

// upgradeImages returns the images of two major versions of PostgreSQL, between which CloudNativePG can upgrade.
//
// Its Job copies the directories bin, lib and share of the old image to /controller/old, and runs them in the new image.
// The builds of conda-forge look for modules and time zones where they were installed, so a link leads from there to the copy.
func upgradeImages(from, to int) []node.Image {
	GinkgoHelper()
	old := cluster.PostgresPrefix(from)
	target := cluster.CondaPostgresImage(to)
	target.Links = map[string]string{old: "/controller/old" + old}
	return []node.Image{cluster.CondaPostgresImage(from), target}
}
