package promotion

import (
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// copiedAgain is the warning for a promotion of an App that was promoted before, but whose manifest is no longer in its
// folder. If the manifest was moved elsewhere in Git, the promotion adds a duplicate Application.
const copiedAgain = "(copied from the sandbox: " + ManifestFile + " was missing after an earlier promotion. " +
	"If it was moved, this adds a duplicate: move it back and make a new request)"

// RecordProduction sets status.production from the App's folder on the base branch.
//
// If the folder of a promoted App has disappeared, status.production.answersDigest stays set. It serves as the record
// of the earlier promotion, so that the next request is not mistaken for a first promotion after the folder was moved.
func RecordProduction(app *v1alpha1.App, base Folder) {
	production := base.Production()
	if len(base) == 0 {
		switch {
		case wasPromoted(app):
			production.AnswersDigest = app.Status.Production.AnswersDigest
		case isMerged(app) && app.Status.Promotion.Answers != nil:
			production.AnswersDigest = answersDigest(*app.Status.Promotion.Answers)
		}
	}
	app.Status.Production = production
}

// wasPromoted reports whether the App's folder on the base branch contains the evidence file of a promotion, or did so
// in the past.
func wasPromoted(app *v1alpha1.App) bool {
	return app.Status.Production != nil && app.Status.Production.AnswersDigest != ""
}

func isMerged(app *v1alpha1.App) bool {
	return app.Status.Promotion != nil && app.Status.Promotion.Decision == v1alpha1.Merged
}

// MissingManifest returns a warning if the App's promotion was merged, but its manifest is no longer in the App's
// folder on the base branch.
func MissingManifest(app *v1alpha1.App, base Folder) warning.Warning {
	// If the folder is still exactly as proposed, the promotion never included a manifest, so nothing is missing.
	if !isMerged(app) || base[ManifestFile] != "" || base.Digest() == app.Status.Promotion.Digest {
		return warning.Warning{}
	}
	return warning.Hint("the App's folder in Git does not contain %s. If the file was moved, move it back before the "+
		"next promotion request, which would otherwise add a duplicate", ManifestFile)
}
