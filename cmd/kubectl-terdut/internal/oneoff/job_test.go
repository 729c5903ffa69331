package oneoff

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/golden"
)

func newShop() *steward.Application {
	return &steward.Application{
		ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "shop", UID: "shop-uid"},
		Spec: steward.ApplicationSpec{
			Workload: &steward.Workload{Image: "example.com/shop:1"}, Database: &steward.Database{}, Cache: &steward.Cache{},
		},
	}
}

func workloadTemplate(t *testing.T) *corev1.PodTemplateSpec {
	template := &corev1.PodTemplateSpec{}
	golden.Read(t, "testdata/workload.yaml", template)
	return template
}

func compareJob(t *testing.T, kind string, template *corev1.PodTemplateSpec) {
	text, err := yaml.Marshal(job(newShop(), kind, "abcde", template, time.Hour))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	golden.Compare(t, "testdata/golden-"+kind+".yaml", string(text))
}

func TestJobOfRun(t *testing.T) {
	shared := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{
		steward.Domain + "/wait-image": "example.com/operator:1",
	}}}
	command := Command{Args: []string{"sh", "-c", "echo $(REDIS_URL) $$"}, Stdin: true, TTY: true}
	template, err := commandPod(newShop(), workloadTemplate(t), shared, command)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	compareJob(t, "run", template)
}

func TestRunKeepsTheEntrypoint(t *testing.T) {
	template, err := commandPod(newShop(), workloadTemplate(t), &corev1.ConfigMap{}, Command{Args: []string{"seed"}, KeepEntrypoint: true})
	g := NewWithT(t)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(template.Spec.Containers[0]).To(And(HaveField("Command", []string{"/entrypoint"}), HaveField("Args", []string{"seed"})))
}

func TestJobOfPSQL(t *testing.T) {
	instance := &corev1.PodSpec{ImagePullSecrets: []corev1.LocalObjectReference{{Name: "registry"}}}
	compareJob(t, "psql", databasePod("example.com/postgresql:18", "shop-db-app", instance, time.Hour))
}
