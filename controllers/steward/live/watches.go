package live

import (
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/optional"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

// Watches tracks which kinds are installed in the cluster, which of them the operator has permissions for, and which it
// is watching.
type Watches = optional.Watches[*kinds.Kind]

// Unavailable returns the error to report for an object that cannot be applied, either because its CRD is not installed
// or because the operator lacks the permissions for its kind.
func (reader *Reader) Unavailable(ref kinds.Ref) error {
	if reader.Watches.IsForbidden(ref.Kind) || ref.Kind.Provider == "" {
		return status.Waiting("", v1alpha1.ReasonDependencyNotInstalled,
			"%s cannot be applied because the operator lacks permissions for this kind. Ask the platform team to "+
				"update the operator's role", ref)
	}
	return status.Waiting("", v1alpha1.ReasonDependencyNotInstalled,
		"%s needs %s, which is not installed. Ask the platform team to install it", ref, ref.Kind.Provider)
}
