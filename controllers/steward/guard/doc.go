// Package guard decides whether it is safe to start the pods of an Application with the data and secret values that
// currently exist. Pods must not start while the database or the volume is lost or is being restored. They also must
// not start if a key that may encrypt existing data is missing or has changed. Start reading at [CannotStart], which
// combines the checks.
//
// The package uses these terms:
//
//   - Protected data is a database or volume that has been ready once and has the deletion policy Retain. It is listed
//     in status.protected, so that the operator notices if it disappears (loss.go).
//   - A saved object is a Kubernetes object in a backup of the namespace, which a backup tool may still be about to
//     restore (namespace_restore.go).
//   - A key is an environment variable listed in spec.workload.generate. The operator generates its value unless the
//     user provides one. The source of a key is the place that its value comes from (keys.go and keysource.go).
//
// The operator must never silently replace protected data with empty data, or a key that was in use with a new value.
// Both require an explicit action by the user. The keys in use are recorded in annotations of the Deployment, the
// database and the volume, because restoring a namespace discards the Application's status.
package guard

// +kubebuilder:rbac:groups="",resources=secrets,verbs=patch
