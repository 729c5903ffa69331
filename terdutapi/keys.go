package terdutapi

import "context"

// ListAPIKeys returns a user's keys, without their values; ErrRouteMissing from servers without this call.
func (c *Client) ListAPIKeys(ctx context.Context, userID int64) ([]APIKey, error) {
	return array[APIKey](c.raw.ListAPIKeys(ctx, userID))
}

// ListServiceAccountKeys returns an account's keys, without their values; ErrRouteMissing from servers without this call.
func (c *Client) ListServiceAccountKeys(ctx context.Context, accountID int64) ([]ServiceAccountKey, error) {
	return array[ServiceAccountKey](c.raw.ListServiceAccountKeys(ctx, accountID))
}
