// Package history records each revision of the processes in a ControllerRevision, so that a rollback can return to it.
package history

// +kubebuilder:rbac:groups=apps,resources=controllerrevisions,verbs=get;list;watch;create;patch;delete
