package render

import (
	"encoding/json"
	"fmt"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

// defaults numbers the sets of defaults whose change restarts pods. A child carries the number that
// it was rendered with, and gets the latest one with the next change that restarts it anyway.
type defaults int

const (
	// defaults02 are those of release 0.2, which wrote no number.
	defaults02 defaults = iota + 1
	// Defaults03 are the defaults of release 0.3.
	Defaults03
	// Defaults04 are the defaults of release 0.4.
	Defaults04

	latestDefaults = Defaults04
	// claimDefaults is the number on every claim: no later default concerns a claim.
	claimDefaults = Defaults03
)

// defaultsByRelease has the values of the annotation take-defaults.
var defaultsByRelease = map[string]defaults{"0.3": Defaults03, "0.4": Defaults04}

// asksForNewDefaults reports whether the annotation take-defaults asks for later defaults than a child has.
func asksForNewDefaults(app *v1alpha1.Application, has defaults) bool {
	return defaultsByRelease[app.Annotations[v1alpha1.AnnotationTakeDefaults]] > has
}

// defaultsWarnings returns a warning if the annotation take-defaults names no release.
func defaultsWarnings(app *v1alpha1.Application) []string {
	release, found := app.Annotations[v1alpha1.AnnotationTakeDefaults]
	if !found || defaultsByRelease[release] != 0 {
		return nil
	}
	return []string{fmt.Sprintf("the annotation %s names no release with new defaults: set it to \"0.4\"", v1alpha1.AnnotationTakeDefaults)}
}

func DefaultsOf(annotations map[string]string) defaults {
	number, err := strconv.Atoi(annotations[v1alpha1.AnnotationDefaults])
	if err != nil {
		return defaults02
	}
	return min(defaults(number), latestDefaults)
}

// Annotations returns a new map that records the number.
func (d defaults) Annotations() map[string]string {
	if d == defaults02 {
		return map[string]string{}
	}
	return map[string]string{v1alpha1.AnnotationDefaults: strconv.Itoa(int(d))}
}

// dataDefaults returns the defaults of a database or queue, which restarts when its resources change.
func dataDefaults(app *v1alpha1.Application, existing metav1.ObjectMeta, previous, desired corev1.ResourceRequirements) defaults {
	// Without a record of what was rendered, a difference may be a repair, which stays.
	resized := existing.Annotations[apply.RenderedAnnotation] != "" && !equality.Semantic.DeepEqual(previous, desired)
	if existing.Name == "" || resized || asksForNewDefaults(app, DefaultsOf(existing.Annotations)) {
		return latestDefaults
	}
	return DefaultsOf(existing.Annotations)
}

// annotationTemplateHash is on Deployments with older defaults. It shows whether the rendered pod
// template has changed; the live one does not, because the API server and admission add to it.
const annotationTemplateHash = v1alpha1.Domain + "/template-hash"

// chooseTemplate returns the pod template with the defaults that apply, and the annotations of its Deployment.
func chooseTemplate(app *v1alpha1.Application, p Pods, build func(defaults) *podTemplate) (*podTemplate, map[string]string) {
	if p.Deployment == nil {
		return WithHash(build(latestDefaults), p.Hash), nil
	}
	annotations := p.Deployment.Spec.Template.Annotations
	has := DefaultsOf(annotations)
	if has == latestDefaults || asksForNewDefaults(app, has) {
		return WithHash(build(latestDefaults), p.Hash), nil
	}
	template := build(has)
	content, _ := json.Marshal(template) // an apply configuration has nothing that fails
	hash := Digest(append(content, p.Hash...))
	recorded := p.Deployment.Annotations[annotationTemplateHash]
	// The first reconcile after an upgrade has no record, and can compare only the values of Secrets.
	secretsHash := p.Hash
	if has.HashesWholeSecrets() {
		secretsHash = p.Hash02
	}
	if hash == recorded || recorded == "" && secretsHash == annotations[v1alpha1.AnnotationSecretsHash] {
		return WithHash(template, annotations[v1alpha1.AnnotationSecretsHash]), map[string]string{annotationTemplateHash: hash}
	}
	return WithHash(build(latestDefaults), p.Hash), nil
}

func WithHash(template *podTemplate, hash string) *podTemplate {
	if hash == "" {
		return template
	}
	return template.WithAnnotations(map[string]string{v1alpha1.AnnotationSecretsHash: hash})
}

// SecretsOfFormat02 returns what release 0.2 hashed for the workload: whole Secrets, sorted by name.
// That hash shows whether a value has changed during the upgrade. It returns nil unless 0.2 was the
// last to apply the Deployment.
func SecretsOfFormat02(app *v1alpha1.Application, deployment *appsv1.Deployment) []Use {
	if app.Spec.Workload == nil || deployment == nil || !DefaultsOf(deployment.Spec.Template.Annotations).HashesWholeSecrets() || deployment.Annotations[annotationTemplateHash] != "" {
		return nil
	}
	names := sets.New[string]()
	for _, s := range injectedServices(app) {
		names.Insert(s.Secret)
	}
	for _, use := range WorkloadOf(app).Uses() {
		if use.Kind == kinds.Secret {
			names.Insert(use.Name)
		}
	}
	var uses []Use
	for _, name := range sets.List(names) {
		uses = append(uses, Use{Ref: kinds.Secret.Named(name)})
	}
	return uses
}
