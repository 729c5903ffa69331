//go:build integration

package steward_test

import (
	"testing"

	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// TestCheckOfRestoredData corrects the names of a restore whose check cannot start, and lets the next check run in a
// namespace whose quota is used up.
func TestCheckOfRestoredData(t *testing.T) {
	w := newWorld(t, "database: {restore: {archive: gitea-pg}}")
	quota := &corev1.ResourceQuota{ObjectMeta: metav1.ObjectMeta{Namespace: w.Tenant, Name: "full"}}
	quota.Spec.Hard = corev1.ResourceList{}
	for _, name := range []corev1.ResourceName{"requests.cpu", "requests.memory", "limits.cpu", "limits.memory", "pods"} {
		quota.Spec.Hard[name] = resource.MustParse("0")
	}
	w.Create(quota)
	enforce := func() {
		quota.Status = corev1.ResourceQuotaStatus{Hard: quota.Spec.Hard, Used: quota.Spec.Hard}
		w.Expect(env.Admin.Status().Update(t.Context(), quota)).To(Succeed())
	}
	enforce()
	w.Create(w.app)
	w.AwaitCondition(w.app, "DatabaseReady", "False Progressing: waiting for Job shop-db.check to check the restored data. If this persists")
	job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: w.Tenant, Name: "shop-db.check"}}
	w.Expect(w.Read(job)).To(Succeed())
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: w.Tenant, Name: "check"}, Spec: job.Spec.Template.Spec}
	admit := func() error { return env.Admin.Create(t.Context(), pod.DeepCopy(), client.DryRunAll) }
	w.Expect(admit()).To(MatchError(ContainSubstring("requested: pods=1, used")))

	w.Change(w.app, func() {
		w.app.Spec.Database.Name = "gitea"
		w.app.Spec.Database.User = "forge"
	})
	login := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: w.Tenant, Name: "shop-db-app"}}
	w.Eventually(func() (string, error) {
		err := w.Read(login)
		return string(login.Data["dbname"]) + " " + string(login.Data["username"]), err
	}).Should(Equal("gitea forge"))

	w.Change(quota, func() { delete(quota.Spec.Hard, corev1.ResourcePods) })
	enforce()
	w.AwaitCondition(w.app, "DatabaseReady", "True Ready")
	w.Gone(job)
}
