// Command measure runs the repair engine as a process of its own, so that test/bench can measure its time and memory.
// Its arguments are the URLs of the target and the copy, and a request as JSON. An empty request compares the databases.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"os"

	"github.com/jackc/pgx/v5"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/repair"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
)

func main() {
	ctx := context.Background()
	var request repair.Request
	target, targetErr := pgx.Connect(ctx, os.Args[1])
	restored, copyErr := pgx.Connect(ctx, os.Args[2])
	check(errors.Join(targetErr, copyErr, json.Unmarshal([]byte(os.Args[3]), &request)))
	databases := repair.Databases{Target: target, Copy: restored, Status: terminal.New(io.Discard)}
	if request.Where == "" {
		comparison, err := databases.Compare(ctx, "")
		check(err)
		fmt.Print(comparison.Text())
		return
	}
	result, err := databases.Repair(ctx, request)
	check(err)
	fmt.Print(result.Text(request, "target"))
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
