package plan_test

import (
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/plan"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

func TestWarningsAboutMountedClaims(t *testing.T) {
	const (
		plain    = "workload: {image: a}\n"
		readOnly = "workload: {image: a, mounts: [{path: /m, claim: media}]}\n"
		writable = "workload: {image: a, mounts: [{path: /m, claim: media, writable: true}]}\n"
		single   = "workload: {image: a, replicas: 1, strategy: Recreate, mounts: [{path: /m, claim: media}]}\n"
		group    = "workload: {fsGroup: 2899}\n"
		volume   = "volume: {storage: 1Gi, paths: {a: /a}}\n"
	)
	has := func(severity warning.Severity, text string) any {
		return And(HaveField("Severity", severity), HaveField("Text", ContainSubstring(text)))
	}
	noBackup := has(warning.SeverityHint, "does not back up the mounted PersistentVolumeClaim media")
	oneNode := has(warning.SeverityHint, "is ReadWriteOnce,")
	for name, c := range map[string]struct {
		stored, edit, modes string
		want                []any
	}{
		"a shared claim":               {plain, writable, "ReadWriteMany", []any{noBackup}},
		"a claim for one node":         {plain, readOnly, "ReadWriteOnce", []any{noBackup, oneNode}},
		"many readers":                 {plain, readOnly, "ReadWriteOnce, ReadOnlyMany", []any{noBackup}},
		"many writers":                 {plain, writable, "ReadWriteOnce, ReadOnlyMany", []any{noBackup, oneNode}},
		"a single pod":                 {plain, single, "ReadWriteOncePod", []any{noBackup}},
		"a worker joins a single pod":  {single, "workers: [{name: mail}]", "ReadWriteOnce", []any{oneNode}},
		"a volume pins the pods":       {plain + volume, readOnly, "ReadWriteOnce", []any{noBackup}},
		"a claim for one pod":          {plain + volume, readOnly + "workers: [{name: mail}]", "ReadWriteOncePod", []any{noBackup, has(warning.SeverityHint, "only one pod")}},
		"a volume sets the group":      {writable, volume, "ReadWriteMany", []any{has(warning.SeverityData, "change the group")}},
		"fsGroup on a writable claim":  {writable, group, "ReadWriteMany", []any{has(warning.SeverityData, "media to 2899")}},
		"fsGroup on a read-only claim": {readOnly, group, "ReadWriteMany", nil},
		"fsGroup on a volume":          {plain + volume, group, "ReadWriteMany", []any{has(warning.SeverityData, "from 1000 to 2899")}},
		"fsGroup names the default":    {plain + volume, "workload: {fsGroup: 1000}", "ReadWriteMany", nil},
		"fsGroup on a new volume":      {plain, group + volume, "ReadWriteMany", nil},
		"a later release":              {writable + volume, "workload: {image: b}", "ReadWriteMany", nil},
	} {
		t.Run(name, func(t *testing.T) {
			f := stewardtest.New(t, c.stored)
			f.App.Status.Effective = spec.Effective(f.App)
			stored := f.App.DeepCopy()
			f.Edit(c.edit)
			claim := objects.Parse[unstructured.Unstructured](t, "{apiVersion: v1, kind: PersistentVolumeClaim, "+
				"metadata: {namespace: prod, name: media}, spec: {accessModes: ["+c.modes+"]}}")

			scheme := runtime.NewScheme()
			f.Expect(clientgoscheme.AddToScheme(scheme)).To(Succeed())
			f.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
			cluster := preview.NewCluster(nil, scheme, []*unstructured.Unstructured{claim})
			all, err := plan.Preview(t.Context(), cluster, nil, stored, f.App)
			f.Expect(all, err).To(ContainElement(And(
				HaveField("Kind", "Deployment"), HaveField("Name", "shop"), HaveField("Warnings", ConsistOf(c.want...)))))
		})
	}
}
