package v1alpha1

// These are the condition types of an App. Ready is computed from the other conditions, and reports whether the sandbox
// can be used. Reconciling, Stalled, Paused and Degraded are present only while they are True.
const (
	ConditionReady       = "Ready"
	ConditionReconciling = "Reconciling"
	ConditionStalled     = "Stalled"
	ConditionPaused      = "Paused"
	ConditionDegraded    = "Degraded"

	// ConditionClassReady reports which AppClass applies to the App.
	//
	// The CRD rejects a change to spec.classRef until the status contains this condition, which the operator sets from
	// version 0.7 on. Earlier versions have no admission policy that prevents owners from changing their class. The
	// CRDs are upgraded before the operator, so without this rule an owner could choose another class during the
	// upgrade.
	ConditionClassReady     = "ClassReady"
	ConditionNamespaceReady = "NamespaceReady"
	ConditionPerimeterReady = "PerimeterReady"
	ConditionCapsEnforced   = "CapsEnforced"
	ConditionAccessReady    = "AccessReady"
	// ConditionRunning is False while the sandbox is suspended.
	ConditionRunning = "Running"

	// ConditionBuild, ConditionPromotion and ConditionCostKnown do not affect Ready.
	ConditionBuild     = "Build"
	ConditionPromotion = "Promotion"
	ConditionCostKnown = "CostKnown"
)

// IsAdvisory reports whether a condition type is purely informational, and never affects the Ready condition of an App.
func IsAdvisory(conditionType string) bool {
	return conditionType == ConditionBuild || conditionType == ConditionPromotion || conditionType == ConditionCostKnown
}

// These are the reasons of an App's conditions. docs/troubleshooting.md explains each reason that indicates a problem.
const (
	ReasonReady       = "Ready"
	ReasonProgressing = "Progressing"
	ReasonApplyFailed = "ApplyFailed"
	// ReasonClassNotFound means that the App's AppClass does not exist.
	ReasonClassNotFound = "ClassNotFound"
	// ReasonNamespaceTaken means that the sandbox's namespace already exists and does not belong to this App.
	ReasonNamespaceTaken         = "NamespaceTaken"
	ReasonDependencyNotInstalled = "DependencyNotInstalled"
	// ReasonNameConflict means that an existing object in the sandbox has a name that the operator needs for one of its
	// own objects.
	ReasonNameConflict = "NameConflict"
	// ReasonForeignPolicy means that the sandbox contains a network policy that the operator did not create.
	ReasonForeignPolicy = "ForeignPolicy"
	ReasonCapsTooHigh   = "CapsTooHigh"
	ReasonOwnerUnknown  = "OwnerUnknown"
	// ReasonForeignHostname means that a route in the sandbox uses a hostname outside the domain of the AppClass.
	ReasonForeignHostname = "ForeignHostname"
	// ReasonSecretNotFound means that the pull Secret or the Git token Secret of the AppClass does not exist.
	ReasonSecretNotFound = "SecretNotFound"
	// ReasonPauseNotHeld means that Argo CD could still sync into a suspended sandbox and undo the suspension.
	ReasonPauseNotHeld  = "PauseNotHeld"
	ReasonDeletionStuck = "DeletionStuck"

	// These are reasons of the Promotion condition.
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

	// These are reasons of the Build condition.
	ReasonRunIgnored     = "RunIgnored"
	ReasonResultsMissing = "ResultsMissing"

	// These are reasons of the CostKnown condition.
	ReasonTelemetryMissing = "TelemetryMissing"
	ReasonPricingSuspect   = "PricingSuspect"

	// These reasons describe a suspended sandbox. The Running condition reports ReasonBudgetExceeded, ReasonRequested
	// or ReasonExpired as the cause. For a requested suspension, Ready reports ReasonSuspended.
	ReasonBudgetExceeded = "BudgetExceeded"
	ReasonRequested      = "Requested"
	ReasonSuspended      = "Suspended"
)

// These are the reasons of the Events that the operator records for an App.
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
