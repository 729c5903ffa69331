package adoption

type Adoptee = adoptee

var (
	CannotAdopt = cannotAdopt
	SelectorsOf = selectorsOf
)
