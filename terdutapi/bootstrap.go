package terdutapi

import (
	"context"
	"encoding/json"
)

// Bootstrap creates the first user of a new terdut-server, and returns that user's administrator API key. The key
// cannot be retrieved again later. The request is sent without an API key, and fails with [ErrForbidden] once any user
// exists.
func (c *Client) Bootstrap(ctx context.Context, req BootstrapRequest) (*BootstrapResult, error) {
	result, err := object[bootstrapResponse](c.raw.Bootstrap(ctx, req))
	return (*BootstrapResult)(result), err
}

// bootstrapResponse decodes a BootstrapResult, but also accepts the API key in a property named api_key. The decoding
// is lenient because a server can only be bootstrapped once, so the format of its response cannot be verified in
// advance.
type bootstrapResponse BootstrapResult

// UnmarshalJSON implements json.Unmarshaler.
func (b *bootstrapResponse) UnmarshalJSON(data []byte) error {
	err := json.Unmarshal(data, (*BootstrapResult)(b))
	if b.Key == "" {
		b.Key = apiKeyIn(data)
	}
	return err
}

// apiKeyIn extracts an API key from the api_key property of a JSON object. The property may be either a string or an
// object with a "key" property. It returns "" if no key is found.
func apiKeyIn(data []byte) string {
	var asString struct {
		APIKey string `json:"api_key"`
	}
	if json.Unmarshal(data, &asString) == nil {
		return asString.APIKey
	}
	var asObject struct {
		APIKey struct {
			Key string `json:"key"`
		} `json:"api_key"`
	}
	if json.Unmarshal(data, &asObject) == nil {
		return asObject.APIKey.Key
	}
	return ""
}
