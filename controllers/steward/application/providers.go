package application

import (
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// sharedChanges passes the changes of an Application that concern those which share data services with it: a new spec, and
// a service that gets ready.
var sharedChanges = predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
	before := e.ObjectOld.(*v1alpha1.Application)
	after := e.ObjectNew.(*v1alpha1.Application)
	return before.Generation != after.Generation || slices.ContainsFunc(spec.DataServices(after), func(s spec.DataService) bool {
		return s.Managed && spec.IsObservedReady(before, s) != spec.IsObservedReady(after, s)
	})
}}
