package resource

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/duration"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

// Request is the name of an annotation that triggers an action of the operator each time its value changes. The
// operator records the last value that it handled in the status of the resource.
type Request string

// The actions that a user can request with an annotation: taking a backup, reconciling immediately, and rotating a key.
const (
	Backup    Request = "backup"
	Reconcile Request = "reconcile"
	Rotate    Request = "rotate"
)

// pending returns the requests in the annotations of o that the operator has not finished handling, according to the
// status.
func pending(o *unstructured.Unstructured) []Request {
	var out []Request
	check := func(request Request, statusPath ...string) {
		value := v1alpha1.Token(o, o.GroupVersionKind().Group+"/"+string(request))
		if value != "" && value != Text(o, statusPath...) {
			out = append(out, request)
		}
	}
	check(Reconcile, "status", "reconciled")
	switch KindOf(o.GetKind()) {
	case Application:
		if Text(o, "status", "backup", "startTime") != "" && Text(o, "status", "backup", "completionTime") == "" {
			// The backup has started, but has not completed yet.
			out = append(out, Backup)
		} else {
			check(Backup, "status", "backup", "request")
		}
	case Server:
		check(Rotate, "status", "credentials", "rotated")
	case Source:
		check(Rotate, "status", "rotated")
	}
	return out
}

// Awaits reports whether the given request is set on the resource and the operator has not finished handling it.
func (r *Resource) Awaits(request Request) bool { return slices.Contains(r.Pending, request) }

// Command returns a `kubectl terdut` command line, ready to copy and paste, that runs the given subcommand on an object
// of this kind.
func (k *Kind) Command(verb string, o metav1.Object) string {
	command := "kubectl terdut " + verb
	if o.GetNamespace() != "" {
		command += " -n " + o.GetNamespace()
	}
	return command + " " + k.Short + "/" + o.GetName()
}

// PausedNote returns a message that explains that changes and requests have no effect while the object is paused. It
// includes the command that resumes reconciliation.
func (k *Kind) PausedNote(o metav1.Object) string {
	return "it is paused. The operator will not act on it until you run " + k.Command("resume", o)
}

// PausedNote returns a message that explains that the resource is paused, and how to resume it.
func (r *Resource) PausedNote() string { return KindOf(r.Kind).PausedNote(r.Object) }

// IsPaused reports whether the `paused` annotation of an object is turned on, which stops its reconciliation.
func IsPaused(o *unstructured.Unstructured) bool {
	return v1alpha1.IsOn(o, o.GroupVersionKind().Group+"/paused")
}

// NewKey describes the key that a rotation creates for a TerdutServer or a TerdutAlertSource, for use in messages. It
// returns "" for other kinds.
func NewKey(o *unstructured.Unstructured) string {
	switch KindOf(o.GetKind()) {
	case Server:
		return "a new API key"
	case Source:
		grace := cmp.Or(Text(o, "spec", "rotationGrace"), duration.ShortHumanDuration(v1alpha1.DefaultRotationGrace))
		return "a new webhook key; the old key remains valid for " + grace
	}
	return ""
}
