package terdutapi

import "context"

// ListAPIKeys returns a user's API keys, without their secret values. It returns [ErrRouteMissing] if the server does
// not implement this endpoint.
func (c *Client) ListAPIKeys(ctx context.Context, userID int64) ([]APIKey, error) {
	return array[APIKey](c.raw.ListAPIKeys(ctx, userID))
}

// ListServiceAccountKeys returns a service account's API keys, without their secret values. It returns
// [ErrRouteMissing] if the server does not implement this endpoint.
func (c *Client) ListServiceAccountKeys(ctx context.Context, accountID int64) ([]ServiceAccountKey, error) {
	return array[ServiceAccountKey](c.raw.ListServiceAccountKeys(ctx, accountID))
}
