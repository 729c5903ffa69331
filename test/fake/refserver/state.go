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

// state is everything that the server knows. A service account has a row among the users, too.
type state struct {
	Users        table[terdutapi.User]
	Accounts     table[terdutapi.ServiceAccount]
	Keys         table[terdutapi.CreatedAPIKey]
	Teams        table[terdutapi.Team]
	Policies     table[terdutapi.EscalationPolicy] // by team
	Switches     table[terdutapi.DeadmanSwitch]
	Integrations table[terdutapi.CreatedIntegration]
	Incidents    table[terdutapi.Incident]
	Events       table[terdutapi.TimelineEvent]
	Expiries     table[time.Time]               `json:",omitzero"` // by incident whose alerts fire
	Firing       table[[]string]                `json:",omitzero"` // by incident: the labels and the start of each alert that fires
	Schedule     table[terdutapi.ScheduleEntry] `json:",omitzero"`
	Deadlines    table[time.Time]               `json:",omitzero"` // by switch, from its first heartbeat on
}

// table is a table with its sequence.
type table[T any] struct {
	Last int64
	Rows map[int64]*T
}

// next returns an id that was never used.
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

// find returns a row that matches, or nil.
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

// list returns the rows that match, or all, the newest first.
func (t *table[T]) list(match func(*T) bool) []T {
	out := []T{}
	for _, id := range slices.Backward(slices.Sorted(maps.Keys(t.Rows))) {
		if row := t.Rows[id]; match == nil || match(row) {
			out = append(out, *row)
		}
	}
	return out
}

// now returns the time as PostgreSQL keeps it.
func now() time.Time { return time.Now().UTC().Round(time.Microsecond) }

// transaction runs do on the newest state. With a database, nothing is kept if do returns an error.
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

// openDatabase creates the table with the state, which is one JSON document, if it is missing.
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
