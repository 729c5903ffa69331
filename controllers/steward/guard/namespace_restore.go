package guard

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// A tool that restores a namespace drops the status, and with it the record of what data there was. It also skips each
// object that exists already. So data is not created while there are signs that its saved object is still to come.

const (
	// savedObjectsInterval is the time between two looks at the remains of a database, which are not watched.
	savedObjectsInterval = 15 * time.Second
	// savedSecretsWait is how long a copy of an Application waits for the Secrets that we would create. It does not
	// wait for ever as for data, because a manifest that was exported from a cluster is such a copy too.
	savedSecretsWait = 2 * time.Minute
)

// mayAwaitRestore reports whether an Application is new, or has waited for a saved object of a service ever since.
func mayAwaitRestore(app *v1alpha1.Application, s spec.DataService) bool {
	c := meta.FindStatusCondition(app.Status.Conditions, s.Condition)
	return app.Status.Effective == nil || c != nil && c.Reason == v1alpha1.ReasonDataNotRestored
}

// mayAwaitSecrets reports whether an Application is new, or has waited for saved objects ever since and may still do so.
func mayAwaitSecrets(app *v1alpha1.Application, now time.Time) bool {
	waits := func(c metav1.Condition) bool { return c.Reason == v1alpha1.ReasonDataNotRestored }
	isYoung := now.Sub(app.CreationTimestamp.Time) < savedSecretsWait
	return isYoung && (app.Status.Effective == nil || slices.ContainsFunc(app.Status.Conditions, waits))
}

// AwaitSavedSecret returns a problem if one of our Secrets does not exist and its saved object may be still to come, or
// nil.
func AwaitSavedSecret(app *v1alpha1.Application, snap *live.Snapshot, ref kinds.Ref) *status.Error {
	if !snap.Saved.Application || snap.Keys[ref] != nil || snap.Settled || !mayAwaitSecrets(app, snap.Now) {
		return nil
	}
	until := app.CreationTimestamp.Add(savedSecretsWait).UTC().Format(time.RFC3339)
	problem := status.Waiting("", v1alpha1.ReasonDataNotRestored,
		"%s is not created before %s, because the Application is a copy of one that has run: restore the saved Secret, or wait",
		ref, until)
	problem.After = savedObjectsInterval
	return problem
}

// SkipSavedSecrets sets SkipApply on the Secrets whose saved objects may be still to come.
func SkipSavedSecrets(app *v1alpha1.Application, snap *live.Snapshot, children []child.Child) []child.Child {
	for i := range children {
		if c := &children[i]; c.Kind == kinds.Secret {
			c.SkipApply = cmp.Or(AwaitSavedSecret(app, snap, c.Ref), c.SkipApply)
		}
	}
	return children
}

// dataExists reports whether the object of a data service exists. An object with another owner counts too.
func dataExists(snap *live.Snapshot, s spec.DataService) bool {
	switch {
	case snap.Foreign.Has(s.Ref):
		return true
	case s.Kind == kinds.Cluster:
		return snap.Database != nil
	case s.Kind == kinds.RabbitmqCluster:
		return snap.Queue != nil
	}
	return snap.Claims[s.Name] != nil
}

// AwaitSavedData returns a problem if data does not exist and its saved object may be still to come, or nil.
func AwaitSavedData(app *v1alpha1.Application, snap *live.Snapshot, s spec.DataService) *status.Error {
	if !s.Managed || dataExists(snap, s) || isProtected(app, s) || slices.Contains(startEmptyUIDs(app), string(app.UID)) {
		return nil
	}
	return signOfRestore(app, snap, s)
}

// signOfRestore returns why the saved object of missing data is expected, or nil.
func signOfRestore(app *v1alpha1.Application, snap *live.Snapshot, s spec.DataService) *status.Error {
	saved := snap.Saved
	isDatabase := s.Kind == kinds.Cluster
	isVolume := s.Ref == spec.Volume(app).Ref
	fromArchive := isDatabase && app.Spec.Database.Restore != nil || isVolume && app.Spec.Volume.Restore != nil
	// A restore that came with the saved spec may be an old one, and would rewind the data.
	answered := fromArchive && app.Generation > 1
	switch {
	case isDatabase && len(saved.Claims) > 0:
		return dataNotRestored(app, s, "its claims exist ("+status.Shorten(strings.Join(saved.Claims, ", "))+")",
			"To create a new Cluster on these claims, give spec.database the version and storage of their data, and run")
	case !mayAwaitRestore(app, s): // a restored Secret never gets an owner, and outlives each Cluster
		return nil
	case isDatabase && saved.Credentials && !fromArchive:
		return dataNotRestored(app, s, "its Secret "+s.ManagedSecret+" exists", "Or set spec.database.restore. To start empty")
	case !saved.Application, answered:
		return nil
	case fromArchive:
		return dataNotRestored(app, s, "the Application is a copy of one that has run", "To use spec."+s.Block+".restore instead")
	}
	return dataNotRestored(app, s, "the Application is a copy of one that has run", "To start empty")
}

// dataNotRestored returns the problem of data that waits for its saved object. sign says why the object is expected, and
// otherwise introduces the command that ends the wait.
func dataNotRestored(app *v1alpha1.Application, s spec.DataService, sign, otherwise string) *status.Error {
	problem := status.Stalled("", v1alpha1.ReasonDataNotRestored,
		"%s is not created, because %s: restore the saved %s. %s: %s",
		s.Ref, sign, s.Kind.Kind, otherwise, spec.AnnotateCommand(app, v1alpha1.AnnotationStartEmpty, string(app.UID)))
	problem.After = savedObjectsInterval
	return problem
}

// AwaitAnySavedData returns the first problem that [AwaitSavedData] finds in any data of the Application, or nil.
func AwaitAnySavedData(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	if saved := snap.Saved; !saved.Application && !saved.Credentials && len(saved.Claims) == 0 {
		return nil
	}
	for _, s := range spec.Persistent(app) {
		if problem := AwaitSavedData(app, snap, s); problem != nil {
			return problem
		}
	}
	return nil
}

// serviceAddress matches a Service with its namespace, alone or in a URL.
var serviceAddress = regexp.MustCompile(`(^|@|//)([a-z0-9-]+)\.[a-z0-9-]+(\.svc\b|:\d)`)

// withNamespace returns the values that name a Service in another namespace, with this namespace instead.
func withNamespace(values live.SourceData, host, namespace string) live.SourceData {
	corrected := live.SourceData{}
	for key, value := range values {
		local := serviceAddress.ReplaceAllStringFunc(string(value), func(address string) string {
			parts := serviceAddress.FindStringSubmatch(address)
			if parts[2] != host {
				return address
			}
			return parts[1] + host + "." + namespace + parts[3]
		})
		if local != string(value) {
			corrected[key] = []byte(local)
		}
	}
	return corrected
}
