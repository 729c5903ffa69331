//go:build e2e

package interop

import (
	"fmt"
	"os"
	"path/filepath"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
	"git.ryuvia.com/niklas/terdut-operator/test/programs"
)

// upgradeImages returns the images of two major versions of PostgreSQL, between which CloudNativePG can upgrade.
//
// Its Job copies the directories bin, lib and share of the old image to /controller/old, and runs them in the new image.
// The builds of conda-forge look for modules and time zones where they were installed, so a link leads from there to the copy.
func upgradeImages(from, to int) []node.Image {
	GinkgoHelper()
	old := postgresPrefix(from)
	target := postgresImage(to)
	target.Links = map[string]string{old: "/controller/old" + old}
	return []node.Image{postgresImage(from), target}
}

// postgresImage returns an image with PostgreSQL and pgvector from conda-forge, under the name that the operator renders.
func postgresImage(major int) node.Image {
	GinkgoHelper()
	prefix := postgresPrefix(major)
	paths := []string{
		prefix + "/share",
		"/bin/sh",                // for initdb and pg_upgrade
		"/bin/cp",                // for the Job of an upgrade
		"/usr/lib/locale/C.utf8", // the locale of new databases
	}
	for _, pattern := range []string{"bin/postgres", "bin/initdb", "bin/psql", "bin/vacuumdb", "bin/pg_*", "lib/*.so"} {
		matches, err := filepath.Glob(filepath.Join(prefix, pattern))
		Expect(matches, err).NotTo(BeEmpty(), "%s has no %s", prefix, pattern)
		for _, path := range matches {
			// The modules of the server are files. The links lead to libraries, of which the image gets those that it needs.
			if info, statErr := os.Lstat(path); statErr == nil && info.Mode().IsRegular() {
				paths = append(paths, path)
			}
		}
	}
	return node.Image{
		Name:     postgresImageName(major),
		Paths:    paths,
		Exclude:  []string{"/share/doc/", "/share/man/", "/share/terminfo/"},
		Contents: map[string]string{"/etc/passwd": "postgres:x:26:26::/:/bin/sh\n"},
		Env:      []string{"PATH=/bin:" + prefix + "/bin"},
		User:     "26:26",
	}
}

func postgresImageName(major int) string {
	return fmt.Sprintf("ghcr.io/cloudnative-pg/postgresql:%d-standard-trixie", major)
}

// postgresPrefix returns the directory that a major version is installed in.
func postgresPrefix(major int) string {
	GinkgoHelper()
	postgres, err := programs.Postgres(major)
	Expect(err).NotTo(HaveOccurred())
	return filepath.Dir(filepath.Dir(postgres))
}
