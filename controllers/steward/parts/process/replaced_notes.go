package process

import (
	"slices"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// ReplacementNotes returns a hint for each env entry that overrides an injected credential or a generated key. An
// override may be intentional, so only the kubectl plugin shows these hints. Hard-coded service URLs are omitted,
// because [Warnings] already reports them.
func ReplacementNotes(app *v1alpha1.Application) (notes []warning.Warning) {
	for _, p := range spec.Processes(app) {
		for _, container := range p.Containers() {
			notes = slices.Concat(notes, credentialNotes(app, container), generatedKeyNotes(app, container))
		}
	}
	return notes
}

func credentialNotes(app *v1alpha1.Application, p spec.Process) (notes []warning.Warning) {
	for _, r := range replacements(app, p) {
		if !r.isFixedURL() {
			notes = append(notes, warning.Hint("spec.%s.env[%s] overrides the value from spec.%s. If this is not "+
				"intended, %s",
				p.Field, r.Name, r.service.Block, howToRestore(p, r.Name)))
		}
	}
	return notes
}

func generatedKeyNotes(app *v1alpha1.Application, p spec.Process) (notes []warning.Warning) {
	for _, key := range p.Workload.Generate {
		i := spec.IndexOfVariable(p.Workload.Env, key.Name)
		if i < 0 {
			continue
		}
		e := p.Workload.Env[i]
		if !isInherited(app, p, e) && !comesFrom(e, spec.KeySecret(app, key).Name, []string{key.Name}) {
			notes = append(notes, warning.Hint("spec.%s.env[%s] overrides the key from spec.workload.generate. If "+
				"this is not intended, %s", p.Field, key.Name, howToRestore(p, key.Name)))
		}
	}
	return notes
}
