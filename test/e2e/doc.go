// Package e2e installs the operator on a real node with its own image and chart, and plays the life of an installation.
// docs/development/testing.md says what it needs.
package e2e
