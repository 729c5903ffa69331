// Package opencost reads the daily costs of namespaces from the OpenCost API, and caches them.
package opencost

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"

	"git.ryuvia.com/niklas/terdut-operator/internal/jsonlimit"
)

const (
	// todayTTL is how long the costs of the current day are cached.
	todayTTL = 10 * time.Minute
	// pastDayTTL is how long the costs of a day that has ended are cached.
	pastDayTTL = 24 * time.Hour
	// failureTTL is how long an error is cached before the request is retried.
	failureTTL = time.Minute
)

// responseLimits allows for about 10,000 namespaces, each of which has up to 100 properties.
var responseLimits = jsonlimit.Limits{Bytes: 32 << 20, Elements: 100_000}

// ErrNoCosts means that OpenCost reported no namespace, or a cost of zero for all of them. A running cluster always
// costs something, so OpenCost lacks either its metrics or its prices.
var ErrNoCosts = errors.New("OpenCost reports no costs for the whole cluster: check its data source and its prices")

// Cache reads the daily costs of namespaces from OpenCost and caches the results. A single request returns the costs of
// all namespaces for one date. Cache is safe for concurrent use.
type Cache struct {
	HTTP *http.Client
	Now  func() time.Time

	// servers maps each OpenCost URL to its *serverCache. Each server has its own lock, so that a slow server does not
	// delay requests to the others.
	servers sync.Map
}

// serverCache contains the cached results of one OpenCost server, keyed by date.
type serverCache struct {
	mu    sync.Mutex
	known map[string]*dayResult
}

// dayResult is the cached result of the query for one day. It expires at the time in until.
type dayResult struct {
	costs map[string]float64
	err   error
	until time.Time
}

// Day returns the cost of each namespace on one day in UTC. For the current day, it returns the costs so far.
// Namespaces for which OpenCost reports no cost are omitted. If no namespace has any cost, the error is [ErrNoCosts].
func (c *Cache) Day(ctx context.Context, server string, day time.Time) (map[string]float64, error) {
	entry, _ := c.servers.LoadOrStore(server, &serverCache{known: map[string]*dayResult{}})
	s := entry.(*serverCache)
	// Hold the lock during the request. All Apps need the same result, so concurrent callers wait for it instead of
	// sending their own requests.
	s.mu.Lock()
	defer s.mu.Unlock()
	now, begin := c.Now().UTC(), day.UTC().Truncate(24*time.Hour)
	maps.DeleteFunc(s.known, func(_ string, result *dayResult) bool { return !now.Before(result.until) })
	key := begin.Format(time.DateOnly)
	if result := s.known[key]; result != nil {
		return result.costs, result.err
	}
	// Query the whole day, even if it has not ended yet. An OpenCost installation without Prometheus responds with the
	// single stored time bucket whose length is closest to the requested window. A shorter window could therefore
	// return only the costs of the first hour.
	result, end := &dayResult{until: now.Add(pastDayTTL)}, begin.Add(24*time.Hour)
	if now.Before(end) {
		result.until = now.Add(todayTTL)
		if end.Before(result.until) {
			// Expire the result at midnight, when the costs of the complete day can be read.
			result.until = end
		}
	}
	if result.costs, result.err = c.read(ctx, server, begin, end); result.err != nil {
		result.until = now.Add(failureTTL)
	}
	s.known[key] = result
	return result.costs, result.err
}

func (c *Cache) read(ctx context.Context, server string, begin, end time.Time) (map[string]float64, error) {
	query := url.Values{
		"window":    {begin.Format(time.RFC3339) + "," + end.Format(time.RFC3339)},
		"aggregate": {"namespace"}, "accumulate": {"true"}, "includeIdle": {"false"},
	}
	address := strings.TrimRight(server, "/") + "/allocation?" + query.Encode()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address, http.NoBody)
	if err != nil {
		return nil, fmt.Errorf("query OpenCost: %w", err)
	}
	response, err := c.HTTP.Do(request)
	if err != nil {
		return nil, fmt.Errorf("query OpenCost: %w", err)
	}
	// An error from Close does not matter, because the body has already been read.
	defer func() { _ = response.Body.Close() }()
	var body struct {
		Code    int    `json:"code"`
		Message string `json:"message"`
		Data    []map[string]struct {
			// TotalCost is null if OpenCost could not compute the cost.
			TotalCost *float64 `json:"totalCost"`
		} `json:"data"`
	}
	raw, err := responseLimits.Read(response.Body)
	if err == nil {
		err = json.Unmarshal(raw, &body)
	}
	switch {
	case response.StatusCode != http.StatusOK:
		return nil, fmt.Errorf("OpenCost responded with %s: %.200s", response.Status, body.Message)
	case err != nil:
		return nil, fmt.Errorf("read the response from OpenCost: %w", err)
	case body.Code != http.StatusOK:
		return nil, fmt.Errorf("OpenCost responded with code %d: %.200s", body.Code, body.Message)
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
