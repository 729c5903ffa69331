// Package site has the settings that a platform team chooses for all Applications of a cluster.
package site
