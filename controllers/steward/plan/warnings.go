package plan

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// addWarnings attaches each warning that will appear in the Application's status to the first child that causes it. The
// changes must be in the same order as c.after.results.
func (c comparison) addWarnings(changes []preview.Change) {
	ofMigration := c.before.migrationWarnings()
	before := sets.New(ofMigration...)
	for _, all := range c.before.results.Warnings() {
		before.Insert(all...)
	}
	reported := warning.Of(c.stored).Texts()
	isTriggered := func(w warning.Warning) bool { return w.Pending && c.after.choice.RollbackTo == 0 }
	isIntroduced := func(w warning.Warning) bool { return !before.Has(w) || isTriggered(w) }
	for condition, all := range c.after.results.Warnings() {
		// A condition with too many warnings ends with a hint that gives their number. No child causes that hint, so it
		// is attached to the same child as the previous warning.
		i := 0
		for _, w := range shownWarnings(condition, all, isIntroduced) {
			causesIt := func(res child.Result) bool { return res.Condition == condition && slices.Contains(res.Warnings, w) }
			if found := slices.IndexFunc(c.after.results, causesIt); found >= 0 {
				i = found
			}
			change := &changes[i]
			// A warning that matches no case is not shown. It is not new, yet the stored status does not contain it, so
			// it may have been produced only because the user cannot read some object.
			switch {
			case !before.Has(w):
				change.Warn(w)
			case isTriggered(w):
				change.Warnings = append(change.Warnings, w)
			case slices.Contains(reported, w.Text), slices.Contains(ofMigration, w):
				change.Standing = append(change.Standing, w)
				// The warnings for a changed route also include those that applied before the change. Remove the
				// duplicate, so that it is not reported as new.
				change.Warnings = slices.DeleteFunc(change.Warnings, func(risk warning.Warning) bool { return risk == w })
			}
		}
	}
}

// shownWarnings returns the warnings that the message of a condition will show, whose number is limited. It adds the
// most severe warning that the change introduces, so that existing warnings cannot hide it.
func shownWarnings(condition string, all []warning.Warning, isIntroduced func(warning.Warning) bool) []warning.Warning {
	shown := warning.Shown(condition, all)
	sorted := warning.Sort(all)
	if i := slices.IndexFunc(sorted, isIntroduced); i >= 0 && !slices.Contains(shown, sorted[i]) {
		shown = append(shown, sorted[i])
	}
	return shown
}

// migrationWarnings returns the warnings about the migration's settings. They are computed separately, because the
// migration Job is no longer rendered once it has succeeded. Its warnings would otherwise appear to be new in every
// release.
func (o *outcome) migrationWarnings() []warning.Warning {
	if o.app.Spec.Migration == nil {
		return nil
	}
	return process.Warnings(o.app, o.end, spec.MigrationOf(o.app))
}
