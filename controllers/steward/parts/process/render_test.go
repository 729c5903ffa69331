package process_test

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/history"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

// TestFields checks fields that the golden files do not cover. The inputs of each case are added to the fixture.
func TestFields(t *testing.T) {
	for name, c := range map[string]struct{ spec, inputs, child, path, want string }{
		"port of the health check": {
			"workload: {healthCheck: {path: /, port: 81}}", "",
			stewardtest.Workload, stewardtest.ContainerPath + ".readinessProbe.httpGet.port}", "81",
		},
		"liveness after startup": {
			"workload: {healthCheck: {path: /, port: 81, liveness: true}}", "",
			stewardtest.Workload, stewardtest.ContainerPath + ".startupProbe.failureThreshold}", "120",
		},
		"liveness path for liveness and startup": {
			"workload: {healthCheck: {path: /ready, port: 81, livenessPath: /live}}", "",
			stewardtest.Workload, "{..readinessProbe.httpGet.path} {..livenessProbe.httpGet.path} {..startupProbe.httpGet.path}",
			"/ready /live /live",
		},
		"liveness path with the port, host and timing of the check": {
			"workload: {healthCheck: {path: /ready, port: 81, host: a.example.com, periodSeconds: 7, livenessPath: /live}}", "",
			stewardtest.Workload, "{..livenessProbe.httpGet.port} {..livenessProbe..value} {..livenessProbe.periodSeconds}",
			"81 a.example.com 7",
		},
		"liveness path of a worker": {
			"{workload: {}, workers: [{name: api, healthCheck: {path: /ready, port: 81, livenessPath: /live}}]}", "",
			"Deployment shop-api", "{..livenessProbe.httpGet.path}", "/live",
		},
		"liveness path of a sidecar": {
			"workload: {sidecars: [{name: proxy, image: a, healthCheck: {path: /ready, port: 81, livenessPath: /live}}]}", "",
			stewardtest.Workload, "{..readinessProbe.httpGet.path} {..livenessProbe.httpGet.path} {..startupProbe.httpGet.path}",
			"/ready /live /live",
		},
		"request below the limit": {
			"workload: {resources: {requests: {cpu: 2, memory: 1Gi}, limits: {memory: 2Gi}}}", "",
			stewardtest.Workload, stewardtest.ContainerPath + ".resources.requests}", `{"cpu":"2","memory":"1Gi"}`,
		},
		"pull secret twice": {
			"workload: {imagePullSecrets: [{name: a}, {name: a}]}", "",
			stewardtest.Workload, "{..imagePullSecrets[*].name}", "a",
		},
		"default pull secrets": {
			stewardtest.Web, "pullSecrets: [{name: a}]",
			"ServiceAccount shop", "{.imagePullSecrets[*].name}", "a",
		},
		"queue with TLS": {
			stewardtest.Web + "queue: {}", "queue: {spec: {tls: {secretName: tls}}}",
			stewardtest.Workload, stewardtest.ContainerPath + ".env[0].valueFrom.secretKeyRef.key}", "connection_string",
		},
		"no probe without a port": {
			"workload: {}", "",
			stewardtest.Workload, stewardtest.ContainerPath + ".readinessProbe}", "",
		},
		"probe of the first port": {
			stewardtest.Web, "",
			stewardtest.Workload, stewardtest.ContainerPath + ".readinessProbe.tcpSocket.port}", "http",
		},
		"health check of the first port": {
			"workload: {healthCheck: {path: /healthz}, " + stewardtest.TwoPorts + "}", "",
			stewardtest.Workload,
			stewardtest.ContainerPath + ".readinessProbe.httpGet}", `{"path":"/healthz","port":"http"}`,
		},
		"health check of another port": {
			"workload: {healthCheck: {path: /healthz, port: 81}, " + stewardtest.TwoPorts + "}", "",
			stewardtest.Workload, stewardtest.ContainerPath + ".readinessProbe.httpGet}", `{"path":"/healthz","port":81}`,
		},
		"the first number of pods": {
			"{workload: {replicas: 5}, scaling: {maxReplicas: 9}}", "",
			stewardtest.Workload, "{.spec.replicas}", "5",
		},
		"the user's key wins": {
			"workload: {generate: [{name: A}, {name: B}, {name: uri}], env: [{name: A, value: a}]}", "",
			stewardtest.Workload, stewardtest.ContainerPath + ".envFrom[*].secretRef.name}", "shop shop.b",
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := stewardtest.New(t, c.spec)
			f.Given(c.inputs)
			f.Expect(f.Child(c.child).Object).NotTo(BeNil())
			f.Expect(f.Field(c.child, c.path)).To(Equal(c.want))
		})
	}
}

func TestOptionalChildren(t *testing.T) {
	const budget = "PodDisruptionBudget shop"
	for _, c := range []struct {
		spec, child string
		want        bool
	}{
		{"{tier: critical, workload: {}}", budget, true},
		// A PodDisruptionBudget for a single pod would block every drain of its node.
		{"{tier: development, workload: {}}", budget, false},
		{"{workload: {}, workers: [{name: work, replicas: 2}]}", budget + "-work", true},
		// Pods that share a volume must stay on the same node, so a budget would block every drain of that node too.
		{"{workload: {}, workers: [{name: work, replicas: 2}], volume: {storage: 1Gi}}", budget + "-work", false},
	} {
		f := stewardtest.New(t, c.spec)
		f.Expect(f.Child(c.child).Object != nil).To(Equal(c.want), "%s of %s", c.child, c.spec)
	}
}

func TestChangedFileRestartsThePods(t *testing.T) {
	const template = "{.spec.template}"
	f := stewardtest.New(t, "workload: {files: {/etc/shop/a b.yaml: '1', /etc/shop/c: '2'}}")
	f.Expect(f.Field(stewardtest.Workload, stewardtest.ContainerPath+".volumeMounts[?(@.subPath)].mountPath}")).
		To(Equal("/etc/shop/a b.yaml /etc/shop/c"))
	before := f.Field(stewardtest.Workload, template)
	f.Applied()
	f.Expect(f.Field(stewardtest.Workload, template)).To(Equal(before))
	f.App.Spec.Workload.Files["/etc/shop/c"] = "3"
	f.Expect(f.Field(stewardtest.Workload, template)).NotTo(Equal(before))
}

func TestRenamedPort(t *testing.T) {
	const ports = "{range .spec.ports[*]}{.name}:{.port}>{.targetPort} {end}"
	const during = "http:80>80 admin:81>admin web:65535>80 "
	f := stewardtest.New(t, stewardtest.Web)
	rolledOut := appsv1.DeploymentStatus{Replicas: 2, UpdatedReplicas: 2}
	f.Applied()
	f.Snap.Workload.Deployment.Status = rolledOut
	f.App.Spec.Workload.Ports[0].Name = "web"
	f.Expect(f.Field("Service shop", ports)).To(Equal(during))
	f.Applied()
	f.Snap.Workload.Deployment.Status = appsv1.DeploymentStatus{Replicas: 3, UpdatedReplicas: 1}
	f.Expect(f.Field("Service shop", ports)).To(Equal(during))
	f.Snap.Workload.Deployment.Status = rolledOut
	f.Expect(f.Field("Service shop", ports)).To(Equal("web:80>web admin:81>admin "))
}

func TestScalingOfWorkers(t *testing.T) {
	const worker, scaler = "Deployment shop-mail", "HorizontalPodAutoscaler shop-mail"
	f := stewardtest.New(t, "{workload: {image: shop}, workers: [{name: mail, scaling: {maxReplicas: 8}}]}")
	f.Expect(f.Field(worker, "{.spec.replicas} {.spec.strategy.type}")).To(Equal("1 RollingUpdate"))
	f.Expect(f.Field(scaler, "{.spec.scaleTargetRef.name} {.spec.maxReplicas}")).To(Equal("shop-mail 8"))

	f.App.Spec.Suspended = true
	f.Expect(f.Child(scaler).Object).To(BeNil())

	f.App.Spec.Suspended = false
	f.Snap.Processes[kinds.Deployment.Named("shop-mail")] = live.Pods{Autoscaler: "keda-mail"}
	f.Expect(f.Child(scaler).Object).To(BeNil())
	f.Expect(slices.Concat(f.Child(stewardtest.Workload).Warnings, f.Child(worker).Warnings)).To(
		ConsistOf(HavePrefix("spec.workers[mail].scaling has no effect, because HorizontalPodAutoscaler keda-mail")))
}

func TestGroupsAreInherited(t *testing.T) {
	const groups = "{..containers[*].securityContext.runAsGroup}/{..initContainers[*].securityContext.runAsGroup}/" +
		"{..fsGroup} {..fsGroupChangePolicy}"
	f := stewardtest.New(t, `
workload: {runAsGroup: 10, fsGroup: 20, sidecars: [{name: a}, {name: b, runAsGroup: 11}]}
workers: [{name: mail, runAsGroup: 12, sidecars: [{name: a}]}]
jobs: [{name: tidy, schedule: '@daily'}]`)
	f.Expect(f.Field(stewardtest.Workload, groups)).To(Equal("10/10 11/20 OnRootMismatch"))
	f.Expect(f.Field("Deployment shop-mail", groups)).To(Equal("12/12/20 OnRootMismatch"))
	f.Expect(f.Field("CronJob shop-tidy", groups)).To(Equal("10//20 OnRootMismatch"))
}

func TestHeldWorkloadKeepsItsServicePortAndStartupTime(t *testing.T) {
	f := stewardtest.New(t, "workload: {image: 'shop:1', ports: [{name: http, containerPort: 8080, servicePort: 80}], "+
		"healthCheck: {path: /, startupSeconds: 1320}}")
	first := history.Pending(f.App, f.Snap, rollout.Choose(f.App, f.Snap))[0]
	f.Applied()
	f.Snap.Revisions = live.Revisions{History: revision.History{first.Record}, Content: first.Content}

	f.Edit("{workload: {image: 'shop:2', healthCheck: null}, migration: {args: [migrate]}}")
	f.App.Spec.Workload.Ports[0].ServicePort = 81
	f.Expect(f.Field("Service shop", "{.spec.ports[*].port}")).To(Equal("8080 80"))
	f.Expect(f.Field(stewardtest.Workload, "{.spec.progressDeadlineSeconds}")).To(Equal("1440"))
}

func TestHeldWorkloadScalesButKeepsItsImage(t *testing.T) {
	f := stewardtest.New(t, "workload: {image: 'shop:1'}")
	first := history.Pending(f.App, f.Snap, rollout.Choose(f.App, f.Snap))[0]
	f.Applied()
	f.Snap.Revisions = live.Revisions{History: revision.History{first.Record}, Content: first.Content}

	f.Edit("{workload: {image: 'shop:2', replicas: 5}, workers: [{name: mail}], migration: {args: [migrate]}}")
	f.Expect(f.SkipReason(stewardtest.Workload)).To(BeEmpty())
	f.Expect(f.Field(stewardtest.Workload, "{..image} {.spec.replicas}")).To(Equal("shop:1 5"))
	f.Expect(f.Child("Deployment shop-mail").SkipApply).To(HaveField("Message", "waiting for the migration"))
}

func TestScalingStartsFromTheLiveNumber(t *testing.T) {
	for edit, want := range map[string]string{
		"scaling: {minReplicas: 2, maxReplicas: 12}":            "8",
		"scaling: {minReplicas: 9, maxReplicas: 12}":            "9",
		"scaling: {maxReplicas: 5}":                             "5",
		"{scaling: {maxReplicas: 12}, suspended: true}":         "0",
		"{scaling: {maxReplicas: 12}, workload: {replicas: 3}}": "3",
	} {
		f := stewardtest.New(t, "workload: {replicas: 8}")
		f.Applied()
		f.App.Spec.Workload.Replicas = nil
		f.Edit(edit)
		f.Expect(f.Field(stewardtest.Workload, "{.spec.replicas}")).To(Equal(want), edit)
	}
}
