package gitprovider_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider/gitea"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider/github"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider/gitlab"
)

func TestListsAreLimited(t *testing.T) {
	for perPage, want := range map[int]string{100: "list has more than 5000 items", 5001: "more than 5000 list elements"} {
		// Every page announces another one.
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			page, _ := strconv.Atoi(r.URL.Query().Get("page"))
			w.Header().Set("Link", fmt.Sprintf(`<http://%s%s?page=%d>; rel="next"`, r.Host, r.URL.Path, page+1))
			w.Header().Set("X-Next-Page", strconv.Itoa(page+1))
			_, _ = fmt.Fprint(w, "[", strings.Repeat("{},", perPage-1), "{}]")
		}))
		t.Cleanup(server.Close)
		for name, open := range map[string]connect{"gitea": gitea.New, "github": github.New, "gitlab": gitlab.New} {
			g := NewWithT(t)
			account := must(gitprovider.NewClients(nil, time.Now).For(server.URL, "token", nil))
			repository := must(open(gitprovider.Config{URL: server.URL, Repository: "a/b", Token: "token", HTTP: account}))
			g.Expect(repository.ChangedPaths(t.Context(), 1)).Error().To(MatchError(ContainSubstring(want)), name)
			// GitLab returns its approvals in one object.
			if name != "gitlab" {
				_, err := repository.Approvals(t.Context(), 1)
				g.Expect(err).To(MatchError(ContainSubstring(want)), name)
			}
		}
	}
}
