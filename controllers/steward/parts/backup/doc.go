// Package backup backs up an Application's database and volume, both on a schedule and on request. The database is
// backed up through CloudNativePG's ScheduledBackup and Backup objects, and the volume by restic, which runs in a
// CronJob or a Job.
//
// Start with [RenderDatabase] and [RenderVolume] for scheduled backups, and with [NextStatus] for requested ones. The
// package uses these terms:
//
//   - A "store" is an ObjectStore of the barman-cloud plugin, which describes a bucket. Within it, a database writes to
//     a folder called its "archive", and a volume to a restic "repository".
//   - A "place" is the location of the backups: the ObjectStore's name, endpoint, bucket and path. A change to any of
//     these is a "move".
//   - A "subject" is a string that identifies why a one-off Backup or Job was created, such as a particular request or
//     failover. It is stored in the made-for annotation. These objects have fixed names, and are deleted and recreated
//     when the subject changes.
//
// Changes must preserve two invariants. First, backups start a new archive or repository after every move, because a
// continued archive could lack WAL files. Second, only one backup of a volume runs at a time, because two runs that
// initialize a repository together would corrupt it.
package backup

// +kubebuilder:rbac:groups=postgresql.cnpg.io,resources=scheduledbackups,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=postgresql.cnpg.io,resources=backups,verbs=get;create;patch;delete
// +kubebuilder:rbac:groups=batch,resources=jobs;cronjobs,verbs=get;list;watch;create;patch;delete
