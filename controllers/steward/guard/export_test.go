package guard

var (
	WithNamespace     = withNamespace
	CameWithFinalizer = cameWithFinalizer
)
