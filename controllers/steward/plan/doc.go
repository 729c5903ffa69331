// Package plan previews what the operator would do if an Application were changed. It implements the "plan" and
// "render" commands of the kubectl plugin. Start reading at [Preview], which computes the outcome for the stored
// Application and for the desired one, and compares the two child by child. A child is a Kubernetes object that the
// operator creates for the Application.
//
// A plan differs from a reconcile in three ways:
//
//   - It skips ahead. It assumes that waits which end without user action are over, and that the migration succeeds
//     (settle.go).
//   - It runs with the user's permissions. An object that the user may not read is called hidden, and its state is
//     inferred from the stored Application's spec and status (read_hidden.go).
//   - It may not know the site settings, which are the operator's configuration for the cluster. It then guesses them,
//     and marks the changes that depend on a guess (guesses.go).
//
// The package must never write to the cluster. It must also read, render and decide by calling the operator's own
// functions, so that a plan matches what the operator does. [preview.Cluster.Batch] repeats these steps until all
// objects have been read, so they must not modify their inputs.
package plan
