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

// sharingInterval is the least time between two requests for the list of teams or of service accounts while several teams
// are being reconciled. A server answers so quickly that they would else rarely ask during the same request.
const sharingInterval = 50 * time.Millisecond

// justNow is how long an answer shows that a name is free, while several teams are being reconciled. Somebody may take the
// name after any answer, however recent.
const justNow = time.Second

// list is one list of a server. It is read once per resync for all resources, and changed
// by our own writes in between. The items are shared: nobody may change them.
type list[T any] struct {
	read   func(context.Context) ([]T, error)
	resync time.Duration
	now    func() time.Time
	// sharers counts the reconciles that may soon ask for the list. It is nil for a list that few need.
	sharers *atomic.Int32

	// sending is held while a request is on its way, and guards sent.
	sending sync.Mutex
	// sent is when the last request was sent, by the real clock.
	sent time.Time

	mu    sync.Mutex
	items []T
	at    time.Time
	// writes counts our own changes: an answer may not show those that were made while it
	// was on its way.
	writes int
	// answered is when the last request was sent, or zero if it has failed.
	answered time.Time
	// answer has the items of that request, if the list has sharers.
	answer []T
	// next is the request that is not sent yet.
	next *request[T]
}

type request[T any] struct {
	done  chan struct{}
	items []T
	err   error
}

// get returns the list. A fresh one was requested after the call of get: who asks for it
// while a request is on its way shares the next one.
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

// send sends a request that others may share. The end of the context ends only the wait for them.
func (l *list[T]) send(ctx context.Context, r *request[T]) {
	l.sending.Lock()
	defer l.sending.Unlock()
	defer close(r.done)
	if l.sharers != nil && l.sharers.Load() > 1 {
		select {
		case <-time.After(sharingInterval - time.Since(l.sent)): // who asks meanwhile joins r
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
		r.items, r.err = l.read(ctx) // an empty list may be a mistake: ask once more
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if r.err != nil {
		l.answered, l.at = time.Time{}, time.Time{} // the next use reads the list again
		return
	}
	l.answered = at
	if l.sharers != nil {
		l.answer = r.items
	}
	if writes == l.writes {
		l.items, l.at = r.items, at
	}
}

// lackedJustNow reports whether several reconciles share the list, and no item has matched a moment ago or was written by us since.
func (l *list[T]) lackedJustNow(match func(*T) bool) bool {
	l.mu.Lock()
	answer, items := l.answer, l.items
	isRecent := !l.at.IsZero() && l.now().Sub(l.answered) < justNow
	l.mu.Unlock()
	if !isRecent || l.sharers.Load() < 2 {
		return false
	}
	for _, all := range [][]T{answer, items} {
		for i := range all {
			if match(&all[i]) {
				return false
			}
		}
	}
	return true
}

// age returns the time since the server has answered a request for the list. It is huge after
// a failure.
func (l *list[T]) age() time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.now().Sub(l.answered)
}

// invalidate has the list read again at its next use.
func (l *list[T]) invalidate() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.writes++
	l.at = time.Time{}
}

// wrote applies our own write to the list. After a write that failed nobody knows whether
// it was done: the list is read again.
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

// lists are all lists of one server.
type lists struct {
	// teams are sorted by ID.
	teams        *list[terdutapi.Team]
	capabilities *list[v1alpha1.ServerCapability]
	users        *list[terdutapi.User]
	accounts     *list[terdutapi.ServiceAccount]
	// sharers counts the callers of Share that have not ended.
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
		if NotOffered(err) { // a proxy says that of every route during an outage
			_, err = api.ListTeams(ctx)
			return nil, err
		}
		return append([]terdutapi.ServiceAccount{}, accounts...), err
	}
	capabilities := func(ctx context.Context) ([]v1alpha1.ServerCapability, error) { return readCapabilities(ctx, api) }
	sharers := &atomic.Int32{}
	return lists{
		sharers:      sharers,
		teams:        &list[terdutapi.Team]{read: readTeams, resync: resync, now: now, sharers: sharers},
		capabilities: &list[v1alpha1.ServerCapability]{resync: capabilitiesInterval, now: now, read: capabilities},
		users:        &list[terdutapi.User]{read: api.ListUsers, resync: resync, now: now},
		accounts:     &list[terdutapi.ServiceAccount]{read: readAccounts, resync: resync, now: now, sharers: sharers},
		mu:           &sync.Mutex{},
		switches:     map[int64]*list[terdutapi.DeadmanSwitch]{},
		integrations: map[int64]*list[terdutapi.Integration]{},
		policies:     map[int64]*list[terdutapi.EscalationPolicy]{},
		resync:       resync, now: now,
	}
}

// Share announces a reconcile that may read the lists of teams and of service accounts, until end is called. While there are
// several, a request for one of these lists waits a moment for the others. A single one never waits.
func (l *lists) Share() (end func()) {
	l.sharers.Add(1)
	return func() { l.sharers.Add(-1) }
}

// ofTeam returns the list of a team, and makes it at the first call.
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

// Invalidate drops all lists except the teams, which Probe reads: the server may have
// other data or another version than before.
func (l *lists) Invalidate() {
	l.users.invalidate()
	l.accounts.invalidate()
	l.capabilities.invalidate()
	l.mu.Lock()
	defer l.mu.Unlock()
	clear(l.switches)
	clear(l.integrations)
	clear(l.policies)
}

// ForgetTeam drops the lists of a team that is gone. Its ID may be used again.
func (l *lists) ForgetTeam(team int64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.switches, team)
	delete(l.integrations, team)
	delete(l.policies, team)
}
