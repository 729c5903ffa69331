package main

import (
	"context"
	"slices"
	"sync"
)

// serverWarnings prints the warnings that the API server returns, for example for a violated admission policy. It
// prints each distinct warning only once.
type serverWarnings struct {
	plugin *plugin
	seen   sync.Map
}

// heldWarnings collects the distinct warnings for concurrent requests, so that they can be printed in a stable order.
type heldWarnings struct {
	mu    sync.Mutex
	texts []string
}

type heldWarningsKey struct{}

// hold returns a context whose API server warnings are added to h instead of being printed.
func (h *heldWarnings) hold(ctx context.Context) context.Context {
	return context.WithValue(ctx, heldWarningsKey{}, h)
}

func (h *heldWarnings) add(text string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if !slices.Contains(h.texts, text) {
		h.texts = append(h.texts, text)
	}
}

// HandleWarningHeaderWithContext implements rest.WarningHandlerWithContext.
func (w *serverWarnings) HandleWarningHeaderWithContext(ctx context.Context, code int, _, text string) {
	// Kubernetes sends its warnings with code 299. Warnings with other codes come from HTTP caches.
	const ofKubernetes = 299
	if code != ofKubernetes || text == "" || w.plugin.ignoresServerWarnings {
		return
	}
	if held, found := ctx.Value(heldWarningsKey{}).(*heldWarnings); found {
		held.add(text)
		return
	}
	if _, isRepeated := w.seen.LoadOrStore(text, true); !isRepeated {
		w.plugin.warn(text)
	}
}
