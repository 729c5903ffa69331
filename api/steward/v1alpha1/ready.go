package v1alpha1

// Reasons of OnCallReady that lie with the team's pager. Module terdut has the same.
const (
	ReasonServerDown          = "ServerDown"
	ReasonNobodyToPage        = "NobodyToPage"
	ReasonOperatorKeyRejected = "OperatorKeyRejected"
)

// IsAdvisory reports whether a condition of an Application never counts for Ready.
func IsAdvisory(conditionType string) bool {
	switch conditionType {
	case ConditionBackupReady, ConditionVolumeBackupReady, ConditionRestoreVerified, ConditionMonitoringReady:
		return true
	}
	return false
}

// CountsForReady reports whether a condition that is False for a reason keeps a running Application from being Ready.
func CountsForReady(conditionType, reason string) bool {
	switch reason {
	case ReasonSuspended, ReasonIdle: // the spec or an autoscaler wants no pods
		return false
	case ReasonJobFailed, ReasonJobNotStarted:
		return false
	case ReasonServerDown, ReasonNobodyToPage, ReasonOperatorKeyRejected: // an outage of a shared server must fail no deployment
		return false
	}
	return !IsAdvisory(conditionType)
}
