package render

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// A tool that restores a namespace drops the status, and with it the record of what data there was. It also skips each object
// that exists already. So data is not created while there are signs that its saved object is still to come.

const (
	// savedObjectsInterval is the time between two looks at the remains of a database, which are not watched.
	savedObjectsInterval = 15 * time.Second
	// savedSecretsWait is how long a copy of an Application waits for the Secrets that we would create. It does not wait for ever
	// as for data, because a manifest that was exported from a cluster is such a copy too.
	savedSecretsWait = 2 * time.Minute
)

// Saved are the signs that a namespace is being restored. They are read only if data or Secrets may be missing.
type Saved struct {
	// Application is true if the Application was created from a saved one, and has not had all its data and Secrets since.
	Application bool
	// Claims are the names of the claims of the database that no Cluster owns.
	Claims []string
	// Credentials is true if the same holds for its Secret.
	Credentials bool
}

// MayAwaitRestore reports whether an Application is new, or has waited for a saved object of a service ever since.
func MayAwaitRestore(app *v1alpha1.Application, s DataService) bool {
	c := meta.FindStatusCondition(app.Status.Conditions, s.Condition)
	return app.Status.Effective == nil || c != nil && c.Reason == v1alpha1.ReasonDataNotRestored
}

// MayAwaitSecrets reports whether an Application is new, or has waited for saved objects ever since and may still do so.
func MayAwaitSecrets(app *v1alpha1.Application, now time.Time) bool {
	waits := func(c metav1.Condition) bool { return c.Reason == v1alpha1.ReasonDataNotRestored }
	isYoung := now.Sub(app.CreationTimestamp.Time) < savedSecretsWait
	return isYoung && (app.Status.Effective == nil || slices.ContainsFunc(app.Status.Conditions, waits))
}

// awaitSavedSecret returns a problem if one of our Secrets does not exist and its saved object may be still to come, or nil.
func (r *renderer) awaitSavedSecret(ref Ref) *status.Error {
	if !r.in.Saved.Application || r.in.Keys[ref] != nil || r.in.settled || !MayAwaitSecrets(r.app, r.in.Now) {
		return nil
	}
	until := r.app.CreationTimestamp.Add(savedSecretsWait).UTC().Format(time.RFC3339)
	problem := status.Waiting("", v1alpha1.ReasonDataNotRestored,
		"%s is not created before %s, because the Application is a copy of one that has run: restore the saved Secret, or wait", ref, until)
	problem.After = savedObjectsInterval
	return problem
}

// skipSavedSecrets blocks the Secrets whose saved objects may be still to come.
func (r *renderer) skipSavedSecrets(children []Child) []Child {
	for i := range children {
		if c := &children[i]; c.Kind == Secret {
			c.SkipApply = cmp.Or(r.awaitSavedSecret(c.Ref), c.SkipApply)
		}
	}
	return children
}

// IsProtected reports whether the status remembers data, so that its loss is noticed.
func IsProtected(app *v1alpha1.Application, s DataService) bool {
	if s.Ref != Database(app).Ref && s.Ref != Volume(app).Ref {
		return false
	}
	return slices.ContainsFunc(app.Status.Protected, func(p v1alpha1.ProtectedData) bool { return p.Kind == s.Kind.Kind })
}

// dataExists reports whether an object has the name of some data.
func (r *renderer) dataExists(s DataService) bool {
	switch {
	case r.in.Foreign.Has(s.Ref):
		return true
	case s.Kind == Cluster:
		return r.in.Database != nil
	case s.Kind == RabbitmqCluster:
		return r.in.Queue != nil
	}
	return r.in.Claims[s.Name] != nil
}

// awaitSavedData returns a problem if data does not exist and its saved object may be still to come, or nil.
func (r *renderer) awaitSavedData(s DataService) *status.Error {
	if !s.Managed || r.dataExists(s) || IsProtected(r.app, s) || slices.Contains(r.startEmptyUIDs(), string(r.app.UID)) {
		return nil
	}
	return r.signOfRestore(s)
}

// signOfRestore returns why the saved object of missing data is expected, or nil.
func (r *renderer) signOfRestore(s DataService) *status.Error {
	saved := r.in.Saved
	isDatabase := s.Kind == Cluster
	fromArchive := isDatabase && r.app.Spec.Database.Restore != nil || s.Ref == Volume(r.app).Ref && r.app.Spec.Volume.Restore != nil
	// A restore that came with the saved spec may be an old one, and would rewind the data.
	answered := fromArchive && r.app.Generation > 1
	switch {
	case isDatabase && len(saved.Claims) > 0:
		return r.dataNotRestored(s, "its claims exist ("+status.Shorten(strings.Join(saved.Claims, ", "))+")",
			"To create a new Cluster on these claims, give spec.database the version and storage of their data, and run")
	case !MayAwaitRestore(r.app, s): // a restored Secret never gets an owner, and outlives each Cluster
		return nil
	case isDatabase && saved.Credentials && !fromArchive:
		return r.dataNotRestored(s, "its Secret "+s.ManagedSecret+" exists", "Or set spec.database.restore. To start empty")
	case !saved.Application, answered:
		return nil
	case fromArchive:
		return r.dataNotRestored(s, "the Application is a copy of one that has run", "To use spec."+s.Block+".restore instead")
	}
	return r.dataNotRestored(s, "the Application is a copy of one that has run", "To start empty")
}

func (r *renderer) dataNotRestored(s DataService, sign, otherwise string) *status.Error {
	problem := status.Stalled("", v1alpha1.ReasonDataNotRestored,
		"%s is not created, because %s: restore the saved %s. %s: %s",
		s.Ref, sign, s.Kind.Kind, otherwise, r.annotateCommand(v1alpha1.AnnotationStartEmpty, string(r.app.UID)))
	problem.After = savedObjectsInterval
	return problem
}

// awaitAnySavedData returns the first problem of [renderer.unrestored], or nil.
func (r *renderer) awaitAnySavedData() *status.Error {
	if saved := r.in.Saved; !saved.Application && !saved.Credentials && len(saved.Claims) == 0 {
		return nil
	}
	for _, s := range Persistent(r.app) {
		if problem := r.awaitSavedData(s); problem != nil {
			return problem
		}
	}
	return nil
}
