// Package openapi contains the OpenAPI document that describes the REST API of terdut-server. The Go client in package
// terdutapi is generated from this document, and the reference server that the tests use validates its requests and
// responses against it.
package openapi

import _ "embed"

// Document is the content of terdut.yaml, the OpenAPI 3.0 description of terdut-server.
//
//go:embed terdut.yaml
var Document []byte
