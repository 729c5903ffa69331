package main

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"os"
	"os/exec"
	"sync"
	"testing/fstest"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/gitfake"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/gitea"
	"git.ryuvia.com/niklas/terdut-operator/test/programs"
)

// repository is the name of the Git repository that contains the production manifests.
const repository = gitea.Organization + "/apps"

// gitServer hosts the production repository and its pull requests.
type gitServer interface {
	// start starts the server, and returns its URL and an API token for the operator. The caller must call stop even if
	// start fails.
	start(ctx context.Context) (url, token string, err error)
	stop() error
	// description returns the body of a pull request.
	description(number int64) (string, error)
	// merge merges a pull request as the user Carol.
	merge(ctx context.Context, number int64) error
	// checkOut writes the files of the main branch into a directory.
	checkOut(ctx context.Context, directory string) error
}

// newGitServer returns a real Gitea server if Gitea is installed, and otherwise an in-memory fake. It also returns a
// name for the demo's output. The demo does not build Gitea, because that would take longer than all its other work.
func newGitServer() (_ gitServer, name string) {
	if _, err := programs.Path("gitea"); err != nil {
		return &giteaStandIn{}, "a stand-in for Gitea"
	}
	return &realGitea{}, "Gitea"
}

type realGitea struct{ server *gitea.Gitea }

func (g *realGitea) start(ctx context.Context) (url, token string, err error) {
	g.server, err = gitea.Start(ctx)
	if err != nil {
		return "", "", err
	}
	if _, err = g.server.User(ctx, "carol"); err != nil {
		return "", "", err
	}
	if token, err = g.server.User(ctx, "terdut-operator"); err != nil {
		return "", "", err
	}
	_, err = g.server.Repository(ctx, "apps", map[string]string{"README.md": "What runs in production."})
	return g.server.URL, token, err
}

func (g *realGitea) stop() error {
	if g.server == nil {
		return nil
	}
	return g.server.Stop()
}

func (g *realGitea) description(number int64) (string, error) {
	response, err := http.Get(fmt.Sprintf("%s/api/v1/repos/%s/pulls/%d", g.server.URL, repository, number))
	if err != nil {
		return "", err
	}
	// The response body is only read, so a close error does not matter.
	defer func() { _ = response.Body.Close() }()
	var request struct{ Body string }
	err = json.NewDecoder(response.Body).Decode(&request)
	return request.Body, err
}

func (g *realGitea) merge(ctx context.Context, number int64) error {
	return g.server.Merge(ctx, "carol", repository, number)
}

func (g *realGitea) checkOut(ctx context.Context, directory string) error {
	_, err := output(exec.CommandContext(ctx, "git", "clone", "--quiet", g.server.CloneURL(repository), directory))
	return err
}

// giteaStandIn is an in-memory fake of the Gitea API, which the demo uses if Gitea is not installed.
type giteaStandIn struct {
	listener *httptest.Server
	// mu guards the server field.
	mu     sync.Mutex
	server *gitfake.Server
}

func (g *giteaStandIn) start(context.Context) (url, token string, err error) {
	g.server = gitfake.New(repository, "token-of-the-demo")
	proxy := &httputil.ReverseProxy{Rewrite: func(*httputil.ProxyRequest) {}, Transport: g.server}
	g.listener = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		g.mu.Lock()
		defer g.mu.Unlock()
		proxy.ServeHTTP(w, r)
	}))
	return g.listener.URL, g.server.Token, nil
}

func (g *giteaStandIn) stop() error {
	g.listener.Close()
	return nil
}

func (g *giteaStandIn) description(number int64) (string, error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.server.Pulls[number-1].Body, nil
}

func (g *giteaStandIn) merge(ctx context.Context, number int64) error {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.server.Merge(ctx, "carol", repository, number)
}

func (g *giteaStandIn) checkOut(_ context.Context, directory string) error {
	g.mu.Lock()
	defer g.mu.Unlock()
	files := fstest.MapFS{}
	for name, content := range g.server.Branches["main"].Files {
		files[name] = &fstest.MapFile{Data: []byte(content)}
	}
	return os.CopyFS(directory, files)
}
