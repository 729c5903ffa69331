package main

import (
	"context"
	"sync"
)

// serverWarnings prints the warnings that the API server returns, for example for a violated admission policy. It
// prints each distinct warning only once.
type serverWarnings struct {
	plugin *plugin
	seen   sync.Map
}

type subjectKey struct{}

// withSubject returns a context that causes API server warnings to be prefixed with the given resource name.
func withSubject(ctx context.Context, name string) context.Context {
	return context.WithValue(ctx, subjectKey{}, name)
}

// HandleWarningHeaderWithContext implements rest.WarningHandlerWithContext.
func (w *serverWarnings) HandleWarningHeaderWithContext(ctx context.Context, code int, _, text string) {
	// Kubernetes sends its warnings with code 299. Warnings with other codes come from HTTP caches.
	const ofKubernetes = 299
	if code != ofKubernetes || text == "" || w.plugin.ignoresServerWarnings {
		return
	}
	if subject, found := ctx.Value(subjectKey{}).(string); found {
		text = subject + ": " + text
	}
	if _, isRepeated := w.seen.LoadOrStore(text, true); !isRepeated {
		w.plugin.warn(text)
	}
}
