package gitea

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	server "git.ryuvia.com/niklas/terdut-operator/test/gitea"
)

var (
	real *server.Gitea
	// token is that of the user operator, alice and bob may approve.
	token string
)

func TestMain(m *testing.M) { os.Exit(run(m)) }

func run(m *testing.M) int {
	ctx := context.Background()
	var err error
	if real, err = server.Start(ctx); err == nil {
		defer func() { _ = real.Stop() }()
		for _, name := range []string{"alice", "bob", "operator"} {
			if err == nil {
				token, err = real.User(ctx, name)
			}
		}
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	return m.Run()
}

// world is a repository with one file, and the client of the operator.
type world struct {
	*WithT
	*Client
	repository string
	network    *network
}

func newWorld(t *testing.T) world {
	g := NewWithT(t)
	name := strings.ToLower(strings.NewReplacer("/", "-", "_", "-").Replace(t.Name()))
	repository, err := real.Repository(t.Context(), name, map[string]string{"apps/a b.yaml": "image: 1\n", "README.md": "hello\n"})
	g.Expect(err).NotTo(HaveOccurred())
	n := &network{}
	return world{g, &Client{URL: real.URL, Token: token, HTTP: &http.Client{Transport: n}}, repository, n}
}

// network loses the answer to the next request with the method lose, and calls before ahead of each with POST.
type network struct {
	lose   string
	before func()
}

func (n *network) RoundTrip(request *http.Request) (*http.Response, error) {
	if n.before != nil && request.Method == http.MethodPost {
		n.before()
	}
	response, err := http.DefaultTransport.RoundTrip(request)
	if err == nil && n.lose == request.Method {
		n.lose = ""
		_ = response.Body.Close()
		return nil, errors.New("connection reset")
	}
	return response, err
}

// example is a change of one file and a new one, on the branch promote/app/1.
func (w world) example(ctx context.Context) Commit {
	file, err := w.File(ctx, w.repository, "main", "apps/a b.yaml")
	w.Expect(err).NotTo(HaveOccurred())
	file.Content = []byte("image: 2\n")
	return Commit{
		Base: "main", Branch: "promote/app/1", Message: "Promote app\n\nRequest 1", Time: time.Date(2026, 12, 1, 8, 0, 0, 0, time.UTC),
		Files: []File{*file, {Path: "evidence/app.json", Content: []byte("{}")}},
	}
}

var proposal = Proposal{Base: "main", Branch: "promote/app/1", Title: "Promote app", Body: "Evidence"}

// open commits the example and opens its pull request.
func (w world) open(ctx context.Context) (string, *PullRequest) {
	sha, err := w.Commit(ctx, w.repository, w.example(ctx))
	w.Expect(err).NotTo(HaveOccurred())
	request, err := w.Open(ctx, w.repository, proposal)
	w.Expect(err).NotTo(HaveOccurred())
	return sha, request
}

// refused expects a refusal with the status and the words, and without the token.
func (w world) refused(err error, status int, words string) {
	var refused *Refused
	w.Expect(errors.As(err, &refused)).To(BeTrue(), "%v", err)
	w.Expect(refused.Status).To(Equal(status), "%v", err)
	w.Expect(err.Error()).To(And(ContainSubstring(words), Not(ContainSubstring(w.Token))))
}

func TestFile(t *testing.T) {
	w := newWorld(t)
	file, err := w.File(t.Context(), w.repository, "main", "apps/a b.yaml")
	w.Expect(err).NotTo(HaveOccurred())
	w.Expect(file).To(HaveValue(Equal(File{
		Path: "apps/a b.yaml", Content: []byte("image: 1\n"), SHA: "5051c46ccdd32e08b08639fb345fbabcb91d07ce",
	})))
	file, err = w.File(t.Context(), w.repository, "main", "apps/b.yaml")
	w.Expect(err).NotTo(HaveOccurred())
	w.Expect(file).To(BeNil())
	_, err = w.File(t.Context(), w.repository, "main", "apps")
	w.Expect(err).To(MatchError(ContainSubstring("read apps of repository platform/testfile")))
}

func TestCommit(t *testing.T) {
	w := newWorld(t)
	commit := w.example(t.Context())
	sha, err := w.Commit(t.Context(), w.repository, commit)
	w.Expect(err).NotTo(HaveOccurred())
	for path, want := range map[string]string{"apps/a b.yaml": "image: 2\n", "evidence/app.json": "{}", "README.md": "hello\n"} {
		file, readErr := w.File(t.Context(), w.repository, sha, path)
		w.Expect(readErr).NotTo(HaveOccurred())
		w.Expect(string(file.Content)).To(Equal(want), path)
	}
	// The base goes on; a repeated commit is the same one all the same.
	_, err = real.Push(t.Context(), w.repository, "main", map[string]string{"apps/a b.yaml": "image: 3\n"})
	w.Expect(err).NotTo(HaveOccurred())
	w.Expect(w.Commit(t.Context(), w.repository, commit)).To(Equal(sha))

	commit.Message = "Another"
	_, err = w.Commit(t.Context(), w.repository, commit)
	w.refused(err, http.StatusUnprocessableEntity, "branch already exists [name: promote/app/1]")
	commit.Branch = "promote/app/2"
	_, err = w.Commit(t.Context(), w.repository, commit)
	w.refused(err, http.StatusUnprocessableEntity, "sha does not match")
}

func TestRefusals(t *testing.T) {
	w := newWorld(t)
	commit := w.example(t.Context())
	_, err := w.Commit(t.Context(), "platform/none", commit)
	w.refused(err, http.StatusNotFound, "repository platform/none")
	_, err = w.Open(t.Context(), w.repository, proposal)
	w.refused(err, http.StatusNotFound, "open pull request for branch promote/app/1")
	w.refused(w.Close(t.Context(), w.repository, 7), http.StatusNotFound, "close pull request 7")

	w.Expect(real.Rename(t.Context(), w.repository, "moved")).To(Succeed())
	_, err = w.File(t.Context(), w.repository, "main", "README.md")
	w.refused(err, http.StatusMovedPermanently, "it has moved to /api/v1/repos/platform/moved/")

	w.Token = "0123456789abcdef0123456789abcdef01234567"
	_, err = w.Commit(t.Context(), w.repository, commit)
	w.refused(err, http.StatusUnauthorized, "repository "+w.repository)
}
