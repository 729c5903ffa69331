package v1alpha1

// These reasons of the OnCallReady condition indicate a problem with the team's paging setup, rather than with the
// Application. The terdut module defines the same reasons.
const (
	ReasonServerDown          = "ServerDown"
	ReasonNobodyToPage        = "NobodyToPage"
	ReasonOperatorKeyRejected = "OperatorKeyRejected"
)

// IsAdvisory reports whether a condition type is purely informational, and never affects the Ready condition of an
// Application.
func IsAdvisory(conditionType string) bool {
	switch conditionType {
	case ConditionBackupReady, ConditionVolumeBackupReady, ConditionKeyBackupReady, ConditionRestoreVerified,
		ConditionMonitoringReady:
		return true
	}
	return false
}

// CountsForReady reports whether a condition that is False with the given reason prevents a running Application from
// being Ready.
func CountsForReady(conditionType, reason string) bool {
	switch reason {
	// The spec or an autoscaler has stopped the pods on purpose.
	case ReasonSuspended, ReasonIdle:
		return false
	case ReasonJobFailed, ReasonJobNotStarted:
		return false
	// An outage of a shared on-call server must not make the deployment of an Application fail.
	case ReasonServerDown, ReasonNobodyToPage, ReasonOperatorKeyRejected:
		return false
	}
	return !IsAdvisory(conditionType)
}
