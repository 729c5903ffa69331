package alertsource

import (
	"context"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

const (
	// testWindow is how long the operator polls the server for the outcome of a test alert, and testInterval is the
	// time between two polls.
	testWindow   = 10 * time.Minute
	testInterval = 5 * time.Second
	// maxUsers and maxText limit the size of status.testAlert: the number of users in each list, and the length of each
	// string in bytes.
	maxUsers = 16
	maxText  = 256
)

// observeTestAlert polls the server for the outcome of a test alert, and records it in status.testAlert. Polling stops
// when the server has notified a user, or after testWindow. A failed request is recorded in the same field and does not
// affect any condition, because the alert source itself still works.
func (m *member) observeTestAlert(ctx context.Context) {
	sourceStatus := &m.source.Status
	begin, err := time.Parse(time.RFC3339, m.source.Annotations[v1alpha1.AnnotationTestAlert])
	if err != nil {
		sourceStatus.TestAlert = nil
		return
	}
	// The status only stores whole seconds, so truncate the time before comparing it with the status.
	begin = begin.Truncate(time.Second)
	if sourceStatus.TestAlert == nil || !sourceStatus.TestAlert.Requested.Time.Equal(begin) {
		sourceStatus.TestAlert = &v1alpha1.TestAlertStatus{Requested: metav1.NewTime(begin)}
	}
	test := sourceStatus.TestAlert
	age := m.w.Now().Sub(begin)
	switch {
	case len(test.Notified) > 0, age > testWindow:
		return
	case age < 0:
		m.w.RequeueAfter(begin.Sub(m.w.Now()))
		return
	}
	test.Error = ""
	if err = m.readIncident(ctx, test); err != nil {
		test.Error = bounded(err.Error())
	}
	m.w.RequeueAfter(testInterval)
}

// readIncident finds the incident that a test alert opened, and records which users were notified and which
// notifications failed. It omits the details of the timeline events, because they may contain the name of a secret ntfy
// topic.
func (m *member) readIncident(ctx context.Context, test *v1alpha1.TestAlertStatus) error {
	if test.IncidentID == 0 {
		id, err := m.at.OpenIncident(ctx, m.at.TeamID, v1alpha1.TestAlertName(m.source.Name, test.Requested.Time))
		if err != nil || id == 0 {
			return err
		}
		test.IncidentID = id
	}
	events, err := m.at.Timeline(ctx, test.IncidentID)
	if err != nil {
		return err
	}
	test.Notified = usersOf(events, terdutapi.EventNotified)
	test.NotifyFailed = usersOf(events, terdutapi.EventNotifyFailed)
	return nil
}

// usersOf returns the distinct usernames in the timeline events of the given type, up to a limit of maxUsers.
func usersOf(events []terdutapi.TimelineEvent, wanted terdutapi.EventType) (users []string) {
	for i := range events {
		if name := bounded(events[i].Username); events[i].Type == wanted && len(users) < maxUsers && !slices.Contains(users, name) {
			users = append(users, name)
		}
	}
	return users
}

// bounded truncates text to maxText bytes, and removes any invalid UTF-8 that this leaves behind.
func bounded(text string) string { return strings.ToValidUTF8(text[:min(len(text), maxText)], "") }
