package main

import (
	"context"
	"sync"
)

// serverWarnings prints each warning of the API server once, such as a broken rule of the platform.
type serverWarnings struct {
	plugin *plugin
	seen   sync.Map
}

type subjectKey struct{}

// withSubject returns a context in which the warnings of the API server begin with the name of a resource.
func withSubject(ctx context.Context, name string) context.Context {
	return context.WithValue(ctx, subjectKey{}, name)
}

// HandleWarningHeaderWithContext implements rest.WarningHandlerWithContext.
func (w *serverWarnings) HandleWarningHeaderWithContext(ctx context.Context, code int, _, text string) {
	const ofKubernetes = 299 // other codes come from HTTP caches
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
