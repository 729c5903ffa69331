// Package restic contains the shell scripts that back up and restore an Application's volume with restic, and explains
// their exit codes. The operator never accesses the bucket itself. The scripts run in Jobs, and report their results
// through the container's exit code and termination message.
package restic
