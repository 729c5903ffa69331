package refserver

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// page notifies each user in the first level of the team's escalation policy. If the level contains no users, or if any
// of them has no ntfy topic, it sends one page to the fallback topic. The reference server never escalates to later
// levels.
func (c *call) page(incident *terdutapi.Incident) {
	policy := c.policy(*incident.TeamID)
	if len(policy.Levels) == 0 {
		return
	}
	fallback := cmp.Or(policy.FallbackTopic, c.server.options.FallbackTopic)
	people := c.peopleOf(policy.Levels[0])
	needsFallback := len(people) == 0
	for _, user := range people {
		if user.NtfyTopic == "" && fallback != "" {
			needsFallback = true
			continue
		}
		c.deliver(incident, user, user.NtfyTopic)
	}
	if needsFallback && fallback != "" {
		c.deliver(incident, nil, fallback)
	}
}

// peopleOf returns the users that an escalation level targets, without duplicates. An on-call target resolves to the
// user who is on call today.
func (d *state) peopleOf(level terdutapi.EscalationLevel) (people []*terdutapi.User) {
	for _, target := range level.Targets {
		id := target.UserID
		if shift := d.shift(today()); id == nil && shift != nil {
			id = &shift.UserID
		}
		if id != nil && d.Users.Rows[*id] != nil && !slices.Contains(people, d.Users.Rows[*id]) {
			people = append(people, d.Users.Rows[*id])
		}
	}
	return people
}

// deliver sends a page to an ntfy topic, and records the result in the incident's timeline. The user parameter is nil
// for a page to the fallback topic.
func (c *call) deliver(incident *terdutapi.Incident, user *terdutapi.User, topic string) {
	if err := c.server.notify(topic, fmt.Sprintf("[%s] %s", incident.Severity, incident.Title)); err != nil {
		c.record(incident, terdutapi.EventNotifyFailed, user, err.Error())
		return
	}
	c.record(incident, terdutapi.EventNotified, user, "triggered")
}

// notify sends a message through ntfy.
func (s *Server) notify(topic, message string) error {
	if s.options.NtfyURL == "" || topic == "" {
		return errors.New("there is no ntfy server, or the user has no topic")
	}
	ntfy := http.Client{Timeout: 5 * time.Second, Transport: s.options.NtfyTransport}
	request, err := http.NewRequestWithContext(context.Background(), http.MethodPost, s.options.NtfyURL+"/"+topic, strings.NewReader(message))
	if err != nil {
		return err
	}
	if s.options.NtfyToken != "" {
		request.Header.Set("Authorization", "Bearer "+s.options.NtfyToken)
	}
	resp, err := ntfy.Do(request)
	if err != nil {
		return err
	}
	if resp.StatusCode != http.StatusOK {
		err = fmt.Errorf("ntfy answered %d", resp.StatusCode)
	}
	return errors.Join(err, resp.Body.Close())
}
