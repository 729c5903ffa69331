package sandbox

import (
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

func TestRunningMessage(t *testing.T) {
	const (
		suspends = `{caps: {monthlyCost: "150"}, cost: {onExceeded: Suspend}}`
		waived   = `metadata: {annotations: {tendtech.io/resume: "2026-08-01"}}`
		effect   = " 00:00 UTC, which stops its pods but keeps its volumes"
		stops    = "; it will be suspended if its costs reach 150 in a month"
	)
	for name, c := range map[string]struct{ app, class, want string }{
		"no end":     {`{}`, `{}`, ""},
		"far expiry": {`{spec: {expiry: "2027-03-31"}}`, `{}`, "; it expires on 2027-03-31" + effect},
		"near expiry": {`{spec: {expiry: "2026-06-17"}}`, `{}`,
			"; it expires on 2026-06-17" + effect + "; warning: the sandbox expires within 3 days. To keep it running, set a later spec.expiry"},
		"waiver": {`{` + waived + `, spec: {expiry: "2026-06-01"}}`, suspends,
			"; it expires on 2026-08-01" + effect + "; its budget is waived until 2026-08-01"},
		"late expiry": {`{` + waived + `, spec: {expiry: "2027-03-31"}}`, `{}`, "; it expires on 2027-03-31" + effect},
		"only waiver": {`{` + waived + `}`, `{}`, ""},
		"budget":      {`{status: {costStatus: {state: warning-75}}}`, suspends, stops},
		"near budget": {`{status: {costStatus: {state: warning-90}}}`, suspends,
			stops + "; warning: the sandbox has spent 90% or more of its budget. Reduce its resource usage, or ask the platform team for a higher budget"},
		"notify": {`{status: {costStatus: {state: exceeded}}}`, `{caps: {monthlyCost: "150"}, cost: {onExceeded: Notify}}`,
			"; it is not suspended if it exceeds its budget"},
		"no OpenCost": {`{}`, `{caps: {monthlyCost: "150"}}`, ""},
	} {
		g := NewWithT(t)
		box := Sandbox{App: &v1alpha1.App{}, Class: &v1alpha1.AppClass{}}
		g.Expect(yaml.UnmarshalStrict([]byte(c.app), box.App)).To(Succeed())
		g.Expect(yaml.UnmarshalStrict([]byte(c.class), &box.Class.Spec)).To(Succeed())
		message, warnings := box.RunningMessage(noon)
		g.Expect(warning.Append(message, warnings...)).To(Equal("the sandbox is not suspended"+c.want), name)
	}
}

func TestStopMessageInANewMonth(t *testing.T) {
	g := NewWithT(t)
	box := Sandbox{App: &v1alpha1.App{}, Stop: v1alpha1.ReasonBudgetExceeded}
	box.App.Status.CostStatus = &v1alpha1.CostStatus{Spent: "160.00", Limit: "150"}
	g.Expect(box.StopMessage()).To(HavePrefix("the sandbox is suspended because its monthly budget is spent"))
	box.App.Status.CostStatus.Spent = "1.07"
	g.Expect(box.StopMessage()).To(HaveSuffix("within its budget again. To resume it, set the annotation tendtech.io/resume= (empty)"))
}
