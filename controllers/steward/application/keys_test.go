package application

import (
	"regexp"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

const (
	ownSecret       = "Secret shop"
	generatedSecret = "Secret shop.key"
	recordedSources = `{.metadata.annotations.platform\.steward\.sh/key-sources}`
	ownIsOptional   = containerPath + `.envFrom[?(@.secretRef.name=="shop")].secretRef.optional}`
)

// secret lets a Secret exist with exactly these keys.
func (f *fixture) secret(name string, keys ...string) {
	f.in.Keys[kinds.Secret.Named(name)] = sets.New(keys...)
}

func (f *fixture) noSecret(name string) { delete(f.in.Keys, kinds.Secret.Named(name)) }

// blockedBy returns the reason for which a child is blocked, or "".
func (f *fixture) blockedBy(name string) string {
	c := f.child(name)
	f.Expect(c.Object).NotTo(BeNil(), name)
	if c.SkipApply == nil {
		return ""
	}
	return c.SkipApply.Reason
}

// acceptKeys runs the command in the message of the Deployment.
func (f *fixture) acceptKeys() {
	match := regexp.MustCompile(`accept-keys=(\S+) --field-manager=terdut-plugin$`).FindStringSubmatch(f.child(workloadChild).SkipApply.Message)
	f.Expect(match).NotTo(BeNil())
	f.app.Annotations = map[string]string{v1alpha1.AnnotationAcceptKeys: match[1]}
}

func TestSourceOfAKey(t *testing.T) {
	const both = "envFrom: [{secretRef: {name: a}}, {secretRef: {name: b}}]"
	for name, c := range map[string]struct {
		workload string
		secrets  map[string]string
		want     string
	}{
		"generated":            {"", map[string]string{"shop.key": "KEY"}, "KEY=Secret/shop.key"},
		"no value":             {"", map[string]string{"shop.key": "other"}, ""},
		"own before generated": {"", map[string]string{"shop.key": "KEY", "shop": "KEY"}, "KEY=Secret/shop"},
		"envFrom before own":   {both, map[string]string{"shop": "KEY", "a": "KEY"}, "KEY=Secret/a"},
		"the last of envFrom":  {both, map[string]string{"a": "KEY", "b": "KEY"}, "KEY=Secret/b"},
		"a prefix":             {"envFrom: [{prefix: K, secretRef: {name: a}}]", map[string]string{"a": "EY"}, "KEY=Secret/a/EY"},
		"env before envFrom":   {both + ", env: [{name: KEY, value: v}]", map[string]string{"b": "KEY"}, "KEY=env"},
		"a reference": {
			"env: [{name: KEY, valueFrom: {secretKeyRef: {name: a, key: k}}}]", map[string]string{"a": "k"}, "KEY=Secret/a/k",
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, "workload: {generate: [{name: KEY}], "+c.workload+"}")
			for secret, key := range c.secrets {
				f.secret(secret, key)
			}
			f.Expect(f.field(workloadChild, recordedSources)).To(Equal(c.want))
		})
	}
}

func TestNoKeyIsGeneratedWhileASourceIsLate(t *testing.T) {
	for source, want := range map[string]string{
		"{secretRef: {name: late}}":                 v1alpha1.ReasonSecretNotFound,
		"{configMapRef: {name: late}}":              v1alpha1.ReasonConfigMissing,
		"{secretRef: {name: shop}}":                 v1alpha1.ReasonSecretNotFound,
		"{secretRef: {name: late, optional: true}}": "",
		"{configMapRef: {name: shop}}":              "",
	} {
		f := newFixture(t, "workload: {generate: [{name: KEY}], envFrom: ["+source+"]}")
		clear(f.in.Keys)
		f.Expect(f.blockedBy(generatedSecret)).To(Equal(want), source)
	}
}

func TestChangedSourcesStallUntilAccepted(t *testing.T) {
	f := newFixture(t, "workload: {generate: [{name: KEY}, {name: B}, {name: C}]}\ndatabase: {}\nworkers: [{name: mail}]")
	f.secret("shop.key", "KEY")
	f.secret("shop.b", "B")
	f.secret("shop.c", "C")
	f.applied()
	f.secret("shop", "KEY", "B")
	f.Expect(f.blockedBy(workloadChild)).To(Equal(v1alpha1.ReasonKeySourceChanged))
	f.Expect(f.blockedBy("Deployment shop-mail")).To(Equal(v1alpha1.ReasonKeySourceChanged))
	f.Expect(f.field(clusterChild, recordedSources)).To(Equal("B=Secret/shop.b,C=Secret/shop.c,KEY=Secret/shop.key"))
	f.acceptKeys()
	f.Expect(f.blockedBy(workloadChild)).To(BeEmpty())

	f.secret("shop", "KEY", "B", "C")
	f.acceptKeys()
	f.Expect(f.blockedBy(workloadChild)).To(BeEmpty(), "the second command keeps what the first has accepted")
	f.applied()
	f.Expect(f.field(clusterChild, recordedSources)).To(Equal("B=Secret/shop,C=Secret/shop,KEY=Secret/shop"))

	f.secret("shop", "B", "C")
	f.Expect(f.blockedBy(workloadChild)).To(Equal(v1alpha1.ReasonKeySourceChanged), "the annotation does not permit the way back")
	f.in.Workload.Deployment = nil
	f.Expect(f.blockedBy(workloadChild)).To(Equal(v1alpha1.ReasonKeySourceChanged), "the database remembers")
}

func TestPreviewDoesNotGuessAtHiddenSources(t *testing.T) {
	f := newFixture(t, "workload: {generate: [{name: KEY}]}")
	f.secret("shop", "KEY")
	f.applied()
	clear(f.in.Keys)
	assumeKeys(f.app, f.in, &f.facts, func(kinds.Ref) bool { return true })
	f.Expect(f.blockedBy(workloadChild)).To(BeEmpty())
	f.Expect(f.field(workloadChild, recordedSources)).To(Equal("KEY=Secret/shop"))
}

func TestOwnSecretIsRequiredOnceFilled(t *testing.T) {
	f := newFixture(t, "workload: {}")
	f.secret("shop")
	f.applied()
	f.noSecret("shop")
	f.Expect(f.blockedBy(workloadChild)).To(BeEmpty())
	f.Expect(f.field(workloadChild, ownIsOptional)).To(Equal("true"))
	f.secret("shop", "TOKEN")
	f.Expect(f.field(workloadChild, ownIsOptional)).To(Equal("false"))
	f.applied()
	f.noSecret("shop")
	f.Expect(f.child(workloadChild).SkipApply.Message).To(HaveSuffix("kubectl -n prod create secret generic shop"))
	f.Expect(f.child(ownSecret).Object).To(BeNil())
}

// An Application of 0.3 may have a value of the user's beside a generated one.
func TestApplicationOf03GetsItsRecordWithoutARestart(t *testing.T) {
	f := newFixture(t, newFixture(t, "").read("testdata", "service.yaml"))
	f.secret("shop.secret-key", "SECRET_KEY")
	f.secret("shop", "SECRET_KEY")
	f.app.Spec.Migration = nil
	f.stored("0.3", "service.yaml")
	f.Expect(f.blockedBy(workloadChild)).To(BeEmpty())
	f.Expect(f.field(workloadChild, recordedSources)).To(Equal("SECRET_KEY=Secret/shop"))
	f.Expect(f.field(workloadChild, ownIsOptional)).To(Equal("true"))
	f.applied()
	f.noSecret("shop")
	f.Expect(f.blockedBy(workloadChild)).To(Equal(v1alpha1.ReasonSecretNotFound))
}
