package restore

import (
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/validation"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// archiveTimeout is the longest time that PostgreSQL waits before it archives the WAL segment that contains a commit.
const archiveTimeout = 5 * time.Minute

// Options contains the command-line flags that configure a restore.
type Options struct {
	// Time is the target time, as a timestamp or a duration before now. Name is the name of the restored copy, and is
	// chosen automatically if it is empty.
	Time, Name string
	// Production prepares the restored copy to replace the original database.
	Production bool
}

// Plan describes a restore: the source database, the target time, and the Application that receives the restored copy.
type Plan struct {
	// Original is the Application whose database is restored. Copy is the desired state of the Application that
	// receives the restored data.
	Original, Copy *steward.Application
	// Production is true if the copy is prepared to replace the original database.
	Production bool

	source source
	moment moment
	// isRecent is true if the target time is at most archiveTimeout ago, so its WAL may not be archived yet. isNew is
	// true if the copy does not exist yet.
	isRecent, isNew bool
	// users lists the names of the Applications that use the current database, and would have to be cut over to the
	// copy.
	users []string
	// patchWarning lists the patches of the original's Cluster that a copy for production lacks. It is set once the
	// copy is ready, and is empty if there are none.
	patchWarning string
}

// newPlan returns the plan for restoring the given source database. It returns an error if the options are invalid or
// cannot be satisfied.
func newPlan(from source, all applications, options Options, now time.Time) (*Plan, error) {
	original := from.original
	at, err := parseMoment(options.Time, now)
	if err != nil {
		return nil, fmt.Errorf("%w. %s", err, describeRange(original, now))
	}
	p := &Plan{
		Original:   original,
		Production: options.Production,
		source:     from,
		moment:     at,
		isRecent:   now.Sub(at.Time) <= archiveTimeout,
		users:      all.usersOf(from.inUse),
	}
	name, err := p.chooseName(options.Name, all)
	if err != nil {
		return nil, err
	}
	p.Copy = all.named(name).DeepCopy()
	p.isNew = p.Copy == nil
	// Check the restorable time range only for a new copy. The command can continue with an existing copy even if the
	// backup that it was restored from has expired.
	if p.isNew {
		if err = checkRange(original, at, now); err != nil {
			return nil, err
		}
		p.Copy = newCopy(original, name, at)
	}
	if err = p.checkCopy(p.Copy); err != nil {
		return nil, err
	}
	if p.Production {
		promote(p.Copy, original)
	}
	return p, nil
}

// chooseName returns the name of the restored copy. It uses the first of these that is available:
//   - The name that the user gave.
//   - The name of an existing copy of the same database with the same target time.
//   - The default name.
//
// If the user gave no name and a relative time, and a copy of the database already exists, chooseName returns an error
// because the user may have meant to continue with that copy.
func (p *Plan) chooseName(given string, all applications) (string, error) {
	if given != "" {
		if len(given) > maxNameLength || len(validation.IsDNS1035Label(given)) > 0 {
			return "", fmt.Errorf("--name %q is invalid: use at most %d lower case letters, digits and '-', beginning with a letter",
				given, maxNameLength)
		}
		return given, nil
	}
	newestFirst := slices.SortedFunc(slices.Values(all), func(a, b steward.Application) int {
		return b.CreationTimestamp.Compare(a.CreationTimestamp.Time)
	})
	for _, app := range newestFirst {
		original, at := originOf(&app)
		if original != p.Original.Name {
			continue
		}
		if p.moment.isRelative {
			return "", p.otherMoment(app.Name, at)
		}
		if at == p.moment.String() {
			return app.Name, nil
		}
	}
	return defaultName(p.Original.Name, p.moment), nil
}

// checkCopy returns an error unless app is a usable restored copy with the same original and target time as the plan.
func (p *Plan) checkCopy(app *steward.Application) error {
	switch original, at := originOf(app); {
	case original != p.Original.Name, app.Name == original:
		return fmt.Errorf("the Application %s already exists and is not a copy of %s. Choose another --name",
			app.Name, p.Original.Name)
	case app.DeletionTimestamp != nil:
		return fmt.Errorf("the restored copy %s is being deleted. Wait until it is gone, or choose another --name",
			app.Name)
	case at != p.moment.String():
		return p.otherMoment(app.Name, at)
	case !spec.Database(app).Managed, app.Spec.Database.Restore != nil && app.Spec.Database.Restore.Time != at:
		return fmt.Errorf("the restored copy %s was edited and no longer restores the database to %s. Choose another "+
			"--name", app.Name, at)
	}
	return decode.Check(app)
}

// otherMoment returns the error for an existing copy that the user may have meant to continue with, but that was
// restored to a different time than --time selects now.
func (p *Plan) otherMoment(name, at string) error {
	return fmt.Errorf("the existing copy %s restores the database to %s, but --time now resolves to %s. To create a "+
		"second copy, specify a new --name. To continue with %[1]s, run %[4]s",
		name, at, p.moment, p.command(name, at, p.Production))
}

// needsBackup reports whether the original database must be backed up before the copy is created, because the WAL for
// the target time may not be archived yet. That is the case if the time is recent or if the original's backups are not
// working. It is always false for an existing copy, and for a database that its Application no longer manages.
func (p *Plan) needsBackup() bool {
	isArchiving := meta.IsStatusConditionTrue(p.Original.Status.Conditions, steward.ConditionBackupReady)
	return p.isNew && !p.source.isFormer && (p.isRecent || !isArchiving)
}
