package world

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"time"

	jsonpatch "github.com/evanphx/json-patch/v5"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// write is one request that changes an object.
type write struct {
	*World
	*kind
	verb string
	id   ID
	// status is true for the subresource of that name.
	status  bool
	manager string
}

func (w *write) create(given *object) (*version, error) {
	if w.live() != nil {
		return nil, apierrors.NewAlreadyExists(w.resource(), w.id.Name)
	}
	delete(given.Object, "status")
	w.recordOwner(w.empty(), given)
	return w.store(nil, given)
}

// update replaces an object or its status. What is given becomes part of the world.
func (w *write) update(given *object) (*version, error) {
	live := w.live()
	if live == nil {
		return nil, apierrors.NewNotFound(w.resource(), w.id.Name)
	}
	if err := w.check(live, given.GetUID(), given.GetResourceVersion()); err != nil {
		return nil, err
	}
	// Status and the rest are written apart.
	next := given
	status, hasStatus := live.Object["status"]
	if w.status {
		next = live.draft()
		status, hasStatus = given.Object["status"]
	}
	delete(next.Object, "status")
	if hasStatus {
		next.Object["status"] = status
	}
	next.SetResourceVersion(live.GetResourceVersion())
	w.recordOwner(live.object, next)
	return w.store(live, next)
}

// patch is a merge patch. Only the top-level fields that it names go through JSON.
func (w *write) patch(data []byte) (*version, error) {
	live := w.live()
	if live == nil {
		return nil, apierrors.NewNotFound(w.resource(), w.id.Name)
	}
	var named map[string]any
	if err := utiljson.Unmarshal(data, &named); err != nil {
		return nil, apierrors.NewBadRequest(err.Error())
	}
	content := live.draft().Object
	affected := map[string]any{}
	for name := range named {
		if value, found := content[name]; found {
			affected[name] = value
			delete(content, name)
		}
	}
	raw, err := json.Marshal(affected)
	must(err)
	if raw, err = jsonpatch.MergePatch(raw, data); err != nil {
		return nil, apierrors.NewBadRequest(err.Error())
	}
	var patched map[string]any
	if err = utiljson.Unmarshal(raw, &patched); err != nil {
		return nil, apierrors.NewBadRequest(err.Error())
	}
	maps.Copy(content, patched)
	return w.update(newObject(content)) // an update without managedFields keeps them
}

// apply is a server-side apply. The intent becomes part of the world.
func (w *write) apply(intent *unstructured.Unstructured, force bool) (*version, error) {
	live, base := w.live(), w.empty()
	uid, resourceVersion := intent.GetUID(), intent.GetResourceVersion()
	intent.SetUID("")
	intent.SetResourceVersion("")
	delete(intent.Object, "status")
	if live == nil && uid != "" {
		return nil, w.conflict("uid mismatch: the provided object specified uid %s, and no existing object was found", uid)
	}
	if live != nil {
		base = live.object
		if err := w.check(live, uid, resourceVersion); err != nil {
			return nil, err
		}
	}
	next, err := w.kind.object.Apply(base, intent, w.manager, force)
	if err != nil {
		return nil, err
	}
	return w.store(live, next.(*object))
}

// remove is a DELETE.
func (w *write) remove(o *client.DeleteOptions) error {
	live := w.live()
	if live == nil {
		return apierrors.NewNotFound(w.resource(), w.id.Name)
	}
	if p := o.Preconditions; p != nil {
		var uid types.UID
		var resourceVersion string
		if p.UID != nil {
			uid = *p.UID
		}
		if p.ResourceVersion != nil {
			resourceVersion = *p.ResourceVersion
		}
		if err := w.check(live, uid, resourceVersion); err != nil {
			return err
		}
	}
	next, foreground := live.draft(), o.PropagationPolicy != nil && *o.PropagationPolicy == metav1.DeletePropagationForeground
	if foreground && !inForeground(live.Unstructured) {
		next.SetFinalizers(append(next.GetFinalizers(), metav1.FinalizerDeleteDependents))
	}
	switch {
	case len(next.GetFinalizers()) == 0 && w.Kind != "Namespace": // that one goes when it is empty
		w.put(w.id, nil)
	case live.GetDeletionTimestamp() == nil:
		grace, isSet, _ := unstructured.NestedInt64(live.Object, "spec", "terminationGracePeriodSeconds")
		if !isSet && live.GetKind() == "Pod" {
			grace = corev1.DefaultTerminationGracePeriodSeconds
		}
		next.SetDeletionTimestamp(new(metav1.NewTime(time.Now().Add(time.Duration(grace) * time.Second))))
		if live.GetGeneration() > 0 {
			next.SetGeneration(live.GetGeneration() + 1)
		}
		w.put(w.id, next)
	}
	return nil
}

func (w *write) live() *version { return w.latest(w.id) }

func (w *write) empty() *object {
	o := newObject(map[string]any{})
	o.SetGroupVersionKind(w.GroupVersionKind)
	o.SetNamespace(w.id.Namespace)
	o.SetName(w.id.Name)
	return o
}

// recordOwner records in the managedFields of next what a create, an update or a patch has changed. The field manager looks
// only at differences, so it does not get a spec or a status that has none.
func (w *write) recordOwner(live, next *object) {
	setStrategy(next.Unstructured)
	manager := w.kind.object
	if w.status {
		manager = w.kind.status
	}
	before := live.draft()
	after := next.draft()
	for _, name := range []string{"spec", "status"} {
		if before.Object[name] != nil && Equal(before.Object[name], after.Object[name]) {
			delete(before.Object, name)
			delete(after.Object, name)
		}
	}
	next.managedFields = manager.UpdateNoErrors(before, after, w.manager).(*object).managedFields
}

// check returns a conflict if an object is not the one that the caller has read.
func (w *write) check(live *version, uid types.UID, resourceVersion string) error {
	switch {
	case resourceVersion != "" && resourceVersion != live.GetResourceVersion():
		return w.conflict("the object has been modified; please apply your changes to the latest version and try again")
	case uid == "" || uid == live.GetUID():
		return nil
	case w.verb == "apply" || w.verb == "patch":
		return apierrors.NewInvalid(w.GroupKind(), w.id.Name, field.ErrorList{field.Invalid(field.NewPath("metadata", "uid"), uid, "field is immutable")})
	}
	return w.conflict("the UID is %s, not %s", live.GetUID(), uid)
}

// store is the last part of each write. live is nil for a new object. A write that changes nothing is none.
func (w *write) store(live *version, next *object) (*version, error) {
	metadata := next.metadata()
	if live == nil {
		if err := w.admits(); err != nil {
			return nil, err
		}
		delete(metadata, "deletionTimestamp")
		protectClaim(next.Unstructured)
		next.SetUID(w.newUID())
		next.SetCreationTimestamp(metav1.Now())
		if next.Object["spec"] != nil {
			next.SetGeneration(1)
		}
	} else {
		for _, name := range []string{"uid", "resourceVersion", "creationTimestamp", "deletionTimestamp", "generation"} {
			delete(metadata, name)
			if value, ok := live.metadata()[name]; ok {
				metadata[name] = value
			}
		}
	}
	w.defaults.set(next.Object)
	setStrategy(next.Unstructured)
	fromText(next.Unstructured)
	if err := w.refuses(live.content(), next.Unstructured); err != nil {
		return nil, err
	}
	if w.Admit != nil {
		if err := w.Admit(live.content(), next.Unstructured); err != nil {
			return nil, err
		}
	}
	if live != nil {
		switch sameSpec := Equal(live.Object["spec"], next.Object["spec"]); {
		case sameSpec && live.Object["spec"] != nil:
			next.Object["spec"] = live.Object["spec"] // shared, so that it is not decoded again
		case !sameSpec && !w.status:
			next.SetGeneration(live.GetGeneration() + 1)
		}
		if Equal(live.Object, next.Object) && reflect.DeepEqual(live.managedFields, next.managedFields) {
			return live, nil
		}
	}
	stored := w.put(w.id, next)
	if next.GetDeletionTimestamp() != nil && len(next.GetFinalizers()) == 0 && w.Kind != "Namespace" {
		w.put(w.id, nil)
	}
	return stored, nil
}

// admits returns an error if the namespace does not exist or is being deleted.
func (w *write) admits() error {
	if !w.namespaced {
		return nil
	}
	namespace := w.Object(ID{"Namespace", types.NamespacedName{Name: w.id.Namespace}})
	if namespace == nil {
		return apierrors.NewNotFound(schema.GroupResource{Resource: "namespaces"}, w.id.Namespace)
	}
	if namespace.GetDeletionTimestamp() == nil {
		return nil
	}
	err := apierrors.NewForbidden(w.resource(), w.id.Name, errors.New("unable to create new content because the namespace is being terminated"))
	err.ErrStatus.Details.Causes = []metav1.StatusCause{{Type: "NamespaceTerminating", Field: "metadata.namespace"}}
	return err
}

// refuses returns an error for what the operator could do wrong between two writes: a finalizer for an object that is being
// deleted, and the rollingUpdate that a Deployment has by default beside another strategy.
func (w *write) refuses(live, next *unstructured.Unstructured) error {
	var wrong field.ErrorList
	if next.GetDeletionTimestamp() != nil && slices.ContainsFunc(next.GetFinalizers(), func(f string) bool { return !slices.Contains(live.GetFinalizers(), f) }) {
		wrong = append(wrong, field.Forbidden(field.NewPath("metadata", "finalizers"), "no new finalizers can be added if the object is being deleted"))
	}
	if strategy, _, _ := unstructured.NestedMap(next.Object, "spec", "strategy"); strategy["type"] == "Recreate" && strategy["rollingUpdate"] != nil {
		wrong = append(wrong, field.Forbidden(field.NewPath("spec", "strategy", "rollingUpdate"), "may not be specified when strategy `type` is 'Recreate'"))
	}
	if len(wrong) == 0 {
		return nil
	}
	return apierrors.NewInvalid(w.GroupKind(), w.id.Name, wrong)
}

// setStrategy sets the default strategy of a Deployment.
func setStrategy(o *unstructured.Unstructured) {
	if kind, _, _ := unstructured.NestedString(o.Object, "spec", "strategy", "type"); o.GetKind() != "Deployment" || kind == "Recreate" {
		return
	}
	if _, found, _ := unstructured.NestedMap(o.Object, "spec", "strategy", "rollingUpdate"); !found {
		rolling := map[string]any{"type": "RollingUpdate", "rollingUpdate": map[string]any{"maxSurge": "25%", "maxUnavailable": "25%"}}
		must(unstructured.SetNestedMap(o.Object, rolling, "spec", "strategy"))
	}
}

// fromText moves the stringData of a Secret to its data.
func fromText(secret *unstructured.Unstructured) {
	text, found, _ := unstructured.NestedStringMap(secret.Object, "stringData")
	if !found || secret.GetKind() != "Secret" {
		return
	}
	if data, ok := secret.Object["data"].(map[string]any); ok {
		secret.Object["data"] = maps.Clone(data) // it may be that of an earlier version
	}
	for name, value := range text {
		must(unstructured.SetNestedField(secret.Object, base64.StdEncoding.EncodeToString([]byte(value)), "data", name))
	}
	delete(secret.Object, "stringData")
}

func (w *write) resource() schema.GroupResource {
	plural, _ := meta.UnsafeGuessKindToResource(w.GroupVersionKind)
	return plural.GroupResource()
}

func (w *write) conflict(format string, args ...any) error {
	return apierrors.NewConflict(w.resource(), w.id.Name, fmt.Errorf(format, args...))
}
