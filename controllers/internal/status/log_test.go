package status

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

func TestOnlyErrorsAreLoggedAsErrors(t *testing.T) {
	for err, isError := range map[error]bool{
		ErrStale: false,
		fmt.Errorf("list teams: %w", context.Canceled):                   false,
		apierrors.NewConflict(schema.GroupResource{}, "a", nil):          false,
		Waiting(ready, "WaitingForServer", "the operator has no key"):    false,
		&Error{Reason: "ServerUnreachable", Unknown: true, Outage: true}: false,
		Unknown(ready, "UnexpectedAnswer", "not JSON"):                   true,
		errors.New("broken"): true,
	} {
		var line string
		log := funcr.New(func(_, args string) { line = args }, funcr.Options{Verbosity: 1})
		reporter := &Reporter{Announce: announcements}
		reporter.Log(logr.NewContext(t.Context(), log), err, "read the policy")
		if line == "" || strings.Contains(line, `"error"=`) != isError {
			t.Errorf("%v is logged as %q", err, line)
		}
	}
}
