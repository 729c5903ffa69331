package record

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
)

func TestDecisionAfterAChangeOfTheDatabase(t *testing.T) {
	now := time.Unix(3000, 0)
	state := remote.State{Current: &remote.Record{ID: 1, Name: "new"}, Rotated: "1"}
	old := &remote.Record{ID: 7, CreatedAt: time.Unix(1000, 0), Name: "old"}
	listed := &remote.Object{ID: old.ID, CreatedAt: old.CreatedAt, Name: old.Name}
	withoutKey := &remote.Object{ID: old.ID, CreatedAt: old.CreatedAt, Name: old.Name, KeyLost: true}
	returned := &remote.State{Current: old, Rotated: "1"}
	for name, c := range map[string]struct {
		seen sighting
		want decision
	}{
		"the server stays on the new database":  {sighting{isPresent: true}, decision{}},
		"the replacement is deleted":            {sighting{}, decision{}},
		"the object is lost with its database":  {sighting{hasChanged: true}, decision{forget: true, remember: true}},
		"the earlier database is forgotten":     {sighting{isPresent: true, hasChanged: true}, decision{forget: true, store: &state}},
		"the return is not recorded by the key": {sighting{regained: listed}, decision{forget: true, store: returned}},
		"the server returns": {
			sighting{hasChanged: true, regained: listed}, decision{forget: true, remember: true, store: returned},
		},
		"another object resembles the current one": {
			sighting{isPresent: true, hasChanged: true, regained: listed}, decision{forget: true, store: returned},
		},
		"the key was rotated in the meantime": {
			sighting{hasChanged: true, regained: withoutKey},
			decision{forget: true, remember: true, store: &remote.State{Retiring: old, DeleteAfter: now, Rotated: "1"}},
		},
	} {
		c.seen.state = state
		NewWithT(t).Expect(c.seen.decide(now)).To(Equal(c.want), name)
	}
}
