// Package defaults versions the defaults that restart pods when they change, so that an operator upgrade does not
// restart anything. Each version is a numbered [Set], and each method in properties.go reports whether a set includes a
// particular default. An object records its set in an annotation, and keeps that set until another change restarts its
// pods anyway.
package defaults
