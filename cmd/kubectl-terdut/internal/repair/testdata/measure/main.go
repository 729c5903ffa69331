// Command measure runs the repair engine as a process of its own, so that test/bench can measure its time and memory.
// Its arguments are the URLs of the target and the copy, and a job as JSON. Its last line of output is the CPU time of
// the target's server process, which must run on the same Linux machine.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"time"

	"github.com/jackc/pgx/v5"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/repair"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
)

// job is a repair, or a script to compare it with. An empty job compares the databases.
type job struct {
	repair.Request
	// A script copies the result of Select from the copy into the temporary table from_copy, and then runs Write.
	Select, Write string
}

func main() {
	ctx := context.Background()
	var j job
	target, targetErr := pgx.Connect(ctx, os.Args[1])
	restored, copyErr := pgx.Connect(ctx, os.Args[2])
	check(errors.Join(targetErr, copyErr, json.Unmarshal([]byte(os.Args[3]), &j)))
	databases := repair.Databases{Target: target, Copy: restored, Status: terminal.New(io.Discard)}
	before := serverTime(target)
	switch {
	case j.Select != "":
		runScript(ctx, databases, j)
	case j.Where == "":
		comparison, err := databases.Compare(ctx, "")
		check(err)
		fmt.Print(comparison.Text())
	default:
		result, err := databases.Repair(ctx, j.Request)
		check(err)
		fmt.Print(result.Text(j.Request, "target"))
	}
	fmt.Println("server seconds:", (serverTime(target) - before).Seconds())
}

func runScript(ctx context.Context, d repair.Databases, j job) {
	_, err := d.Target.Exec(ctx, "BEGIN; CREATE TEMP TABLE from_copy ON COMMIT DROP AS "+j.Select+" WITH NO DATA")
	check(err)
	reader, writer := io.Pipe()
	go func() {
		buffer := bufio.NewWriterSize(writer, 64<<10)
		_, copyErr := d.Copy.PgConn().CopyTo(ctx, buffer, "COPY ("+j.Select+") TO STDOUT")
		writer.CloseWithError(errors.Join(copyErr, buffer.Flush()))
	}()
	_, err = d.Target.PgConn().CopyFrom(ctx, reader, "COPY from_copy FROM STDIN")
	check(err)
	tag, err := d.Target.Exec(ctx, j.Write)
	check(err)
	_, err = d.Target.Exec(ctx, "COMMIT")
	check(err)
	fmt.Printf("Wrote %d rows\n", tag.RowsAffected())
}

// serverTime returns the CPU time that the server process of a connection has used.
func serverTime(db *pgx.Conn) (used time.Duration) {
	statistics, err := os.ReadFile(fmt.Sprintf("/proc/%d/schedstat", db.PgConn().PID()))
	check(err)
	_, err = fmt.Sscan(string(statistics), &used)
	check(err)
	return used
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
