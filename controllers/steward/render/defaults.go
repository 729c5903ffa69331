package render

import (
	"encoding/json"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
)

// defaults numbers the sets of defaults whose change restarts pods. A child carries the number that
// it was rendered with, and gets the latest one with the next change that restarts it anyway.
type defaults int

const (
	// defaults02 are those of release 0.2, which wrote no number.
	defaults02 defaults = iota + 1
	// defaults03 add the preStop hook, exact hashes, memory requests that follow the limit, portable
	// and extensible URLs, shared_buffers, switchover, and the disruption budget of a queue.
	defaults03

	latestDefaults = defaults03
)

func defaultsOf(annotations map[string]string) defaults {
	number, err := strconv.Atoi(annotations[v1alpha1.AnnotationDefaults])
	if err != nil {
		return defaults02
	}
	return min(defaults(number), latestDefaults)
}

// annotations returns a new map that records the number.
func (d defaults) annotations() map[string]string {
	if d == defaults02 {
		return map[string]string{}
	}
	return map[string]string{v1alpha1.AnnotationDefaults: strconv.Itoa(int(d))}
}

// dataDefaults returns the defaults of a database or queue, which restarts when its resources change.
func dataDefaults(live metav1.ObjectMeta, previous, desired corev1.ResourceRequirements) defaults {
	// Without a record of what was rendered, a difference may be a repair, which stays.
	resized := live.Annotations[apply.RenderedAnnotation] != "" && !equality.Semantic.DeepEqual(previous, desired)
	if live.Name == "" || resized {
		return latestDefaults
	}
	return defaultsOf(live.Annotations)
}

// annotationTemplateHash is on Deployments with older defaults. It shows whether the rendered pod
// template has changed; the live one does not, because the API server and admission add to it.
const annotationTemplateHash = v1alpha1.Domain + "/template-hash"

// chooseTemplate returns the pod template with the defaults that apply, and the annotations of its Deployment.
func chooseTemplate(p Pods, build func(defaults) *podTemplate) (*podTemplate, map[string]string) {
	if p.Live == nil || defaultsOf(p.Live.Spec.Template.Annotations) == latestDefaults {
		return withHash(build(latestDefaults), p.Hash), nil
	}
	live := p.Live.Spec.Template.Annotations
	template := build(defaultsOf(live))
	content, _ := json.Marshal(template) // an apply configuration has nothing that fails
	hash, recorded := digest(append(content, p.Hash...)), p.Live.Annotations[annotationTemplateHash]
	if hash == recorded || recorded == "" && p.Hash02 == live[v1alpha1.AnnotationSecretsHash] {
		return withHash(template, live[v1alpha1.AnnotationSecretsHash]), map[string]string{annotationTemplateHash: hash}
	}
	return withHash(build(latestDefaults), p.Hash), nil
}

func withHash(template *podTemplate, hash string) *podTemplate {
	if hash == "" {
		return template
	}
	return template.WithAnnotations(map[string]string{v1alpha1.AnnotationSecretsHash: hash})
}

// SecretsOfFormat02 returns what release 0.2 hashed for the workload: whole Secrets, sorted by name.
// That hash shows whether a value has changed during the upgrade. It returns nil unless 0.2 was the
// last to apply the Deployment.
func SecretsOfFormat02(app *v1alpha1.Application, live *appsv1.Deployment) []Use {
	if app.Spec.Workload == nil || live == nil || defaultsOf(live.Spec.Template.Annotations) != defaults02 || live.Annotations[annotationTemplateHash] != "" {
		return nil
	}
	names := sets.New[string]()
	for _, s := range injected(app) {
		names.Insert(s.Secret)
	}
	for _, use := range workloadOf(app).Uses() {
		if use.Kind == Secret {
			names.Insert(use.Name)
		}
	}
	var uses []Use
	for _, name := range sets.List(names) {
		uses = append(uses, Use{Ref: Ref{Secret, name}})
	}
	return uses
}
