package main

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"golang.org/x/text/encoding/unicode"
)

// inDirectory changes to a new directory with files.
func inDirectory(t *testing.T, files map[string]string) {
	t.Helper()
	t.Chdir(t.TempDir())
	for name, content := range files {
		NewWithT(t).Expect(os.MkdirAll(filepath.Dir(name), 0o700)).To(Succeed())
		NewWithT(t).Expect(os.WriteFile(name, []byte(content), 0o600)).To(Succeed())
	}
}

// execute runs a command that needs no cluster.
func execute(args string) (stdout, stderr string, err error) {
	var out, errOut strings.Builder
	cmd := (&plugin{out: &out, errOut: &errOut}).command()
	cmd.SetArgs(strings.Fields(args))
	err = cmd.Execute()
	return out.String(), errOut.String(), err
}

func TestInput(t *testing.T) {
	g := NewWithT(t)
	team := func(name string) string {
		return `{"apiVersion": "terdut.ryuvia.com/v1alpha1", "kind": "TerdutTeam", "metadata": {"name": "` + name + `"}, "spec": {"serverRef": {"name": "a"}, "displayName": "A"}}`
	}
	wide, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(team("wide"))
	g.Expect(err).NotTo(HaveOccurred())
	inDirectory(t, map[string]string{
		"dir/a.yaml": team("a"), "dir/b.json": team("b"), "dir/README": "text", "dir/sub/c.yml": team("c"), "wide.yaml": wide,
		"list.yaml":          "apiVersion: v1\nkind: List\nitems: [" + team("d") + ", " + team("e") + "]",
		"kustomization.yaml": "resources: [dir/a.yaml]\nnamePrefix: new-",
		"secret.yaml":        "---\n" + team("a") + "\n---\napiVersion: v1\nKind: Secret\nmetadata: {name: a}\nstringData: {password: hunter2}",
		"half.yaml":          strings.Repeat(":", maxInput/2+1),
	})
	web := httptest.NewServer(http.FileServer(http.Dir("dir")))
	defer web.Close()
	for args, want := range map[string]string{
		"-f dir/a.yaml -f wide.yaml": "a wide", "-f dir": "a b", "-R -f dir": "a b c", "-f dir/*.json": "b", "-f list.yaml": "d e", "-k .": "new-a",
		"-f " + web.URL + "/a.yaml": "a",
	} {
		_, stderr, renderErr := execute("render " + args)
		g.Expect(renderErr).NotTo(HaveOccurred(), args)
		g.Expect(strings.NewReplacer("TerdutTeam default/", "", "is valid\n", "").Replace(stderr)).To(Equal(want+" "), args)
	}
	for args, want := range map[string]string{
		"-f secret.yaml":            `"secret.yaml": document 2 of the manifest lacks apiVersion, kind or metadata.name`,
		"-f half.yaml -f half.yaml": "the input is larger than 32 MiB: pass fewer files at a time",
		"-f dir -k .":               "only one of -f or -k can be specified",
	} {
		_, _, err = execute("render " + args)
		g.Expect(err).To(MatchError(want), args)
	}
}

func TestSpellingsOfKinds(t *testing.T) {
	g := NewWithT(t)
	for args, want := range map[string]string{
		"sapp web": "Application", "Application.platform.steward.sh/web": "Application", "applications.v1alpha1.platform.steward.sh/web": "Application",
		"terdutdeadmanswitches/web": "TerdutDeadmanSwitch", "apps.tendtech web": "App",
	} {
		k, name, err := find(strings.Fields(args))
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(k.Kind + " " + name).To(Equal(want + " web"))
	}
	g.Expect(find([]string{"applications.argoproj.io/web"})).Error().To(HaveOccurred())
}
