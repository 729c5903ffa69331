package refserver

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"

	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// receiveAlertmanager handles an Alertmanager webhook. It opens one incident per alert group, and pages the first level
// of the team's escalation policy. The incident is resolved when Alertmanager reports the whole group as resolved.
func receiveAlertmanager(c *call, r terdutapi.AlertmanagerWebhook) (any, error) {
	key := c.request.PathValue("integrationKey")
	source := c.Integrations.find(func(i *terdutapi.CreatedIntegration) bool { return i.Key == key })
	if source == nil {
		return nil, reject(http.StatusUnauthorized, "unknown integration key")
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

// receive processes one alert of an Alertmanager notification. An alert that keeps firing remains attached to its
// original incident, even if a user has resolved that incident, so it does not open a new one.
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

// firing returns the alerts of an incident that are still firing.
func (d *state) firing(incident int64) []string {
	if occurrences := d.Firing.Rows[incident]; occurrences != nil {
		return *occurrences
	}
	return nil
}

// endAlerts clears the firing alerts of an incident, and resolves the incident unless a user has already resolved it.
func (d *state) endAlerts(incident *terdutapi.Incident) {
	delete(d.Firing.Rows, incident.ID)
	delete(d.Expiries.Rows, incident.ID)
	if incident.Status != terdutapi.IncidentResolved {
		d.resolve(incident, "alerts", nil)
	}
}
