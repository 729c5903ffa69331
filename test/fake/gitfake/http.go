package gitfake

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"path"
	"slices"
	"strconv"
	"strings"
)

// pageSize is the number of items per page in list responses. It is small in order to exercise the pagination of
// clients.
const pageSize = 2

type object = map[string]any

// request is an HTTP request together with the pull request, branch and file content that its path refers to through
// the wildcards {number}, {branch} and {file}.
type request struct {
	*http.Request
	responseHeader http.Header
	pull           *Pull
	branch         *Commit
	file           string
}

// RoundTrip implements http.RoundTripper.
func (s *Server) RoundTrip(r *http.Request) (*http.Response, error) {
	if s.Down {
		return nil, errors.New("connection refused")
	}
	w := httptest.NewRecorder()
	s.mux.ServeHTTP(w, r)
	if w.Code != http.StatusNotModified {
		s.UncachedResponses++
	}
	return w.Result(), nil
}

// serve registers handlers under a path prefix. Each handler returns either a value to encode as the JSON response, or
// an int, which is sent as an HTTP status without a body.
func (s *Server) serve(prefix string, handlers map[string]func(*request) any) {
	for pattern, handle := range handlers {
		s.mux.HandleFunc(strings.Replace(pattern, " ", " "+prefix, 1), func(w http.ResponseWriter, r *http.Request) {
			response := s.respond(&request{Request: r, responseHeader: w.Header()}, handle)
			if code, ok := response.(int); ok {
				w.WriteHeader(code)
				return
			}
			// Marshalling cannot fail, because responses contain only plain values.
			body, _ := json.Marshal(response)
			w.Header().Set("ETag", hash(string(body), w.Header()))
			if r.Header.Get("If-None-Match") == w.Header().Get("ETag") {
				w.WriteHeader(http.StatusNotModified)
				return
			}
			// Writing to an httptest.ResponseRecorder cannot fail.
			_, _ = w.Write(body)
		})
	}
}

func (s *Server) respond(r *request, handle func(*request) any) any {
	if !strings.HasSuffix(r.Header.Get("Authorization")+r.Header.Get("Private-Token"), s.Token) {
		return http.StatusUnauthorized
	}
	if n, _ := strconv.Atoi(r.PathValue("number")); n > 0 && n <= len(s.Pulls) {
		r.pull = s.Pulls[n-1]
	}
	ref := r.URL.Query().Get("ref")
	r.branch = s.Branches[r.PathValue("branch")]
	r.file = cmp.Or(s.Branches[ref], s.commits[ref], &Commit{}).Files[r.PathValue("file")]
	for wildcard, found := range map[string]bool{
		"repository": path.Join(r.PathValue("owner"), r.PathValue("repository")) == s.Repository,
		"number":     r.pull != nil, "branch": r.branch != nil, "file": r.file != "",
	} {
		if r.PathValue(wildcard) != "" && !found {
			return http.StatusNotFound
		}
	}
	return handle(r)
}

func decode[T any](r *request) (body T) {
	if err := json.NewDecoder(r.Body).Decode(&body); err != nil {
		panic(err)
	}
	return body
}

// page returns the items on the requested page. If more items follow, it sets the response headers that point to the
// next page.
func (r *request) page(items []object) []object {
	number, _ := strconv.Atoi(r.URL.Query().Get("page"))
	number = max(number, 1)
	if number*pageSize < len(items) {
		r.responseHeader.Set("X-Next-Page", fmt.Sprint(number+1))
		r.responseHeader.Set("Link", fmt.Sprintf(`<https://%s%s?page=%d>; rel="next"`, r.Host, r.URL.EscapedPath(), number+1))
	}
	return append([]object{}, items[min((number-1)*pageSize, len(items)):min(number*pageSize, len(items))]...)
}

// files returns the requested page of a list of changed files. Each entry contains the file's path under every one of
// the given JSON keys.
func (r *request) files(changes map[string]string, keys ...string) []object {
	var files []object
	for i, name := range slices.Sorted(maps.Keys(changes)) {
		files = append(files, object{})
		for _, key := range keys {
			files[i][key] = name
		}
	}
	return r.page(files)
}

func (s *Server) deleteBranch(r *request) any {
	if p := s.find(r.PathValue("branch")); p != nil {
		p.Close()
	}
	delete(s.Branches, r.PathValue("branch"))
	return http.StatusNoContent
}

func branch(r *request) any {
	return object{"commit": object{"id": r.branch.SHA, "message": r.branch.Message + "\n"}}
}

func (p *Pull) url() string { return fmt.Sprint("https://git.example.com/pulls/", p.Number) }
