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

// This file handles a namespace that is being restored by a backup tool. The tool discards the Application's status,
// which records the data that existed. The tool also skips every object that already exists, so an empty database or
// volume created by the operator would prevent the saved one from being restored. The operator therefore does not
// create data while there are signs that a restore is in progress.

const (
	// savedObjectsInterval is how often the operator checks again while it waits for a namespace restore. It has to
	// poll, because the claims and the Secret that a database leaves behind are not watched.
	savedObjectsInterval = 15 * time.Second
	// savedSecretsWait is how long the operator waits for a backup tool to restore the Secrets of a restored
	// Application, before it creates them itself. Unlike the wait for data, this wait is limited, because an
	// Application created from an exported manifest looks the same as a restored one.
	savedSecretsWait = 2 * time.Minute
)

// looksRestored is the cause that messages give when the Application itself is the only sign of a restore.
const looksRestored = "the Application appears to be restored from a backup, or copied from an existing Application"

// mayAwaitRestore reports whether the operator may still wait for a backup tool to restore a data service. This is the
// case if the Application is new, or if it has been waiting for that data service since it was created.
func mayAwaitRestore(app *v1alpha1.Application, s spec.DataService) bool {
	c := meta.FindStatusCondition(app.Status.Conditions, s.Condition)
	return app.Status.Effective == nil || (c != nil && c.Reason == v1alpha1.ReasonDataNotRestored)
}

// mayAwaitSecrets reports whether the operator may still wait for a backup tool to restore Secrets. The Application
// must be younger than savedSecretsWait. It must also be new, or have been waiting for restored objects since it was
// created.
func mayAwaitSecrets(app *v1alpha1.Application, now time.Time) bool {
	waits := func(c metav1.Condition) bool { return c.Reason == v1alpha1.ReasonDataNotRestored }
	isYoung := now.Sub(app.CreationTimestamp.Time) < savedSecretsWait
	return isYoung && (app.Status.Effective == nil || slices.ContainsFunc(app.Status.Conditions, waits))
}

// AwaitSavedSecret returns a problem if a Secret that the operator would create is missing, and a backup tool may still
// be about to restore it. Otherwise it returns nil.
func AwaitSavedSecret(app *v1alpha1.Application, snap *live.Snapshot, ref kinds.Ref) *status.Error {
	if !snap.Saved.Application || snap.Keys[ref] != nil || snap.Settled || !mayAwaitSecrets(app, snap.Now) {
		return nil
	}
	until := app.CreationTimestamp.Add(savedSecretsWait).UTC().Format(time.RFC3339)
	problem := status.Waiting("", v1alpha1.ReasonDataNotRestored,
		"%s is missing, and the operator will not create it until %s, because %s. Restore the Secret from the backup, "+
			"or wait until then",
		ref, until, looksRestored)
	problem.After = savedObjectsInterval
	return problem
}

// SkipSavedSecrets prevents the operator from creating Secrets that a backup tool may still be about to restore. It
// sets SkipApply on those children, and returns the same slice.
func SkipSavedSecrets(app *v1alpha1.Application, snap *live.Snapshot, children []child.Child) []child.Child {
	for i := range children {
		if c := &children[i]; c.Kind == kinds.Secret {
			c.SkipApply = cmp.Or(AwaitSavedSecret(app, snap, c.Ref), c.SkipApply)
		}
	}
	return children
}

// dataExists reports whether the Kubernetes object of a data service exists, even if it belongs to another owner.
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

// AwaitSavedData returns a problem if the object of a data service is missing, and a backup tool may still be about to
// restore it. Otherwise it returns nil. The user can end the wait by adding the Application's UID to the start-empty
// annotation.
func AwaitSavedData(app *v1alpha1.Application, snap *live.Snapshot, s spec.DataService) *status.Error {
	if !s.Managed || dataExists(snap, s) || isProtected(app, s) || slices.Contains(startEmptyUIDs(app), string(app.UID)) {
		return nil
	}
	return signOfRestore(app, snap, s)
}

// signOfRestore looks for evidence that a backup tool is about to restore a missing data service. It returns a problem
// that describes the evidence, or nil if there is none.
func signOfRestore(app *v1alpha1.Application, snap *live.Snapshot, s spec.DataService) *status.Error {
	saved := snap.Saved
	isDatabase := s.Kind == kinds.Cluster
	isVolume := s.Ref == spec.Volume(app).Ref
	fromArchive := (isDatabase && app.Spec.Database.Restore != nil) || (isVolume && app.Spec.Volume.Restore != nil)
	// The restore field of a saved spec may refer to an old backup, and restoring that backup would discard newer data.
	// The field therefore ends the wait only after the user has edited the spec.
	isRestoreConfirmed := fromArchive && app.Generation > 1
	switch {
	case isDatabase && len(saved.Claims) > 0:
		return dataNotRestored(app, s,
			"its PersistentVolumeClaims already exist ("+status.Shorten(strings.Join(saved.Claims, ", "))+")",
			"To create a new Cluster on these claims instead, set the version and storage in spec.database to match "+
				"their data, and run")
	// The remaining signs of a restore count only for an Application that is new or still waiting. A restored
	// credentials Secret never receives an owner reference and outlives every Cluster, so it would be mistaken for a
	// sign later.
	case !mayAwaitRestore(app, s):
		return nil
	case isDatabase && saved.Credentials && !fromArchive:
		return dataNotRestored(app, s, "its Secret "+s.ManagedSecret+" already exists",
			"Alternatively, set spec.database.restore. To start empty, run")
	case !saved.Application, isRestoreConfirmed:
		return nil
	case fromArchive:
		return dataNotRestored(app, s, looksRestored, "To use spec."+s.Block+".restore instead, run")
	}
	return dataNotRestored(app, s, looksRestored, "To start empty instead, run")
}

// dataNotRestored builds the DataNotRestored problem for a data service that waits for a backup tool to restore it. The
// sign parameter describes the evidence that a restore is in progress. The commandIntro parameter is the phrase that
// precedes the command with which the user can end the wait.
func dataNotRestored(app *v1alpha1.Application, s spec.DataService, sign, commandIntro string) *status.Error {
	problem := status.Stalled("", v1alpha1.ReasonDataNotRestored,
		"%s has not been created, because %s. Restore the %s from the backup of the namespace. %s: %s",
		s.Ref, sign, s.Kind.Kind, commandIntro, spec.AnnotateCommand(app, v1alpha1.AnnotationStartEmpty, string(app.UID)))
	problem.After = savedObjectsInterval
	return problem
}

// AwaitAnySavedData calls [AwaitSavedData] for each of the Application's data services that can store data, and returns
// the first problem. It returns nil if there is none.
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

// serviceAddress matches a Service's host name that includes a namespace, either on its own or inside a URL.
var serviceAddress = regexp.MustCompile(`(^|@|//)([a-z0-9-]+)\.[a-z0-9-]+(\.svc\b|:\d)`)

// withNamespace finds the Secret values that refer to the Service named host in a different namespace. It returns only
// those values, rewritten to use the given namespace.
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
