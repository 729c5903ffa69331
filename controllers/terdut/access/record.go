package access

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/remote"
)

// Record is the part of remote.Kind that all kinds share: what the status records.
type Record struct {
	Resource
	At *Target
	// Cache finds the other resources of the kind, which List can hold.
	Cache client.Reader
	Kind  client.ObjectList
}

// Provisional is the name of an object that is not recorded yet.
func (r *Record) Provisional() string { return provisionalName(r.Resource) }

func provisionalName(o Resource) string {
	return cmp.Or(provisionalOfFormat01(o), "new-"+string(o.GetUID())[:8])
}

// Load returns what the status records.
func (r *Record) Load() remote.State {
	record := Recorded(r.Resource)
	if record == nil {
		return remote.State{}
	}
	return remote.State{Current: &remote.Record{ID: record.ID, CreatedAt: Time(record.CreatedAt), Name: record.Name}}
}

// Store records the object. It does not write the status.
func (r *Record) Store(s remote.State) {
	if s.Current == nil {
		r.RemoteStatus().Remote = nil
		return
	}
	record := &v1alpha1.RemoteIdentity{
		Server: client.ObjectKeyFromObject(r.At.Object).String(), TeamID: r.At.TeamID, ID: s.Current.ID,
		CreatedAt: MetaTime(s.Current.CreatedAt), Name: s.Current.Name, OwnerUID: r.GetUID(),
	}
	if record.TeamID == 0 {
		record.TeamID = record.ID // it is a team
	}
	r.RemoteStatus().Remote = record
	clearFormat01(r.Resource)
}

// Holders returns the other resources that have recorded an object.
func (r *Record) Holders(ctx context.Context, o remote.Object) ([]client.Object, error) {
	team := r.At.TeamID
	if team == 0 {
		team = o.ID
	}
	key := remoteKey(client.ObjectKeyFromObject(r.At.Object).String(), team, o.ID)
	others, err := others(ctx, r.Cache, r.Resource, r.Kind, client.MatchingFields{byRemote: key})
	out := make([]client.Object, 0, len(others))
	for _, other := range others {
		if remote.SameTime(Time(other.RemoteStatus().Remote.CreatedAt), o.CreatedAt) {
			out = append(out, other)
		}
	}
	return out, err
}

// OthersOfTeam returns the other resources of a kind that refer to a TerdutTeam.
func (r *Resolver) OthersOfTeam(ctx context.Context, self Resource, kind client.ObjectList, team string) ([]Resource, error) {
	return others(ctx, r.Client, self, kind, client.InNamespace(self.GetNamespace()), client.MatchingFields{byTeam: team})
}

// others lists a kind without the resource itself.
func others(ctx context.Context, from client.Reader, self client.Object, kind client.ObjectList, opts ...client.ListOption) ([]Resource, error) {
	list, ok := kind.DeepCopyObject().(client.ObjectList)
	if !ok {
		return nil, fmt.Errorf("%T is not a list", kind)
	}
	if err := from.List(ctx, list, opts...); err != nil && !apply.NotServed(err) { // without the CRD there are none
		return nil, fmt.Errorf("list the other resources of the kind: %w", err)
	}
	var out []Resource
	err := meta.EachListItem(list, func(item runtime.Object) error {
		if o, ok := item.(Resource); ok && o.GetUID() != self.GetUID() {
			out = append(out, o)
		}
		return nil
	})
	return out, err
}

func remoteKey(server string, team, id int64) string {
	return fmt.Sprintf("%s/%d/%d", server, team, id)
}

// Time returns the time of a pointer, or the zero time.
func Time(t *metav1.Time) time.Time {
	if t == nil {
		return time.Time{}
	}
	return t.Time
}

// MetaTime returns a time as the status records it, or nil for the zero time.
func MetaTime(t time.Time) *metav1.Time {
	if t.IsZero() {
		return nil
	}
	return &metav1.Time{Time: t.Truncate(time.Second)}
}

// Created returns the time of an answer, or the zero time if the server does not say.
func Created(t *time.Time) time.Time {
	if t == nil {
		return time.Time{}
	}
	return *t
}
