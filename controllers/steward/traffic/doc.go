// Package traffic decides where requests go while ports and workers change. A path of the route keeps its backend until
// the new backend serves, and what a route names stays: the port of the Service, the rule of the NetworkPolicy, and the
// worker. The paths of the route and the existing Services are the only state.
package traffic
