// Package nodes has the parts of make interop that need a cluster of three real nodes. The part nodes cuts one off and drains
// each. The parts recovery and velero get data back, in the files recovery*_test.go. docs/development/testing.md says what
// they need.
package nodes
