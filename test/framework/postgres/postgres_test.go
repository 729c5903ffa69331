package postgres_test

import (
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/postgres"
)

func TestPassword(t *testing.T) {
	postgres.Need(t)
	const hostile = `d@ta/b?s #1 '"\%2F:ä`
	p, err := postgres.Start(t.Context(), "127.0.0.1")
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if stopErr := p.Stop(); stopErr != nil {
			t.Error(stopErr)
		}
	}()
	login := func(password string) error {
		config, parseErr := pgx.ParseConfig(p.URL(hostile, hostile))
		if parseErr != nil {
			return parseErr
		}
		config.Password = password
		connection, loginErr := pgx.ConnectConfig(t.Context(), config)
		if loginErr != nil {
			return loginErr
		}
		return connection.Close(t.Context())
	}
	if err = p.CreateDatabase(t.Context(), hostile, hostile, hostile); err != nil {
		t.Fatal(err)
	}
	if err = login(hostile); err != nil {
		t.Error(err)
	}
	if err = login("wrong"); err == nil {
		t.Error("any password is accepted")
	}
	p.Down()
	if err = p.Up(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err = p.SetPassword(t.Context(), hostile, "new"); err != nil {
		t.Fatal(err)
	}
	if err = login("new"); err != nil {
		t.Error(err)
	}
}

func TestOnlyTheOwnerCanConnect(t *testing.T) {
	postgres.Need(t)
	p, err := postgres.Start(t.Context(), "127.0.0.1")
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if stopErr := p.Stop(); stopErr != nil {
			t.Error(stopErr)
		}
	}()
	for _, owner := range []string{"app", "other"} {
		if err = p.CreateDatabase(t.Context(), owner, owner, "secret"); err != nil {
			t.Fatal(err)
		}
	}
	for _, database := range []string{"other", "postgres", "template1"} {
		_, err = pgx.Connect(t.Context(), p.URL(database, "app", "password", "secret"))
		if err == nil || !strings.Contains(err.Error(), "permission denied for database") {
			t.Errorf("connect to %s as app: got %v, want permission denied", database, err)
		}
	}
}
