package terdutapi

import (
	"encoding/json"
	"testing"
)

func TestDeprecatedFieldsAreFilled(t *testing.T) {
	var incident Incident
	if err := json.Unmarshal([]byte(`{"triggered_at":"2026-01-02T00:00:00Z"}`), &incident); err != nil || incident.CreatedAt.Year() != 2026 {
		t.Errorf("CreatedAt is %v: %v", incident.CreatedAt, err)
	}
	var event TimelineEvent
	if err := json.Unmarshal([]byte(`{"detail":"a note"}`), &event); err != nil || event.Content != "a note" {
		t.Errorf("Content is %q: %v", event.Content, err)
	}
}
