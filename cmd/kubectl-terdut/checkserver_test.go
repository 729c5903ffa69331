package main

import (
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"log"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/servercheck"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

func TestCheckServerByURL(t *testing.T) {
	g := gomega.NewWithT(t)
	server, err := refserver.New(refserver.Options{})
	g.Expect(err).NotTo(gomega.HaveOccurred())
	_, adminKey, err := server.AddUser("alice")
	g.Expect(err).NotTo(gomega.HaveOccurred())
	web := httptest.NewUnstartedServer(server)
	web.Config.ErrorLog = log.New(io.Discard, "", 0)
	web.StartTLS()
	defer web.Close()

	file := func(content string) string {
		path := filepath.Join(t.TempDir(), "file")
		g.Expect(os.WriteFile(path, []byte(content+"\n"), 0o600)).To(gomega.Succeed())
		return path
	}
	run := func(args, input string) (string, error) {
		var out, prompts strings.Builder
		cmd := (&plugin{out: &out}).command()
		cmd.SetArgs(strings.Fields("check-server " + args))
		cmd.SetIn(strings.NewReader(input))
		cmd.SetErr(&prompts)
		runErr := cmd.Execute()
		for _, secret := range server.Issued() {
			g.Expect(fmt.Sprint(out.String(), prompts.String(), runErr)).NotTo(gomega.ContainSubstring(secret))
		}
		return out.String(), runErr
	}
	address := " --url " + web.URL
	trusted := address + " --ca-file " + file(string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: web.Certificate().Raw})))
	withKey := " --key-file " + file(adminKey)

	t.Setenv(keyVariable, "")
	for _, c := range []struct{ args, input, want string }{
		{withKey, "y", "specify the name of a TerdutServer, or use --url"},
		{trusted, "y", "set TERDUT_API_KEY"},
		{trusted + withKey, "", "nothing was sent"},
		{trusted + withKey, "no\n", "nothing was sent"},
		{trusted + withKey + " -o xml", "y", "use json or yaml"},
		{trusted + " --key-file " + adminKey, "y", "read --key-file: no such file"},
		{trusted + " --key-file " + file(""), "y", "the file is empty"},
		{trusted + " --key-file " + file("two words"), "y", "spaces"},
		{address + withKey, "y", "unknown authority: pass the certificate of that authority with --ca-file"},
		{address + withKey + " --ca-file " + file("text"), "y", "not in PEM"},
	} {
		g.Expect(run(c.args, c.input)).Error().To(gomega.MatchError(gomega.ContainSubstring(c.want)))
	}
	g.Expect(server.Calls("GET")).To(gomega.BeEmpty())
	g.Expect(run(trusted+" --key-file "+file("wrong"), "y")).Error().
		To(gomega.MatchError(gomega.ContainSubstring("rejected the API key with status 401")))
	g.Expect(server.Writes()).To(gomega.BeEmpty())

	g.Expect(run(trusted+withKey, "y\n")).To(gomega.ContainSubstring(" 0 differ"))

	t.Setenv(keyVariable, adminKey)
	server.SetFault(refserver.Below("/api/users", refserver.BadGateway))
	out, err := run(trusted+" --yes -o json", "")
	g.Expect(err).To(gomega.MatchError(errFinding))
	var report servercheck.Report
	g.Expect(json.Unmarshal([]byte(out), &report)).To(gomega.Succeed())
	g.Expect(report.Results).To(gomega.ContainElement(servercheck.Result{
		Assumption: "users can be listed", Outcome: servercheck.Differs,
		Differences: []servercheck.Difference{{Method: "GET", Path: "/api/users", Problem: "the server is unavailable (502)"}},
	}))
	g.Expect(server.Teams()).To(gomega.BeEmpty())
}
