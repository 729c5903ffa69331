package terdutapi

import "context"

// GetIncidentStats returns the number of incidents in each status, and the mean times to acknowledge and to resolve an
// incident.
func (c *Client) GetIncidentStats(ctx context.Context) (*IncidentStats, error) {
	return object[IncidentStats](c.raw.GetIncidentStats(ctx))
}

// GetAlertStats returns the total number of alerts, and the numbers of firing and resolved alerts.
func (c *Client) GetAlertStats(ctx context.Context) (*AlertStats, error) {
	return object[AlertStats](c.raw.GetAlertStats(ctx))
}

// GetTopAlerts returns the most frequent alert names and their counts, in descending order. If params is nil, the
// server's default limit applies.
func (c *Client) GetTopAlerts(ctx context.Context, params *GetTopAlertsParams) ([]NameCount, error) {
	return array[NameCount](c.raw.GetTopAlerts(ctx, params))
}

// GetAlertsByHour returns the number of alerts for each hour of the day, in UTC.
func (c *Client) GetAlertsByHour(ctx context.Context) ([]HourCount, error) {
	return array[HourCount](c.raw.GetAlertsByHour(ctx))
}

// GetAlertsByDay returns the number of alerts for each day of the week, in UTC.
func (c *Client) GetAlertsByDay(ctx context.Context) ([]DayCount, error) {
	return array[DayCount](c.raw.GetAlertsByDay(ctx))
}
