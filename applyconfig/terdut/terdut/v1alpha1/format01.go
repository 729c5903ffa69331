package v1alpha1

// This file serves format 0.1. It is not generated.

// AdoptionLeaveApplyConfiguration is an entry of allowedTeams.adopt.
//
// Deprecated: use AdoptionGrantApplyConfiguration.
type AdoptionLeaveApplyConfiguration = AdoptionGrantApplyConfiguration

// AdoptionLeave returns an empty entry of allowedTeams.adopt.
//
// Deprecated: use AdoptionGrant.
func AdoptionLeave() *AdoptionLeaveApplyConfiguration { return AdoptionGrant() }
