package testenv

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
)

// droppedFields collects the API server's warnings about unknown status fields. The tests install reduced stub CRDs for
// third-party kinds. If a test writes a status field that is missing from a stub, the API server drops the field but
// accepts the write. Without this check, the mistake would show up only as a timeout, or not at all.
type droppedFields struct{ warnings sync.Map }

// HandleWarningHeaderWithContext implements rest.WarningHandlerWithContext.
func (d *droppedFields) HandleWarningHeaderWithContext(_ context.Context, _ int, _, text string) {
	if strings.HasPrefix(text, `unknown field "status.`) {
		d.warnings.Store(text, true)
	}
}

// check returns an error that lists every status field that the API server has dropped.
func (d *droppedFields) check() (err error) {
	for warning := range d.warnings.Range {
		err = errors.Join(err, fmt.Errorf("a test has written the %s: add it to its stub in test/integration/crds", warning))
	}
	return err
}
