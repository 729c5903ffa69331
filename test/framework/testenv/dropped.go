package testenv

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
)

// droppedFields collects the API server's warnings about fields that it has dropped from a status. Such a write succeeds, so a
// field that a stub lacks would show only as a timeout, or not at all.
type droppedFields struct{ warnings sync.Map }

// HandleWarningHeaderWithContext implements rest.WarningHandlerWithContext.
func (d *droppedFields) HandleWarningHeaderWithContext(_ context.Context, _ int, _, text string) {
	if strings.HasPrefix(text, `unknown field "status.`) {
		d.warnings.Store(text, true)
	}
}

// check returns an error for each dropped field.
func (d *droppedFields) check() (err error) {
	for warning := range d.warnings.Range {
		err = errors.Join(err, fmt.Errorf("a test has written the %s: add it to its stub in test/integration/crds", warning))
	}
	return err
}
