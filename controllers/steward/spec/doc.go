// Package spec interprets the manifest of an Application. It derives the processes and data services that the manifest
// describes, the names of their Kubernetes objects, the Secrets and ConfigMaps that their pods read, and the defaults
// of the Application's tier. It never reads from the cluster.
//
// A process is a program that the Application runs: the main workload, a worker, a scheduled job or the migration. A
// data service is the database, cache, queue or volume. A data service is managed if the operator provisions it, and
// external if the spec only references a Secret with its credentials. Start with [Processes] and [DataServices].
//
// Existing installations depend on the names, selectors and digests that this package computes. Changing one of them
// can restart pods, or separate an Application from its data and backups.
package spec
