package render

import (
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

// LiveFailover is an existing RedisFailover. The kind has no status.
type LiveFailover = kinds.Object[FailoverImage, struct{}]
