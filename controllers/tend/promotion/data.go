package promotion

import (
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// The functions in this file generate the parts of a pull request's description that tell reviewers how production data
// is backed up and when it is deleted. The steward module may run in a different cluster, so its site settings are not
// available here. The defaults of its tiers are duplicated in this file, and a test checks that they match the steward
// module's.

// has reports whether the Application's spec contains the given field, or any field nested below it.
func (v values) has(field string) bool {
	for name := range v {
		if name == field || strings.HasPrefix(name, field+".") {
			return true
		}
	}
	return false
}

// storesData reports whether the operator stores persistent data for a section of the Application's spec, such as
// "database" or "volume". That is not the case if the section is missing, refers to an external service through
// secretRef, or is a cache without storage.
func (v values) storesData(block string) bool {
	return v.has(block) && !v.has(block+".secretRef") && (block != "cache" || v.has("cache.storage"))
}

func (v values) isDevelopment() bool { return v["tier"] == string(steward.TierDevelopment) }

// whyNoBackups describes the setting that disables backups for the "database" or "volume" section of the Application's
// spec. It returns an empty string if backups are enabled.
func (v values) whyNoBackups(block string) string {
	enabled := v[block+".backup.enabled"]
	isRequested := enabled == "true" || v.has(block+".backup.schedule") || (block == "volume" && v.has("volume.backup"))
	switch {
	case enabled == "false":
		return block + ".backup.enabled is false"
	case v.isDevelopment() && !isRequested:
		return "the tier is development"
	}
	return ""
}

// whyDeleted describes the setting that causes the data of a spec section, such as "database", to be deleted together
// with the Application. It returns an empty string if the data is retained.
func (v values) whyDeleted(block string) string {
	if v[block+".deletionPolicy"] == string(steward.RetentionDelete) {
		return block + ".deletionPolicy is Delete"
	}
	return ""
}

// backupRequirements returns rows for the pull request's description that list the objects which must exist in the
// production namespace for the Application's backups to work.
func backupRequirements(application *unstructured.Unstructured) (rows [][2]string) {
	production := valuesOf(application)
	isBackedUp := func(block string) bool { return production.storesData(block) && production.whyNoBackups(block) == "" }
	place := "in its namespace"
	if namespace := application.GetNamespace(); namespace != "" {
		place = "in namespace " + namespace
	}
	if isBackedUp("database") || isBackedUp("volume") {
		rows = append(rows, [2]string{"ObjectStore", "the site's backupStore, " + place + ": without it, NOTHING IS BACKED UP. " +
			"Add it outside of this branch"})
	}
	if isBackedUp("volume") {
		rows = append(rows, [2]string{"Secret", "the site's volumeBackupSecret, " + place + ": without it, the volume is not backed up"})
	}
	return rows
}

// dataRisks returns rows for the pull request's description that list the Application's settings that can cause data
// loss, followed by advice on how to change them. The advice depends on isInGit, which is true if the Application's
// manifest is already on the base branch.
func dataRisks(application *unstructured.Unstructured, isInGit bool) (rows [][2]string) {
	production := valuesOf(application)
	add := func(risk, block, cause string) {
		if cause != "" && production.storesData(block) {
			rows = append(rows, [2]string{risk, "the " + block + ", because " + cause})
		}
	}
	for _, block := range []string{"database", "volume"} {
		add("No backups", block, production.whyNoBackups(block))
	}
	if production.has("database.secretRef") {
		rows = append(rows, [2]string{"No backups", "the database of database.secretRef, unless its owner takes them"})
	}
	for _, block := range []string{"database", "volume", "queue", "cache"} {
		add("Deleted, not retained", block, production.whyDeleted(block))
	}
	for _, block := range []string{"database", "volume"} {
		if production.has(block + ".restore") {
			add("Rewound if recreated", block, block+".restore is still set")
		}
	}
	if production["cache.evictionPolicy"] == "noeviction" && !production.has("cache.storage") {
		rows = append(rows, [2]string{"Lost at each restart", "the keys and jobs in the cache, because it has no storage"})
	}
	if len(rows) == 0 {
		return nil
	}
	remedy := "have the owner edit the sandbox's Application, and make a new request"
	if isInGit {
		remedy = "edit " + ManifestFile + " in another pull request"
	}
	return append(rows, [2]string{"To change this", remedy})
}
