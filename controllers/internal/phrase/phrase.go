// Package phrase defines the parts of the operator's messages that users' copies of the sample release script in
// config/samples/stages search for in the output of the plan command. Their wording must not change. The operator and
// the plugin never search their own messages.
package phrase

const (
	// CannotShrink marks a request for less storage than a volume already has. A validation message of the Application
	// CRD also contains it.
	CannotShrink = "cannot shrink"
	// CannotBeDowngraded marks a request for an older major version of PostgreSQL than the database already runs.
	CannotBeDowngraded = "cannot be downgraded"
)
