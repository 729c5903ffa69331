package remote

import "cmp"

// A server that is restored from a backup may have, under the desired name, an object that the resource has replaced since.
// Nothing proves that, so the object is left alone. These rules apply to the kinds with Desired.NameIsOptional.

// createsBeside reports whether the resource replaces an object that it had, although another object has the name.
func (r *reconciler) createsBeside() bool {
	had := cmp.Or(r.state.Current, r.state.Retiring)
	if !r.desired.NameIsOptional || had == nil || r.sameName == nil {
		return false
	}
	return r.holder != nil || r.sameName.mayPrecede(had)
}

// staysBeside reports whether the recorded object is as desired under its provisional name, because an older object that no
// resource holds has the desired one.
func (r *reconciler) staysBeside() bool {
	isBeside := r.current != nil && r.current.Name == r.desired.Provisional && r.sameName != nil && r.holder == nil
	return r.desired.NameIsOptional && isBeside && r.sameName.mayPrecede(r.state.Current)
}

// mayPrecede reports whether an object is not known to be younger than a recorded one.
func (o *Object) mayPrecede(recorded *Record) bool {
	return SameTime(o.CreatedAt, recorded.CreatedAt) || o.CreatedAt.Before(recorded.CreatedAt)
}
