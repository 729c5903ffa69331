package main

import (
	"cmp"
	"context"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/admission"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/manifest"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/plan"
)

// check applies the CRD defaults to a manifest, and validates it without a cluster. It prints the validation errors,
// and returns an error if there are any.
func (p *plugin) check(ctx context.Context, m manifest.Manifest) error {
	var mistakes []string
	for _, mistake := range admission.Admit(ctx, m.Unstructured) {
		mistakes = append(mistakes, admission.Describe(mistake))
	}
	return mistakesError(p.printMistakes(m, mistakes))
}

// explainRejection prints the validation errors for which the API server rejected a manifest, with the same advice that
// the render command gives. If local validation does not explain the rejection, it returns the API server's error
// unchanged.
func (p *plugin) explainRejection(ctx context.Context, m manifest.Manifest, rejection error) error {
	p.stopWaiting()
	plan.DropServerFields(m.Unstructured)
	count := p.printMistakes(m, admission.Explain(ctx, m.Unstructured, rejection))
	return cmp.Or(mistakesError(count), rejection)
}
