package drill

// The fixture imports this package, so the tests that use it are external.
var (
	Render   = render
	StartJob = startJob
	CheckJob = checkJob
	CopyRef  = copyRef
	SourceOf = sourceOf
)
