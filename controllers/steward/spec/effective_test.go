package spec_test

import (
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

func TestEffective(t *testing.T) {
	for text, want := range map[string]v1alpha1.Effective{
		"{tier: development, workload: {}, database: {}}": {
			Replicas: 1, DatabaseInstances: 1, ScrapeInterval: "60s", DataDeletionPolicy: "Retain",
		},
		"{workload: {}, database: {}}": {
			Replicas: 2, DatabaseInstances: 1, BackupSchedule: "0 3 * * *",
			ScrapeInterval: "30s", Availability: "99.5", DataDeletionPolicy: "Retain",
		},
		"{tier: critical, workload: {}, database: {}}": {
			Replicas: 3, DatabaseInstances: 3, BackupSchedule: "0 3 * * *",
			ScrapeInterval: "15s", Availability: "99.9", DataDeletionPolicy: "Retain",
		},
		"{workload: {replicas: 7}, observability: {objectives: {availability: '99'}}}": {
			Replicas: 7, ScrapeInterval: "30s", Availability: "99",
		},
		"{workload: {}, scaling: {minReplicas: 4, maxReplicas: 9}}": {
			Replicas: 4, ScrapeInterval: "30s", Availability: "99.5",
		},
		"{workload: {}, scaling: {minReplicas: 1, maxReplicas: 1}}": {
			Replicas: 1, ScrapeInterval: "30s", Availability: "99.5",
		},
		"{workload: {replicas: 7}, suspended: true}": {
			ScrapeInterval: "30s", Availability: "99.5",
		},
		"{tier: development, database: {backup: {schedule: 0 1 * * *}, deletionPolicy: Retain}}": {
			DatabaseInstances: 1, BackupSchedule: "0 1 * * *", DataDeletionPolicy: "Retain",
		},
		"{database: {backup: {enabled: false, schedule: 0 1 * * *}, highAvailability: true}}": {
			DatabaseInstances: 3, DataDeletionPolicy: "Retain",
		},
		"{database: {secretRef: {name: own}}}": {},
	} {
		g := NewWithT(t)
		app := &v1alpha1.Application{Spec: v1alpha1.ApplicationSpec{Tier: v1alpha1.TierStandard}}
		g.Expect(yaml.UnmarshalStrict([]byte(text), &app.Spec)).To(Succeed())
		g.Expect(*spec.Effective(app)).To(Equal(want), text)
	}
}
