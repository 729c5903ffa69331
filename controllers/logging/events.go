package logging

import (
	"fmt"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
)

// Recorder logs each Event before it passes it on, because the API server deletes Events after an hour.
type Recorder struct {
	Next   events.EventRecorder
	Scheme *runtime.Scheme
	Log    logr.Logger
}

// Eventf implements events.EventRecorder.
func (r Recorder) Eventf(regarding, related runtime.Object, eventType, reason, action, note string, args ...any) {
	if object, ok := regarding.(client.Object); ok {
		kind, _ := apiutil.GVKForObject(object, r.Scheme) // Next reports an object that is not in the scheme.
		r.Log.Info("Event",
			"kind", kind.Kind, "namespace", object.GetNamespace(), "name", object.GetName(),
			"type", eventType, "reason", reason, "message", fmt.Sprintf(note, args...))
	}
	r.Next.Eventf(regarding, related, eventType, reason, action, note, args...)
}
