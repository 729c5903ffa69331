package compare

import (
	"cmp"
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

func (c *comparer) container(p pair) {
	name := p.before.Name
	if c.Before.CronJob != nil && !p.isMain && !c.Before.IsInit(p.before) {
		c.Lose("Container %s is stopped when the main container ends, even if it has not finished.", name)
	}
	c.image(p)
	c.environment(p)
	c.resources(p)
	c.mounts(p)
	c.security(p)
	c.restarts(p)
	c.shutdown(p)
	for _, port := range p.before.Ports {
		if port.HostPort != 0 {
			c.Lose("Container %s no longer listens on port %d of its node.", name, port.HostPort)
		}
	}
	prefix := "Container " + name + ": "
	c.remainder(prefix+"lifecycle.", p.before.Lifecycle, p.after.Lifecycle, "preStop")
	c.remainder(prefix, p.before, p.after, "name", "image", "imagePullPolicy", "env", "envFrom", "resources", "volumeMounts",
		"securityContext", "readinessProbe", "livenessProbe", "startupProbe", "lifecycle", "ports", "restartPolicy")
}

// namedTag matches an image whose tag is a name such as production, which is usually pushed again for each release.
var namedTag = regexp.MustCompile(`:[^/\d]+$`)

func (c *comparer) image(p pair) {
	switch name, was, is := p.before.Name, pullPolicy(p.before), pullPolicy(p.after); {
	case p.before.Image != p.after.Image:
		c.Change("Container %s runs the image %s instead of %s.", name, p.after.Image, p.before.Image)
	case was == corev1.PullAlways && is != was && namedTag.MatchString(p.after.Image):
		c.Require("Pin the image of container %s to a version or digest. Without imagePullPolicy: Always, a node does not "+
			"pull the same tag again.", name)
	case was != is && !strings.Contains(p.after.Image, "@"):
		c.Change("The imagePullPolicy of container %s changes from %s to %s.", name, was, is)
	}
}

func pullPolicy(c *corev1.Container) corev1.PullPolicy {
	if spec.HasMovingTag(c.Image) {
		return cmp.Or(c.ImagePullPolicy, corev1.PullAlways)
	}
	return cmp.Or(c.ImagePullPolicy, corev1.PullIfNotPresent)
}

var (
	variableReference = regexp.MustCompile(`\$\$|\$\(([^)]*)\)`)
	// serviceLink matches a reference to one of the variables that Kubernetes sets for the Services of a namespace.
	serviceLink = regexp.MustCompile(`\$[({]?(\w+_(SERVICE_(HOST|PORT)|PORT_\d+_TCP)\w*)`)
)

// variables returns a digest of the value that each variable finally has, after references to earlier variables and to
// the pod's labels and annotations have been expanded.
func (w *Workload) variables(c *corev1.Container) map[string]string {
	all := map[string]string{}
	for _, e := range c.Env {
		value := variableReference.ReplaceAllStringFunc(e.Value, func(reference string) string {
			return cmp.Or(all[strings.Trim(reference, "$()")], reference)
		})
		if from := e.ValueFrom.DeepCopy(); from != nil {
			if from.FieldRef != nil {
				from.FieldRef.APIVersion = ""
				value = w.metadataField(from.FieldRef.FieldPath)
			}
			if field := from.ResourceFieldRef; field != nil && field.ContainerName == c.Name {
				field.ContainerName = ""
			}
			// The source was decoded from JSON, so marshaling cannot fail.
			raw, _ := json.Marshal(from)
			value += strings.ReplaceAll(string(raw), `,"optional":false`, "")
		}
		all[e.Name] = spec.Digest([]byte(value))
	}
	return all
}

// metadataField returns the label or annotation that a field path selects, or "" for any other field.
func (w *Workload) metadataField(fieldPath string) string {
	switch field, key, _ := strings.Cut(strings.TrimSuffix(fieldPath, "']"), "['"); field {
	case "metadata.labels":
		return w.Template.Labels[key]
	case "metadata.annotations":
		return w.Template.Annotations[key]
	}
	return ""
}

func (c *comparer) environment(p pair) {
	name := p.before.Name
	was, is := c.Before.variables(p.before), c.After.variables(p.after)
	for _, variable := range missingKeys(was, is, func(string) bool { return false }) {
		if is[variable] == "" {
			c.Lose("Container %s loses the variable %s.", name, variable)
		} else {
			c.Change("Container %s has another value in the variable %s.", name, variable)
		}
	}
	texts := slices.Concat(p.before.Command, p.before.Args)
	for _, e := range p.before.Env {
		texts = append(texts, e.Value)
	}
	for _, match := range serviceLink.FindAllStringSubmatch(strings.Join(texts, " "), -1) {
		if link := match[1]; is[link] == "" && !strings.HasPrefix(link, "KUBERNETES_") {
			c.Lose("Container %s uses %s, which Kubernetes no longer sets. Use the name and port of the Service.", name, link)
		}
	}
	sources := p.after.EnvFrom
	if p.isMain {
		// The first source is the operator's ConfigMap, whose name an original source may also have.
		sources = sources[1:]
	}
	for _, source := range p.before.EnvFrom {
		isSame := func(other corev1.EnvFromSource) bool { return sourceName(other) == sourceName(source) }
		if !slices.ContainsFunc(sources, isSame) {
			c.Lose("Container %s loses the variables of %s.", name, sourceName(source))
		}
	}
}

func sourceName(source corev1.EnvFromSource) string {
	name := "Secret " + ptr.Deref(source.SecretRef, corev1.SecretEnvSource{}).Name
	if source.ConfigMapRef != nil {
		name = "ConfigMap " + source.ConfigMapRef.Name
	}
	return strings.TrimSuffix(name+" with the prefix "+source.Prefix, " with the prefix ")
}

// Requests returns the requests of a container, including those that Kubernetes derives from its limits.
func Requests(c *corev1.Container) corev1.ResourceList {
	all := corev1.ResourceList{}
	maps.Copy(all, c.Resources.Limits)
	maps.Copy(all, c.Resources.Requests)
	return all
}

func (c *comparer) resources(p pair) {
	var changes []string
	compare := func(kind string, before, after corev1.ResourceList) {
		for _, name := range sets.List(sets.KeySet(before).Union(sets.KeySet(after))) {
			was, had := before[name]
			is, has := after[name]
			if !has {
				changes = append(changes, "no "+string(name)+" "+kind)
			} else if !had || !was.Equal(is) {
				changes = append(changes, "a "+string(name)+" "+kind+" of "+is.String())
			}
		}
	}
	compare("request", Requests(p.before), Requests(p.after))
	compare("limit", p.before.Resources.Limits, p.after.Resources.Limits)
	if len(changes) > 0 {
		c.Change("Container %s now has %s.", p.before.Name, strings.Join(changes, " and "))
	}
	c.remainder("Container "+p.before.Name+": resources.", p.before.Resources, p.after.Resources, "requests", "limits")
}

var sleepCommand = regexp.MustCompile(`^(?:[\w/]*sh -c )?(?:[\w/]*/)?sleep "?(\d+)s?"?;?\s*$`)

// PreStop returns a container's preStop hook. If the hook only sleeps, it returns the seconds instead.
func PreStop(c *corev1.Container) (hook *corev1.LifecycleHandler, sleepSeconds int64) {
	hook = ptr.Deref(c.Lifecycle, corev1.Lifecycle{}).PreStop
	if hook == nil {
		return nil, 0
	}
	if hook.Sleep != nil {
		return nil, hook.Sleep.Seconds
	}
	command := strings.Join(ptr.Deref(hook.Exec, corev1.ExecAction{}).Command, " ")
	if match := sleepCommand.FindStringSubmatch(command); match != nil {
		// The pattern admits only digits. An overflow results in the largest value.
		seconds, _ := strconv.ParseInt(match[1], 10, 32)
		return nil, seconds
	}
	return hook, 0
}

// GraceSeconds returns how long a pod may take to stop, including its preStop hooks.
func (w *Workload) GraceSeconds() int64 {
	return ptr.Deref(w.Template.Spec.TerminationGracePeriodSeconds, corev1.DefaultTerminationGracePeriodSeconds)
}

// shutdown compares what happens when a container stops. A sidecar stops after the main container, so it needs no sleep
// of its own, but the main container must then sleep for as long as any container did.
func (c *comparer) shutdown(p pair) {
	hadHook, slept := PreStop(p.before)
	hasHook, sleeps := PreStop(p.after)
	if hadHook != nil && hadHook.String() != hasHook.String() {
		c.Lose("Container %s loses its preStop hook.", p.before.Name)
	}
	if !p.isMain {
		return
	}
	if longest := c.Before.LongestSleep(); sleeps < longest && hasHook == nil {
		c.Change("A stopping pod waits %d seconds before SIGTERM, instead of %d.", sleeps, longest)
	}
	if was, is := c.Before.GraceSeconds()-slept, c.After.GraceSeconds()-sleeps; is < was {
		c.Lose("Container %s has %d seconds to stop, instead of %d.", p.before.Name, is, was)
	} else if is > was {
		c.Change("Container %s has %d seconds to stop, instead of %d.", p.before.Name, is, max(was, 0))
	}
}

// LongestSleep returns the longest time for which a container sleeps in its preStop hook.
func (w *Workload) LongestSleep() (longest int64) {
	for _, c := range w.Containers() {
		_, seconds := PreStop(c)
		longest = max(longest, seconds)
	}
	return longest
}
