package operatorkey

import (
	"cmp"
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// The operator cannot tell a database that is lost from one that is only disconnected, for example by a wrong DSN. It
// therefore bootstraps an empty database in both cases, but remembers its keys for one earlier database. Teams and their
// members remember their own objects in that database (see package record).

const (
	// earlierPrefix is the prefix of the Secret's entries and annotations that describe the earlier database.
	earlierPrefix = "earlier-"
	// establishedAfter is how long a database must have been in use to replace the one that is already remembered.
	establishedAfter = 24 * time.Hour
)

// switchTo makes next the current database. The database that the server has left becomes the earlier one, if none is
// remembered yet or if it was established. Connecting to several empty databases in a row therefore loses nothing.
func (r *keyring) switchTo(next *database, server *v1alpha1.TerdutServer, now time.Time) {
	if r.key != "" && (r.earlier.key == "" || r.wasEstablished(server, now)) {
		r.earlier = r.database
		r.leftAt = now.UTC().Format(time.RFC3339Nano)
	}
	r.database = *next
	r.attempt, r.response, r.problem = "", "", ""
}

// wasEstablished reports whether a database that the server has just left was in use for longer than establishedAfter.
// The outage that preceded the change does not count as use.
func (d *database) wasEstablished(server *v1alpha1.TerdutServer, now time.Time) bool {
	since, err := time.Parse(time.RFC3339, d.since)
	if err != nil {
		// This was the server's first database.
		return true
	}
	until := now
	for _, conditionType := range []string{v1alpha1.ConditionAvailable, v1alpha1.ConditionBootstrapped} {
		c := meta.FindStatusCondition(server.Status.Conditions, conditionType)
		if c != nil && c.Status != metav1.ConditionTrue && c.LastTransitionTime.Time.Before(until) {
			until = c.LastTransitionTime.Time
		}
	}
	return until.Sub(since) > establishedAfter
}

// tryEarlier reports whether the server has returned to the earlier database. In that case, it makes that database the
// current one again. The next steps of the reconcile then perform the rotations and revocations that have become due.
func (k *Keeper) tryEarlier(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, ring *keyring) (bool, error) {
	earlier := ring.earlier
	if earlier.issuer != terdut.Host(server) {
		return false, nil
	}
	accepted, err := k.acceptedKey(ctx, server, &earlier)
	if accepted == "" {
		return false, err
	}
	if accepted != earlier.key {
		w.Warning(v1alpha1.ReasonKeyRejected, "%s", earlier.fallBack(ring.name.Name))
	}
	ring.switchTo(&earlier, server, k.Now())
	// The database that the server has left was not established, so there is nothing to remember.
	if ring.earlier.key == accepted || ring.earlier.previous == accepted {
		ring.earlier, ring.leftAt = database{}, ""
	}
	if err = k.write(ctx, server, ring); err != nil {
		return false, err
	}
	w.Warning(v1alpha1.EventDatabaseChanged,
		"the server has returned to its earlier database, so the operator has switched back to the API key for that "+
			"database. Users, schedules and incidents that were created in the meantime remain in the database that "+
			"the server no longer uses")
	return true, nil
}

// hasLostAllTeams reports whether the server has none of the teams that its TerdutTeams have recorded. That distinguishes
// a different database, which someone else has bootstrapped, from a key that was merely revoked.
func (k *Keeper) hasLostAllTeams(ctx context.Context, server *v1alpha1.TerdutServer, key string) (bool, error) {
	teams, err := record.List(ctx, k.Client, &v1alpha1.TerdutTeam{})
	teams = slices.DeleteFunc(teams, func(team *v1alpha1.TerdutTeam) bool {
		return record.PlaceOf(team).ServerKey() != client.ObjectKeyFromObject(server)
	})
	if err != nil || len(teams) == 0 {
		return false, err
	}
	api, err := k.Servers.With(ctx, server, key)
	if err != nil {
		return false, err
	}
	listed, err := api.ListTeams(ctx)
	if err != nil {
		return false, terdut.Explain(err, "list teams")
	}
	slices.SortFunc(listed, func(a, b terdutapi.Team) int { return cmp.Compare(a.ID, b.ID) })
	return !slices.ContainsFunc(teams, func(team *v1alpha1.TerdutTeam) bool { return record.IsListed(record.Of(team), listed) }), nil
}

// exposeEarlier records that the keys of the earlier database are known to a namespace that must no longer have access.
// They cannot be revoked now, so they are replaced and revoked as soon as the server returns to that database.
func (r *keyring) exposeEarlier(now time.Time) {
	if r.earlier.source == sourceMinted {
		r.earlier.source = sourceExposed
	}
	r.earlier.endGrace(now)
}
