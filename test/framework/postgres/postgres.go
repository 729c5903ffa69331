// Package postgres runs a real PostgreSQL server for tests, using the binaries that are installed on the local machine.
// The server requires TLS and password authentication. Its databases have the same privileges that CloudNativePG 1.31
// sets on new databases.
package postgres

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"net/url"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"k8s.io/client-go/util/cert"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/process"
	"git.ryuvia.com/niklas/terdut-operator/test/programs"
)

const (
	// superuser is the name of the superuser role and of the default database. It is also the operating system user
	// that runs the server if the tests run as root.
	superuser    = "postgres"
	startTimeout = time.Minute
	stopTimeout  = 10 * time.Second
)

// Postgres is a running PostgreSQL server.
type Postgres struct {
	// Address is the IP address and port that the server listens on.
	Address string
	// CAFile is the path of a file with the certificate of the CA that signed the server's certificate.
	CAFile string

	dir, password string
	credential    *syscall.Credential
	server        *process.Process
}

// Programs returns the directory that contains the initdb and postgres binaries. It prefers the newest installed Debian
// package, and otherwise searches PATH.
func Programs() (string, error) {
	// Glob fails only for an invalid pattern.
	if found, _ := filepath.Glob("/usr/lib/postgresql/*/bin/initdb"); len(found) > 0 {
		return filepath.Dir(found[len(found)-1]), nil
	}
	path, err := exec.LookPath("initdb")
	if err != nil {
		return "", errors.New("PostgreSQL is not installed: apt-get install postgresql, or put initdb and postgres into PATH")
	}
	return filepath.Dir(path), nil
}

// Need skips or fails a test if PostgreSQL cannot be used. See [programs.Need] for the exact rules.
func Need(t testing.TB) {
	t.Helper()
	_, err := Programs()
	programs.Need(t, err)
}

// Start initializes a new data directory and starts a server on a free port of the given IP address. The server runs
// until [Postgres.Stop] is called.
func Start(ctx context.Context, ip string) (_ *Postgres, err error) {
	bin, err := Programs()
	if err != nil {
		return nil, err
	}
	p := &Postgres{Address: process.FreeAddress(ip), password: rand.Text()}
	if p.dir, err = os.MkdirTemp("", "terdut-postgres-"); err != nil {
		return nil, fmt.Errorf("start PostgreSQL: %w", err)
	}
	defer func() {
		if err != nil {
			err = errors.Join(fmt.Errorf("start PostgreSQL: %w", err), p.Stop())
		}
	}()
	// The server's certificate file also serves as the CA file, because the CA certificate is appended to it.
	p.CAFile = filepath.Join(p.dir, "server.crt")
	certificate, key, err := cert.GenerateSelfSignedCertKey(ip, nil, []string{"localhost"})
	if err != nil {
		return nil, err
	}
	for name, content := range map[string][]byte{
		"server.crt": certificate, "server.key": key, "password": []byte(p.password),
		"hba.conf": []byte("hostssl all all all scram-sha-256\n"),
	} {
		if err = os.WriteFile(filepath.Join(p.dir, name), content, 0o600); err != nil {
			return nil, err
		}
	}
	// PostgreSQL does not run as root, so switch to the postgres user.
	if os.Geteuid() == 0 {
		if err = p.switchToPostgresUser(); err != nil {
			return nil, err
		}
	}
	initdb := p.command(filepath.Join(bin, "initdb"), "--pgdata=data", "--username="+superuser, "--pwfile=password",
		"--auth=scram-sha-256", "--encoding=UTF8", "--no-locale", "--no-sync")
	if output, initErr := initdb.CombinedOutput(); initErr != nil {
		return nil, fmt.Errorf("initdb: %w: %s", initErr, output)
	}
	if err = p.Up(ctx); err != nil {
		return nil, err
	}
	return p, p.run(ctx, initialPrivileges()...)
}

// switchToPostgresUser makes the postgres operating system user the owner of the server's directory, and configures
// later commands to run as that user.
func (p *Postgres) switchToPostgresUser() error {
	account, err := user.Lookup(superuser)
	if err != nil {
		return err
	}
	uid, uidErr := strconv.Atoi(account.Uid)
	gid, gidErr := strconv.Atoi(account.Gid)
	if err = errors.Join(uidErr, gidErr); err != nil {
		return err
	}
	p.credential = &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}
	return filepath.WalkDir(p.dir, func(path string, _ os.DirEntry, err error) error { return errors.Join(err, os.Chown(path, uid, gid)) })
}

// command returns a command that runs in the server's directory. It does not inherit the caller's environment, because
// variables such as PGPORT could change the server's configuration.
func (p *Postgres) command(program string, args ...string) *exec.Cmd {
	cmd := exec.Command(program, args...)
	cmd.Dir, cmd.Env = p.dir, []string{"PATH=" + os.Getenv("PATH"), "LC_ALL=C", "TZ=UTC"}
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: p.credential}
	return cmd
}

// Up restarts a server that [Postgres.Down] has stopped, with the same data and address. It waits until the server
// accepts connections.
func (p *Postgres) Up(ctx context.Context) error {
	bin, err := Programs()
	if err != nil {
		return err
	}
	host, port, err := net.SplitHostPort(p.Address)
	if err != nil {
		return err
	}
	logFile := filepath.Join(p.dir, "log")
	log, err := os.Create(logFile)
	if err != nil {
		return err
	}
	// The server process has its own file descriptor for the log, so this one can be closed.
	defer func() { _ = log.Close() }()
	cmd := p.command(filepath.Join(bin, "postgres"), "-D", "data", "-h", host, "-p", port, "-k", "", "-F",
		"-c", "hba_file="+filepath.Join(p.dir, "hba.conf"), "-c", "ssl=on",
		"-c", "ssl_cert_file="+p.CAFile, "-c", "ssl_key_file="+filepath.Join(p.dir, "server.key"),
		"-c", "shared_buffers=16MB", "-c", "max_connections=300")
	cmd.Stdout, cmd.Stderr = log, log
	if p.server, err = process.Start(cmd); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	for {
		connection, err := p.Connect(ctx, superuser)
		if err == nil {
			return connection.Close(ctx)
		}
		select {
		case <-p.server.Done():
			return fmt.Errorf("PostgreSQL has ended: %s", process.LastLine(logFile))
		case <-ctx.Done():
			return fmt.Errorf("PostgreSQL does not answer: %w", err)
		case <-time.After(50 * time.Millisecond):
		}
	}
}

// Down stops the server and terminates all connections. It keeps the data, so that [Postgres.Up] can restart the
// server.
func (p *Postgres) Down() {
	if p.server != nil {
		// SIGINT requests a fast shutdown. With SIGTERM, PostgreSQL would wait for its clients to disconnect.
		_ = syscall.Kill(p.server.PID(), syscall.SIGINT)
		p.server.Stop(stopTimeout)
	}
}

// Stop stops the server and removes its data.
func (p *Postgres) Stop() error {
	p.Down()
	return os.RemoveAll(p.dir)
}

// URL returns the connection URL for a database and a user, without a password. The optional parameters are alternating
// names and values of additional connection parameters.
func (p *Postgres) URL(database, user string, parameters ...string) string {
	query := url.Values{"sslmode": {"verify-full"}, "sslrootcert": {p.CAFile}}
	for i := 0; i+1 < len(parameters); i += 2 {
		query.Set(parameters[i], parameters[i+1])
	}
	dsn := url.URL{
		Scheme: "postgres", User: url.User(user), Host: p.Address, Path: "/" + database, RawPath: "/" + url.PathEscape(database),
		RawQuery: query.Encode(),
	}
	return dsn.String()
}

// Connect connects to a database as the server's superuser.
func (p *Postgres) Connect(ctx context.Context, database string) (*pgx.Conn, error) {
	config, err := pgx.ParseConfig(p.URL(database, superuser))
	if err != nil {
		return nil, err
	}
	config.Password = p.password
	return pgx.ConnectConfig(ctx, config)
}

// CreateDatabase creates a database that is owned by the given user. It creates the user if necessary, and sets the
// user's password in either case.
func (p *Postgres) CreateDatabase(ctx context.Context, database, owner, password string) error {
	return p.run(ctx, "DO $do$ BEGIN CREATE ROLE "+name(owner)+" LOGIN; EXCEPTION WHEN duplicate_object THEN END $do$",
		"ALTER ROLE "+name(owner)+" PASSWORD "+text(password), "CREATE DATABASE "+name(database)+" OWNER "+name(owner),
		restrictConnect(database))
}

// SetPassword changes the password of a user. Existing connections remain open.
func (p *Postgres) SetPassword(ctx context.Context, user, password string) error {
	return p.run(ctx, "ALTER ROLE "+name(user)+" PASSWORD "+text(password))
}

// Disconnect terminates all connections of a user.
func (p *Postgres) Disconnect(ctx context.Context, user string) error {
	return p.run(ctx, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = "+text(user))
}

func name(s string) string { return pgx.Identifier{s}.Sanitize() }

func text(s string) string { return "'" + strings.ReplaceAll(s, "'", "''") + "'" }

func (p *Postgres) run(ctx context.Context, statements ...string) error {
	connection, err := p.Connect(ctx, superuser)
	if err != nil {
		return err
	}
	for _, statement := range statements {
		if _, err = connection.Exec(ctx, statement); err != nil {
			break
		}
	}
	return errors.Join(err, connection.Close(ctx))
}
