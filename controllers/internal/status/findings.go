package status

import (
	"errors"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Findings are the results of a reconcile whose parts do not hold back each other.
type Findings struct {
	// Conditions do not keep the object from being Ready, whatever their status.
	Conditions []metav1.Condition
	// Err joins the errors that do.
	Err error
}

// SetCondition adds a condition.
func (f *Findings) SetCondition(c metav1.Condition) { f.Conditions = append(f.Conditions, c) }

// Add adds an error, which may be nil.
func (f *Findings) Add(err error) { f.Err = errors.Join(f.Err, err) }

// Report adds the error of a step, or its condition if the error is nil.
func (f *Findings) Report(err error, c metav1.Condition) {
	if f.Add(err); err == nil {
		f.SetCondition(c)
	}
}

// Merge adds the results of another part.
func (f *Findings) Merge(other Findings) {
	f.Conditions = append(f.Conditions, other.Conditions...)
	f.Add(other.Err)
}
