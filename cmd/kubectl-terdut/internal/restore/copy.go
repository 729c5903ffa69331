package restore

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/internal/yamltext"
)

// maxNameLength is the maximum length of an Application's name, as enforced by the CRD.
const maxNameLength = 40

var (
	momentSuffix = regexp.MustCompile(`-[a-z]{3}\d\d-\d{4}$`)
	// tiers lists the tiers from least to most important.
	tiers = []steward.Tier{steward.TierDevelopment, steward.TierStandard, steward.TierCritical}
)

// originOf returns the name of the Application that app was restored from, and the time that it was restored to. Both
// results are "" if app is not a restored copy.
func originOf(app *steward.Application) (original, at string) {
	original, at, _ = strings.Cut(app.Annotations[steward.AnnotationCopyOf], "@")
	return original, at
}

// IsCopy reports whether an Application was created as a restored copy.
func IsCopy(app *steward.Application) bool { return app.Annotations[steward.AnnotationCopyOf] != "" }

// defaultName returns the default name of a restored copy: the original's name with the target time as a suffix, such
// as shop-dec20-1401. If the original is itself a copy, its time suffix is replaced.
func defaultName(original string, at moment) string {
	suffix := strings.ToLower(at.UTC().Format("-Jan02-1504"))
	stem := momentSuffix.ReplaceAllString(original, "")
	return strings.TrimRight(stem[:min(len(stem), maxNameLength-len(suffix))], "-") + suffix
}

// newCopy returns a new Application that restores the original's database to the given time, with a single instance and
// without backups. It does not inherit labels or annotations. A GitOps tool can be configured to track its objects by
// any label or annotation, and would then prune the copy.
func newCopy(original *steward.Application, name string, at moment) *steward.Application {
	archive := original.Status.Database
	database := original.Spec.Database.DeepCopy()
	database.Restore = &steward.Restore{Archive: archive.Archive, Time: at.String()}
	database.ImportFrom = ""
	database.Name = cmp.Or(archive.Name, database.Name)
	database.User = cmp.Or(archive.User, database.User)
	database.MaxConnections = max(database.MaxConnections, archive.MaxConnections)
	if version := cmp.Or(archive.ArchiveVersion, archive.Version); version != 0 {
		database.Version = strconv.Itoa(int(version))
	}
	// The locale is part of the restored data.
	database.Locale = ""
	database.HighAvailability = nil
	database.AntiAffinity = ""
	database.Backup = nil
	database.DeletionPolicy = ""

	app := &steward.Application{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: original.Namespace,
			Name:      name,
			Annotations: map[string]string{
				steward.AnnotationCopyOf:        original.Name + "@" + at.String(),
				steward.AnnotationTemporaryCopy: "true",
			},
		},
		Spec: steward.ApplicationSpec{
			Team:     original.Spec.Team,
			Owner:    original.Spec.Owner,
			Tier:     steward.TierDevelopment,
			Database: database,
		},
	}
	if original.Spec.Network != nil {
		app.Spec.Network = &steward.Network{}
	}
	return app
}

// promote prepares a restored copy for production by giving it the settings of the original Application. The copy keeps
// its PostgreSQL version. It also keeps its tier, storage size and connection limit where they are higher than the
// original's. The deletion policy of its database is set to Retain, regardless of the tier.
func promote(app, original *steward.Application) {
	wanted := original.Spec.DeepCopy()
	before := app.Spec.Database
	database := wanted.Database
	database.Restore = before.Restore
	database.ImportFrom = ""
	database.Name = before.Name
	database.User = before.User
	database.Version = before.Version
	database.Locale = ""
	database.DeletionPolicy = steward.RetentionRetain
	database.MaxConnections = max(database.MaxConnections, before.MaxConnections)
	if storageBytes(before) > storageBytes(database) {
		database.Storage = before.Storage
	}
	if slices.Index(tiers, app.Spec.Tier) > slices.Index(tiers, wanted.Tier) {
		wanted.Tier = app.Spec.Tier
		database.HighAvailability = before.HighAvailability
		database.Backup = before.Backup
	}
	app.Spec.Tier = wanted.Tier
	app.Spec.Database = database
	app.Spec.OnCall = cmp.Or(wanted.OnCall, app.Spec.OnCall)
	app.Spec.Network = cmp.Or(wanted.Network, app.Spec.Network)
}

func storageBytes(database *steward.Database) int64 {
	return spec.QuantityBytes(spec.DatabaseStorage(database))
}

// Manifest is the manifest of a restored copy, without the status and the metadata that the cluster adds.
type Manifest struct {
	metav1.TypeMeta `json:",inline"`
	// Metadata contains only the namespace, the name and the annotations that mark a copy.
	Metadata metav1.ObjectMeta `json:"metadata"`
	// Spec is the complete spec of the copy.
	Spec steward.ApplicationSpec `json:"spec"`
}

// ManifestOf returns the manifest of a restored copy, in a form that the user can apply or commit.
func ManifestOf(app *steward.Application) *Manifest {
	annotations := map[string]string{steward.AnnotationCopyOf: app.Annotations[steward.AnnotationCopyOf]}
	if spec.Database(app).Policy(nil) == steward.RetentionDelete && app.Spec.Database.DeletionPolicy == "" {
		annotations[steward.AnnotationTemporaryCopy] = "true"
	}
	return &Manifest{
		TypeMeta: metav1.TypeMeta{APIVersion: resource.Application.GroupVersion().String(), Kind: resource.Application.Kind},
		Metadata: metav1.ObjectMeta{
			Namespace:   app.Namespace,
			Name:        app.Name,
			Annotations: annotations,
		},
		Spec: app.Spec,
	}
}

// Text returns the manifest as YAML.
func (m *Manifest) Text() string {
	// Marshalling these API types cannot fail.
	content, _ := yamltext.Marshal(m)
	return content
}
