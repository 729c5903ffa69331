// Package registry publishes the operator to a real registry on the loopback address of a node, and installs it from there.
package registry
