package compare

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
)

// bookkeeping matches the labels and annotations with which deployment tools track objects and trigger restarts.
var bookkeeping = regexp.MustCompile(`^((meta\.)?helm\.sh/|argocd\.argoproj\.io/|\w+\.toolkit\.fluxcd\.io/|` +
	`(kubectl|deployment)\.kubernetes\.io/|kubernetes\.io/change-cause$|app\.kubernetes\.io/(managed-by|version)$|` +
	`checksum[/-]|platform\.steward\.sh/)`)

// IsBookkeeping reports whether a label or annotation means nothing once the operator manages the object.
func IsBookkeeping(key string) bool { return bookkeeping.MatchString(key) }

func (c *comparer) metadata() {
	c.annotations("The "+c.After.Kind+" loses", c.Before.Annotations, c.After.Annotations)
	c.annotations("The pods lose", c.Before.Template.Annotations, c.After.Template.Annotations)
	if keys := missingKeys(c.Before.Template.Labels, c.After.Template.Labels, IsBookkeeping); len(keys) > 0 {
		c.Change("These labels of the pods change, so check what selects by them: %s.", strings.Join(keys, ", "))
	}
}

// annotations notes the annotations that are missing or different. The subject begins the sentence.
func (c *comparer) annotations(subject string, before, after map[string]string) {
	if keys := missingKeys(before, after, IsBookkeeping); len(keys) > 0 {
		c.Change("%s these annotations: %s.", subject, strings.Join(keys, ", "))
	}
}

// pod compares the settings that apply to the whole pod.
func (c *comparer) pod() {
	before, after := c.Before.Template.Spec, c.After.Template.Spec
	c.identity()
	c.placement()
	c.podSecurity()
	if ptr.Deref(before.EnableServiceLinks, true) && !ptr.Deref(after.EnableServiceLinks, true) {
		c.Change("The pods no longer receive variables such as REDIS_SERVICE_HOST for the Services of their namespace.")
	}
	if dns := before.DNSConfig; dns != nil && len(dns.Nameservers)+len(dns.Searches) == 0 {
		if len(dns.Options) > 0 {
			c.Change("The resolver options in dnsConfig return to their defaults.")
		}
		before.DNSConfig = nil
	}
	if before.DNSPolicy == corev1.DNSClusterFirstWithHostNet && !before.HostNetwork {
		before.DNSPolicy = corev1.DNSClusterFirst
	}
	prefix := "spec.template.spec."
	if c.Before.CronJob != nil {
		prefix = "spec.jobTemplate." + prefix
	}
	c.remainder(prefix, before, after,
		"containers", "initContainers", "volumes", "securityContext", "restartPolicy", "terminationGracePeriodSeconds",
		"serviceAccountName", "serviceAccount", "automountServiceAccountToken", "imagePullSecrets", "enableServiceLinks",
		"nodeSelector", "affinity", "topologySpreadConstraints")
}

// identity compares the credentials that the pods have for Kubernetes and for their registry.
func (c *comparer) identity() {
	was, is := c.Before.AccountName(), c.After.AccountName()
	if was != is && was != "default" {
		c.Require("Give ServiceAccount %s the role bindings and the cloud identity of %s, which the pods no longer use.",
			is, was)
	}
	const noToken = "The pods no longer have a token for the Kubernetes API. If they need one, set apiToken."
	switch had, has := c.Before.HasToken(), c.After.HasToken(); {
	case had && !has && was == "default":
		c.Change(noToken)
	case had && !has:
		c.Lose(noToken)
	case has && !had:
		c.Change("The pods now have a token for the Kubernetes API.")
	}
	for _, secret := range c.Before.PullSecrets() {
		if !slices.Contains(c.After.PullSecrets(), secret) {
			c.Lose("The pods no longer pull their images with Secret %s.", secret.Name)
		}
	}
}

// NodeSelector returns the labels that a node must have. They include a required node affinity if a selector can
// express it. Otherwise isComplete is false.
func (w *Workload) NodeSelector() (selector map[string]string, isComplete bool) {
	pod := &w.Template.Spec
	affinity := ptr.Deref(ptr.Deref(pod.Affinity, corev1.Affinity{}).NodeAffinity, corev1.NodeAffinity{})
	terms := ptr.Deref(affinity.RequiredDuringSchedulingIgnoredDuringExecution, corev1.NodeSelector{}).NodeSelectorTerms
	if len(terms) != 1 || len(terms[0].MatchFields) > 0 {
		return pod.NodeSelector, len(terms) == 0
	}
	selector = labels.Merge(pod.NodeSelector, nil)
	isComplete = true
	for _, e := range terms[0].MatchExpressions {
		_, isTaken := selector[e.Key]
		matchesAll := e.Key == corev1.LabelHostname && e.Operator == corev1.NodeSelectorOpExists
		if e.Operator == corev1.NodeSelectorOpIn && len(e.Values) == 1 && (!isTaken || selector[e.Key] == e.Values[0]) {
			selector[e.Key] = e.Values[0]
		} else if !matchesAll {
			isComplete = false
		}
	}
	return selector, isComplete
}

// placement compares where the pods may run.
func (c *comparer) placement() {
	was, isComplete := c.Before.NodeSelector()
	is, _ := c.After.NodeSelector()
	if !isComplete {
		c.Lose("The required node affinity has no equivalent in the Application, so the pods can run on other nodes.")
	}
	if keys := missingKeys(was, is, func(string) bool { return false }); len(keys) > 0 {
		c.Lose("The pods are no longer restricted to the same nodes by %s.", strings.Join(keys, ", "))
	} else if !maps.Equal(was, is) {
		c.Change("The pods are restricted to fewer nodes.")
	}
	affinity := ptr.Deref(c.Before.Template.Spec.Affinity, corev1.Affinity{})
	if len(ptr.Deref(affinity.NodeAffinity, corev1.NodeAffinity{}).PreferredDuringSchedulingIgnoredDuringExecution) > 0 {
		c.Change("The pods no longer prefer certain nodes.")
	}
	near := ptr.Deref(affinity.PodAffinity, corev1.PodAffinity{})
	if len(near.RequiredDuringSchedulingIgnoredDuringExecution) > 0 {
		c.Lose("The required pod affinity has no equivalent in the Application.")
	}
	if len(near.PreferredDuringSchedulingIgnoredDuringExecution) > 0 {
		c.Change("The pods no longer prefer to run near certain other pods.")
	}
	apart := ptr.Deref(affinity.PodAntiAffinity, corev1.PodAntiAffinity{})
	constraints := c.Before.Template.Spec.TopologySpreadConstraints
	isStrict := func(t corev1.TopologySpreadConstraint) bool { return t.WhenUnsatisfiable == corev1.DoNotSchedule }
	if len(apart.RequiredDuringSchedulingIgnoredDuringExecution) > 0 || slices.ContainsFunc(constraints, isStrict) {
		c.Change("The pods are spread over nodes and zones where possible, and no longer by a required rule.")
	} else if len(constraints) > 0 || !equality.Semantic.DeepEqual(apart, corev1.PodAntiAffinity{}) {
		c.Change("The operator's preference for spreading the pods over nodes and zones replaces yours.")
	}
}
