// Package traffic decides which Service and port each path of an Application's route leads to while a release changes
// ports or workers. Start reading at [Paths].
//
// A backend is a port of the Service of a process. Two rules keep requests from failing:
//   - A path stays on its old backend until the new backend has enough ready pods.
//   - Everything that a route still refers to is kept: the Service port, the NetworkPolicy rule and the worker.
//
// The package stores no state of its own. It derives everything from the route's paths and the existing Services.
package traffic
