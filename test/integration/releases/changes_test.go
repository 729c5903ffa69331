//go:build integration

package releases_test

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/backup"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/golden"
)

// changesFile lists the fields of a fixture's pod templates and data objects that the upgrade changes.
const changesFile = "changes.txt"

// dataKinds are the kinds of other operators whose spec describes pods with data.
var dataKinds = []string{"Cluster", "RabbitmqCluster", "RedisFailover"}

// rollouts records every pod template seen for each Deployment, keyed by namespace/name.
type rollouts struct {
	sync.Mutex
	templates map[string][]corev1.PodTemplateSpec
}

func (r *rollouts) add(d *appsv1.Deployment) {
	r.Lock()
	defer r.Unlock()
	name := d.Namespace + "/" + d.Name
	if seen := r.templates[name]; len(seen) == 0 || !equality.Semantic.DeepEqual(seen[len(seen)-1], d.Spec.Template) {
		r.templates[name] = append(seen, d.Spec.Template)
	}
}

// watchRollouts records pod templates until the test ends, so that a temporary change is detected even if it is
// reverted.
func (u upgrade) watchRollouts() *rollouts {
	c, err := client.NewWithWatch(u.Plane.Config, client.Options{})
	u.Expect(err).NotTo(HaveOccurred())
	watch, err := c.Watch(u.t.Context(), &appsv1.DeploymentList{}, &client.ListOptions{Raw: &metav1.ListOptions{ResourceVersion: "0"}})
	u.Expect(err).NotTo(HaveOccurred())
	r := &rollouts{templates: map[string][]corev1.PodTemplateSpec{}}
	go func() {
		for event := range watch.ResultChan() {
			if d, ok := event.Object.(*appsv1.Deployment); ok {
				r.add(d)
			}
		}
	}()
	return r
}

// belowPosition matches the end of a path that leads into a list whose items have no names.
var belowPosition = regexp.MustCompile(`\[\d+].*`)

// changedFields returns a line for each field that differs in a Deployment's pod template or a data object's spec.
func changedFields(before, after objects) (lines []string) {
	for key, was := range before.ofKind(append([]string{"Deployment"}, dataKinds...)...) {
		path := []string{"spec"}
		if was.GetKind() == "Deployment" {
			path = append(path, "template")
		}
		for _, f := range preview.Diff("", field(was, path...), field(after[key], path...)) {
			name := belowPosition.ReplaceAllString(f.Field, "")
			lines = append(lines, fmt.Sprintf("%s %s: %s\n", was.GetKind(), client.ObjectKeyFromObject(was), name))
		}
	}
	slices.Sort(lines)
	return slices.Compact(lines)
}

// onlyListedChangesHappen compares the changes with the fixture's list. It also counts the writes, because a change that
// is reverted or split restarts the pods twice.
func (u upgrade) onlyListedChangesHappen() {
	now := u.current().Cluster
	golden.Compare(u.t, filepath.Join("testdata", u.name, changesFile), strings.Join(changedFields(u.stored.Cluster, now), ""))

	for key, before := range u.stored.Cluster.ofKind(dataKinds...) {
		writes := now[key].GetGeneration() - before.GetGeneration()
		if isPinned(before, now[key]) {
			writes-- // CloudNativePG accepts the pin only in a write of its own, which restarts nothing
		}
		u.Expect(writes).To(BeEquivalentTo(min(1, len(difference(before, now[key], "spec")))), key)
	}
	u.rollouts.Lock()
	defer u.rollouts.Unlock()
	u.Expect(u.rollouts.templates).To(HaveLen(len(u.stored.Cluster.ofKind("Deployment"))))
	for name, templates := range u.rollouts.templates {
		u.Expect(len(templates)).To(BeNumerically("<=", 2), "the pods of %s restart more than once", name)
		if len(templates) == 2 && u.name == "0.1" {
			before, after := templates[0].Spec, templates[1].Spec
			u.Expect(after.Containers[0].Image).To(Equal(before.Containers[0].Image), name)
			u.Expect(after.Containers[0].VolumeMounts).To(ConsistOf(before.Containers[0].VolumeMounts), name)
		}
	}
}

// secondReconcileChangesNothing reconciles everything from what today's operator has stored.
func (u upgrade) secondReconcileChangesNothing() {
	u.awaitKeyAlerts()
	children := u.current().Cluster.where(func(o *unstructured.Unstructured) bool {
		return !slices.Contains(ourKinds, o.GetKind()) && o.GetDeletionTimestamp() == nil
	})
	u.reconcileAll()
	now := u.current().Cluster
	for key, before := range children {
		u.Expect(difference(before, now[key], "spec", "data", "metadata.labels")).To(BeEmpty(), key)
	}
}

// awaitKeyAlerts waits until each failed backup of generated keys has its alert. The operator renders that alert from
// the stored status, so it appears one reconcile after the condition.
func (u upgrade) awaitKeyAlerts() {
	u.eventually(func(now *fixture, problem report) {
		for key, o := range now.Cluster.ofKind("Application") {
			app := &steward.Application{}
			u.Expect(convert(o.Object["status"], &app.Status)).To(Succeed())
			rule := now.Cluster["/registry/monitoring.coreos.com/prometheusrules/"+o.GetNamespace()+"/"+o.GetName()]
			if rule != nil && backup.KeysHaveFailed(app) && !strings.Contains(fmt.Sprint(rule.Object["spec"]), "KeyBackupFailed") {
				problem("%s has no alert for its failed key backup", key)
			}
		}
	})
}
