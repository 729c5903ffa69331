package status

import (
	"errors"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Findings collects the conditions and errors of a reconcile whose steps are independent, so that a failed step does
// not prevent the others from running.
type Findings struct {
	// Conditions are informational: they never prevent the resource from being Ready, even if they are False.
	Conditions []metav1.Condition
	// Err joins all errors that prevent the resource from being Ready.
	Err error
}

// SetCondition appends a condition to the findings.
func (f *Findings) SetCondition(c metav1.Condition) { f.Conditions = append(f.Conditions, c) }

// Add adds an error to the findings. A nil error is ignored.
func (f *Findings) Add(err error) { f.Err = errors.Join(f.Err, err) }

// Report records the result of one step. It adds err if the step failed, and the condition c if err is nil.
func (f *Findings) Report(err error, c metav1.Condition) {
	if f.Add(err); err == nil {
		f.SetCondition(c)
	}
}

// Merge adds the conditions and errors of another Findings value to this one.
func (f *Findings) Merge(other Findings) {
	f.Conditions = append(f.Conditions, other.Conditions...)
	f.Add(other.Err)
}
