package cnpg_test

import (
	"encoding/json"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
)

// storedSource is the spec of a Cluster with the defaults that CloudNativePG adds.
const storedSource = `
instances: 2
imageName: postgresql:16.4
affinity: {podAntiAffinityType: preferred}
enablePDB: true
enableSuperuserAccess: true
failoverDelay: 0
logLevel: info
futureField: {inner: {value: 1, other: 2}}
managed:
  roles:
    - {name: forge, login: true, passwordSecret: {name: forge-login}}
    - {name: reader, futureAttribute: true, passwordSecret: {name: reader-login}}
monitoring: {customQueriesConfigMap: [{key: queries, name: cnpg-default-monitoring}], enablePodMonitor: true}
postgresUID: 101
postgresql:
  parameters: {archive_mode: "on", max_connections: "200", shared_buffers: 4GB, timezone: Europe/Stockholm}
  pg_hba: [host all all all md5]
  ldap: {server: ldap.example.com}
  syncReplicaElectionConstraint: {enabled: false}
startDelay: 3600
stopDelay: 60
storage: {size: 20Gi, resizeInUseVolumes: true, storageClass: local}
`

func TestImportedSettings(t *testing.T) {
	g := NewWithT(t)
	var source map[string]any
	g.Expect(yaml.Unmarshal([]byte(storedSource), &source)).To(Succeed())
	g.Expect(cnpg.LeftBehind(source)).To(Equal([]string{
		"futureField.inner", "monitoring.enablePodMonitor", "postgresql.ldap", "stopDelay", "storage.storageClass",
	}))

	settings, ownerSecret := cnpg.SettingsOf(source, "forge")
	g.Expect(ownerSecret).To(Equal("forge-login"))
	g.Expect(settings.Secrets()).To(Equal([]string{"reader-login"}))
	own := json.RawMessage(`{"instances": 1, "postgresql": {"parameters": {"shared_buffers": "512MB"}}}`)
	g.Expect(yaml.Marshal(cnpg.WithSettings(own, settings.String()))).To(MatchYAML(`
instances: 1
enableSuperuserAccess: true
managed:
  roles: [{name: forge, login: true}, {name: reader, futureAttribute: true, passwordSecret: {name: reader-login}}]
postgresUID: 101
postgresql:
  parameters: {shared_buffers: 512MB, timezone: Europe/Stockholm}
  pg_hba: [host all all all md5]`))
}

func TestDemotionPatchKeepsExternalClusters(t *testing.T) {
	successor := &cnpg.Cluster{}
	successor.Name = "shop-db"
	for entries, wantPaths := range map[string][]string{
		"[]":                {"/spec/replica", "/spec/externalClusters"},
		"[{name: origin}]":  {"/spec/replica", "/spec/externalClusters/-"},
		"[{name: shop-db}]": {"/spec/replica"},
	} {
		g := NewWithT(t)
		var source cnpg.Cluster
		g.Expect(yaml.Unmarshal([]byte("spec: {externalClusters: "+entries+"}"), &source)).To(Succeed())
		var operations []struct{ Path string }
		g.Expect(json.Unmarshal([]byte(cnpg.DemotionPatch(&source, successor)), &operations)).To(Succeed())
		var paths []string
		for _, operation := range operations {
			paths = append(paths, operation.Path)
		}
		g.Expect(paths).To(Equal(wantPaths), entries)
	}
}
