package remote

import "cmp"

// After terdut-server is restored from a backup, the desired name may belong to an old object that the custom resource
// has since replaced. The operator cannot prove that the old object is its own, so it leaves that object alone and
// creates a new one under the provisional name. The rules in this file only apply to kinds that set
// Desired.NameIsOptional.

// mayRecreateDespiteConflict reports whether the custom resource should recreate its lost or rotated object even though
// another object has the desired name. This is allowed if the name is optional, and the other object either belongs to
// another resource or may be older than the object being replaced.
func (r *reconciler) mayRecreateDespiteConflict() bool {
	had := cmp.Or(r.state.Current, r.state.Retiring)
	if !r.desired.NameIsOptional || had == nil || r.sameName == nil {
		return false
	}
	return r.holder != nil || r.sameName.mayPrecede(had)
}

// mayKeepProvisionalName reports whether the current object may keep its provisional name without causing a name
// conflict error. This is allowed if the name is optional, and the object with the desired name belongs to no custom
// resource and may be older than the current object.
func (r *reconciler) mayKeepProvisionalName() bool {
	lacksDesiredName := r.current != nil && r.current.Name == r.desired.Provisional && r.sameName != nil && r.holder == nil
	return r.desired.NameIsOptional && lacksDesiredName && r.sameName.mayPrecede(r.state.Current)
}

// mayPrecede reports whether the object may have been created before the recorded object. It also returns true if the
// creation times are equal or unknown.
func (o *Object) mayPrecede(recorded *Record) bool {
	return SameTime(o.CreatedAt, recorded.CreatedAt) || o.CreatedAt.Before(recorded.CreatedAt)
}
