// Package canary detects leaked secrets by searching texts, such as logs and Kubernetes objects, for known secret
// values. It finds a value in plain text, and also if it is encoded as JSON, in a URL, in hexadecimal, or at any offset
// within base64 data.
package canary
