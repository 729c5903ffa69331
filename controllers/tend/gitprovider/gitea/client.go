// Package gitea is a client for the calls of Gitea's API that propose a change and follow what becomes of it.
package gitea

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
)

const (
	maxAnswer  = 16 << 20 // Gitea sends no file over 10 MiB
	maxMessage = 500      // of an answer, in an error
)

// Client calls the API of one Gitea. Its errors contain no token. HTTP has the time-out and the CA.
type Client struct {
	URL, Token string
	HTTP       *http.Client
}

// Refused is an answer that will be the same after a retry: Gitea understood the request and does not do it.
type Refused struct {
	Status  int
	Message string
}

func (r *Refused) Error() string {
	return fmt.Sprintf("refused with status %d: %s", r.Status, r.Message)
}

// status is the status of a refusal, or 0 if err is none.
func status(err error) int {
	var refused *Refused
	if errors.As(err, &refused) {
		return refused.Status
	}
	return 0
}

// call sends in to a path below the repository and decodes the answer into out.
func (c *Client) call(ctx context.Context, method, repository, path string, in, out any) error {
	var body io.Reader = http.NoBody
	if in != nil {
		content, err := json.Marshal(in)
		if err != nil {
			return fmt.Errorf("encode request: %w", err)
		}
		body = bytes.NewReader(content)
	}
	address := strings.TrimSuffix(c.URL, "/") + "/api/v1/repos/" + escape(repository) + "/" + path
	request, err := http.NewRequestWithContext(ctx, method, address, body)
	if err != nil {
		return fmt.Errorf("make request: %w", err)
	}
	request.Header.Set("Authorization", "token "+strings.TrimSpace(c.Token))
	request.Header.Set("Content-Type", "application/json")

	client := *c.HTTP
	// A redirect could take the token to another host.
	client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	response, err := client.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	answer, err := io.ReadAll(io.LimitReader(response.Body, maxAnswer))
	if err != nil {
		return fmt.Errorf("read answer: %w", err)
	}
	if response.StatusCode >= 300 {
		return failure(response, answer)
	}
	if err = json.Unmarshal(answer, out); err != nil {
		return fmt.Errorf("decode answer: %w", err)
	}
	return nil
}

// failure is the error for an answer that is no success: a Refused unless a retry may help.
func failure(response *http.Response, answer []byte) error {
	var said struct{ Message string }
	if json.Unmarshal(answer, &said) != nil || said.Message == "" {
		said.Message = http.StatusText(response.StatusCode) // a proxy's page, or nothing
	}
	message := said.Message[:min(len(said.Message), maxMessage)]
	switch code := response.StatusCode; {
	case code < 400:
		return &Refused{code, "it has moved to " + response.Header.Get("Location")}
	case code >= 500, code == http.StatusRequestTimeout, code == http.StatusTooManyRequests:
		return fmt.Errorf("status %d: %s", code, message)
	default:
		return &Refused{code, message}
	}
}

// escape escapes a path but for its slashes.
func escape(path string) string { return (&url.URL{Path: path}).EscapedPath() }
