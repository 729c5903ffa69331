package restore

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/backup"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// byManifest is the advice for an archive that this command cannot restore, because no Application provides its
// database settings or its restorable time range.
const byManifest = "write a manifest as described in docs/reference/restores.md#restore-by-manifest"

// applications is the list of all Applications in one namespace.
type applications []steward.Application

// named returns the Application with the given name. It returns nil if there is none.
func (all applications) named(name string) *steward.Application {
	if i := slices.IndexFunc(all, func(app steward.Application) bool { return app.Name == name }); i >= 0 {
		return &all[i]
	}
	return nil
}

// usersOf returns the names of the Applications whose processes use the database of the given Application.
func (all applications) usersOf(owner *steward.Application) (names []string) {
	for i := range all {
		if app := &all[i]; app.Spec.Workload != nil && spec.Database(app).Secret == spec.Database(owner).Secret {
			names = append(names, app.Name)
		}
	}
	return names
}

// source identifies the database whose backup archive is restored.
type source struct {
	// original is the Application that the backup belongs to. Its status identifies the archive, and its spec provides
	// the database settings for the copy.
	original *steward.Application
	// inUse is the Application that manages the database that the service currently uses.
	inUse *steward.Application
	// isFormer is true if the original Application no longer manages this database, and uses another one through a
	// secretRef. The psql and backup commands then cannot reach the database that is being restored.
	isFormer bool
	// note tells the user which archive was chosen if there were several candidates. Otherwise it is empty.
	note string
}

// withArchives returns the Applications whose status lists the backup archive of a database that app uses or has used
// in the past.
func (all applications) withArchives(app *steward.Application, usage database.Usage) (found []*steward.Application) {
	names := sets.New(app.Name, spec.Provider(usage.Wanted), spec.Provider(usage.Running))
	// After several cutovers, the databases form a chain in which each restored copy refers to the Application that it
	// was restored from. Follow that chain back.
	for link := usage.Owner; link != nil && archiveOf(app) != ""; {
		original, _ := originOf(link)
		if names.Has(original) {
			break
		}
		names.Insert(original)
		link = all.named(original)
	}
	for _, name := range sets.List(names) {
		if candidate := all.named(name); archiveOf(candidate) != "" {
			found = append(found, candidate)
		}
	}
	return found
}

// findSource determines which database an Application was using at the given time. The time of a cutover between
// databases is not recorded anywhere, so findSource returns an error if the archives of several databases could cover
// that time.
func findSource(app *steward.Application, usage database.Usage, all applications, at time.Time) (source, error) {
	owner := usage.Owner
	if spec.Database(app).Managed {
		owner = app
	}
	known := all.withArchives(app, usage)
	switch {
	case owner == nil:
		return source{}, noOwner(app, usage, known)
	case len(known) == 0:
		return source{original: owner, inUse: owner}, nil
	case len(known) == 1 && known[0].Name == owner.Name:
		return source{original: known[0], inUse: owner}, nil
	}

	possible := slices.DeleteFunc(slices.Clone(known), func(a *steward.Application) bool { return !mayCover(a, at) })
	// The archive of a deleted database ended at an unknown time, so prefer the databases that still exist.
	running := slices.DeleteFunc(slices.Clone(possible), func(a *steward.Application) bool { return isDeleted(a, usage) })
	if len(running) > 0 {
		possible = running
	}
	if len(possible) > 1 {
		return source{}, fmt.Errorf("%s has used more than one database, and the backups of each may cover the "+
			"requested time. %s",
			app.Name, archiveAdvice(possible, app))
	}
	chosen := slices.MinFunc(known, func(a, b *steward.Application) int {
		return a.CreationTimestamp.Compare(b.CreationTimestamp.Time)
	})
	// If no archive covers the time, the oldest database stays selected, so that the later error message shows its
	// restorable range.
	if len(possible) == 1 {
		chosen = possible[0]
	}

	found := source{
		original: chosen.DeepCopy(),
		inUse:    owner,
		isFormer: !spec.Database(chosen).Managed,
		note: fmt.Sprintf("%s has used more than one database. This restore uses the archive %s of Cluster %s. Check "+
			"that %[1]s was using that database at the requested time.",
			app.Name, archiveOf(chosen), steward.DatabaseName(chosen.Name)),
	}
	// If the original Application no longer manages its database, its spec no longer contains the settings for that
	// database. Use the settings of the database that replaced it.
	if found.isFormer {
		found.original.Spec.Database = owner.Spec.Database.DeepCopy()
	}
	return found, nil
}

// mayCover reports whether the backups of an Application may cover the given time. That is the case if the time is at
// or after the earliest restorable time of the current archive. If there is a previous archive, any time after the
// creation of the Application qualifies too.
func mayCover(app *steward.Application, at time.Time) bool {
	if first := earliest(app); !first.IsZero() && !at.Before(first) {
		return true
	}
	return app.Status.Database.PreviousArchive != "" && at.After(app.CreationTimestamp.Time)
}

// isDeleted reports whether the database that is described in the Application's status has been deleted. That is the
// case if the database is no longer in the spec, not used by the pods, and not retained.
func isDeleted(app *steward.Application, usage database.Usage) bool {
	own := spec.Database(app)
	return !own.Managed && usage.Running != own.ManagedSecret && !slices.Contains(app.Status.Retained, own.String())
}

// archiveAdvice returns advice on how to restore the archive of each candidate Application. The second parameter is the
// Application that the user passed to the command.
func archiveAdvice(candidates []*steward.Application, named *steward.Application) string {
	var ways []string
	for _, candidate := range candidates {
		way := byManifest
		if candidate.Name != named.Name && spec.Database(candidate).Managed {
			way = "run this command for the Application " + candidate.Name + " instead"
		}
		ways = append(ways, fmt.Sprintf("To restore the archive %s, %s", archiveOf(candidate), way))
	}
	return strings.Join(ways, ". ")
}

// noOwner returns the error for an Application that cannot be restored because it has no database, or because its
// database is not managed by any Application.
func noOwner(app *steward.Application, usage database.Usage, former []*steward.Application) error {
	switch {
	case len(former) > 0:
		return fmt.Errorf("the only known backups of %s are backups of a previous database. %s",
			app.Name, archiveAdvice(former, app))
	case usage.Retained != nil:
		return fmt.Errorf("%s uses %s, which is no longer managed by any Application. To restore that database, %s",
			app.Name, usage, byManifest)
	case database.IsReferenced(app):
		return fmt.Errorf("%s uses the database of %s, which is not managed by any Application. Restore that "+
			"database where it is hosted", app.Name, usage)
	}
	return fmt.Errorf("%s has no database. Specify an Application that sets spec.database. To restore the files of a "+
		"volume, see %s", app.Name, listCommand(app))
}

// archiveOf returns the name of the database archive in the Application's status. It returns "" if app is nil or has no
// archive.
func archiveOf(app *steward.Application) string {
	if app == nil || app.Status.Database == nil {
		return ""
	}
	return app.Status.Database.Archive
}

// earliest returns the earliest time to which the Application's database can be restored. It returns the zero time if
// there is no backup.
func earliest(original *steward.Application) time.Time {
	if archiveOf(original) == "" || original.Status.Database.FirstRecoverabilityPoint == nil {
		return time.Time{}
	}
	// The status truncates the end time of the first backup to whole seconds, so add one second to get a time after the
	// backup.
	return original.Status.Database.FirstRecoverabilityPoint.Add(time.Second)
}

// describeRange returns a sentence that tells the user the time range to which the database can be restored.
func describeRange(original *steward.Application, now time.Time) string {
	first := earliest(original)
	if first.IsZero() {
		return fmt.Sprintf("The database of %s has no backup. For details, see %s", original.Name, listCommand(original))
	}
	return fmt.Sprintf("The database of %s can be restored to any time between %s and now (%s)",
		original.Name, first.UTC().Format(time.RFC3339), now.UTC().Format(time.RFC3339))
}

// checkRange returns an error if the target time is outside the range that the original's archive can restore.
func checkRange(original *steward.Application, at moment, now time.Time) error {
	restorable := describeRange(original, now)
	switch first := earliest(original); {
	case first.IsZero():
		return fmt.Errorf("cannot restore to %s. %s%s", at, restorable, earlierBackups(original))
	case at.After(now):
		return fmt.Errorf("%s is in the future. %s", at, restorable)
	case !at.Before(first):
		return nil
	}
	return fmt.Errorf("%s is before the earliest backup. %s%s", at, restorable, earlierBackups(original))
}

// earlierBackups returns advice on where to find backups that are older than the Application's current archive, for
// appending to an error message. It returns "" if no older backups are known.
func earlierBackups(app *steward.Application) (advice string) {
	if original, _ := originOf(app); original != "" {
		advice = fmt.Sprintf(". To restore to a time before the cutover to this copy, run this command for the "+
			"Application %s instead", original)
	}
	if last := app.Status.Database; last != nil && last.PreviousArchive != "" {
		advice += fmt.Sprintf(". To restore the earlier archive %s, %s. %s",
			last.PreviousArchive, byManifest, backup.EarlierFolderNote)
	}
	return advice
}

func listCommand(app *steward.Application) string {
	return fmt.Sprintf("kubectl terdut backup -n %s %s --list", app.Namespace, app.Name)
}
