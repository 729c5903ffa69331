package convert_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"regexp"
	"slices"
	"strings"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"
)

// containerSettings and podSettings are the ingredients of the generated Deployments. Alternatives are separated by "|",
// and each # becomes a random number.
var (
	containerSettings = []string{
		"command: [serve], args: ['yes', '#', \"a\\n  b\\n\"]",
		"env: [{name: A, value: '#'}, {name: B, value: $(A)}, {name: A, value: 'on'}]|" +
			"env: [{name: A, valueFrom: {secretKeyRef: {name: s, key: k}}}]|" +
			"env: [{name: A, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}]",
		"envFrom: [{secretRef: {name: s}, prefix: S_}, {configMapRef: {name: settings}}]",
		"resources: {limits: {cpu: #m, memory: #Gi}}|resources: {requests: {cpu: 0.5}}",
		"imagePullPolicy: Always|imagePullPolicy: Never",
		"readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: #, timeoutSeconds: #, initialDelaySeconds: #}|" +
			"readinessProbe: {tcpSocket: {port: 8080}}|readinessProbe: {exec: {command: [check]}, successThreshold: 2}|" +
			"readinessProbe: {httpGet: {path: /ready, port: 8080, scheme: HTTPS}}",
		"livenessProbe: {httpGet: {path: /live, port: 8080}, periodSeconds: #, failureThreshold: #, timeoutSeconds: #}|" +
			"livenessProbe: {httpGet: {path: /live, port: 9000}}|" +
			"livenessProbe: {exec: {command: [check]}, initialDelaySeconds: #0}|" +
			"livenessProbe: {tcpSocket: {port: 8080}}",
		"startupProbe: {httpGet: {path: /live, port: 8080}, failureThreshold: #0}",
		"lifecycle: {preStop: {sleep: {seconds: #}}}|lifecycle: {preStop: {exec: {command: [sh, -c, 'sleep #; quit']}}}|" +
			"lifecycle: {postStart: {exec: {command: [warm]}}}|lifecycle: {preStop: {httpGet: {port: 8080}}}",
		"securityContext: {runAsUser: #, runAsGroup: #, readOnlyRootFilesystem: true}|securityContext: {runAsUser: 0}|" +
			"securityContext: {runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}|" +
			"securityContext: {privileged: true}|securityContext: {capabilities: {add: [NET_ADMIN]}}",
		"volumeMounts: [{name: tmp, mountPath: /cache}, {name: data, mountPath: /data, readOnly: true}]|" +
			"volumeMounts: [{name: tls, mountPath: /tls}, {name: data, mountPath: /data, subPath: files}]|" +
			"volumeMounts: [{name: tls, mountPath: /key.pem, subPath: key}]|volumeMounts: [{name: host, mountPath: /host}]|" +
			"volumeMounts: [{name: scripts, mountPath: /scripts}, {name: tmp, mountPath: /work#}]",
	}
	podSettings = []string{
		"terminationGracePeriodSeconds: #",
		"securityContext: {fsGroup: #, runAsUser: #}|securityContext: {supplementalGroups: [#00]}|" +
			"securityContext: {seccompProfile: {type: Unconfined}}",
		"nodeSelector: {pool: a}, tolerations: [{key: a, operator: Exists}], priorityClassName: high",
		"automountServiceAccountToken: false|serviceAccountName: other",
		"imagePullSecrets: [{name: registry}]",
		"enableServiceLinks: false",
		"affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: " +
			"[{key: zone, operator: NotIn, values: [a]}]}]}}}|" +
			"topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule}]",
	}
)

const volumes = `volumes: [{name: tmp, emptyDir: {}}, {name: data, persistentVolumeClaim: {claimName: files}},
	{name: tls, secret: {secretName: tls}}, {name: host, hostPath: {path: /var}},
	{name: scripts, configMap: {name: scripts, defaultMode: 493}}]`

// generate returns a random Deployment. Each container has its own image, by which the test recognizes it.
func generate(g *WithT, random *rand.Rand) *appsv1.Deployment {
	pick := func(settings []string, into any, fixed string) {
		chosen := []string{fixed}
		for _, setting := range settings {
			if alternatives := strings.Split(setting, "|"); random.IntN(3) == 0 {
				chosen = append(chosen, alternatives[random.IntN(len(alternatives))])
			}
		}
		text := regexp.MustCompile("#").ReplaceAllStringFunc(strings.Join(chosen, ", "),
			func(string) string { return fmt.Sprint(1 + random.IntN(60)) })
		g.Expect(yaml.UnmarshalStrict([]byte("{"+strings.ReplaceAll(text, "\t", " ")+"}"), into)).To(Succeed(), text)
	}
	d := &appsv1.Deployment{}
	g.Expect(yaml.Unmarshal([]byte(deployment("")), d)).To(Succeed())
	d.Spec.Replicas = new(random.Int32N(4))
	d.Spec.Strategy.Type = []appsv1.DeploymentStrategyType{"", "Recreate"}[random.IntN(2)]
	pod := &d.Spec.Template.Spec
	pick(podSettings, pod, volumes)
	pick(containerSettings, &pod.Containers[0], "name: web")
	if random.IntN(2) == 0 {
		pod.Containers = append(pod.Containers, corev1.Container{})
		pick(containerSettings, &pod.Containers[1], "name: proxy, image: 'proxy:1'")
	}
	if random.IntN(3) == 0 {
		pod.InitContainers = []corev1.Container{{}}
		needsRunning := regexp.MustCompile("Probe|lifecycle").MatchString
		pick(slices.DeleteFunc(slices.Clone(containerSettings), needsRunning), &pod.InitContainers[0],
			"name: setup, image: 'setup:1'")
	}
	if random.IntN(2) == 0 {
		setOtherField(random, []any{pod, &pod.Containers[0], &d.Spec}[random.IntN(3)])
	}
	return d
}

// setOtherField sets a random field that the ingredients do not cover, so that the test includes the fields that later
// versions of the Kubernetes library add.
func setOtherField(random *rand.Rand, object any) {
	const covered = " Name Image Ports Containers InitContainers Template Selector Strategy Volumes Affinity " +
		"Resources Env EnvFrom VolumeMounts SecurityContext Lifecycle ReadinessProbe LivenessProbe StartupProbe " +
		"ImagePullSecrets TopologySpreadConstraints RestartPolicy "
	value := reflect.ValueOf(object).Elem()
	i := random.IntN(value.NumField())
	if field := value.Field(i); field.IsZero() && !strings.Contains(covered, " "+value.Type().Field(i).Name+" ") {
		fill(field)
	}
}

func fill(v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fill(v.Elem())
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		fill(v.Index(0))
	case reflect.Struct:
		fill(v.Field(0))
	case reflect.String:
		v.SetString("x")
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int32, reflect.Int64:
		v.SetInt(20)
	}
}
