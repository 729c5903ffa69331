// Package shared defines the status types that the custom resources of all modules have in common.
package shared

// Warning is a remark about one condition. The message of that condition repeats it.
type Warning struct {
	// condition is the type of the condition that the warning belongs to.
	// +kubebuilder:validation:MaxLength=316
	Condition string `json:"condition"`
	// code identifies the cause for programs, such as DatabaseOutOfMemory. Most warnings have no code. NormalAtFirst
	// means that the condition reports a wait that is only a problem if it lasts.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Code WarningCode `json:"code,omitempty"`
	// message describes the warning. Its wording can change between operator versions.
	// +kubebuilder:validation:MaxLength=32768
	Message string `json:"message"`
}

// WarningCode identifies the cause of a warning.
type WarningCode string

const (
	// NormalAtFirst marks a wait that is expected while a resource starts, but indicates a fault later on.
	NormalAtFirst WarningCode = "NormalAtFirst"
	// DatabaseOutOfMemory means that a PostgreSQL instance was recently killed for exceeding its memory limit.
	DatabaseOutOfMemory WarningCode = "DatabaseOutOfMemory"
	// ManualEdit means that a Deployment or CronJob has a manual edit that a rollback does not undo.
	ManualEdit WarningCode = "ManualEdit"
)
