package v1alpha1

// Condition types. Ready is computed from the others: it says whether the sandbox can be used.
// Reconciling, Stalled, Paused and Degraded are present only while they are True.
const (
	ConditionReady       = "Ready"
	ConditionReconciling = "Reconciling"
	ConditionStalled     = "Stalled"
	ConditionPaused      = "Paused"
	ConditionDegraded    = "Degraded"

	// ConditionClassReady names the AppClass that applies. The definition keeps classRef fixed while a status lacks it:
	// definitions are upgraded first, and before 0.7 no admission policy kept owners from changing the class.
	ConditionClassReady     = "ClassReady"
	ConditionNamespaceReady = "NamespaceReady"
	ConditionPerimeterReady = "PerimeterReady"
	ConditionCapsEnforced   = "CapsEnforced"
	ConditionAccessReady    = "AccessReady"
	// ConditionRunning is False while the sandbox is suspended.
	ConditionRunning = "Running"

	// These do not count for Ready.
	ConditionBuild     = "Build"
	ConditionPromotion = "Promotion"
	ConditionCostKnown = "CostKnown"
)

// IsAdvisory reports whether a condition of an App never counts for Ready.
func IsAdvisory(conditionType string) bool {
	return conditionType == ConditionBuild || conditionType == ConditionPromotion || conditionType == ConditionCostKnown
}

// Reasons of conditions. docs/troubleshooting.md has an entry for each.
const (
	ReasonReady       = "Ready"
	ReasonProgressing = "Progressing"
	ReasonApplyFailed = "ApplyFailed"
	// ReasonClassNotFound: the AppClass does not exist.
	ReasonClassNotFound = "ClassNotFound"
	// ReasonNamespaceTaken: the namespace exists and belongs to another App, or to none.
	ReasonNamespaceTaken         = "NamespaceTaken"
	ReasonDependencyNotInstalled = "DependencyNotInstalled"
	// ReasonNameConflict: an object in the sandbox has the name of one that the operator makes.
	ReasonNameConflict = "NameConflict"
	// ReasonForeignPolicy: there is a policy in the sandbox that the operator has not made.
	ReasonForeignPolicy = "ForeignPolicy"
	ReasonCapsTooHigh   = "CapsTooHigh"
	ReasonOwnerUnknown  = "OwnerUnknown"
	// ReasonForeignHostname: a route in the sandbox is outside of the domain of the AppClass.
	ReasonForeignHostname = "ForeignHostname"
	// ReasonSecretNotFound: the pull secret or the token of the AppClass does not exist.
	ReasonSecretNotFound = "SecretNotFound"
	// ReasonPauseNotHeld: Argo CD would sync into a suspended sandbox.
	ReasonPauseNotHeld  = "PauseNotHeld"
	ReasonDeletionStuck = "DeletionStuck"

	// Of the condition Promotion.
	ReasonInReview          = "InReview"
	ReasonPromoted          = "Promoted"
	ReasonRejected          = "Rejected"
	ReasonEvidenceChanged   = "EvidenceChanged"
	ReasonAnswersChanged    = "AnswersChanged"
	ReasonProductionChanged = "ProductionChanged"
	ReasonNotPromotable     = "NotPromotable"
	ReasonFolderTaken       = "FolderTaken"
	ReasonExpired           = "Expired"
	ReasonImageNotAllowed   = "ImageNotAllowed"
	ReasonNoBuild           = "NoBuild"
	ReasonNoRepository      = "NoRepository"
	ReasonRepositoryRefused = "RepositoryRefused"
	ReasonUnreachable       = "Unreachable"
	ReasonMergeConflict     = "MergeConflict"

	// Of the condition Build.
	ReasonRunIgnored     = "RunIgnored"
	ReasonResultsMissing = "ResultsMissing"

	// Of the condition CostKnown.
	ReasonTelemetryMissing = "TelemetryMissing"
	ReasonPricingSuspect   = "PricingSuspect"

	// Of the condition Running, with Expired.
	ReasonBudgetExceeded = "BudgetExceeded"
	ReasonRequested      = "Requested"
	ReasonSuspended      = "Suspended"
)

// Reasons of Events.
const (
	EventDriftCorrected     = "DriftCorrected"
	EventFieldConflict      = "FieldConflict"
	EventBudgetWarning      = "BudgetWarning"
	EventExpiresSoon        = "ExpiresSoon"
	EventSuspended          = "Suspended"
	EventResumed            = "Resumed"
	EventBuildReported      = "BuildReported"
	EventRetained           = "Retained"
	EventNamespaceGone      = "NamespaceDeleted"
	EventReviewNotRequested = "ReviewNotRequested"
	EventPromotionClosed    = "PromotionClosed"
	EventOtherFilesMerged   = "OtherFilesMerged"
)
