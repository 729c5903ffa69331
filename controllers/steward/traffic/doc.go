// Package traffic decides where requests go while ports and workers change. A path of the route keeps its backend until
// the new backend serves, and what a route names stays: the port of the Service, the rule of the NetworkPolicy, and the
// worker. The existing route and Services are the only state.
package traffic
