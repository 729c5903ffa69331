package cnpg_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

func TestHealth(t *testing.T) {
	g := NewWithT(t)
	const healthy = `
spec: {instances: 3, imageName: "pg:17", postgresql: {synchronous: {dataDurability: required, failoverQuorum: true}}}
status:
  conditions: [{type: Ready, status: "True"}]
  instances: 3
  readyInstances: 3
  currentPrimary: a
  instancesStatus: {healthy: [a, b, c]}`
	properties := map[string]func(*cnpg.Cluster) bool{
		"complete": cnpg.IsComplete, "writable": cnpg.AcceptsWrites, "changing": cnpg.IsChanging,
		"no-standby": cnpg.LacksStandby, "no-quorum": cnpg.LacksQuorum, "upgrading": cnpg.IsUpgrading,
	}
	for change, want := range map[string]string{
		"":                                    "complete writable",
		"readyInstances: 2":                   "writable",
		"readyInstances: 1":                   "no-standby",
		"instances: 2, readyInstances: 2":     "writable changing",
		"targetPrimary: b":                    "complete",
		"pgDataImageInfo: {majorVersion: 16}": "complete writable upgrading",
		"readyInstances: 2, instancesStatus: {healthy: [b, c]}": "",
		"readyInstances: 1, instancesStatus: {healthy: [b]}":    "no-quorum",
		"phase: Primary instance is being restarted in-place":   "complete changing",
	} {
		cluster := objects.Parse[cnpg.Cluster](t, healthy)
		g.Expect(yaml.UnmarshalStrict([]byte("{"+change+"}"), &cluster.Status)).To(Succeed())
		var got []string
		for name, holds := range properties {
			if holds(cluster) {
				got = append(got, name)
			}
		}
		g.Expect(got).To(ConsistOf(strings.Fields(want)), change)
	}
}

func TestMajor(t *testing.T) {
	g := NewWithT(t)
	for text, want := range map[string]int{
		"imageName: 'registry:5000/pg:17.6-202509090953-minimal-trixie@sha256:0123'": 17,
		"imageName: 'pg:18beta1'":      18,
		"imageName: 'pg:latest'":       0,
		"imageCatalogRef: {major: 16}": 16,
	} {
		g.Expect(objects.Parse[cnpg.ClusterSpec](t, text).Major()).To(Equal(want), text)
	}
}

func TestArchive(t *testing.T) {
	g := NewWithT(t)
	for plugin, want := range map[string][2]string{
		"other, parameters: {barmanObjectName: store}":                                   {},
		cnpg.BackupPlugin + ", parameters: {barmanObjectName: store}":                    {"store", "shop-db"},
		cnpg.BackupPlugin + ", parameters: {barmanObjectName: store, serverName: first}": {"store", "first"},
	} {
		cluster := objects.Parse[cnpg.Cluster](t, "{metadata: {name: shop-db}, spec: {plugins: [{name: "+plugin+"}]}}")
		store, folder := cnpg.Archive(cluster)
		g.Expect([2]string{store, folder}).To(Equal(want), plugin)
	}
}

func TestClusterRemembersItsRestore(t *testing.T) {
	g := NewWithT(t)
	var cluster cnpg.ClusterSpec
	g.Expect(cluster.RestoredFrom()).To(BeNil())
	cluster.RecoverFrom("store", "old")
	cluster.Bootstrap.Recovery.Target.Time = "2026-01-01T00:00:00Z"
	g.Expect(cluster.RestoredFrom()).To(Equal(&v1alpha1.Restore{Archive: "old", Time: "2026-01-01T00:00:00Z"}))
}

func TestZeroConnectionsKeepTheParameter(t *testing.T) {
	g := NewWithT(t)
	var cluster cnpg.ClusterSpec
	cluster.SetMaxConnections(200)
	cluster.SetMaxConnections(0)
	g.Expect(cluster.MaxConnections()).To(Equal(int32(200)))
}
