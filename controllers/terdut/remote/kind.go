package remote

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Object describes an object on terdut-server, such as a team, and how it compares with the spec of the custom
// resource.
type Object struct {
	ID   int64
	Name string
	// CreatedAt is the creation time of the object. It is zero if terdut-server does not report one.
	CreatedAt time.Time
	// Differs lists the fields whose values differ from the spec. It never includes the name, which is compared
	// separately.
	Differs []string
	// Respelled is true if the object only differs because it was created with an older syntax for the same value.
	// Updating such an object is not reported as drift.
	Respelled bool
	// Ours is true if the object is known to belong to the custom resource, even if the resource's status does not
	// refer to it.
	Ours bool
	// KeyLost is true if the object has a secret key of which the operator has no copy. The key cannot be read from the
	// server again, so the object must be replaced.
	KeyLost bool
}

// Record is the reference to an object on terdut-server that a custom resource stores in its status.
type Record struct {
	ID        int64
	CreatedAt time.Time
	// Name is the name of the object as terdut-server last returned it.
	Name string
}

// State is the part of a custom resource's status that tracks its objects on terdut-server.
type State struct {
	// Current refers to the object that is in use. It is nil if no object has been created or adopted yet, and briefly
	// during a key rotation.
	Current *Record
	// Retiring refers to the previous object, which Current has replaced. That object is deleted from the server at the
	// time DeleteAfter.
	Retiring    *Record
	DeleteAfter time.Time
	// Rotated is the last value of Desired.Rotate for which the rotation was carried out.
	Rotated string
}

// IsListed reports whether the current object is among the given objects. The desired parameter is the name in the spec.
func (s *State) IsListed(objects []Object, desired string) bool {
	return slices.ContainsFunc(objects, func(o Object) bool { return s.Current.is(&o, desired) })
}

// Desired describes the object on terdut-server that a custom resource specifies, and how to manage that object.
type Desired struct {
	// Noun is the word for this kind of object in messages, such as "team".
	Noun string
	// Name is the name that the object should have on the server.
	Name string
	// Provisional is the temporary name under which a new object is created, before it is renamed to Name. It is empty
	// for a kind that cannot be renamed.
	Provisional string
	// NameIsOptional is true if the object works regardless of its name. A lost or rotated object can then be recreated
	// even if another object has the desired name. The new object keeps its provisional name until the other object is
	// gone.
	NameIsOptional bool
	// Rotate is a token that requests a key rotation. Each time it changes, the object is replaced with a new one.
	Rotate string
	// Grace is how long a replaced object stays on the server, so that its key keeps working after a rotation.
	Grace time.Duration
	// Keep is true if the object should stay on terdut-server when the custom resource is deleted.
	Keep bool
}

// Kind connects the generic logic of this package to one kind of custom resource. A Kind value gives access to the spec
// and status of a single resource, and to the objects of the corresponding type on terdut-server. Its methods return
// errors of type [status.Error].
type Kind interface {
	Desired() Desired
	// Load returns the State stored in the resource's status. Store updates that State in memory, without writing it to
	// the API server.
	Load() State
	Store(s State)
	// List returns the objects on terdut-server. It may omit objects that match neither an ID nor a name used by this
	// resource. If the fresh parameter is false, the result may come from a cache and be as old as the last resync.
	List(ctx context.Context, fresh bool) ([]Object, error)
	// Create creates an object on terdut-server, and stores its key if it has one. It may return both an object and an
	// error, which means that the object was created but is not in the desired state.
	Create(ctx context.Context, name string) (Object, error)
	// Update brings an object on terdut-server to the desired state, gives it the specified name, and returns the
	// result. If the object has to be replaced to do so, the result has a new ID.
	Update(ctx context.Context, o Object, name string) (Object, error)
	// Delete deletes an object from terdut-server. It returns nil if the object does not exist.
	Delete(ctx context.Context, o Object) error
	// Adopt prepares the adoption of an existing object on terdut-server that no custom resource refers to. It returns
	// an error that explains the reason if the adoption is not permitted.
	Adopt(ctx context.Context, o Object) error
	// Holders returns the other custom resources whose status refers to the object. A reference must match both the ID
	// and the creation time (see [SameTime]).
	Holders(ctx context.Context, o Object) ([]client.Object, error)
	// Claimant returns another custom resource for which the desired name is reserved while no object on terdut-server
	// has that name. It returns nil if there is no such resource.
	Claimant(ctx context.Context) (client.Object, error)
}

// Older reports whether a was created before b. If the creation timestamps are equal, the lower UID counts as older.
func Older(a, b client.Object) bool {
	if at, bt := a.GetCreationTimestamp(), b.GetCreationTimestamp(); !at.Equal(&bt) {
		return at.Before(&bt)
	}
	return a.GetUID() < b.GetUID()
}

// is reports whether the record refers to the given object on terdut-server. The ID and the creation time must match.
// If either creation time is unknown, the name is checked instead: it must be the recorded name, the desired name, or
// the name given to a replaced object.
func (r *Record) is(o *Object, desired string) bool {
	if r == nil || r.ID != o.ID {
		return false
	}
	if r.CreatedAt.IsZero() || o.CreatedAt.IsZero() {
		return r.Name == o.Name || o.Name == desired || strings.HasSuffix(o.Name, retiredName(o.ID))
	}
	return SameTime(r.CreatedAt, o.CreatedAt)
}

// SameTime reports whether two creation times are at most one second apart. The tolerance is needed because
// terdut-server may return nanoseconds but store microseconds, and a Kubernetes status only stores seconds. A zero time
// means unknown, and matches any time.
func SameTime(a, b time.Time) bool {
	return a.IsZero() || b.IsZero() || a.Sub(b).Abs() <= time.Second
}

// SameName reports whether two names are equal when case, whitespace and punctuation are ignored. terdut-server may
// normalize these when it stores a name.
func SameName(a, b string) bool {
	fold := func(r rune) rune {
		if unicode.IsSpace(r) || unicode.IsPunct(r) {
			return -1
		}
		return unicode.ToLower(r)
	}
	return strings.Map(fold, a) == strings.Map(fold, b)
}

// retiredName returns the name that a replaced object is given to free up its original name.
func retiredName(id int64) string { return fmt.Sprintf("retired-%d", id) }
