package process_test

import (
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/fields"
)

const (
	servicePorts = "{range .spec.ports[*]}{.name}:{.port}>{.targetPort} {end}"
	onPort80     = "[{name: http, containerPort: 8080, servicePort: 80}]"
)

func TestChangeOfServicePorts(t *testing.T) {
	const plain = "[{name: http, containerPort: 8080}]"
	for name, c := range map[string]struct{ from, to, during, after string }{
		"no change": {
			onPort80, onPort80,
			"http-also-on-port-8080:8080>http http:80>http ", "http-also-on-port-8080:8080>http http:80>http ",
		},
		"added": {
			plain, onPort80,
			"http:8080>http http-also-on-port-80:80>http ", "http:8080>http http-also-on-port-80:80>http ",
		},
		"removed": {onPort80, plain, "http:8080>http ", "http:8080>http "},
		"the same number": {
			plain, "[{name: http, containerPort: 8080, servicePort: 8080}]", "http:8080>http ", "http:8080>http ",
		},
		"the container leaves port 80": {
			"[{name: http, containerPort: 80}]", onPort80,
			"http-also-on-port-8080:8080>http http:80>http ", "http-also-on-port-8080:8080>http http:80>http ",
		},
		"another container port": {
			onPort80, "[{name: http, containerPort: 9090, servicePort: 80}]",
			"http-also-on-port-9090:9090>http http:80>http http-also-on-port-8080:8080>http ",
			"http-also-on-port-9090:9090>http http:80>http ",
		},
		"another name": {
			onPort80, "[{name: web, containerPort: 8080, servicePort: 80}]",
			"http-also-on-port-8080:8080>8080 http:80>8080 web:65535>8080 ", "http-also-on-port-8080:8080>web web:80>web ",
		},
		"another name and container port": {
			onPort80, "[{name: web, containerPort: 9090, servicePort: 80}]",
			"web-also-on-port-9090:9090>web http:80>http http-also-on-port-8080:8080>http web:65535>http ",
			"web-also-on-port-9090:9090>web web:80>web ",
		},
	} {
		t.Run(name, func(t *testing.T) {
			rolledOut := appsv1.DeploymentStatus{Replicas: 2, UpdatedReplicas: 2}
			f := stewardtest.New(t, "workload: {ports: "+c.from+"}")
			f.Applied()
			f.Snap.Workload.Deployment.Status = rolledOut
			f.Change(fields.Change{Path: "workload.ports", Value: c.to})
			f.Expect(f.Field("Service shop", servicePorts)).To(Equal(c.during))
			f.Applied()
			f.Snap.Workload.Deployment.Status = appsv1.DeploymentStatus{Replicas: 3, UpdatedReplicas: 1}
			f.Expect(f.Field("Service shop", servicePorts)).To(Equal(c.during))
			f.Snap.Workload.Deployment.Status = rolledOut
			f.Expect(f.Field("Service shop", servicePorts)).To(Equal(c.after))
			f.Applied()
			f.Expect(f.Field("Service shop", servicePorts)).To(Equal(c.after))
		})
	}
}

// The port stays in the Service, because its other field manager still has it. Two ports cannot have the same name.
func TestAdoptedServicePortKeepsItsName(t *testing.T) {
	f := stewardtest.New(t, "workload: {ports: "+onPort80+"}")
	f.Applied()
	service := f.Snap.Workload.Service
	for _, manager := range []string{"helm", apply.FieldManager} {
		service.ManagedFields = append(service.ManagedFields, metav1.ManagedFieldsEntry{
			Manager:   manager,
			Operation: metav1.ManagedFieldsOperationApply,
			FieldsV1:  metav1.NewFieldsV1(`{"f:spec":{"f:ports":{"k:{\"port\":80,\"protocol\":\"TCP\"}":{".":{},"f:name":{}}}}}`),
		})
	}
	f.App.Spec.Workload.Ports[0].ServicePort = 0
	f.Expect(f.Field("Service shop", servicePorts)).To(Equal("http-also-on-port-8080:8080>http "))
}
