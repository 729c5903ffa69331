package v1alpha1

// This file is not generated. It keeps the names that Go programs written for operator version 0.1 use.

// AdoptionLeaveApplyConfiguration is an entry of allowedTeams.adopt.
//
// Deprecated: use AdoptionGrantApplyConfiguration.
type AdoptionLeaveApplyConfiguration = AdoptionGrantApplyConfiguration

// AdoptionLeave returns an empty entry of allowedTeams.adopt.
//
// Deprecated: use AdoptionGrant.
func AdoptionLeave() *AdoptionLeaveApplyConfiguration { return AdoptionGrant() }
