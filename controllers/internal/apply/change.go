package apply

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"golang.org/x/time/rate"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// Action describes what the operator did to one of the objects that it manages.
type Action string

// The actions that a [Change] can report.
const (
	// Created means that the object did not exist and was created.
	Created Action = "Created"
	// Updated means that the desired configuration changed and was applied to the object.
	Updated Action = "Updated"
	// Corrected means that a user or another controller had changed fields that the operator manages, and that the
	// operator restored them.
	Corrected Action = "Corrected"
	// Contested means that the object needed too many drift corrections in a short time. The operator skipped this
	// correction, and from now on corrects the object only once per resync interval.
	Contested Action = "Contested"
	// Deleted means that the object was deleted.
	Deleted Action = "Deleted"
	// Drifted means that a user or another controller has changed fields that the operator manages, and that the
	// operator left those changes in place.
	Drifted Action = "Drifted"
)

// Change describes what a [Batch] did to an object when it applied or deleted that object.
type Change struct {
	Kind, Name string
	Action     Action
	// Drift lists the fields of the desired configuration that another field manager had changed or removed.
	Drift []Drift
	// Cause explains why the desired configuration changed. The caller may set it to include the explanation in the
	// Event message.
	Cause string
}

// Drift describes a field of the desired configuration that another field manager has changed. If Manager is empty, the
// field was removed.
type Drift struct {
	Path, Manager, Operation string
	// Time is the timestamp of the manager's managedFields entry. It is zero if the API server did not record one.
	Time metav1.Time
}

func newChange(want *unstructured.Unstructured, action Action) *Change {
	return &Change{Kind: want.GetKind(), Name: want.GetName(), Action: action}
}

// maxDriftInMessage is the maximum number of drifted fields listed in an Event message. The API server rejects an Event
// whose note is longer than 1,024 characters.
const maxDriftInMessage = 4

// Message describes the change for use in an Event. It includes the names of drifted fields, but never their values.
func (c *Change) Message() string {
	text := fmt.Sprintf("%s %s %s", c.Action, c.Kind, c.Name)
	if c.Cause != "" {
		text += " (" + c.Cause + ")"
	}
	if c.Action == Contested {
		text += ", which keeps being changed by a user or another controller, so the operator now corrects it only " +
			"once per resync interval"
	}
	separator := ": "
	for i, drift := range c.Drift {
		if i == maxDriftInMessage {
			return fmt.Sprintf("%s and %d more", text, len(c.Drift)-i)
		}
		text += separator + drift.Path
		separator = ", "
		switch {
		case drift.Manager == "":
			text += " (removed)"
		case drift.Time.IsZero():
			text += " (changed by " + drift.Manager + ")"
		default:
			text += " (changed by " + drift.Manager + " at " + drift.Time.UTC().Format(time.RFC3339) + ")"
		}
	}
	return text
}

// DriftCorrected is the metric that counts drift corrections, by kind and by the field manager that caused the drift.
var DriftCorrected = prometheus.NewCounterVec(prometheus.CounterOpts{
	Name: "terdut_drift_corrected_total",
	Help: "Number of drift corrections, by kind and by the field manager that caused the drift. The manager is empty " +
		"if a field was removed.",
}, []string{"kind", "manager"})

// RecordEvent records the change as an Event on the owning custom resource. If the change corrected drift, it also
// increments the [DriftCorrected] metric once for each field manager that caused the drift.
func (c *Change) RecordEvent(w *status.Writer) {
	switch {
	case c.Action == Contested:
		w.Warning("FieldConflict", "%s", c.Message())
	case c.Action == Drifted:
		w.Warning("InfrastructureDriftDetected", "%s", c.Message())
	case len(c.Drift) > 0 || c.Action == Corrected:
		w.Warning("DriftCorrected", "%s", c.Message())
		for i, drift := range c.Drift {
			if !slices.ContainsFunc(c.Drift[:i], func(d Drift) bool { return d.Manager == drift.Manager }) {
				DriftCorrected.WithLabelValues(c.Kind, drift.Manager).Inc()
			}
		}
	default:
		w.Event(string(c.Action), "%s", c.Message())
	}
}

// correctionBurst is the number of drift corrections that an object can receive in quick succession before they are
// rate limited.
const correctionBurst = 5

// fight rate limits the drift corrections of one object, so that the operator does not fight endlessly with another
// field manager that keeps changing the object.
type fight struct {
	pace     *rate.Limiter
	reported bool
}

// correct reverts drift in an object, unless the object has exceeded its rate limit for corrections. The first skipped
// correction is returned as a Contested change. Later skipped corrections return nil.
func (a *Applier) correct(
	ctx context.Context, want *unstructured.Unstructured, live *metav1.PartialObjectMetadata, change *Change,
) (*Change, error) {
	now := a.Now()
	fight := a.fightOver(live.UID, now)
	correction := fight.pace.ReserveN(now, 1)
	if correction.DelayFrom(now) > 0 {
		correction.CancelAt(now)
		if fight.reported {
			return nil, nil
		}
		fight.reported, change.Action = true, Contested
		return change, nil
	}
	if err := a.update(ctx, want, live); err != nil {
		correction.CancelAt(now)
		return nil, err
	}
	return change, nil
}

// fightOver returns the rate limiter for the drift corrections of an object, and creates it if necessary. It also
// discards the limiters that have fully refilled, because their objects are no longer being changed.
func (a *Applier) fightOver(child types.UID, now time.Time) *fight {
	a.mu.Lock()
	defer a.mu.Unlock()
	maps.DeleteFunc(a.fights, func(_ types.UID, f *fight) bool { return f.pace.TokensAt(now) >= correctionBurst })
	if a.fights == nil {
		a.fights = map[types.UID]*fight{}
	}
	if a.fights[child] == nil {
		a.fights[child] = &fight{pace: rate.NewLimiter(rate.Every(a.Resync), correctionBurst)}
	}
	return a.fights[child]
}

// IsContested reports whether the drift corrections of an object are being rate limited because another field manager
// keeps changing it. If so, the object may still contain drift after an apply.
func (b *Batch) IsContested(child metav1.Object) bool {
	b.applier.mu.Lock()
	defer b.applier.mu.Unlock()
	fight := b.applier.fights[child.GetUID()]
	return fight != nil && fight.reported
}

// Uncorrected returns the paths of the fields in config that other managers have changed or removed in the existing
// object. It returns nil if the operator owns no fields of the object, as is the case after a restore from a backup.
func (b *Batch) Uncorrected(config runtime.ApplyConfiguration, seen client.Object) (fields []string) {
	want, err := b.pending(config, seen)
	if err != nil || want == nil || !slices.ContainsFunc(seen.GetManagedFields(), isOurs) {
		return nil
	}
	for _, drift := range compare(want, seen).Drift {
		if drift.Manager != FieldManager {
			fields = append(fields, drift.Path)
		}
	}
	return fields
}
