package opencost

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"
)

// server starts a fake OpenCost server that returns the given responses in order and then keeps repeating the last one.
// windows records the window parameter of each request.
func server(t *testing.T, responses ...string) (address string, windows *[]string) {
	windows = &[]string{}
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		*windows = append(*windows, r.URL.Query().Get("window"))
		response := responses[min(len(*windows), len(responses))-1]
		if status, text, found := strings.Cut(response, " "); found && len(status) == 3 {
			code := 0
			_, _ = fmt.Sscan(status, &code)
			w.WriteHeader(code)
			response = text
		}
		_, _ = fmt.Fprint(w, response)
	}))
	t.Cleanup(s.Close)
	return s.URL, windows
}

func TestAnswers(t *testing.T) {
	now := time.Date(2026, 12, 17, 12, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct{ response, want string }{
		"costs":              {`{"code":200,"data":[{"a":{"totalCost":1.5},"b":{"totalCost":0}}]}`, "map[a:1.5 b:0]"},
		"not computed":       {`{"code":200,"data":[{"a":{"totalCost":null},"b":{"totalCost":1}}]}`, "map[b:1]"},
		"empty":              {`{"code":200,"data":[]}`, ErrNoCosts.Error()},
		"null":               {`{"code":200,"data":[null]}`, ErrNoCosts.Error()},
		"only zeros":         {`{"code":200,"data":[{"a":{"totalCost":0},"b":{"totalCost":0}}]}`, ErrNoCosts.Error()},
		"an error inside":    {`{"code":500,"message":"no Prometheus"}`, "OpenCost responded with code 500: no Prometheus"},
		"an error":           {`500 {"code":500,"message":"no Prometheus"}`, "OpenCost responded with 500 Internal Server Error: no Prometheus"},
		"an error as text":   {`400 bad window`, "OpenCost responded with 400 Bad Request: "},
		"something else":     {`<html>`, "read the response from OpenCost: invalid character '<' looking for beginning of value"},
		"two sets of a day":  {`{"code":200,"data":[{"a":{"totalCost":1}},{"a":{"totalCost":2}}]}`, "map[a:3]"},
		"a proxy's 200 page": {``, "read the response from OpenCost: unexpected end of JSON input"},
		"too many elements": {`{"code":200,"data":[` + strings.Repeat("{},", 100_000) + `{}]}`,
			"read the response from OpenCost: the body is too large: it has more than 100000 list elements"},
	} {
		t.Run(name, func(t *testing.T) {
			address, _ := server(t, c.response)
			costs, err := (&Cache{HTTP: http.DefaultClient, Now: func() time.Time { return now }}).Day(t.Context(), address, now)
			got := fmt.Sprint(costs)
			if err != nil {
				got = err.Error()
			}
			if got != c.want {
				t.Errorf("got %s, want %s", got, c.want)
			}
		})
	}
}

// All Apps share the cached response for a day. After the day has ended, it is fetched one final time.
func TestCache(t *testing.T) {
	address, windows := server(t, `500 {}`, `{"code":200,"data":[{"a":{"totalCost":1}}]}`)
	now := time.Date(2026, 12, 17, 23, 50, 0, 0, time.UTC)
	today := now
	const wholeDay = "2026-12-17T00:00:00Z,2026-12-18T00:00:00Z"
	cache := &Cache{HTTP: http.DefaultClient, Now: func() time.Time { return now }}
	for _, step := range []struct {
		later time.Duration
		want  string // the window that must be requested, or "" for no request
	}{
		{0, wholeDay}, // the first request fails
		{30 * time.Second, ""},
		{30 * time.Second, wholeDay},
		{8 * time.Minute, ""},
		{time.Minute, wholeDay}, // midnight
		{23 * time.Hour, ""},
	} {
		now = now.Add(step.later)
		before := len(*windows)
		_, _ = cache.Day(t.Context(), address, today) // TestAnswers checks the results
		if got := strings.Join((*windows)[before:], " "); got != step.want {
			t.Errorf("%s: asked for %q, want %q", now.Format(time.RFC3339), got, step.want)
		}
	}
}
