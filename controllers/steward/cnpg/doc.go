// Package cnpg declares the fields of CloudNativePG's custom resources that the operator writes or reads, and provides
// functions that interpret their status. In this package, "Cluster" means the CloudNativePG resource that runs one
// PostgreSQL primary and its standbys. Each of these servers is an "instance".
//
// The operator stores the JSON form of [ClusterSpec] in an annotation on each Cluster. Do not change its JSON tags or
// the order of its fields.
package cnpg
