// Package opencost reads from OpenCost what namespaces cost.
package opencost

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"
)

const (
	// fresh is how long the costs of today are good for.
	fresh = 10 * time.Minute
	// closed is how long the costs of an earlier day are kept.
	closed = 24 * time.Hour
	// retry is the time between two requests after a failure.
	retry     = time.Minute
	maxAnswer = 32 << 20
)

// ErrNoCosts means that OpenCost reported no namespace, or a cost of zero for all of them. A running cluster always
// costs something, so OpenCost lacks either its metrics or its prices.
var ErrNoCosts = errors.New("OpenCost reports no costs for the whole cluster: check its data source and its prices")

// Cache reads the costs of all namespaces with one request, and remembers them for a while. It
// is safe for concurrent use.
type Cache struct {
	HTTP *http.Client
	Now  func() time.Time

	// servers has the answers of each URL, so that a slow server delays no other.
	servers sync.Map
}

type answers struct {
	mu    sync.Mutex
	known map[string]*answer
}

type answer struct {
	costs map[string]float64
	err   error
	until time.Time
}

// Day returns what each namespace cost on a day in UTC, so far if it is today. A namespace
// without costs is missing. If no namespace has costs, the error is [ErrNoCosts].
func (c *Cache) Day(ctx context.Context, server string, day time.Time) (map[string]float64, error) {
	entry, _ := c.servers.LoadOrStore(server, &answers{known: map[string]*answer{}})
	s := entry.(*answers)
	s.mu.Lock() // all Apps want the same answer
	defer s.mu.Unlock()
	now, begin := c.Now().UTC(), day.UTC().Truncate(24*time.Hour)
	maps.DeleteFunc(s.known, func(_ string, a *answer) bool { return !now.Before(a.until) })
	key := begin.Format(time.DateOnly)
	if a := s.known[key]; a != nil {
		return a.costs, a.err
	}
	// The window covers the whole day, even if that has not ended. An OpenCost without Prometheus responds from the
	// single bucket whose length is closest to the window, so a shorter window could return only the first hour.
	a, end := &answer{until: now.Add(closed)}, begin.Add(24*time.Hour)
	if now.Before(end) {
		a.until = now.Add(fresh)
		if end.Before(a.until) {
			a.until = end // from then on, the day is complete
		}
	}
	if a.costs, a.err = c.read(ctx, server, begin, end); a.err != nil {
		a.until = now.Add(retry)
	}
	s.known[key] = a
	return a.costs, a.err
}

func (c *Cache) read(ctx context.Context, server string, begin, end time.Time) (map[string]float64, error) {
	query := url.Values{
		"window":    {begin.Format(time.RFC3339) + "," + end.Format(time.RFC3339)},
		"aggregate": {"namespace"}, "accumulate": {"true"}, "includeIdle": {"false"},
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, strings.TrimRight(server, "/")+"/allocation?"+query.Encode(), http.NoBody)
	if err != nil {
		return nil, fmt.Errorf("ask OpenCost: %w", err)
	}
	response, err := c.HTTP.Do(request)
	if err != nil {
		return nil, fmt.Errorf("ask OpenCost: %w", err)
	}
	defer func() { _ = response.Body.Close() }() // it was read
	var body struct {
		Code    int    `json:"code"`
		Message string `json:"message"`
		Data    []map[string]struct {
			TotalCost *float64 `json:"totalCost"` // null if it could not be computed
		} `json:"data"`
	}
	err = json.NewDecoder(io.LimitReader(response.Body, maxAnswer)).Decode(&body)
	switch {
	case response.StatusCode != http.StatusOK:
		return nil, fmt.Errorf("OpenCost answers %s: %.200s", response.Status, body.Message)
	case err != nil:
		return nil, fmt.Errorf("read the answer of OpenCost: %w", err)
	case body.Code != http.StatusOK:
		return nil, fmt.Errorf("OpenCost answers with code %d: %.200s", body.Code, body.Message)
	}
	costs := map[string]float64{}
	for _, set := range body.Data {
		for namespace, allocation := range set {
			if allocation.TotalCost != nil {
				costs[namespace] += *allocation.TotalCost
			}
		}
	}
	for _, cost := range costs {
		if cost != 0 {
			return costs, nil
		}
	}
	return nil, ErrNoCosts
}
