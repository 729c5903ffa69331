// Package interop runs Applications on a real node, with the operators and services that others wrote. Each part has a
// Ginkgo label and can run alone. docs/development/testing.md says what it needs.
package interop
