package application

var (
	SharedChanges   = sharedChanges
	IgnoreHPAStatus = ignoreHPAStatus
)
