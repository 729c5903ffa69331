package child

import (
	"errors"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// Result is the outcome of writing a child during one reconcile.
type Result struct {
	Child
	// Err is the reason why the object in the cluster does not match the desired state. It is nil on success.
	Err error
	// Ours is true if the object exists and belongs to the Application.
	Ours bool
	// Conflict is true if the name of the child, or of a child that it depends on, is taken by an object that does not
	// belong to this Application.
	Conflict bool
}

// Results holds the results of all children of an Application, in the order in which the children were written.
type Results []Result

// Find returns the result for a child. It returns nil if the child was not rendered.
func (rs Results) Find(ref kinds.Ref) *Result {
	if i := slices.IndexFunc(rs, func(r Result) bool { return r.Ref == ref }); i >= 0 {
		return &rs[i]
	}
	return nil
}

// Of returns the children of the given kind that are reported under the given status condition.
func (rs Results) Of(condition string, kind *kinds.Kind) (refs []kinds.Ref) {
	for i := range rs {
		if rs[i].Condition == condition && rs[i].Kind == kind {
			refs = append(refs, rs[i].Ref)
		}
	}
	return refs
}

// Stale reports whether any write failed because the Application or a child changed after it was read.
func (rs Results) Stale() bool {
	return slices.ContainsFunc(rs, func(r Result) bool { return IsStale(r.Err) })
}

// IsStale reports whether err means that an object changed after it was read.
func IsStale(err error) bool { return apierrors.IsConflict(err) || errors.Is(err, status.ErrStale) }

// CheckNeeds returns the initial result for a child that is about to be written. The result contains an error if the
// child must not be written yet, either because SkipApply is set or because a dependency in Needs or After is not
// satisfied. rs must already contain the results of these dependencies.
func (rs Results) CheckNeeds(c Child) Result {
	out := Result{Child: c}
	for _, ref := range slices.Concat(c.Needs, c.After) {
		switch need := rs.Find(ref); {
		case need.Conflict && !need.Ours:
			return Result{Child: c, Err: need.Err, Conflict: true}
		case !need.Ours, need.Err != nil && slices.Contains(c.After, ref):
			out.Err = status.Waiting("", v1alpha1.ReasonProgressing, "%s is waiting for %s", c.Ref, ref)
		}
	}
	if c.SkipApply != nil {
		out.Err = c.SkipApply
	}
	return out
}

// WithNotReady returns the result with Err set to the child's NotReady problem. An existing error takes precedence.
func (res Result) WithNotReady() Result {
	if res.Err == nil && res.NotReady != nil {
		res.Err = res.NotReady
	}
	return res
}

// Warnings returns the warnings of all children, grouped by the status condition that reports them.
func (rs Results) Warnings() map[string][]warning.Warning {
	warnings := map[string][]warning.Warning{}
	for i := range rs {
		if res := &rs[i]; len(res.Warnings) > 0 {
			warnings[res.Condition] = append(warnings[res.Condition], res.Warnings...)
		}
	}
	return warnings
}
