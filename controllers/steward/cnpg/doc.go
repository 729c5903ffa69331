// Package cnpg has the fields of CloudNativePG's resources that we write or read, and says what their status means. The
// JSON of [ClusterSpec] is stored on each Cluster: keep its tags and the order of its fields.
package cnpg
