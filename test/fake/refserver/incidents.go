package refserver

import (
	"net/http"
	"slices"

	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// openIncident returns a team's unresolved incident for an alert group. It returns nil if there is none.
func (d *state) openIncident(team int64, group string) *terdutapi.Incident {
	return d.Incidents.find(func(i *terdutapi.Incident) bool {
		return *i.TeamID == team && i.GroupKey == group && i.Status != terdutapi.IncidentResolved
	})
}

// trigger opens a new incident, sends its pages and returns it. If the alert group already has an unresolved incident,
// it returns that incident instead and does not page anyone.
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

// record adds an event to the timeline of an incident. The user parameter is nil if the event does not involve a user,
// such as an automatic resolution.
func (d *state) record(incident *terdutapi.Incident, kind terdutapi.EventType, user *terdutapi.User, detail string) {
	event := terdutapi.TimelineEvent{ID: d.Events.next(), IncidentID: incident.ID, Type: kind, Detail: detail, CreatedAt: now()}
	if user != nil {
		event.Username = user.Username
	}
	d.Events.put(event.ID, event)
}

func (d *state) resolve(incident *terdutapi.Incident, source string, user *terdutapi.User) {
	incident.Status = terdutapi.IncidentResolved
	incident.ResolvedAt = new(now())
	incident.ResolutionSource = source
	d.record(incident, terdutapi.EventResolved, user, "")
}

// onOpenIncident returns an operation that applies a change to the incident in the request path. The operation responds
// with 409 if the incident is already resolved.
func onOpenIncident(change func(*call, *terdutapi.Incident)) func(*call) (any, error) {
	return func(c *call) (any, error) {
		incident := c.Incidents.Rows[c.id("incidentID")]
		if incident.Status == terdutapi.IncidentResolved {
			return nil, reject(http.StatusConflict, "incident is resolved")
		}
		change(c, incident)
		return incident, nil
	}
}

func acknowledge(c *call, incident *terdutapi.Incident) {
	incident.Status = terdutapi.IncidentAcknowledged
	incident.AcknowledgedAt = new(now())
	if c.caller != nil {
		incident.AcknowledgedBy = c.caller.Username
		incident.AcknowledgedByID = new(c.caller.ID)
	}
	c.record(incident, terdutapi.EventAcknowledged, c.caller, "")
}

func unacknowledge(c *call, incident *terdutapi.Incident) {
	incident.Status = terdutapi.IncidentTriggered
	incident.AcknowledgedAt = nil
	incident.AcknowledgedBy = ""
	incident.AcknowledgedByID = nil
	c.record(incident, terdutapi.EventUnacknowledged, c.caller, "")
}

func resolveManually(c *call, incident *terdutapi.Incident) { c.resolve(incident, "manual", c.caller) }

// listIncidents returns the incidents that match the status query parameter. Without that parameter, it returns all
// unresolved incidents.
func listIncidents(c *call) (any, error) {
	status := terdutapi.IncidentStatus(c.request.URL.Query().Get("status"))
	return c.Incidents.list(func(i *terdutapi.Incident) bool {
		return i.Status == status || (status == "" && i.Status != terdutapi.IncidentResolved)
	}), nil
}

// getIncident returns an incident. The response omits the incident's alerts, because the reference server does not
// store their details.
func getIncident(c *call) (any, error) { return c.Incidents.Rows[c.id("incidentID")], nil }

func getIncidentTimeline(c *call) (any, error) {
	events := c.Events.list(func(e *terdutapi.TimelineEvent) bool { return e.IncidentID == c.id("incidentID") })
	slices.Reverse(events)
	return events, nil
}
