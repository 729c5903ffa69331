// Package kinds lists the kinds of Kubernetes objects that the operator creates or reads for an Application, and
// describes how each kind is cached and watched. A [Ref] identifies a single object by kind and name.
package kinds
