// Package migration runs the Job that migrates the data before the processes get a new image.
package migration

// +kubebuilder:rbac:groups=batch,resources=jobs,verbs=get;list;watch;create;patch;delete
