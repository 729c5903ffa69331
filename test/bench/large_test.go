//go:build bench

package bench

import (
	"crypto/rand"
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
)

// memoryWithLarge is the budget for anonymous resident memory in MiB. It applies regardless of the size of the
// Applications' Secrets and files.
const memoryWithLarge = 99

// withWorkload returns an Application manifest for a load, with the given fields added to spec.workload.
func withWorkload(fields string) string {
	return `
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: team, name: app-%04d}
spec:
  team: bench
  owner: bench
  workload:
    image: example.com/app:1
    ` + fields
}

// processes returns a list of workers or jobs with the given fields, for use after the fields of [withWorkload].
func processes(list string, count int, fields string) string {
	text := "\n  " + list + ":"
	for i := range count {
		text += fmt.Sprintf("\n  - {name: %s-%d, %s}", list, i, fields)
	}
	return text
}

// TestLarge checks the operator's memory use for Applications with large Secrets and files, both while they are created
// and after an operator restart.
func TestLarge(t *testing.T) {
	t.Run("secrets", func(t *testing.T) {
		countLargeSecrets(t, "large-secrets", scaled(10), 10, 0)
	})
	t.Run("shared-secrets", func(t *testing.T) {
		countLargeSecrets(t, "large-shared-secrets", 1, 16, 15)
	})
	t.Run("files", func(t *testing.T) {
		// An Application with large files is read from the API server in every reconcile. The budget is above 1 because
		// some reconciles are still in progress when the requests are counted.
		manifest := withWorkload("files: {/etc/large: " + strings.Repeat("x", 900_000) + "}")
		l := load{module: "steward", n: scaled(100), manifest: manifest, restartReads: 1, restRequests: 1.2}
		newApplicationCluster(t, 0).countLarge(newReport(t, "large-files"), l)
	})
}

// countLargeSecrets checks n Applications, each of which mounts its own Secrets of 1 MB in its workload and workers.
func countLargeSecrets(t *testing.T, name string, n, each, workerCount int) {
	c := newApplicationCluster(t, 0)
	c.parallel(n*each, func(i int) error {
		secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: fmt.Sprintf("large-%04d-%d", i/each, i%each)}}
		secret.Data = map[string][]byte{"model": make([]byte, 1e6)}
		_, _ = rand.Read(secret.Data["model"]) // never fails
		return c.Admin.Create(t.Context(), secret)
	})
	var mounts []string
	for i := range each {
		mounts = append(mounts, fmt.Sprintf("/run/%d: large-%%04[1]d-%d", i, i))
	}
	// The operator reads each Secret once for its keys. It reads it again to compute the hash if the values are no
	// longer in memory.
	manifest := withWorkload("secretFiles: {" + strings.Join(mounts, ", ") + "}" + processes("workers", workerCount, ""))
	l := load{module: "steward", n: n, manifest: manifest, restartReads: float64(2 * each)}
	c.countLarge(newReport(t, "%s", name), l)
}

// TestCrowdedCluster checks the operator's memory use after a restart in a cluster with many unrelated Secrets and
// ConfigMaps. Each of them has the large annotation that kubectl apply adds.
func TestCrowdedCluster(t *testing.T) {
	l := applications(scaled(100), 35)
	c := newApplicationCluster(t, l.n)
	c.createAll(l)
	c.parallel(scaled(10_000), func(i int) error {
		o := []client.Object{&corev1.Secret{}, &corev1.ConfigMap{}}[i%2]
		o.SetNamespace(metav1.NamespaceDefault)
		o.SetName(fmt.Sprint("other-", i))
		o.SetAnnotations(map[string]string{corev1.LastAppliedConfigAnnotation: strings.Repeat("x", 4000)})
		return c.Admin.Create(t.Context(), o)
	})
	o := c.startOperator(l.flag())
	o.usageWhenIdle(l.n)
	newReport(t, "crowded-cluster").figure("restart-memory", o.peakMemory(), "MiB", l.memory)
}

func (c *cluster) countLarge(r report, l load) {
	r.figure("create-memory", c.createAll(l).memory, "MiB", memoryWithLarge)
	r.figure("restart-memory", c.countSettled(r, l, 2), "MiB", memoryWithLarge)
}

// countHistories copies the first revision of each Application until there are ten, and checks the operator's memory
// use after a restart. The latest copy differs from the spec, so the operator then rolls out an eleventh revision of
// each Application.
func (c *cluster) countHistories(r report, l load) {
	const revisions = 10
	progress(c.t, "adding revisions")
	first := &appsv1.ControllerRevisionList{}
	c.Expect(c.Admin.List(c.t.Context(), first, client.InNamespace(namespace))).To(Succeed())
	c.Expect(first.Items).To(HaveLen(l.n))
	c.parallel(l.n*(revisions-1), func(i int) error {
		record := first.Items[i%l.n].DeepCopy()
		key := revision.Key{Number: int64(2 + i/l.n), ID: fmt.Sprintf("%016x", i)}
		record.Name = revision.Name(record.OwnerReferences[0].Name, key.Number)
		record.Annotations = labels.Merge(record.Annotations, key.Annotations())
		record.Revision = key.Number
		record.ResourceVersion = ""
		return c.Admin.Create(c.t.Context(), record)
	})
	progress(c.t, "rolling out one more revision of each")
	o := c.startOperator(l.flag())
	defer o.stop()
	progress(c.t, "rolled out with %v", o.usageWhenIdle(l.n).requests)
	r.figure("memory-with-ten-revisions", o.peakMemory(), "MiB", memoryWithHistories)
}
