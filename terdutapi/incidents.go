package terdutapi

import (
	"context"
	"time"
)

// ListIncidents returns the incidents that match params, without their alerts. If params is nil, it returns the open
// incidents that are not snoozed.
func (c *Client) ListIncidents(ctx context.Context, params *ListIncidentsParams) ([]Incident, error) {
	return array[Incident](c.raw.ListIncidents(ctx, params))
}

// GetIncident returns an incident, including its alerts.
func (c *Client) GetIncident(ctx context.Context, incidentID int64) (*Incident, error) {
	return object[Incident](c.raw.GetIncident(ctx, incidentID))
}

// GetIncidentTimeline returns the events of an incident, oldest first.
func (c *Client) GetIncidentTimeline(ctx context.Context, incidentID int64) ([]TimelineEvent, error) {
	return array[TimelineEvent](c.raw.GetIncidentTimeline(ctx, incidentID))
}

// AcknowledgeIncident acknowledges an incident on behalf of the API key's owner, and returns the updated incident.
func (c *Client) AcknowledgeIncident(ctx context.Context, incidentID int64) (*Incident, error) {
	return object[Incident](c.raw.AcknowledgeIncident(ctx, incidentID))
}

// ResolveIncident permanently resolves an incident, and returns the updated incident. It returns [ErrConflict] if the
// incident is already resolved.
func (c *Client) ResolveIncident(ctx context.Context, incidentID int64) (*Incident, error) {
	return object[Incident](c.raw.ResolveIncident(ctx, incidentID))
}

// UnacknowledgeIncident removes the acknowledgement of an incident.
func (c *Client) UnacknowledgeIncident(ctx context.Context, incidentID int64) error {
	return nothing(c.raw.UnacknowledgeIncident(ctx, incidentID))
}

// AssignIncident assigns an incident to a user, and returns the updated incident.
func (c *Client) AssignIncident(ctx context.Context, incidentID, userID int64) (*Incident, error) {
	return object[Incident](c.raw.AssignIncident(ctx, incidentID, AssignRequest{UserID: userID}))
}

// SnoozeIncident silences an incident for the given duration, and returns the updated incident.
func (c *Client) SnoozeIncident(ctx context.Context, incidentID int64, duration time.Duration) (*Incident, error) {
	return object[Incident](c.raw.SnoozeIncident(ctx, incidentID, SnoozeRequest{Duration: duration.String()}))
}

// UnsnoozeIncident ends the snooze of an incident before it expires.
func (c *Client) UnsnoozeIncident(ctx context.Context, incidentID int64) error {
	return nothing(c.raw.UnsnoozeIncident(ctx, incidentID))
}

// ArchiveIncident archives an incident, and returns the updated incident.
func (c *Client) ArchiveIncident(ctx context.Context, incidentID int64) (*Incident, error) {
	return object[Incident](c.raw.ArchiveIncident(ctx, incidentID))
}

// UnarchiveIncident removes an incident from the archive.
func (c *Client) UnarchiveIncident(ctx context.Context, incidentID int64) error {
	return nothing(c.raw.UnarchiveIncident(ctx, incidentID))
}

// AddIncidentNote adds a note to the timeline of an incident, and returns the new timeline event.
func (c *Client) AddIncidentNote(ctx context.Context, incidentID int64, content string) (*TimelineEvent, error) {
	return object[TimelineEvent](c.raw.AddIncidentNote(ctx, incidentID, NoteRequest{Content: content}))
}

// DeleteIncidentNote deletes a note from the timeline of an incident. Only the note's author may delete it.
func (c *Client) DeleteIncidentNote(ctx context.Context, incidentID, eventID int64) error {
	return nothing(c.raw.DeleteIncidentNote(ctx, incidentID, eventID))
}
