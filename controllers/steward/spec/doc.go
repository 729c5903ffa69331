// Package spec answers what the manifest of an Application asks for: its processes and data services, their names, the
// values that they read, and what the tier fills in. It knows nothing about the cluster.
package spec
