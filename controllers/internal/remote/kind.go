package remote

import (
	"context"
	"fmt"
	"strings"
	"time"
	"unicode"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Object is an object on the server.
type Object struct {
	ID   int64
	Name string
	// CreatedAt is zero if the server does not say.
	CreatedAt time.Time
	// Differs names the fields, except the name, that are not as desired.
	Differs []string
	// Respelled is true if the object was created as desired, in a spelling that is not sent any more. That is no drift.
	Respelled bool
	// Ours is true for an object that belongs to the resource, whether it is recorded or not.
	Ours bool
	// KeyLost is true if the object has a key that we do not have: it must be replaced.
	KeyLost bool
}

// Record identifies an object in the status.
type Record struct {
	ID        int64
	CreatedAt time.Time
	// Name as the server last returned it.
	Name string
}

// State is what the status records.
type State struct {
	Current *Record
	// Retiring is the object that Current has replaced. It is deleted after DeleteAfter.
	Retiring    *Record
	DeleteAfter time.Time
	// Rotated is the last value of Desired.Rotate that was handled.
	Rotated string
}

// Desired is what the custom resource asks for.
type Desired struct {
	// Noun is the kind of object, such as "team".
	Noun string
	Name string
	// Provisional is the name for a new object; empty for a kind that cannot be renamed.
	Provisional string
	// NameIsOptional is true if the object works under any name. One that is lost or rotated is then created again although its
	// name is taken, and keeps the provisional name until the other object is gone.
	NameIsOptional bool
	// Rotate asks for a new object each time it changes.
	Rotate string
	// Grace is how long an object still works after it was replaced.
	Grace time.Duration
	// Keep keeps the object on the server when the resource is deleted.
	Keep bool
}

// Kind is one custom resource, and the objects of its kind on the server. Its errors are
// of type status.Error.
type Kind interface {
	Desired() Desired
	// Load returns what the status records. Store changes it, without writing it.
	Load() State
	Store(s State)
	// List returns the objects on the server; those that have neither an ID nor a name of
	// this resource may be left out. If fresh is false, they may be as old as the last resync.
	List(ctx context.Context, fresh bool) ([]Object, error)
	// Create creates an object and keeps its key. It may return an object and an error: the
	// object exists, and is not as desired.
	Create(ctx context.Context, name string) (Object, error)
	// Update makes an object as desired, under this name, and returns it.
	Update(ctx context.Context, o Object, name string) (Object, error)
	// Delete deletes an object. One that is not there is no error.
	Delete(ctx context.Context, o Object) error
	// Adopt prepares to take over an object that no resource has recorded, or returns why
	// that is not permitted.
	Adopt(ctx context.Context, o Object) error
	// Holders returns the other resources that have recorded an object, by ID and SameTime.
	Holders(ctx context.Context, o Object) ([]client.Object, error)
	// Claimant returns another resource that has a better right to the desired name while no
	// object has it, or nil.
	Claimant(ctx context.Context) (client.Object, error)
}

// Older reports whether a was created before b.
func Older(a, b client.Object) bool {
	if at, bt := a.GetCreationTimestamp(), b.GetCreationTimestamp(); !at.Equal(&bt) {
		return at.Before(&bt)
	}
	return a.GetUID() < b.GetUID()
}

// is reports whether a record means this object. Without times, the name must be one that
// we know.
func (r *Record) is(o *Object, desired string) bool {
	if r == nil || r.ID != o.ID {
		return false
	}
	if r.CreatedAt.IsZero() || o.CreatedAt.IsZero() {
		return r.Name == o.Name || o.Name == desired || strings.HasSuffix(o.Name, retiredName(o.ID))
	}
	return SameTime(r.CreatedAt, o.CreatedAt)
}

// SameTime reports whether two times of creation are equal within a second: a server may
// answer with nanoseconds and store microseconds, and a status keeps seconds. One that is
// not known is equal to all.
func SameTime(a, b time.Time) bool {
	return a.IsZero() || b.IsZero() || a.Sub(b).Abs() <= time.Second
}

// SameName reports whether two names differ only in case, spaces and punctuation, which a
// server may write in its own way.
func SameName(a, b string) bool {
	fold := func(r rune) rune {
		if unicode.IsSpace(r) || unicode.IsPunct(r) {
			return -1
		}
		return unicode.ToLower(r)
	}
	return strings.Map(fold, a) == strings.Map(fold, b)
}

func retiredName(id int64) string { return fmt.Sprintf("retired-%d", id) }
