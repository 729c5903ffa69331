// Package volume manages the PersistentVolumeClaim (the "claim") in which an Application stores its files, and restores
// a new claim from a restic backup. It also renders restic Jobs for package backup, and claims for package cache.
//
// Start reading at [Render]. restore.go describes the steps of a restore, new_claim.go stops processes from mounting a
// claim that is not prepared yet, and selinux.go gives all pods that mount the claim the same SELinux level.
//
// Two invariants protect the data. First, a restore writes only to a claim that was created for that restore, and never
// to one that is already in use. Second, if a restore or a migration has to prepare a new claim, no other process may
// mount the claim until that has finished.
package volume

// +kubebuilder:rbac:groups="",resources=persistentvolumeclaims,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups="",resources=limitranges,verbs=list;watch
// +kubebuilder:rbac:groups=batch,resources=jobs,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups="",resources=pods/eviction,verbs=create
