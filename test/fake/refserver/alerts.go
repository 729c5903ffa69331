package refserver

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// receiveAlertmanager opens an incident for each group of alerts, and pages the first level of the team's policy. The
// incident is resolved when its whole group is.
func receiveAlertmanager(c *call, r terdutapi.AlertmanagerWebhook) (any, error) {
	key := c.request.PathValue("integrationKey")
	source := c.Integrations.find(func(i *terdutapi.CreatedIntegration) bool { return i.Key == key })
	if source == nil {
		return nil, refuse(http.StatusUnauthorized, "unknown integration key")
	}
	open := c.openIncident(source.TeamID, r.GroupKey)
	if open != nil && r.Status == terdutapi.AlertResolved {
		c.resolve(open)
	}
	for _, alert := range r.Alerts {
		if c.heartbeat(source.TeamID, &alert) || alert.Status != terdutapi.AlertFiring {
			continue
		}
		incident := c.trigger(terdutapi.Incident{
			TeamID: &source.TeamID, Title: alert.Labels["alertname"], Severity: alert.Labels["severity"],
			GroupKey: r.GroupKey, GroupLabels: r.GroupLabels,
		})
		c.Expiries.put(incident.ID, now().Add(cmp.Or(c.server.options.StaleAfter, defaultStaleAfter)))
	}
	return nil, nil
}

// openIncident returns the unresolved incident of a group of alerts, or nil.
func (d *state) openIncident(team int64, group string) *terdutapi.Incident {
	return d.Incidents.find(func(i *terdutapi.Incident) bool {
		return *i.TeamID == team && i.GroupKey == group && i.Status != terdutapi.IncidentResolved
	})
}

// trigger opens an incident and pages, unless its group has an open incident. It returns the group's incident.
func (c *call) trigger(incident terdutapi.Incident) *terdutapi.Incident {
	if open := c.openIncident(*incident.TeamID, incident.GroupKey); open != nil {
		return open
	}
	incident.ID = c.Incidents.next()
	incident.Status = terdutapi.IncidentTriggered
	incident.TriggeredAt = now()
	c.page(&incident)
	return c.Incidents.put(incident.ID, incident)
}

func (d *state) resolve(incident *terdutapi.Incident) {
	incident.Status = terdutapi.IncidentResolved
	incident.ResolvedAt = new(now())
	incident.ResolutionSource = "alerts"
	delete(d.Expiries.Rows, incident.ID)
}

// page sends a page to each user of the first level. Nobody is on call.
func (c *call) page(incident *terdutapi.Incident) {
	levels := c.policy(*incident.TeamID).Levels
	if len(levels) == 0 {
		return
	}
	for _, target := range levels[0].Targets {
		if target.UserID == nil || c.Users.Rows[*target.UserID] == nil {
			continue
		}
		user, id := c.Users.Rows[*target.UserID], c.Events.next()
		event := terdutapi.TimelineEvent{
			ID: id, IncidentID: incident.ID, Type: terdutapi.EventNotified, Username: user.Username, Detail: "triggered",
			CreatedAt: now(),
		}
		if err := c.server.notify(user.NtfyTopic, fmt.Sprintf("[%s] %s", incident.Severity, incident.Title)); err != nil {
			event.Type, event.Detail = terdutapi.EventNotifyFailed, err.Error()
		}
		c.Events.put(id, event)
	}
}

// notify sends a message through ntfy.
func (s *Server) notify(topic, message string) error {
	if s.options.NtfyURL == "" || topic == "" {
		return errors.New("there is no ntfy server, or the user has no topic")
	}
	ntfy := http.Client{Timeout: 5 * time.Second}
	resp, err := ntfy.Post(s.options.NtfyURL+"/"+topic, "text/plain", strings.NewReader(message))
	if err != nil {
		return err
	}
	if resp.StatusCode != http.StatusOK {
		err = fmt.Errorf("ntfy answered %d", resp.StatusCode)
	}
	return errors.Join(err, resp.Body.Close())
}

// listIncidents returns the incidents of a status, or else the open ones.
func listIncidents(c *call) (any, error) {
	status := terdutapi.IncidentStatus(c.request.URL.Query().Get("status"))
	return c.Incidents.list(func(i *terdutapi.Incident) bool {
		return i.Status == status || status == "" && i.Status != terdutapi.IncidentResolved
	}), nil
}

func getIncidentTimeline(c *call) (any, error) {
	events := c.Events.list(func(e *terdutapi.TimelineEvent) bool { return e.IncidentID == c.id("incidentID") })
	slices.Reverse(events)
	return events, nil
}
