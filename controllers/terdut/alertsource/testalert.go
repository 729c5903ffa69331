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
	// testWindow is how long the incident of a test alert is looked for, and testInterval the time between two looks.
	testWindow   = 10 * time.Minute
	testInterval = 5 * time.Second
	// maxUsers and maxText are the bounds of the status.
	maxUsers = 16
	maxText  = 256
)

// observeTestAlert records what the server says about the test alert, until it has notified somebody. A look that fails
// changes no condition: the source works all the same.
func (m *member) observeTestAlert(ctx context.Context) {
	is := &m.source.Status
	begin, err := time.Parse(time.RFC3339, m.source.Annotations[v1alpha1.AnnotationTestAlert])
	if err != nil {
		is.TestAlert = nil
		return
	}
	begin = begin.Truncate(time.Second) // as the status stores it
	if is.TestAlert == nil || !is.TestAlert.Requested.Time.Equal(begin) {
		is.TestAlert = &v1alpha1.TestAlertStatus{Requested: metav1.NewTime(begin)}
	}
	test := is.TestAlert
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

// readIncident finds the incident and its notifications. It leaves out their details, which may name a secret topic.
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

// usersOf returns the users of the events of a type, each once.
func usersOf(events []terdutapi.TimelineEvent, wanted terdutapi.EventType) (users []string) {
	for i := range events {
		if name := bounded(events[i].Username); events[i].Type == wanted && len(users) < maxUsers && !slices.Contains(users, name) {
			users = append(users, name)
		}
	}
	return users
}

func bounded(text string) string { return strings.ToValidUTF8(text[:min(len(text), maxText)], "") }
