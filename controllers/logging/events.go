package logging

import (
	"fmt"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
)

// Recorder is an EventRecorder that logs each Event and then passes it to Next. The log preserves the Events, which the
// API server deletes after an hour.
type Recorder struct {
	Next   events.EventRecorder
	Scheme *runtime.Scheme
	Log    logr.Logger
}

// Eventf implements events.EventRecorder.
func (r Recorder) Eventf(regarding, related runtime.Object, eventType, reason, action, note string, args ...any) {
	if object, ok := regarding.(client.Object); ok {
		// The error is ignored, because Next reports an object whose type is not in the scheme.
		kind, _ := apiutil.GVKForObject(object, r.Scheme)
		r.Log.Info("Event",
			"kind", kind.Kind, "namespace", object.GetNamespace(), "name", object.GetName(),
			"type", eventType, "reason", reason, "message", fmt.Sprintf(note, args...))
	}
	r.Next.Eventf(regarding, related, eventType, reason, action, note, args...)
}
