package refserver

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"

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
		c.endAlerts(open)
	}
	for _, alert := range r.Alerts {
		if !c.heartbeat(source.TeamID, &alert) {
			c.receive(source.TeamID, &r, &alert)
		}
	}
	return nil, nil
}

// receive records an alert of a group. An alert that goes on firing stays with its incident, also after a person has resolved that.
func (c *call) receive(team int64, group *terdutapi.AlertmanagerWebhook, alert *terdutapi.AlertmanagerAlert) {
	occurrence := fmt.Sprint(alert.Labels, alert.StartsAt.UTC())
	incident := c.Incidents.find(func(i *terdutapi.Incident) bool {
		return *i.TeamID == team && i.GroupKey == group.GroupKey && slices.Contains(c.firing(i.ID), occurrence)
	})
	if alert.Status != terdutapi.AlertFiring {
		if incident != nil {
			c.Firing.put(incident.ID, slices.DeleteFunc(c.firing(incident.ID), func(o string) bool { return o == occurrence }))
		}
		return
	}
	if incident == nil {
		incident = c.trigger(terdutapi.Incident{
			TeamID: &team, Title: alert.Labels["alertname"], Severity: alert.Labels["severity"],
			GroupKey: group.GroupKey, GroupLabels: group.GroupLabels,
		})
		c.Firing.put(incident.ID, append(c.firing(incident.ID), occurrence))
	}
	c.Expiries.put(incident.ID, now().Add(cmp.Or(c.server.options.StaleAfter, defaultStaleAfter)))
}

// firing returns the alerts of an incident that still fire.
func (d *state) firing(incident int64) []string {
	if occurrences := d.Firing.Rows[incident]; occurrences != nil {
		return *occurrences
	}
	return nil
}

// endAlerts forgets the alerts of an incident, and resolves it unless a person has.
func (d *state) endAlerts(incident *terdutapi.Incident) {
	delete(d.Firing.Rows, incident.ID)
	delete(d.Expiries.Rows, incident.ID)
	if incident.Status != terdutapi.IncidentResolved {
		d.resolve(incident, "alerts", nil)
	}
}
