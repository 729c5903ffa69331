package main

import (
	"bytes"
	"context"
	"net/http/httptest"
	"strings"
	"testing"

	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

func TestRun(t *testing.T) {
	server, err := refserver.New(refserver.Options{})
	if err != nil {
		t.Fatal(err)
	}
	web := httptest.NewServer(server)
	defer web.Close()
	_, key, err := server.AddUser("root")
	if err != nil {
		t.Fatal(err)
	}
	api := server.Admin()
	platform, err := api.CreateTeam(t.Context(), "Platform")
	if err != nil {
		t.Fatal(err)
	}
	if _, err = api.CreateTeam(t.Context(), "Web"); err != nil {
		t.Fatal(err)
	}
	if _, err = api.CreateIntegration(t.Context(), platform.ID, terdutapi.CreateIntegrationRequest{Kind: "alertmanager", Name: "prod"}); err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	if err = run(context.Background(), web.URL, key, &out); err != nil {
		t.Fatal(err)
	}
	want := "ID   TEAM       INTEGRATIONS\n2    Web        \n1    Platform   prod (alertmanager)\n"
	if out.String() != want {
		t.Errorf("printed\n%s", out.String())
	}
	for _, bad := range [][2]string{{"", key}, {web.URL, ""}, {web.URL, "wrong"}, {"nowhere", key}} {
		if err = run(context.Background(), bad[0], bad[1], &out); err == nil || strings.Contains(err.Error(), key) {
			t.Errorf("run(%v) = %v", bad, err)
		}
	}
}
