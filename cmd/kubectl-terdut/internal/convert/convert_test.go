package convert_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/admission"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/clustertest"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/convert"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/plan"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
)

const service = `{apiVersion: v1, kind: Service, metadata: {name: shop, labels: {app: shop}},
	spec: {selector: {app: shop}, ports: [{name: http, port: 80, targetPort: 8080}]}}`

// workload returns a manifest whose first container has the given settings. The other parameters add fields to the pod and
// to the spec.
func workload(kind, name, container, pod, spec string) string {
	return `{apiVersion: apps/v1, kind: ` + kind + `, metadata: {name: ` + name + `},
		spec: {template: {metadata: {labels: {app: shop}},
		spec: {containers: [{name: web, image: 'web:1', ports: [{name: http, containerPort: 8080}], ` + container + `}],
			` + pod + `}}, ` + spec + `}}`
}

func deployment(container string) string { return workload("Deployment", "shop", container, "", "") }

func convertAll(t *testing.T, manifests ...string) *convert.Result {
	t.Helper()
	var objects []*unstructured.Unstructured
	for _, manifest := range manifests {
		objects = append(objects, clustertest.Parse(t, manifest))
	}
	result, err := convert.All(t.Context(), objects, convert.Options{Team: "a", Owner: "b", Namespace: "default"},
		func(int) {})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return result
}

func convertOne(t *testing.T, manifests ...string) *convert.Conversion {
	t.Helper()
	return convertAll(t, manifests...).Conversions[0]
}

var emptyCluster = plan.NewCluster(nil, nil)

// renderDeployment returns the Deployment that the operator renders for the printed Application.
func renderDeployment(t *testing.T, c *convert.Conversion) *appsv1.Deployment {
	t.Helper()
	g := NewWithT(t)
	app := clustertest.Parse(t, c.YAML)
	app.SetNamespace("default")
	g.Expect(admission.Admit(t.Context(), app)).To(BeEmpty(), c.YAML)
	children, err := plan.Children(t.Context(), emptyCluster, nil, nil, app)
	g.Expect(err).NotTo(HaveOccurred())
	i := slices.IndexFunc(children, func(child preview.Change) bool { return child.Kind == "Deployment" })
	rendered := &appsv1.Deployment{}
	g.Expect(json.Unmarshal([]byte(asJSON(g, children[i].Object)), rendered)).To(Succeed())
	return rendered
}

func ingress(annotations, path, more string) string {
	return `{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: public, annotations: {` + annotations + `}},
		spec: {ingressClassName: nginx, rules: [{host: shop.example.com, http: {paths: [{path: '` + path + `',
			pathType: Prefix,
		backend: {service: {name: shop, port: {name: http}}}}]}}], ` + more + `}}`
}

func httpRoute(rule string) string {
	return `{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: public},
		spec: {hostnames: [shop.example.com],
		parentRefs: [{name: edge, namespace: infra, sectionName: https}], rules: [{backendRefs: [{name: shop, port: 80}],
			` + rule + `}]}}`
}

func autoscaler(version, spec string) string {
	return `{apiVersion: autoscaling/` + version + `, kind: HorizontalPodAutoscaler, metadata: {name: shop},
		spec: {scaleTargetRef: {kind: Deployment, name: shop}, minReplicas: 2, maxReplicas: 5, ` + spec + `}}`
}

func TestConversions(t *testing.T) {
	const (
		selectsInstance = `{matchLabels: {app.kubernetes.io/instance: prod}}`
		claims          = `volumeClaimTemplates: [{metadata: {name: data}}]`
		nginx           = `{apiVersion: v1, kind: ConfigMap, metadata: {name: nginx}, data: {site.conf: "server {}\n"}}`
	)
	fromHelm := strings.Replace(deployment(""), "app: shop",
		"app: shop, app.kubernetes.io/instance: prod, helm.sh/chart: shop-1", 1)
	withOtherName := strings.Replace(deployment(""), "name: http", "name: web", 1)
	withProxy := func(settings, pod string) string {
		return workload("Deployment", "shop", `}, {name: proxy, image: 'nginx:1', `+settings, pod, "")
	}
	for name, c := range map[string]struct {
		input []string
		// has and lacks are parts of the Application. The other fields are parts of its notes; without lost, nothing may be lost.
		has, lacks, lost, step, changed string
	}{
		"the Service's name and port": {
			input: []string{workload("Deployment", "shop-web", "", "", ""), service},
			has:   "{name: http, containerPort: 8080, servicePort: 80}", step: "Deployment shop-web is not adopted",
		},
		"a port that no Service uses": {input: []string{deployment("")}, lacks: "ports",
			changed: "Port 8080 is no longer declared"},
		"a slow start and a patient liveness probe": {
			input: []string{deployment(`readinessProbe: {httpGet: {path: /ready, port: http}},
				startupProbe: {httpGet: {path: /live, port: http},
				failureThreshold: 132}, livenessProbe: {httpGet: {path: /live, port: http}, periodSeconds: 60,
					failureThreshold: 6}`), service},
			has: "livenessPath: /live\n      livenessSeconds: 360\n      startupSeconds: 1320",
		},
		"a probe with a header": {
			input: []string{deployment(`readinessProbe: {httpGet: {path: '/up?token=hunter2', port: http,
				httpHeaders: [{name: A, value: b}]}}`), service},
			lacks: "healthCheck", lost: "no longer depends on /up on port 8080",
		},
		"the readiness probe of a proxy": {
			input: []string{withProxy("readinessProbe: {httpGet: {path: /ready, port: 81}}", ""), service},
			has:   "\n    healthCheck: {path: /ready, port: 81, periodSeconds: 10}",
		},
		"the files of a proxy": {
			input: []string{withProxy("volumeMounts: [{name: c, mountPath: /conf}]",
				"volumes: [{name: c, configMap: {name: nginx}}]"), nginx},
			has: "/conf/site.conf: |\n            server {}\n", changed: "has a copy of the files in ConfigMap nginx",
		},
		"a proxy that only works as the main container": {
			input: []string{withProxy("lifecycle: {preStop: {exec: {command: [nginx, -s, quit]}}}", "")},
			has:   "workload:\n    image: nginx:1",
		},
		"a sleep before SIGTERM": {
			input: []string{workload("Deployment", "shop", "lifecycle: {preStop: {exec: {command: [sh, -c, sleep 15]}}}",
				"terminationGracePeriodSeconds: 60", ""), service},
			has: "terminationGracePeriodSeconds: 45\n    drainSeconds: 15",
		},
		"an update without surge": {
			input: []string{workload("Deployment", "shop", "", "", "strategy: {rollingUpdate: {maxSurge: 0}}")},
			has:   "strategy: Recreate",
		},
		"a field of a later version": {input: []string{deployment("teleport: true")},
			lost: "containers[0].teleport is dropped"},
		"a misplaced field": {input: []string{workload("Deployment", "shop", "", "", "nodeSelector: {a: b}")},
			changed: "wrong place"},
		"a variable that reads a chart's label": {
			input: []string{strings.Replace(fromHelm, "image:", `env: [{name: A,
				valueFrom: {fieldRef: {fieldPath: "metadata.labels['helm.sh/chart']"}}}], image:`, 1)},
			has: "helm.sh/chart: shop-1",
		},
		"a service link": {input: []string{deployment("args: [$(DB_SERVICE_HOST)]")}, lost: "uses DB_SERVICE_HOST"},
		"a tag that is pushed again": {
			input: []string{strings.Replace(deployment("imagePullPolicy: Always"), "web:1", "web:stable", 1)},
			step:  "Pin the image",
		},
		"a ConfigMap with another Application's name": {
			input: []string{workload("Deployment", "mail", "envFrom: [{configMapRef: {name: shop}}]", "", ""),
				deployment("")},
			has: "{configMapRef: {name: shop-config}}", step: "Rename ConfigMap shop to shop-config",
		},
		"a Secret with the Application's name": {
			input: []string{deployment(""), `{apiVersion: v1, kind: Secret, metadata: {name: shop},
				stringData: {KEY: hunter2}}`},
			lacks: "hunter2", changed: "Every key of Secret shop",
		},
		"a cloud identity": {
			input: []string{
				workload("Deployment", "shop", "", "serviceAccountName: old", ""),
				`{apiVersion: v1, kind: ServiceAccount, metadata: {name: old, annotations: {role: a}},
					automountServiceAccountToken: false}`,
			},
			has: "serviceAccountAnnotations: {role: a}", lacks: "apiToken", step: "the cloud identity of old",
		},
		"a role of the default account": {
			input: []string{
				deployment(""),
				`{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: r},
					subjects: [{kind: ServiceAccount, name: default}]}`,
			},
			has: "apiToken: true", step: "Add ServiceAccount shop to the subjects of RoleBinding r",
		},
		"a policy that selects the release": {
			input: []string{fromHelm, `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: p},
				spec: {podSelector: ` + selectsInstance + `}}`},
			lacks: "helm.sh/chart", step: "Make NetworkPolicy p select platform.steward.sh/application=shop",
		},
		"a budget": {
			input: []string{
				workload("Deployment", "shop", "", "", "replicas: 2"),
				`{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: b},
					spec: {selector: {matchLabels: {app: shop}}}}`,
			},
			step: "Delete PodDisruptionBudget b",
		},
		"a Service that two Deployments share": {
			input: []string{workload("Deployment", "canary", "", "", ""), deployment(""), service},
			lost:  "Service shop no longer sends requests",
		},
		"a headless Service": {
			input: []string{deployment(""), strings.Replace(service, "selector", "clusterIP: None, selector", 1)},
			has:   "ports: [{name: http, containerPort: 8080}]", step: "Delete the headless Service shop",
		},
		"a ServiceMonitor": {
			input: []string{deployment(""), service, `{apiVersion: monitoring.coreos.com/v1, kind: ServiceMonitor,
				metadata: {name: m},
				spec: {selector: {matchLabels: {app: shop}}, endpoints: [{port: http, path: /stats}]}}`},
			has: "metrics: {port: http, path: /stats}", step: "Delete ServiceMonitor m",
		},
		"an autoscaler": {
			input: []string{deployment(""), autoscaler("v1", "")},
			has:   "minReplicas: 2\n    maxReplicas: 5\n    metrics: [{type: cpu, target: 80}]",
			step:  "Delete HorizontalPodAutoscaler shop",
		},
		"an autoscaler with another metric": {
			input: []string{deployment(""), autoscaler("v2",
				"metrics: [{type: Pods, pods: {metric: {name: a}, target: {type: AverageValue}}}]")},
			lacks: "scaling", changed: "HorizontalPodAutoscaler shop stays yours",
		},
		"an Ingress with a login": {
			input: []string{deployment(""), service, ingress("login: a, cert-manager.io/cluster-issuer: acme", "/api",
				"tls: [{hosts: [shop.example.com]}]")},
			has:  "path: /api\n    annotations: {login: a}\n    ingressClass: nginx\n    certificateIssuer: acme",
			step: "permit these route annotations: login",
		},
		"an Ingress with a rewrite": {
			input: []string{deployment(""), service, ingress("nginx.ingress.kubernetes.io/rewrite-target: /$1",
				"/api/(.*)", "")},
			lacks: "route", step: "Keep Ingress public",
		},
		"an Ingress with its own certificate": {
			input: []string{deployment(""), service, ingress("", "/", "tls: [{secretName: wildcard}]")}, lacks: "route",
			step: "no ClusterIssuer",
		},
		"a kept Ingress that names a renamed port": {
			input: []string{withOtherName, strings.Replace(service, "8080", "web", 1), ingress("", "/a.*", "")},
			has:   "{name: web, containerPort: 8080", step: "port http by its number in Ingress public",
		},
		"a port name that only the pod has": {input: []string{withOtherName, service},
			has: "{name: http, containerPort: 8080"},
		"an HTTPRoute with a filter": {
			input: []string{deployment(""), service,
				httpRoute("filters: [{type: ExtensionRef, extensionRef: {group: traefik.io, kind: Middleware, name: login}}]")},
			has: "filters: [{group: traefik.io, kind: Middleware, name: login}]\n    gateway: {name: edge, namespace: infra}\n    listener: https",
		},
		"an HTTPRoute that matches a header": {
			input: []string{deployment(""), service, httpRoute("matches: [{headers: [{name: a, value: b}]}]")},
			lacks: "route", step: "matches[0].headers",
		},
		"an HTTPRoute with a policy": {
			input: []string{deployment(""), service, httpRoute(""),
				`{apiVersion: gateway.envoyproxy.io/v1alpha1, kind: SecurityPolicy, metadata: {name: p},
					spec: {targetRefs: [{kind: HTTPRoute, name: public}]}}`},
			lacks: "route", step: "a policy is attached",
		},
		"a StatefulSet": {
			input: []string{workload("StatefulSet", "shop", "volumeMounts: [{name: data, mountPath: /data}]", "", claims)},
			has:   "mounts: [{path: /data, claim: data-shop-0, writable: true}]", lacks: "volume:",
			step: "Stop StatefulSet shop",
		},
		"a StatefulSet that deletes its claims": {
			input: []string{workload("StatefulSet", "shop", "", "",
				claims+", persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}")},
			has: "strategy: Recreate", step: "Remove persistentVolumeClaimRetentionPolicy",
		},
		"a CronJob": {
			input: []string{`{apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {schedule: '@daily',
				suspend: true,
				jobTemplate: {spec: {template: {spec: {containers: [{name: a, image: 'a:1', args: [report]}]}}}}}}`},
			has:  "{name: run, schedule: '@daily', args: [report], timeout: 24h, suspend: true}",
			step: "Stop CronJob report", changed: "not retried",
		},
		"a value that the API server rejects": {
			input: []string{deployment("resources: {limits: {memory: 512m}}")},
			lost:  "rejected until you correct this: spec.workload.resources",
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			result := convertOne(t, c.input...)
			g.Expect(result.YAML).To(ContainSubstring(c.has))
			if c.lacks != "" {
				g.Expect(result.YAML).NotTo(ContainSubstring(c.lacks))
			}
			g.Expect(len(result.Lost) > 0).To(Equal(c.lost != ""), "%q", result.Lost)
			g.Expect(strings.Join(result.Lost, "\n")).To(ContainSubstring(c.lost))
			g.Expect(strings.Join(result.Steps, "\n")).To(ContainSubstring(c.step))
			g.Expect(strings.Join(result.Changed, "\n")).To(ContainSubstring(c.changed))
			g.Expect(asJSON(g, result.Notes)).NotTo(ContainSubstring("hunter2"))
		})
	}
}

func TestOtherObjects(t *testing.T) {
	g := NewWithT(t)
	long := strings.Repeat("a", 45)
	result := convertAll(t,
		workload("StatefulSet", "db", "", "", "replicas: 3"), workload("DaemonSet", "agent", "", "", ""),
		workload("Deployment", long+"-1", "", "", ""), workload("Deployment", long+"-2", "", "", ""),
		`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: files}}`)
	g.Expect(result.Skipped).To(HaveExactElements(ContainSubstring("StatefulSet db"), ContainSubstring("DaemonSet agent")))
	g.Expect(result.Kept).To(HaveExactElements("PersistentVolumeClaim files"))
	g.Expect(result.Conversions).To(HaveExactElements(
		HaveField("Application.Metadata.Name", long[:40]), HaveField("Application.Metadata.Name", long[:38]+"-2")))
}

// TestTextSurvives checks values that YAML readers disagree about, or that need a special style.
func TestTextSurvives(t *testing.T) {
	g := NewWithT(t)
	args := []string{"yes", "N", "0755", "1e3", "1:30", "~", "", "<<", "2026-01-02", "a: b", "a, b", " a\nb", "\na",
		"a\n\n", "a \nb", "a\r\nb",
		"a\tb\n", "\u0085", "\x7f", "é\u2028", "#a", "$(A)"}
	c := convertOne(t, deployment("args: "+strings.NewReplacer("\u0085", `\u0085`, "\x7f", `\u007f`).Replace(asJSON(g,
		args))))
	g.Expect(c.Lost).To(BeEmpty())
	g.Expect(c.Application.Spec.Workload.Args).To(Equal(args))
}
