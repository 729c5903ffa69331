package main

import (
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/clustertest"
)

func TestImportAltersNoValue(t *testing.T) {
	g := NewWithT(t)
	inDirectory(t, map[string]string{"values.yaml": `USER-SUPPLIED VALUES:
image: {tag: 0.10, flavour: slim}
oidc: {enabled: "true", clientID: 123456789012345678}
resources: {limits: &limits {cpu: 0.5}, requests: *limits}
nodeSelector: {listener: ""}
extraVolumes: [{name: a, emptyDir: {}}]
`})
	stdout, stderr, err := execute("import-values values.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(asJSON(t, clustertest.Parse(t, stdout).Object["spec"])).To(MatchYAML(`{image: {tag: "0.10"}, oidc: {enabled: true, clientID: "123456789012345678"},
  resources: {limits: {cpu: "0.5"}, requests: {cpu: "0.5"}}, nodeSelector: {listener: ""}, extraVolumes: [{name: a, emptyDir: {}}]}`))
	for _, want := range []string{"image.flavour is not converted", "metadata.namespace is missing", "adminKeySecretRef is missing", "database is required"} {
		g.Expect(stderr).To(ContainSubstring(want))
	}
}
