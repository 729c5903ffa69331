package sandbox

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/yaml"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
)

var noon = time.Date(2026, 6, 15, 12, 0, 0, 0, time.UTC)

func TestWhyStopped(t *testing.T) {
	const expired, future, past = "2026-06-15T12:00:00Z", "2026-06-16", "2026-06-15T11:59:00Z"
	for name, c := range map[string]struct {
		app        string
		overBudget bool
		want       string
	}{
		"runs":                              {`{}`, false, ""},
		"asked for":                         {`{spec: {suspended: true}}`, false, "Requested"},
		"asked for, and resumed":            {`{metadata: {annotations: {tendtech.io/resume: "` + future + `"}}, spec: {suspended: true}}`, false, "Requested"},
		"expired":                           {`{spec: {expiry: "` + expired + `"}}`, false, "Expired"},
		"expired, and resumed":              {`{metadata: {annotations: {tendtech.io/resume: "` + future + `"}}, spec: {expiry: "` + expired + `"}}`, false, ""},
		"expired, and resumed until now":    {`{metadata: {annotations: {tendtech.io/resume: "` + past + `"}}, spec: {expiry: "` + expired + `"}}`, false, "Expired"},
		"expired, and resumed without date": {`{metadata: {annotations: {tendtech.io/resume: ""}}, spec: {expiry: "` + expired + `"}}`, false, "Expired"},
		"expired, with a date that is none": {`{metadata: {annotations: {tendtech.io/resume: soon}}, spec: {expiry: "` + expired + `"}}`, false, "Expired"},
		"over budget":                       {`{}`, true, "BudgetExceeded"},
		"over budget, and resumed":          {`{metadata: {annotations: {tendtech.io/resume: "` + future + `"}}}`, true, ""},
		"over budget, resumed without date": {`{metadata: {annotations: {tendtech.io/resume: ""}}, status: {suspension: {reason: BudgetExceeded}}}`, true, "BudgetExceeded"},
		"raised budget":                     {`{status: {suspension: {reason: BudgetExceeded}}}`, false, "BudgetExceeded"},
		"raised budget, and resumed":        {`{metadata: {annotations: {tendtech.io/resume: ""}}, status: {suspension: {reason: BudgetExceeded}}}`, false, ""},
		"spent, and costs are unknown": {`{metadata: {annotations: {tendtech.io/resume: ""}}, status: {suspension: {reason: BudgetExceeded},
			costStatus: {state: unknown, spent: "10.00", limit: "10"}}}`, false, "BudgetExceeded"},
		"raised budget, resumed until now":   {`{metadata: {annotations: {tendtech.io/resume: "` + past + `"}}, status: {suspension: {reason: BudgetExceeded}}}`, false, "BudgetExceeded"},
		"suspended by hand, and not anymore": {`{status: {suspension: {reason: Requested}}}`, false, ""},
	} {
		app := &v1alpha1.App{}
		if err := yaml.UnmarshalStrict([]byte(c.app), app); err != nil {
			t.Fatal(err)
		}
		if got := WhyStopped(app, c.overBudget, noon); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestWarningDue(t *testing.T) {
	for left, want := range map[time.Duration]int32{
		15 * 24 * time.Hour: 0, 14 * 24 * time.Hour: 14, 4 * 24 * time.Hour: 14, 3 * 24 * time.Hour: 3, 24 * time.Hour: 1, time.Second: 1, 0: 0, -time.Hour: 0,
	} {
		if got := WarningDue(ptr.To(metav1.NewTime(noon.Add(left))), noon); got != want {
			t.Errorf("%s before the expiry: got %d, want %d", left, got, want)
		}
	}
	if got := WarningDue(nil, noon); got != 0 {
		t.Errorf("without expiry: got %d", got)
	}
}
