package app

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/budget"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/opencost"
)

// prices is a fake OpenCost server that reports the same cost for the sandbox every day. The fault field selects a
// failure to simulate.
type prices struct {
	perDay float64
	// surcharge is added to the cost of kube-system, to simulate incorrect prices that affect all namespaces.
	surcharge float64
	fault     string
	now       func() time.Time
}

func (p *prices) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	begin, end, _ := strings.Cut(r.URL.Query().Get("window"), ",")
	from, err := time.Parse(time.RFC3339, begin)
	to, endErr := time.Parse(time.RFC3339, end)
	if err != nil || endErr != nil {
		http.Error(w, "error parsing window", http.StatusBadRequest)
		return
	}
	if p.fault == "no Prometheus" && to.Sub(from) < 12*time.Hour+30*time.Minute {
		// OpenCost returns the hourly bucket, because it is closer to the requested window than the daily one.
		to = from.Add(time.Hour)
	}
	if p.now().Before(to) {
		to = p.now()
	}
	cost := func(amount any) map[string]any { return map[string]any{"totalCost": amount} }
	sets := map[string]any{"kube-system": cost(7 + p.surcharge), "tend-app-bot": cost(p.perDay * to.Sub(from).Hours() / 24)}
	response := map[string]any{"code": 200, "data": []any{sets}}
	// These faults affect only some query windows.
	whole := to.Sub(from) == 24*time.Hour
	spared := map[string]bool{"late": to.Sub(from) >= time.Hour, "gap": from.Day() != 5, "only today": !whole, "yesterday": !whole}
	spared["zero today"] = whole
	fault := p.fault
	if spared[fault] {
		fault = ""
	}
	switch fault {
	case "down", "yesterday":
		w.WriteHeader(http.StatusBadGateway)
		return
	case "error":
		response = map[string]any{"code": 500, "message": "query timed out"}
	case "empty", "gap":
		clear(sets)
	case "missing", "late", "only today":
		delete(sets, "tend-app-bot")
	case "zero", "zero today":
		sets["kube-system"], sets["tend-app-bot"] = cost(0), cost(0)
	case "null":
		sets["tend-app-bot"] = cost(nil)
	}
	_ = json.NewEncoder(w).Encode(response) // a failed write causes an error in the client
}

// costFixture holds an App with a monthly budget of 100 that starts on 1 June, together with its cost data and its
// recorded Events.
type costFixture struct {
	t        *testing.T
	prices   *prices
	now      time.Time
	app      *v1alpha1.App
	class    *v1alpha1.AppClass
	recorder *events.FakeRecorder
	costs    *opencost.Cache
}

func newCostFixture(t *testing.T) *costFixture {
	b := &costFixture{t: t, prices: &prices{perDay: 8}, recorder: events.NewFakeRecorder(100)}
	b.prices.now = func() time.Time { return b.now }
	server := httptest.NewServer(b.prices)
	t.Cleanup(server.Close)
	b.costs = &opencost.Cache{HTTP: server.Client(), Now: func() time.Time { return b.now }}
	b.app = &v1alpha1.App{ObjectMeta: metav1.ObjectMeta{Name: "bot", CreationTimestamp: metav1.Date(2026, 6, 1, 0, 0, 0, 0, time.UTC)}}
	b.class = &v1alpha1.AppClass{Spec: v1alpha1.AppClassSpec{Cost: &v1alpha1.Cost{URL: server.URL, OnExceeded: v1alpha1.Suspend}}}
	b.class.Spec.Caps.MonthlyCost = "100"
	return b
}

// expectReconcile updates the cost at a time such as "06-10 12:00". It checks the cost state, the reason of CostKnown,
// and the percentage in any budget warning against want.
func (b *costFixture) expectReconcile(at, want string) {
	b.t.Helper()
	now, err := time.Parse("2006-01-02 15:04", "2026-"+at)
	if err != nil {
		b.t.Fatal(err)
	}
	b.now = now
	reporter := &status.Reporter{Recorder: b.recorder, Now: b.costs.Now}
	r, before := &CostReconciler{Costs: b.costs, Status: reporter}, b.app.Status.CostStatus
	conditions := r.update(b.t.Context(), b.app, b.class)
	r.warn(b.app, before)
	if b.app.Status.CostStatus.State == v1alpha1.CostSuspended {
		b.app.Status.Suspension = &v1alpha1.Suspension{Reason: v1alpha1.ReasonBudgetExceeded}
	}
	got := string(b.app.Status.CostStatus.State)
	for _, c := range conditions {
		if c.Reason != v1alpha1.ReasonReady {
			got += " " + c.Reason
		}
	}
	for len(b.recorder.Events) > 0 {
		rest, isWarning := strings.CutPrefix(<-b.recorder.Events, "Warning "+v1alpha1.EventBudgetWarning+" the sandbox has spent ")
		if percent, _, _ := strings.Cut(rest, " "); isWarning && !strings.HasSuffix(got, percent) {
			// Each warning is recorded twice, for the platform team and for the owner. List it only once.
			got += " " + percent
		}
	}
	if got != want {
		b.t.Errorf("%s: got %q, want %q: %s of %s are spent", at, got, want, b.app.Status.CostStatus.Spent, b.app.Status.CostStatus.Limit)
	}
}

// TestCost simulates a sandbox's spending over days and weeks, and checks the cost state and warnings.
func TestCost(t *testing.T) {
	cases := map[string]func(b *costFixture){
		"warnings are told once": func(b *costFixture) {
			b.expectReconcile("06-05 12:00", "normal")
			b.expectReconcile("06-10 12:00", "warning-75 75%")
			b.expectReconcile("06-10 13:00", "warning-75")
			b.expectReconcile("06-12 06:00", "warning-90 90%")
			b.prices.perDay = 0
			b.expectReconcile("06-12 07:00", "warning-75")
			b.prices.perDay = 8
			b.expectReconcile("06-12 08:00", "warning-90")
		},
		"a jump tells only the highest": func(b *costFixture) {
			b.expectReconcile("06-05 12:00", "normal")
			b.expectReconcile("06-12 12:00", "warning-90 90%")
			b.expectReconcile("06-13 12:00", "exceeded 100%")
		},
		"over budget for 15 minutes": func(b *costFixture) {
			b.expectReconcile("06-13 12:00", "exceeded 100%")
			b.expectReconcile("06-13 12:14", "exceeded")
			b.expectReconcile("06-13 12:15", "suspended")
		},
		"the class only notifies": func(b *costFixture) {
			b.class.Spec.Cost.OnExceeded = "Notify"
			b.expectReconcile("06-13 12:00", "exceeded 100%")
			b.expectReconcile("06-16 12:00", "exceeded")
		},
		"a raised budget begins anew": func(b *costFixture) {
			b.class.Spec.Caps.MonthlyCost, b.app.Spec.ResourceCaps = "200", &v1alpha1.Caps{MonthlyCost: "100"}
			b.expectReconcile("06-12 06:00", "warning-90 90%")
			b.app.Spec.ResourceCaps.MonthlyCost = "115"
			b.expectReconcile("06-12 07:00", "warning-75 75%")
			b.app.Spec.ResourceCaps.MonthlyCost = "200"
			b.expectReconcile("06-12 08:00", "normal")
			b.app.Spec.ResourceCaps.MonthlyCost = "100"
			b.expectReconcile("06-12 09:00", "warning-90 90%")
		},
		"a budget that is raised in small steps is spent all the same": func(b *costFixture) {
			b.class.Spec.Caps.MonthlyCost, b.app.Spec.ResourceCaps = "200", &v1alpha1.Caps{MonthlyCost: "50"}
			b.expectReconcile("06-13 12:00", "exceeded 100%")
			b.app.Spec.ResourceCaps.MonthlyCost = "51"
			b.expectReconcile("06-13 12:10", "exceeded")
			b.app.Spec.ResourceCaps.MonthlyCost = "52"
			b.expectReconcile("06-13 12:20", "suspended")
		},
		"a month begins anew": func(b *costFixture) {
			b.class.Spec.Cost.OnExceeded = "Notify"
			b.expectReconcile("06-12 12:00", "warning-90 90%")
			b.expectReconcile("06-25 12:00", "exceeded 100%")
			b.expectReconcile("07-01 00:30", "normal")
			b.expectReconcile("07-10 12:00", "warning-75 75%")
		},
		"midnight": func(b *costFixture) {
			b.expectReconcile("06-10 23:50", "warning-75 75%")
			b.prices.fault = "late" // OpenCost has no data for the new day yet
			b.expectReconcile("06-11 00:05", "warning-75")
			if yesterday := b.app.Status.CostStatus.Days[1]; yesterday.Amount != "8.00" || !yesterday.Closed {
				b.t.Errorf("yesterday was not read to its end: %+v", yesterday)
			}
		},
		"a new day may cost nothing for an hour": func(b *costFixture) {
			b.expectReconcile("06-10 23:50", "warning-75 75%")
			b.prices.fault = "zero today"
			b.expectReconcile("06-11 00:05", "warning-75")
			b.expectReconcile("06-11 01:05", "unknown TelemetryMissing")
		},
		"a cluster that costs nothing stays unknown through midnight": func(b *costFixture) {
			b.prices.fault = "zero"
			b.expectReconcile("06-01 00:05", "unknown TelemetryMissing")
			b.expectReconcile("06-01 23:50", "unknown TelemetryMissing")
			b.expectReconcile("06-02 00:05", "unknown TelemetryMissing")
			if days := b.app.Status.CostStatus.Days; len(days) > 0 {
				b.t.Errorf("the ledger records zeros as costs: %+v", days)
			}
		},
		"a cluster that costs nothing erases no recorded cost": func(b *costFixture) {
			b.expectReconcile("06-10 12:00", "warning-75 75%")
			b.prices.fault = "zero"
			b.expectReconcile("06-10 13:00", "unknown TelemetryMissing")
			if spent := b.app.Status.CostStatus.Spent; spent != "76.00" {
				b.t.Errorf("got %s spent, want 76.00", spent)
			}
		},
		"a stored day of zeros is read again": func(b *costFixture) {
			zeros := v1alpha1.Day{Date: "2026-06-03", Amount: "0.00", Others: "0.00", Closed: true}
			b.app.Status.CostStatus = &v1alpha1.CostStatus{Days: []v1alpha1.Day{zeros}}
			b.expectReconcile("06-10 12:00", "warning-75 75%")
		},
		"an idle sandbox may cost nothing": func(b *costFixture) {
			b.prices.perDay = 0
			b.expectReconcile("06-10 12:00", "normal")
			b.expectReconcile("06-11 00:05", "normal")
		},
		"an OpenCost without Prometheus reports the whole morning": func(b *costFixture) {
			b.prices.fault = "no Prometheus"
			b.expectReconcile("06-10 12:00", "warning-75 75%")
		},
		"yesterday is missing after midnight": func(b *costFixture) {
			b.expectReconcile("06-10 23:50", "warning-75 75%")
			b.prices.fault = "missing"
			b.expectReconcile("06-11 00:05", "warning-75")
		},
		"yesterday cannot be read": func(b *costFixture) {
			b.expectReconcile("06-10 12:00", "warning-75 75%")
			b.prices.fault = "yesterday"
			b.expectReconcile("06-11 12:00", "warning-75 TelemetryMissing")
			b.prices.fault = ""
			b.expectReconcile("06-11 13:00", "warning-75")
		},
		"prices 100 times too high": func(b *costFixture) {
			b.prices.perDay = 3
			b.expectReconcile("06-10 12:00", "normal")
			b.prices.perDay, b.prices.surcharge = 300, 693
			b.expectReconcile("06-10 13:00", "exceeded PricingSuspect 100%")
			b.expectReconcile("06-11 23:00", "exceeded PricingSuspect")
			b.prices.perDay, b.prices.surcharge = 3, 0
			// The two days with incorrect prices still count toward the total.
			b.expectReconcile("06-12 12:00", "exceeded PricingSuspect")
		},
		"a day without data hides no other": func(b *costFixture) {
			b.prices.perDay, b.prices.fault = 20, "gap"
			b.expectReconcile("06-07 12:00", "exceeded TelemetryMissing 100%")
			b.expectReconcile("06-07 13:00", "suspended TelemetryMissing")
		},
		"data that comes late is counted": func(b *costFixture) {
			b.prices.fault = "only today"
			b.expectReconcile("06-10 12:00", "normal")
			b.prices.fault = ""
			b.expectReconcile("06-11 12:00", "warning-75 75%")
		},
		"real use after an idle start": func(b *costFixture) {
			b.prices.perDay = 1
			b.expectReconcile("06-09 00:00", "normal")
			b.prices.perDay = 38
			b.expectReconcile("06-14 12:00", "exceeded 100%")
			b.expectReconcile("06-14 13:00", "suspended")
		},
		"the first days are no measure": func(b *costFixture) {
			b.prices.perDay = 150
			b.expectReconcile("06-01 23:00", "exceeded PricingSuspect 100%")
			b.expectReconcile("06-02 23:00", "exceeded PricingSuspect")
			b.expectReconcile("06-03 23:00", "suspended")
		},
		"an outage does not resume": func(b *costFixture) {
			b.expectReconcile("06-13 12:00", "exceeded 100%")
			b.expectReconcile("06-13 13:00", "suspended")
			b.prices.fault = "down"
			b.expectReconcile("06-13 14:00", "suspended TelemetryMissing")
		},
		"an amount that is no cost changes nothing": func(b *costFixture) {
			b.expectReconcile("06-10 12:00", "warning-75 75%")
			b.prices.perDay = -80
			b.expectReconcile("06-10 13:00", "warning-75 TelemetryMissing")
			b.prices.perDay = 1e40
			b.expectReconcile("06-10 14:00", "warning-75 TelemetryMissing")
			b.prices.perDay = 8
			b.expectReconcile("06-10 15:00", "warning-75")
		},
		"a negative amount does not lift the budget": func(b *costFixture) {
			b.expectReconcile("06-13 12:00", "exceeded 100%")
			b.prices.perDay = -0.37
			b.expectReconcile("06-13 13:00", "suspended TelemetryMissing")
		},
		"a stored negative amount is read again": func(b *costFixture) {
			b.app.Status.CostStatus = &v1alpha1.CostStatus{Days: []v1alpha1.Day{{Date: "2026-06-03", Amount: "-40.00", Closed: true}}}
			b.expectReconcile("06-10 12:00", "warning-75 75%")
		},
		"a negative amount of another namespace is left out": func(b *costFixture) {
			b.prices.surcharge = -100
			b.expectReconcile("06-02 12:00", "normal")
			if yesterday := b.app.Status.CostStatus.Days[1]; yesterday.Others != "0.00" {
				b.t.Errorf("the other namespaces cost %s", yesterday.Others)
			}
		},
		"the ledger has an end": func(b *costFixture) {
			b.prices.perDay = 1
			for day := range 50 {
				b.expectReconcile(b.app.CreationTimestamp.AddDate(0, 0, day).Format("01-02")+" 12:00", "normal")
			}
			b.prices.fault = "yesterday"
			b.expectReconcile("07-21 12:00", "normal TelemetryMissing")
			if days := len(b.app.Status.CostStatus.Days); days > budget.MaxDays {
				b.t.Errorf("the API server refuses %d days", days)
			}
		},
	}
	for _, fault := range []string{"down", "error", "empty", "missing", "null", "zero"} {
		cases["OpenCost: "+fault] = func(b *costFixture) {
			b.expectReconcile("06-13 12:00", "exceeded 100%")
			b.prices.fault = fault
			b.expectReconcile("06-13 13:00", "unknown TelemetryMissing")
			b.prices.fault = ""
			b.expectReconcile("06-13 14:00", "suspended")
		}
	}
	for name, play := range cases {
		t.Run(name, func(t *testing.T) { play(newCostFixture(t)) })
	}
}

func TestBudgetWithoutCostsIsReported(t *testing.T) {
	b := newCostFixture(t)
	b.class.Spec.Cost = nil
	conditions := (&CostReconciler{}).update(t.Context(), b.app, b.class)
	if len(conditions) != 1 || conditions[0].Status != metav1.ConditionFalse || conditions[0].Type != v1alpha1.ConditionCostKnown {
		t.Errorf("want CostKnown to be False, got %v", conditions)
	}
}
