package client

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// sharingInterval is the minimum time between two requests for the list of teams, or for the list of service accounts,
// while several teams are being reconciled. The delay lets concurrent reconciles share one request. Without it they
// would rarely overlap, because the server responds so quickly.
const sharingInterval = 50 * time.Millisecond

// recentResponseAge is how long a list response is accepted as evidence that a name is unused, while several teams are
// being reconciled. A newer response would not be a guarantee either, because another client can take the name
// immediately after any response.
const recentResponseAge = time.Second

// list caches one list from a terdut-server, such as its teams. The list is requested once per resync period for all
// custom resources, and the operator's own writes are applied to the cached copy in between. The items are shared
// between callers and must not be modified.
type list[T any] struct {
	read   func(context.Context) ([]T, error)
	resync time.Duration
	now    func() time.Time
	// sharers counts the running reconciles that may request this list soon. It is nil for lists that few reconciles
	// need.
	sharers *atomic.Int32

	// sending is locked while a request is in flight. It also guards sent.
	sending sync.Mutex
	// sent is the time at which the last request was sent. It uses the real clock, not the injected one.
	sent time.Time

	mu    sync.Mutex
	items []T
	at    time.Time
	// writes counts the operator's own changes to the list. If the count changes while a request is in flight, the
	// response may not include those changes, so it is not cached.
	writes int
	// lastSuccess is the time at which the last request was sent, or zero if that request failed.
	lastSuccess time.Time
	// lastResponse contains the items from the last successful response. It is only set if sharers is not nil.
	lastResponse []T
	// next is the pending request that has not been sent yet. New callers share its result.
	next *request[T]
}

// request is a single list request whose result several callers can share. done is closed when the result is available.
type request[T any] struct {
	done  chan struct{}
	items []T
	err   error
}

// get returns the items of the list, from the cache unless it has expired. If fresh is true, the result always comes
// from a request that was sent after get was called. Callers that arrive while a request is in flight therefore wait
// for the next request, and share its result.
func (l *list[T]) get(ctx context.Context, fresh bool) ([]T, error) {
	l.mu.Lock()
	if !fresh && !l.at.IsZero() && l.now().Sub(l.at) < l.resync {
		defer l.mu.Unlock()
		return l.items, nil
	}
	mine, first := l.next, false
	if mine == nil {
		mine, first = &request[T]{done: make(chan struct{})}, true
		l.next = mine
	}
	l.mu.Unlock()
	if first {
		l.send(ctx, mine)
	}
	select {
	case <-mine.done:
		return mine.items, mine.err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// send sends a list request whose result other callers may share. Canceling ctx only ends the delay during which other
// callers can join. It does not cancel the request.
func (l *list[T]) send(ctx context.Context, r *request[T]) {
	l.sending.Lock()
	defer l.sending.Unlock()
	defer close(r.done)
	if l.sharers != nil && l.sharers.Load() > 1 {
		select {
		// Callers that request the list during this delay share the result of r.
		case <-time.After(sharingInterval - time.Since(l.sent)):
		case <-ctx.Done():
		}
	}
	ctx = context.WithoutCancel(ctx)
	l.sent = time.Now()
	l.mu.Lock()
	l.next = nil
	at, writes, before := l.now(), l.writes, len(l.items)
	l.mu.Unlock()
	if r.items, r.err = l.read(ctx); r.err == nil && len(r.items) == 0 && before > 0 {
		// A list that was not empty before may have been returned empty by mistake, so request it again to confirm.
		r.items, r.err = l.read(ctx)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if r.err != nil {
		// Expire the cache, so that the next caller requests the list again.
		l.lastSuccess, l.at = time.Time{}, time.Time{}
		return
	}
	l.lastSuccess = at
	if l.sharers != nil {
		l.lastResponse = r.items
	}
	if writes == l.writes {
		l.items, l.at = r.items, at
	}
}

// recentlyHadNoMatch reports whether a very recent response shows that the list contains no matching item. It returns
// true only if all of the following hold:
//   - At least two running reconciles share the list.
//   - The cache is valid, and the last response is less than recentResponseAge old.
//   - No item matches, either in that response or among the items that the operator has written since.
func (l *list[T]) recentlyHadNoMatch(match func(*T) bool) bool {
	l.mu.Lock()
	lastResponse, items := l.lastResponse, l.items
	isRecent := !l.at.IsZero() && l.now().Sub(l.lastSuccess) < recentResponseAge
	l.mu.Unlock()
	if !isRecent || l.sharers.Load() < 2 {
		return false
	}
	for _, all := range [][]T{lastResponse, items} {
		for i := range all {
			if match(&all[i]) {
				return false
			}
		}
	}
	return true
}

// age returns how old the last response for the list is. If the last request failed, it returns a very large duration.
func (l *list[T]) age() time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.now().Sub(l.lastSuccess)
}

// invalidate expires the cached list, so that the next caller requests it from the server.
func (l *list[T]) invalidate() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.writes++
	l.at = time.Time{}
}

// wrote updates the cached list after the operator has sent a write to the server. If the write returned an error, it
// may or may not have taken effect, so the cached list is discarded instead.
func (l *list[T]) wrote(err error, change func([]T) []T) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.writes++
	if err != nil {
		l.items, l.at = nil, time.Time{}
		return
	}
	l.items = change(slices.Clone(l.items))
}

// lists contains all cached lists for one terdut-server.
type lists struct {
	// teams caches the server's teams, sorted by ID.
	teams        *list[terdutapi.Team]
	capabilities *list[v1alpha1.ServerCapability]
	users        *list[terdutapi.User]
	accounts     *list[terdutapi.ServiceAccount]
	shift        *list[Shift]
	// sharers counts the reconciles that have called Share and have not finished yet.
	sharers *atomic.Int32

	mu           *sync.Mutex
	switches     map[int64]*list[terdutapi.DeadmanSwitch]
	integrations map[int64]*list[terdutapi.Integration]
	policies     map[int64]*list[terdutapi.EscalationPolicy]
	resync       time.Duration
	now          func() time.Time
}

func newLists(api *terdutapi.Client, resync time.Duration, now func() time.Time) lists {
	readTeams := func(ctx context.Context) ([]terdutapi.Team, error) {
		teams, err := api.ListTeams(ctx)
		slices.SortFunc(teams, func(a, b terdutapi.Team) int { return cmp.Compare(a.ID, b.ID) })
		return teams, err
	}
	readAccounts := func(ctx context.Context) ([]terdutapi.ServiceAccount, error) {
		accounts, err := api.ListServiceAccounts(ctx)
		// During an outage, a proxy may report every endpoint as missing. List the teams to confirm that the server is
		// up before concluding that it does not support service accounts.
		if NotOffered(err) {
			_, err = api.ListTeams(ctx)
			return nil, err
		}
		return append([]terdutapi.ServiceAccount{}, accounts...), err
	}
	capabilities := func(ctx context.Context) ([]v1alpha1.ServerCapability, error) { return readCapabilities(ctx, api) }
	shift := func(ctx context.Context) ([]Shift, error) { return readShift(ctx, api) }
	sharers := &atomic.Int32{}
	return lists{
		sharers:      sharers,
		teams:        &list[terdutapi.Team]{read: readTeams, resync: resync, now: now, sharers: sharers},
		capabilities: &list[v1alpha1.ServerCapability]{resync: capabilitiesInterval, now: now, read: capabilities},
		users:        &list[terdutapi.User]{read: api.ListUsers, resync: resync, now: now},
		accounts:     &list[terdutapi.ServiceAccount]{read: readAccounts, resync: resync, now: now, sharers: sharers},
		shift:        &list[Shift]{read: shift, resync: resync, now: now},
		mu:           &sync.Mutex{},
		switches:     map[int64]*list[terdutapi.DeadmanSwitch]{},
		integrations: map[int64]*list[terdutapi.Integration]{},
		policies:     map[int64]*list[terdutapi.EscalationPolicy]{},
		resync:       resync, now: now,
	}
}

// Share registers a running reconcile that may read the list of teams or the list of service accounts. The caller must
// call the returned function when the reconcile finishes. While several reconciles are registered, requests for these
// lists are delayed briefly so that the reconciles can share one response. A single reconcile is never delayed.
func (l *lists) Share() (end func()) {
	l.sharers.Add(1)
	return func() { l.sharers.Add(-1) }
}

// ofTeam returns a team's cached list from a map that is indexed by team ID. It creates the list on first use.
func ofTeam[T any](l *lists, all map[int64]*list[T], team int64, read func(context.Context, int64) ([]T, error)) *list[T] {
	l.mu.Lock()
	defer l.mu.Unlock()
	one := all[team]
	if one == nil {
		one = &list[T]{resync: l.resync, now: l.now, read: func(ctx context.Context) ([]T, error) { return read(ctx, team) }}
		all[team] = one
	}
	return one
}

// Invalidate expires the cached lists, for use when the server's data or version may have changed. It does not expire
// the list of teams, which Probe refreshes.
func (l *lists) Invalidate() {
	l.users.invalidate()
	l.shift.invalidate()
	l.accounts.invalidate()
	l.capabilities.invalidate()
	l.mu.Lock()
	defer l.mu.Unlock()
	clear(l.switches)
	clear(l.integrations)
	clear(l.policies)
}

// ForgetTeam discards the cached lists that belong to a team. Call it when the team no longer exists, because the
// server may reuse its ID.
func (l *lists) ForgetTeam(team int64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.switches, team)
	delete(l.integrations, team)
	delete(l.policies, team)
}
