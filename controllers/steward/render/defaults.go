package render

import (
	"encoding/json"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// chooseTemplate returns the pod template with the defaults that apply, and the annotations of its Deployment.
func chooseTemplate(app *v1alpha1.Application, p live.Pods, build func(defaults.Set) *podTemplate) (*podTemplate, map[string]string) {
	if p.Deployment == nil {
		return WithHash(build(defaults.Latest), p.Hash), nil
	}
	annotations := p.Deployment.Spec.Template.Annotations
	has := defaults.Of(annotations)
	if has == defaults.Latest || defaults.NewerRequested(app, has) {
		return WithHash(build(defaults.Latest), p.Hash), nil
	}
	template := build(has)
	content, _ := json.Marshal(template) // an apply configuration has nothing that fails
	hash := spec.Digest(append(content, p.Hash...))
	recorded := p.Deployment.Annotations[defaults.AnnotationTemplateHash]
	// The first reconcile after an upgrade has no record, and can compare only the values of Secrets.
	secretsHash := p.Hash
	if has.HashesWholeSecrets() {
		secretsHash = p.Hash02
	}
	if hash == recorded || recorded == "" && secretsHash == annotations[v1alpha1.AnnotationSecretsHash] {
		return WithHash(template, annotations[v1alpha1.AnnotationSecretsHash]), map[string]string{defaults.AnnotationTemplateHash: hash}
	}
	return WithHash(build(defaults.Latest), p.Hash), nil
}

func WithHash(template *podTemplate, hash string) *podTemplate {
	if hash == "" {
		return template
	}
	return template.WithAnnotations(map[string]string{v1alpha1.AnnotationSecretsHash: hash})
}
