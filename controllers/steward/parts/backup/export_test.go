package backup

// The fixture imports this package, so the tests that use it are external.
var (
	VolumeProblem = volumeProblem
	WindowWith    = windowWith
	NeedsPods     = needsPods
)
