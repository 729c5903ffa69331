// Package plan answers what a change of an Application would do, for the commands plan and render. It reads, renders and
// decides with the functions of the operator, and fills in what the user may not read.
package plan
