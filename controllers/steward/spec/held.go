package spec

import (
	"slices"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
)

// HeldProcess is a Deployment or CronJob as it is defined in an earlier revision of the Application. The operator
// keeps running this definition while the revision in the spec is waiting to start or has been rolled back.
type HeldProcess struct {
	revision.Process
	// Uses lists the Secret and ConfigMap values that the pods of the process read.
	Uses []Use
	// IsLive is true if the process was reconstructed from its existing Deployment or CronJob, and false if it was
	// loaded from the ControllerRevision.
	IsLive bool
}

// Ref returns a reference to the Deployment or CronJob of the process.
func (e *HeldProcess) Ref() kinds.Ref { return RefOf(&e.Process) }

// RefOf returns a reference to the Deployment or CronJob of a process that is stored in a revision.
func RefOf(p *revision.Process) kinds.Ref {
	if p.Deployment != nil {
		return kinds.Deployment.Named(p.Name)
	}
	return kinds.CronJob.Named(p.Name)
}

// HashedUses returns the Secret and ConfigMap values that are covered by the hash in the pod template. A change to one
// of these values restarts the pods.
func (e *HeldProcess) HashedUses() (uses []Use) {
	for _, value := range e.Hashed {
		use := Use{Ref: kinds.Secret.Named(value.Name), Key: value.Key}
		if value.Kind == kinds.ConfigMap.Kind {
			use.Kind = kinds.ConfigMap
		}
		use.Mounted = slices.ContainsFunc(e.Uses, func(u Use) bool { return u.Mounted && u.Ref == use.Ref && u.Key == use.Key })
		uses = append(uses, use)
	}
	return uses
}

// ValuesOf converts references to Secret and ConfigMap values into the format that is stored in a ControllerRevision.
func ValuesOf(uses []Use) (values []revision.Value) {
	for _, use := range uses {
		values = append(values, revision.Value{Kind: use.Kind.Kind, Name: use.Name, Key: use.Key})
	}
	return values
}
