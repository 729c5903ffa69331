package client

import (
	"context"

	"k8s.io/utils/ptr"

	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// OpenIncident returns the ID of the team's open incident for the given alert name, or 0 if there is no such incident.
// An incident without a team ID matches every team.
func (s *Server) OpenIncident(ctx context.Context, team int64, alert string) (int64, error) {
	incidents, err := s.api.ListIncidents(ctx, nil)
	for i := range incidents {
		if incidents[i].GroupLabels["alertname"] == alert && ptr.Deref(incidents[i].TeamID, team) == team {
			return incidents[i].ID, nil
		}
	}
	return 0, explain(err, "list incidents")
}

// Timeline returns the events of an incident, oldest first.
func (s *Server) Timeline(ctx context.Context, incident int64) ([]terdutapi.TimelineEvent, error) {
	events, err := s.api.GetIncidentTimeline(ctx, incident)
	return events, explain(err, "read the timeline of incident %d", incident)
}
