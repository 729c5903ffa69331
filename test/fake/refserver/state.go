package refserver

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// state contains all data of the reference server. Each service account also has a row with the same ID in the Users
// table.
type state struct {
	Users    table[terdutapi.User]
	Accounts table[terdutapi.ServiceAccount]
	Keys     table[terdutapi.CreatedAPIKey]
	Teams    table[terdutapi.Team]
	// Policies contains the escalation policies, keyed by team ID.
	Policies     table[terdutapi.EscalationPolicy]
	Switches     table[terdutapi.DeadmanSwitch]
	Integrations table[terdutapi.CreatedIntegration]
	Incidents    table[terdutapi.Incident]
	Events       table[terdutapi.TimelineEvent]
	// Expiries contains the time at which the firing alerts of an incident expire, keyed by incident ID.
	Expiries table[time.Time] `json:",omitzero"`
	// Firing lists the firing alerts of each incident, keyed by incident ID. An alert is identified by its labels and
	// its start time.
	Firing   table[[]string]                `json:",omitzero"`
	Schedule table[terdutapi.ScheduleEntry] `json:",omitzero"`
	// Deadlines contains the time by which a dead man's switch must receive its next heartbeat, keyed by switch ID. A
	// switch has no deadline until its first heartbeat.
	Deadlines table[time.Time] `json:",omitzero"`
}

// table imitates a database table with an auto-incrementing ID.
type table[T any] struct {
	// Last is the most recently allocated ID.
	Last int64
	Rows map[int64]*T
}

// next allocates and returns a new ID.
func (t *table[T]) next() int64 {
	t.Last++
	return t.Last
}

// put inserts or replaces a row.
func (t *table[T]) put(id int64, row T) *T {
	if t.Rows == nil {
		t.Rows = map[int64]*T{}
	}
	t.Rows[id] = &row
	return &row
}

// find returns an arbitrary row that matches. It returns nil if no row matches.
func (t *table[T]) find(match func(*T) bool) *T {
	for _, row := range t.Rows {
		if match(row) {
			return row
		}
	}
	return nil
}

// drop deletes the rows that match.
func (t *table[T]) drop(match func(*T) bool) {
	maps.DeleteFunc(t.Rows, func(_ int64, row *T) bool { return match(row) })
}

// list returns the rows that match, newest first. If the match function is nil, it returns all rows.
func (t *table[T]) list(match func(*T) bool) []T {
	out := []T{}
	for _, id := range slices.Backward(slices.Sorted(maps.Keys(t.Rows))) {
		if row := t.Rows[id]; match == nil || match(row) {
			out = append(out, *row)
		}
	}
	return out
}

// now returns the current time in UTC, rounded to microseconds like a PostgreSQL timestamp.
func now() time.Time { return time.Now().UTC().Round(time.Microsecond) }

// transaction calls a function with exclusive access to the current state. If the state is stored in a database, an
// error from the function rolls back its changes. In-memory state is not rolled back.
func (s *Server) transaction(ctx context.Context, do func(*state) error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.database == nil {
		return do(&s.state)
	}
	return pgx.BeginFunc(ctx, s.database, func(tx pgx.Tx) error {
		var before []byte
		if err := tx.QueryRow(ctx, `SELECT state FROM refserver FOR UPDATE`).Scan(&before); err != nil {
			return err
		}
		d := &state{}
		if err := json.Unmarshal(before, d); err != nil {
			return err
		}
		if err := do(d); err != nil {
			return err
		}
		after, err := json.Marshal(d)
		if err == nil && !bytes.Equal(before, after) {
			_, err = tx.Exec(ctx, `UPDATE refserver SET state = $1`, after)
		}
		return err
	})
}

// openDatabase connects to PostgreSQL and creates the refserver table if it does not exist. That table stores the whole
// state as a single JSON document.
func openDatabase(url string) (*pgxpool.Pool, error) {
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	pool, err := pgxpool.New(ctx, url)
	if err != nil {
		return nil, fmt.Errorf("open the database: %w", err)
	}
	_, err = pool.Exec(ctx, `
		CREATE TABLE IF NOT EXISTS refserver (id integer PRIMARY KEY, state bytea NOT NULL);
		INSERT INTO refserver VALUES (1, '{}') ON CONFLICT DO NOTHING`)
	if err != nil {
		pool.Close()
		return nil, fmt.Errorf("set up the database: %w", err)
	}
	return pool, nil
}
