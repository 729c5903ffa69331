package convert_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
)

// containerSettings and podSettings are the ingredients of the generated Deployments. Alternatives are separated by "|",
// and each # becomes a random number.
var (
	containerSettings = []string{
		"command: [serve], args: ['yes', '#', \"a\\n  b\\n\"]",
		"env: [{name: A, value: '#'}, {name: B, value: $(A)}, {name: A, value: 'on'}]|env: [{name: A, valueFrom: {secretKeyRef: {name: s, key: k}}}]|" +
			"env: [{name: A, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}]",
		"envFrom: [{secretRef: {name: s}, prefix: S_}, {configMapRef: {name: settings}}]",
		"resources: {limits: {cpu: #m, memory: #Gi}}|resources: {requests: {cpu: 0.5}}",
		"imagePullPolicy: Always|imagePullPolicy: Never",
		"readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: #, timeoutSeconds: #, initialDelaySeconds: #}|" +
			"readinessProbe: {tcpSocket: {port: 8080}}|readinessProbe: {exec: {command: [check]}, successThreshold: 2}|" +
			"readinessProbe: {httpGet: {path: /ready, port: 8080, scheme: HTTPS}}",
		"livenessProbe: {httpGet: {path: /live, port: 8080}, periodSeconds: #, failureThreshold: #, timeoutSeconds: #}|" +
			"livenessProbe: {httpGet: {path: /live, port: 9000}}|livenessProbe: {exec: {command: [check]}, initialDelaySeconds: #0}|" +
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
		"securityContext: {fsGroup: #, runAsUser: #}|securityContext: {supplementalGroups: [#00]}|securityContext: {seccompProfile: {type: Unconfined}}",
		"nodeSelector: {pool: a}, tolerations: [{key: a, operator: Exists}], priorityClassName: high",
		"automountServiceAccountToken: false|serviceAccountName: other",
		"imagePullSecrets: [{name: registry}]",
		"enableServiceLinks: false",
		"affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: " +
			"[{key: zone, operator: NotIn, values: [a]}]}]}}}|topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule}]",
	}
)

const volumes = `volumes: [{name: tmp, emptyDir: {}}, {name: data, persistentVolumeClaim: {claimName: files}},
	{name: tls, secret: {secretName: tls}}, {name: host, hostPath: {path: /var}}, {name: scripts, configMap: {name: scripts, defaultMode: 493}}]`

// generate returns a random Deployment. Each container has its own image, by which the test recognizes it.
func generate(g *WithT, random *rand.Rand) *appsv1.Deployment {
	pick := func(settings []string, into any, fixed string) {
		chosen := []string{fixed}
		for _, setting := range settings {
			if alternatives := strings.Split(setting, "|"); random.IntN(3) == 0 {
				chosen = append(chosen, alternatives[random.IntN(len(alternatives))])
			}
		}
		text := regexp.MustCompile("#").ReplaceAllStringFunc(strings.Join(chosen, ", "), func(string) string { return fmt.Sprint(1 + random.IntN(60)) })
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
		pick(slices.DeleteFunc(slices.Clone(containerSettings), needsRunning), &pod.InitContainers[0], "name: setup, image: 'setup:1'")
	}
	if random.IntN(2) == 0 {
		setOtherField(random, []any{pod, &pod.Containers[0], &d.Spec}[random.IntN(3)])
	}
	return d
}

// setOtherField sets a random field that the ingredients do not cover, so that the test includes the fields that later
// versions of the Kubernetes library add.
func setOtherField(random *rand.Rand, object any) {
	const covered = " Name Image Ports Containers InitContainers Template Selector Strategy Volumes Affinity Resources Env EnvFrom VolumeMounts " +
		"SecurityContext Lifecycle ReadinessProbe LivenessProbe StartupProbe ImagePullSecrets TopologySpreadConstraints RestartPolicy "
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

// behavior is a simple model of what a Deployment does. It shares no code with package compare. Building it applies the
// equivalences that the reference page lists, so that equivalent Deployments have equal models.
type behavior struct {
	Deployment appsv1.DeploymentSpec
	Pod        corev1.PodSpec
	// Readiness maps each check to its timing.
	Readiness  map[string]string
	Containers map[string]containerBehavior
}

type containerBehavior struct {
	corev1.Container
	Variables, Mounts map[string]string
	// SecondsToStop excludes a sleep in the preStop hook.
	SecondsToStop int64
	// Liveness and Startup describe the checks, and SecondsToFail and SecondsToStart how long they may fail.
	Liveness, Startup             string
	SecondsToFail, SecondsToStart int32
	Timeout                       int32
}

func behaviorOf(d *appsv1.Deployment) behavior {
	d = d.DeepCopy()
	pod := d.Spec.Template.Spec
	b := behavior{Deployment: d.Spec, Pod: pod, Readiness: map[string]string{}, Containers: map[string]containerBehavior{}}
	for _, c := range slices.Concat(pod.InitContainers, pod.Containers) {
		b.Containers[strings.TrimSuffix(c.Image, ":1")] = containerBehaviorOf(&pod, c)
		if p := c.ReadinessProbe; p != nil {
			b.Readiness[action(p)] = fmt.Sprint(window(p), max(p.TimeoutSeconds, 1), p.InitialDelaySeconds, max(p.SuccessThreshold, 1))
		}
	}
	b.Deployment.Template, b.Deployment.Selector, b.Deployment.RevisionHistoryLimit = corev1.PodTemplateSpec{}, nil, nil
	b.Deployment.Strategy = appsv1.DeploymentStrategy{Type: cmp.Or(d.Spec.Strategy.Type, "RollingUpdate")}
	b.Pod.Containers, b.Pod.InitContainers, b.Pod.Volumes, b.Pod.TerminationGracePeriodSeconds = nil, nil, nil, nil
	security := ptr.Deref(pod.SecurityContext, corev1.PodSecurityContext{})
	b.Pod.SecurityContext = &corev1.PodSecurityContext{FSGroup: security.FSGroup, SupplementalGroups: security.SupplementalGroups}
	b.Pod.AutomountServiceAccountToken = cmp.Or(pod.AutomountServiceAccountToken, new(true))
	b.Pod.EnableServiceLinks = cmp.Or(pod.EnableServiceLinks, new(true))
	b.Pod.HostUsers = cmp.Or(pod.HostUsers, new(true))
	return b
}

func containerBehaviorOf(pod *corev1.PodSpec, c corev1.Container) containerBehavior {
	b := containerBehavior{Variables: map[string]string{}, Mounts: map[string]string{}, SecondsToStop: ptr.Deref(pod.TerminationGracePeriodSeconds, 30)}
	for _, e := range c.Env {
		source, _ := json.Marshal(e.ValueFrom)
		b.Variables[e.Name] = strings.ReplaceAll(e.Value, "$(A)", cmp.Or(b.Variables["A"], "$(A)")) + string(source)
	}
	for _, m := range c.VolumeMounts {
		b.Mounts[m.MountPath] = mounted(pod, m)
	}
	if p := c.LivenessProbe; p != nil {
		b.Liveness, b.SecondsToFail, b.Timeout = action(p), window(p), max(p.TimeoutSeconds, 1)
	}
	if p := cmp.Or(c.StartupProbe, c.LivenessProbe); p != nil {
		b.Startup, b.SecondsToStart = action(p), p.InitialDelaySeconds+window(p)
	}
	if c.Lifecycle != nil && c.Lifecycle.PreStop != nil && c.Lifecycle.PreStop.Sleep != nil {
		b.SecondsToStop -= c.Lifecycle.PreStop.Sleep.Seconds
		c.Lifecycle = nil
	}
	security, inherited := ptr.Deref(c.SecurityContext, corev1.SecurityContext{}), ptr.Deref(pod.SecurityContext, corev1.PodSecurityContext{})
	security.RunAsUser, security.SeccompProfile = cmp.Or(security.RunAsUser, inherited.RunAsUser), inherited.SeccompProfile
	security.RunAsNonRoot = new(ptr.Deref(cmp.Or(security.RunAsNonRoot, inherited.RunAsNonRoot), false) || ptr.Deref(security.RunAsUser, 0) > 0)
	security.ReadOnlyRootFilesystem = cmp.Or(security.ReadOnlyRootFilesystem, new(false))
	if *security.ReadOnlyRootFilesystem {
		b.Mounts["/tmp"] = "temporary"
	}
	if c.Resources.Requests == nil {
		c.Resources.Requests = c.Resources.Limits
	}
	c.EnvFrom = slices.DeleteFunc(c.EnvFrom, func(from corev1.EnvFromSource) bool { return strings.Contains(from.String(), "Name:shop,") })
	c.SecurityContext, c.Name, c.Ports, c.Env, c.VolumeMounts, c.RestartPolicy = &security, "", nil, nil, nil, nil
	c.ReadinessProbe, c.LivenessProbe, c.StartupProbe = nil, nil, nil
	b.Container = c
	return b
}

func mounted(pod *corev1.PodSpec, m corev1.VolumeMount) string {
	switch v := pod.Volumes[slices.IndexFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == m.Name })]; {
	case v.EmptyDir != nil:
		return "temporary"
	case v.PersistentVolumeClaim != nil:
		return fmt.Sprint("claim ", v.PersistentVolumeClaim.ClaimName, m.SubPath, m.ReadOnly)
	case v.Secret != nil:
		return fmt.Sprint("secret ", v.Secret.SecretName, m.SubPath, ptr.Deref(v.Secret.DefaultMode, 0o644))
	case v.ConfigMap != nil:
		return fmt.Sprint("configMap ", v.ConfigMap.Name, m.SubPath, ptr.Deref(v.ConfigMap.DefaultMode, 0o644))
	default:
		return v.String()
	}
}

func window(p *corev1.Probe) int32 {
	return cmp.Or(p.PeriodSeconds, 10) * cmp.Or(p.FailureThreshold, 3)
}

func action(p *corev1.Probe) string {
	number := func(port intstr.IntOrString) string { return strings.Replace(port.String(), "http", "8080", 1) }
	switch {
	case p.HTTPGet != nil:
		return string(p.HTTPGet.Scheme) + p.HTTPGet.Path + ":" + number(p.HTTPGet.Port)
	case p.TCPSocket != nil:
		return "tcp:" + number(p.TCPSocket.Port)
	}
	return "exec"
}

// expectation says which note must name a difference in the model, unless the difference is a listed equivalence. In the
// note, $1 and $2 stand for the groups of the path.
type expectation struct {
	path, note   string
	isEquivalent func(f preview.Field) bool
}

func wasUnset(f preview.Field) bool { return f.Before == nil }

func grows(limit float64) func(preview.Field) bool {
	return func(f preview.Field) bool {
		before, _ := f.Before.(float64)
		after, _ := f.After.(float64)
		return after >= before && after < before+limit
	}
}

var expectations = []expectation{
	{`Deployment.minReadySeconds`, `ready for 10 seconds`, grows(11)},
	{`Deployment.progressDeadlineSeconds`, `counts as failed`, func(f preview.Field) bool { return wasUnset(f) || grows(1e6)(f) }},
	{`Pod.serviceAccount`, `Give ServiceAccount shop`, wasUnset},
	{`Pod.affinity.podAntiAffinity|Pod.topologySpreadConstraints`, `spread`, wasUnset},
	{`Pod.affinity.nodeAffinity`, `node affinity`, nil},
	{`Pod.enableServiceLinks`, `REDIS_SERVICE_HOST`, nil},
	{`Pod.securityContext.(\w+)`, `securityContext.$1`, nil},
	{`Readiness.*?(/\w+)`, `[Rr]eadiness.* $1 `, nil},
	{`Readiness.tcp`, `[Rr]eadiness.* a connection`, nil},
	{`Readiness.exec`, `[Rr]eadiness.* a command`, nil},
	{`Containers.(\w+).Variables.(\w+)`, `$1 .*variable $2`, nil},
	{`Containers.(\w+).Mounts.(.*)`, `$1 .*$2`, nil},
	{`Containers.(\w+).resources`, `$1 now has`, nil},
	{`Containers.(\w+).imagePullPolicy`, `imagePullPolicy of container $1`, nil},
	{`Containers.(\w+).lifecycle.preStop`, `$1 loses its preStop`, nil},
	{`Containers.(\w+).lifecycle.postStart`, `$1: lifecycle.postStart`, nil},
	{`Containers.(\w+).securityContext.seccompProfile`, `seccomp`, nil},
	{`Containers.(\w+).securityContext.runAs(User|Group)`, `$1 runs as`, nil},
	{`Containers.(\w+).securityContext.capabilities`, `$1 .*capabilit`, nil},
	{`Containers.(\w+).securityContext.(\w+)`, `$1.* (securityContext.)?$2`, nil},
	{`Containers.(\w+).(Liveness|Timeout)`, `$1 (loses its liveness|is now restarted|is restarted after)`, nil},
	{`Containers.(\w+).SecondsToFail`, `$1 (loses its liveness|is now restarted|is restarted after)`, grows(60)},
	{`Containers.(\w+).Startup`, `$1 (loses its (startup|liveness)|is now restarted)`, nil},
	{`Containers.(\w+).SecondsToStart`, `$1 (loses its (startup|liveness)|has \d+ seconds to start)`, grows(1e6)},
	{`Containers.(\w+).SecondsToStop`, `$1 has \d+ seconds to stop`, nil},
	{`Containers.(\w+).(\w+)`, `$1: $2`, nil},
	{`(?:Pod|Deployment).(\w+)`, `$1`, nil},
}

// TestEveryDifferenceIsNamed converts generated Deployments, renders each result, and compares the two with a model of its
// own. Each difference must be a listed equivalence, or be named in a note.
func TestEveryDifferenceIsNamed(t *testing.T) {
	seeds := uint64(2000)
	if testing.Short() {
		seeds = 300
	}
	intact := 0
	for seed := range seeds {
		g := NewWithT(t)
		original := generate(g, rand.New(rand.NewPCG(seed, 0)))
		text := asJSON(g, original)
		c := convertOne(t, text, service)
		notes := strings.Join(slices.Concat(c.Lost, c.Steps, c.Changed), "\n")
		rendered := renderDeployment(t, c)
		before, after := behaviorOf(original), behaviorOf(rendered)
		main := strings.TrimSuffix(rendered.Spec.Template.Spec.Containers[0].Image, ":1")
		for _, f := range preview.Diff("", asValue(g, before), asValue(g, after)) {
			// A sidecar stops after the main container, within the same grace period.
			if strings.HasSuffix(f.Field, ".SecondsToStop") && f.Field != "Containers."+main+".SecondsToStop" {
				continue
			}
			g.Expect(isExplained(f, notes)).To(BeTrue(), "seed %d: %+v is not named.\n%s\n%s\n%s", seed, f, text, c.YAML, notes)
		}
		for name, was := range before.Containers {
			if is := after.Containers[name]; is.Liveness != "" {
				g.Expect(is.SecondsToFail).To(BeNumerically(">=", was.SecondsToFail), "seed %d restarts sooner", seed)
				g.Expect(is.SecondsToStart).To(BeNumerically(">=", was.SecondsToStart), "seed %d restarts sooner", seed)
			}
		}
		if len(c.Lost) == 0 {
			intact++
		}
	}
	NewWithT(t).Expect(intact).To(BeNumerically(">", seeds/10), "the notes would be trivially complete if nothing were converted")
}

func isExplained(f preview.Field, notes string) bool {
	for _, e := range expectations {
		path := regexp.MustCompile("^(?:" + e.path + ")")
		if match := path.FindStringSubmatchIndex(f.Field); match != nil {
			note := path.ExpandString(nil, strings.NewReplacer("$1", "${1}", "$2", "${2}").Replace(e.note), f.Field, match)
			return (e.isEquivalent != nil && e.isEquivalent(f)) || regexp.MustCompile(string(note)).MatchString(notes)
		}
	}
	return false
}

func asJSON(g *WithT, value any) string {
	raw, err := json.Marshal(value)
	g.Expect(err).NotTo(HaveOccurred())
	return string(raw)
}

func asValue(g *WithT, b behavior) (value any) {
	g.Expect(json.Unmarshal([]byte(asJSON(g, b)), &value)).To(Succeed())
	return value
}
