// Package guard answers whether pods may start on the present data and keys. They may not while data is lost or being
// restored, or while a key that data may be encrypted with is missing or has changed.
package guard

// +kubebuilder:rbac:groups="",resources=secrets,verbs=patch
