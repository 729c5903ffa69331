package render

import (
	"k8s.io/apimachinery/pkg/util/intstr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/drill"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// isolatedDrill returns the copy, which has the data of the database. Its policy is there before each drill.
func isolatedDrill(app *v1alpha1.Application) []isolatedPods {
	if !spec.HasDrill(app) {
		return nil
	}
	members := drill.CopyLabels(app)
	return []isolatedPods{{
		Ref:     kinds.NetworkPolicy.Named(drill.Label(app)),
		members: members,
		rules:   []*child.IngressRule{child.Admit([]*child.PolicyPeer{child.PodPeer(spec.Selector(drill.Label(app)))}, child.PortNumbers(spec.PostgresPort)...)},
		site:    map[site.Role][]intstr.IntOrString{site.RoleDatabaseOperator: child.PortNumbers(spec.PostgresStatusPort, spec.PostgresPort)},
	}}
}
