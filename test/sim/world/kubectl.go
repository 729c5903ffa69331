package world

// These are the field manager names that kubectl commands use. TestEditsWithKubectl in test/integration/plugin checks
// them against the real kubectl.
const (
	// KubectlSet is the field manager of kubectl set.
	KubectlSet = "kubectl-set"
	// KubectlPatch is the field manager of kubectl patch.
	KubectlPatch = "kubectl-patch"
	// KubectlRollout is the field manager of kubectl rollout pause, resume and restart.
	KubectlRollout = "kubectl-rollout"
	// KubectlUndo is the field manager of kubectl rollout undo. That command does not specify a manager, so the API
	// server falls back to the program name.
	KubectlUndo = "kubectl"
)
