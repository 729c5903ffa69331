// Command writer is the application of the tests on three nodes. It answers each request on port 8080 with SECRET_KEY.
// With DATABASE_URL, it also writes a row each second over one connection, as a worker does, and prints
// a line of JSON for each attempt.
package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"flag"
	"log"
	"net/http"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/jackc/pgx/v5"
)

// deadline is how long an attempt may take. Without one, a connection to a lost primary hangs.
const deadline = 5 * time.Second

// attempt is a line of the output. Without an error, the database has acknowledged the row.
type attempt struct {
	Row   string    `json:"row"`
	Began time.Time `json:"began"`
	Ended time.Time `json:"ended"`
	Error string    `json:"error,omitempty"`
}

func main() {
	linger := flag.Duration("linger", 0, "keep running for this time after SIGTERM")
	flag.Parse()
	terminated := make(chan os.Signal, 1)
	signal.Notify(terminated, syscall.SIGTERM)
	go func() {
		<-terminated
		time.AfterFunc(*linger, func() { log.Fatal("terminated") })
	}()
	if url := os.Getenv("DATABASE_URL"); url != "" {
		go writeRows(url)
	}
	log.Fatal(http.ListenAndServe(":8080", http.HandlerFunc(answer)))
}

func answer(w http.ResponseWriter, _ *http.Request) {
	_, _ = w.Write([]byte(os.Getenv("SECRET_KEY"))) // the client may be gone
}

func writeRows(url string) {
	db := database{url: url}
	output := json.NewEncoder(os.Stdout)
	for range time.Tick(time.Second) {
		result := attempt{Row: rand.Text(), Began: time.Now()}
		if err := db.insert(result.Row); err != nil {
			result.Error = err.Error()
		}
		result.Ended = time.Now()
		if err := output.Encode(result); err != nil {
			log.Fatal(err)
		}
	}
}

// database keeps its connection until an error occurs.
type database struct {
	url        string
	connection *pgx.Conn
}

func (d *database) insert(row string) error {
	ctx, cancel := context.WithTimeout(context.Background(), deadline)
	defer cancel()
	if d.connection == nil {
		connection, err := pgx.Connect(ctx, d.url)
		if err != nil {
			return err
		}
		d.connection = connection
	}
	_, err := d.connection.Exec(ctx, "INSERT INTO writes VALUES ($1)", row)
	if err != nil {
		_ = d.connection.Close(ctx) // it may be broken
		d.connection = nil
	}
	return err
}
