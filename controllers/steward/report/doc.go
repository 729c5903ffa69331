// Package report has what parts share when they report their conditions. It tells a part that is new from a part that is
// degraded or down.
package report
