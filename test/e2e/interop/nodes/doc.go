// Package nodes runs Applications on three real nodes, cuts one off and drains each. It is the part nodes of make interop, in
// a package of its own because it needs a cluster of its own. docs/development/testing.md says what it needs.
package nodes
