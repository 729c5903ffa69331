package resource

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/duration"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

// Request is the name of an annotation that asks for something with each new value. The status has the last one that was handled.
type Request string

// The requests.
const (
	Backup    Request = "backup"
	Reconcile Request = "reconcile"
	Rotate    Request = "rotate"
)

// pending returns the requests whose value the status does not have yet.
func pending(o *unstructured.Unstructured) []Request {
	var out []Request
	check := func(request Request, answer ...string) {
		value := v1alpha1.Token(o, o.GroupVersionKind().Group+"/"+string(request))
		if value != "" && value != Text(o, answer...) {
			out = append(out, request)
		}
	}
	check(Reconcile, "status", "reconciled")
	switch KindOf(o.GetKind()) {
	case Application:
		if Text(o, "status", "backup", "startTime") != "" && Text(o, "status", "backup", "completionTime") == "" {
			out = append(out, Backup) // it is taken, and has no result yet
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

// Awaits reports whether the operator has yet to handle a request.
func (r *Resource) Awaits(request Request) bool { return slices.Contains(r.Pending, request) }

// Command returns a command of the plugin for an object of the kind, as it can be pasted.
func (k *Kind) Command(verb string, o metav1.Object) string {
	command := "kubectl terdut " + verb
	if o.GetNamespace() != "" {
		command += " -n " + o.GetNamespace()
	}
	return command + " " + k.Short + "/" + o.GetName()
}

// PausedNote says why a change or a request has no effect on an object of the kind.
func (k *Kind) PausedNote(o metav1.Object) string {
	return "it is paused: nothing happens before " + k.Command("resume", o)
}

// PausedNote is [Kind.PausedNote] for the resource.
func (r *Resource) PausedNote() string { return KindOf(r.Kind).PausedNote(r.Object) }

// IsPaused reports whether an object has the annotation paused.
func IsPaused(o *unstructured.Unstructured) bool {
	return v1alpha1.IsOn(o, o.GroupVersionKind().Group+"/paused")
}

// NewKey describes what a rotation gives to a server or an alert source. It returns "" for other kinds.
func NewKey(o *unstructured.Unstructured) string {
	switch KindOf(o.GetKind()) {
	case Server:
		return "a new API key"
	case Source:
		grace := cmp.Or(Text(o, "spec", "rotationGrace"), duration.ShortHumanDuration(v1alpha1.DefaultRotationGrace))
		return "a new webhook key; the old one works for " + grace
	}
	return ""
}
