// Package repair compares a PostgreSQL database, the target, with a copy of it, and restores rows or a column from that
// copy. It needs only two connections. Start reading at [Databases.Repair].
//
// Rows stay in temporary tables on the servers and are streamed between them, so memory does not grow with the data.
// The package never deletes a row, and never commits on the copy. Only write.go and verify.go change the target's rows.
package repair

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/jackc/pgx/v5"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
)

// formats make both servers print equal values as equal text.
const formats = `SET DateStyle = 'ISO, YMD'; SET IntervalStyle = postgres; SET TimeZone = 'UTC'; SET bytea_output = hex;
	SET lc_monetary = 'C'`

// ownFormats returns to the formats of the database, on which its triggers and defaults may depend.
const ownFormats = "RESET DateStyle; RESET IntervalStyle; RESET TimeZone; RESET bytea_output; RESET lc_monetary"

// settings prepare a connection. With row_security off, a policy causes an error instead of hiding rows. Small samples
// are enough for the statistics of temporary tables. The connection check, which needs PostgreSQL 14, stops a statement
// whose client has been killed. transaction_timeout exists from PostgreSQL 17.
const settings = formats + `; SET client_encoding = 'UTF8'; SET standard_conforming_strings = on; SET extra_float_digits = 3;
	SET row_security = off; SET jit = off; SET default_statistics_target = 10; SET statement_timeout = 0;
	SET lock_timeout = '5s'; SET idle_in_transaction_session_timeout = 0;
	SELECT set_config(name, wanted, false) FROM pg_settings
	JOIN (VALUES ('client_connection_check_interval', '2s'), ('transaction_timeout', '0')) optional (name, wanted) USING (name)`

// Databases is a database and its copy. Its methods change the session settings of both connections.
type Databases struct {
	Target, Copy *pgx.Conn
	// TargetName and CopyName identify the databases in messages.
	TargetName, CopyName string
	// Command is the command line that selects these databases. The commands that a result suggests start with it.
	Command string
	// Status receives progress messages.
	Status *terminal.Output
}

// session is one comparison or repair. It records the first error or refusal in err. After that, its methods send no
// further statements and return zero values, so only the final step needs to check for an error.
type session struct {
	Databases
	ctx context.Context
	err error

	tables     []*table
	references []*reference
	notes      []string
}

func (d Databases) open(ctx context.Context) *session {
	s := &session{Databases: d, ctx: ctx}
	s.progress("reading the schemas")
	s.pair(s.readCatalog(s.Target), s.readCatalog(s.Copy))
	return s
}

func (s *session) fail(format string, args ...any) {
	if s.err == nil {
		s.err = fmt.Errorf(format, args...)
	}
}

func (s *session) progress(format string, args ...any) {
	if s.err == nil {
		s.Status.Progress(format, args...)
	}
}

func (s *session) note(format string, args ...any) {
	s.notes = append(s.notes, fmt.Sprintf(format, args...))
}

// exec runs statements, and returns the number of rows that they affected or selected.
func (s *session) exec(db *pgx.Conn, format string, args ...any) (count int64) {
	if s.err != nil {
		return 0
	}
	results, err := db.PgConn().Exec(s.ctx, fmt.Sprintf(format, args...)).ReadAll()
	if s.err = err; err != nil {
		return 0
	}
	for _, result := range results {
		count += result.CommandTag.RowsAffected()
	}
	return count
}

// collect runs a query with a small result, and converts each row with scan.
func collect[T any](s *session, db *pgx.Conn, scan pgx.RowToFunc[T], format string, args ...any) (all []T) {
	if s.err == nil {
		// CollectRows also returns the error of Query.
		rows, _ := db.Query(s.ctx, fmt.Sprintf(format, args...), pgx.QueryExecModeExec)
		all, s.err = pgx.CollectRows(rows, scan)
	}
	return all
}

// value returns the single value that a query selects, or the zero value if it selects no row.
func value[T any](s *session, db *pgx.Conn, format string, args ...any) (first T) {
	if all := collect(s, db, pgx.RowTo[T], format, args...); len(all) > 0 {
		return all[0]
	}
	return first
}

// pipe streams the result of a query into a table of the other database, and returns the number of rows. It transfers
// text, because the binary format would silently misread a value whose type differs.
func (s *session) pipe(from *pgx.Conn, query string, to *pgx.Conn, destination string) int64 {
	if s.err != nil {
		return 0
	}
	reader, writer := io.Pipe()
	sent := make(chan error)
	go func() {
		buffer := bufio.NewWriterSize(writer, 64<<10)
		_, err := from.PgConn().CopyTo(s.ctx, buffer, "COPY ("+query+") TO STDOUT")
		if err == nil {
			err = buffer.Flush()
		}
		writer.CloseWithError(err)
		sent <- err
	}()
	tag, err := to.PgConn().CopyFrom(s.ctx, reader, "COPY "+destination+" FROM STDIN")
	reader.CloseWithError(io.ErrClosedPipe)
	// A failure on one side also ends the other. Report the side that failed first.
	if s.err = <-sent; s.err == nil || errors.Is(s.err, io.ErrClosedPipe) {
		s.err = err
	}
	return tag.RowsAffected()
}
