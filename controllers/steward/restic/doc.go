// Package restic has the scripts that back up and restore a volume, and says what their exit codes mean. The operator
// never talks to the bucket: a script reports through its exit code and its termination message.
package restic
