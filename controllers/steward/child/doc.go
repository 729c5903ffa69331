// Package child describes an object that an Application should have, and what has become of it. It also builds the pieces
// that parts share: labels, pod templates, Deployments, Services and NetworkPolicies.
package child
