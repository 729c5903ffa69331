package main

import (
	"cmp"
	"context"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/admission"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/manifest"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/plan"
)

// check adds the defaults to a manifest without a cluster, and prints its mistakes.
func (p *plugin) check(ctx context.Context, m manifest.Manifest) error {
	var mistakes []string
	for _, mistake := range admission.Admit(ctx, m.Unstructured) {
		mistakes = append(mistakes, admission.Describe(mistake))
	}
	return mistakesError(p.printMistakes(m, mistakes))
}

// explainRefusal prints the mistakes for which the API server has refused a manifest, in the words of render.
// It returns the refusal itself if that has another cause.
func (p *plugin) explainRefusal(ctx context.Context, m manifest.Manifest, refusal error) error {
	p.stopWaiting()
	plan.DropServerFields(m.Unstructured)
	count := p.printMistakes(m, admission.Explain(ctx, m.Unstructured, refusal))
	return cmp.Or(mistakesError(count), refusal)
}
