// Package phrase defines the parts of the operator's messages that programs recognize. Their wording must not change,
// because stored conditions contain these phrases, and users' copies of the sample release script search for them. The
// text around a phrase can be reworded freely.
//
// One more contract is not a constant of this package: conditiontext.WarningSeparator, which is public API, precedes
// each warning in the message of a condition.
//
// If any other warning is reworded, the operator records its Event once more after the upgrade.
package phrase

import "fmt"

// Phrases that package status searches for in the messages of conditions, to decide which Events to record.
const (
	// NormalAtFirst ends the message of a wait that is expected while an object starts, but indicates a fault later on.
	// The status writer uses it to choose between a Normal and a Warning Event.
	NormalAtFirst = "; this is normal only at first"
	// Truncated ends a message that was cut off at its length limit.
	Truncated = "…"
)

// Phrases in the warnings about manual edits that a rollback does not undo. The plugin's rollback command finds these
// warnings in the status of the Application and prints them.
const (
	// AddedWithKubectl marks a warning about fields that a user added to a pod template.
	AddedWithKubectl = "keeps what was added with kubectl"
	// DeploymentPaused marks a warning about a Deployment whose rollout is paused.
	DeploymentPaused = "is paused, so it rolls nothing out"
	// EditsNotCorrected marks a warning about drift that the operator has not corrected yet.
	EditsNotCorrected = "has edits that are not corrected yet"
)

// Phrases in the output of the plan command. The sample release script in config/samples/stages rejects a release if
// the output contains one of them. A validation message of the Application CRD also contains CannotShrink.
const (
	// CannotShrink marks a request for less storage than a volume already has.
	CannotShrink = "cannot shrink"
	// CannotBeDowngraded marks a request for an older major version of PostgreSQL than the database already runs.
	CannotBeDowngraded = "cannot be downgraded"
)

// DatabaseOutOfMemory begins the warning that a PostgreSQL instance was killed for exceeding its memory limit. While
// the DatabaseReady condition contains this phrase, the operator keeps reading the database pods even if they are
// healthy.
const DatabaseOutOfMemory = "PostgreSQL was killed for lack of memory"

// LegacyPromotionRejected is the complete message with which operator versions up to 0.7 rejected the promotion request
// of an expired App. It does not name a request, so it applies to whichever request is in the spec.
const LegacyPromotionRejected = "the App has expired: set a later spec.expiry"

// PromotionRejected returns the beginning of the message that rejects a promotion request of an expired App. The
// Promotion condition is the only record of that rejection, so the message identifies the request and its optional
// image.
func PromotionRejected(request, image string) string {
	if image == "" {
		return fmt.Sprintf("request %q was refused", request)
	}
	return fmt.Sprintf("request %q for %s was refused", request, image)
}
