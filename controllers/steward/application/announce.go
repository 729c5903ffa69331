package application

import (
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// Announcements declares how the conditions of an Application become Events.
var Announcements = status.Announcements{
	Progress: []string{pods.Starting, v1alpha1.ReasonMigrationInProgress},
	Waits:    []string{v1alpha1.ReasonWaitingForDemotion},
	Intended: []string{v1alpha1.ReasonSuspended, v1alpha1.ReasonIdle},
	// Every Application lacks monitoring if the Prometheus operator is not installed.
	CommonAtFirst: map[string]string{v1alpha1.ConditionMonitoringReady: v1alpha1.ReasonDependencyNotInstalled},
}
