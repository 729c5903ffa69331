package refserver

import (
	"fmt"
	"strings"
	"time"

	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

const defaultStaleAfter = 6 * time.Hour

// sweep processes expired timers. It resolves the incidents whose alerts Alertmanager has stopped sending, and opens an
// incident for each dead man's switch that has missed its heartbeat. It runs before each request, so the server does
// not need a background goroutine.
func (c *call) sweep() {
	for id, expiry := range c.Expiries.Rows {
		if now().After(*expiry) {
			c.endAlerts(c.Incidents.Rows[id])
		}
	}
	for id, deadline := range c.Deadlines.Rows {
		if !now().After(*deadline) {
			continue
		}
		delete(c.Deadlines.Rows, id)
		if s := c.Switches.Rows[id]; s != nil {
			c.trigger(terdutapi.Incident{TeamID: &s.TeamID, Title: s.Name, Severity: s.Severity, GroupKey: switchGroup(id)})
		}
	}
}

// heartbeat reports whether an alert is a heartbeat, which means that it matches one of the team's dead man's switches.
// If the alert is firing, it restarts the timer of each matching switch and resolves that switch's open incident.
func (d *state) heartbeat(team int64, alert *terdutapi.AlertmanagerAlert) bool {
	switches := d.Switches.list(func(s *terdutapi.DeadmanSwitch) bool { return s.TeamID == team && matches(s.Matcher, alert.Labels) })
	if alert.Status == terdutapi.AlertFiring {
		for _, s := range switches {
			// The timeout was validated when the switch was created.
			timeout, _ := time.ParseDuration(s.Timeout)
			d.Deadlines.put(s.ID, now().Add(timeout))
			if open := d.openIncident(team, switchGroup(s.ID)); open != nil {
				d.endAlerts(open)
			}
		}
	}
	return len(switches) > 0
}

func switchGroup(id int64) string { return fmt.Sprint("deadman-switch-", id) }

// matches reports whether the labels contain every name=value pair of a matcher such as "a=1,b=2".
func matches(matcher string, labels map[string]string) bool {
	for pair := range strings.SplitSeq(matcher, ",") {
		name, value, _ := strings.Cut(strings.TrimSpace(pair), "=")
		if labels[name] != value {
			return false
		}
	}
	return true
}
