// Package report provides the helpers that the parts of an Application, such as its database or workload, use to build
// their status conditions. In particular, it determines whether a part that is short of ready pods is still starting,
// is degraded or is down.
package report
