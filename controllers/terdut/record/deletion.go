package record

import (
	"context"
	"encoding/json"

	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// ResetDefaultedDeletion changes the deletionPolicy of a TerdutTeam or TerdutEscalationRule to Orphan, if its Delete is
// only the default that the API server stored before version 0.12. The status records the check, so that a later
// Delete counts however it was written.
func ResetDefaultedDeletion(ctx context.Context, w *status.Writer, resource Resource) error {
	policy, checked := deletionFields(resource)
	isNew := len(resource.RemoteStatus().Conditions) == 0
	switch {
	case policy == nil || *checked:
		return nil
	case *policy != v1alpha1.DeletionDelete:
		*checked = true
		return nil
	case isNew:
		*checked = true
		return w.Save(ctx)
	case w.Paused() && !w.Deleting():
		return nil
	}
	// The cache does not contain managedFields.
	if err := w.RefreshSameSpec(ctx); err != nil {
		return err
	}
	if !*checked && !isDeleteInManifest(resource) {
		if err := resetDeletion(ctx, w, resource); err != nil {
			return err
		}
	}
	*checked = true
	return w.Save(ctx)
}

// deletionFields returns pointers to spec.deletionPolicy and status.deletionPolicyChecked. Both are nil for the kinds
// whose default is Delete.
func deletionFields(resource Resource) (policy *v1alpha1.DeletionPolicy, checked *bool) {
	switch r := resource.(type) {
	case *v1alpha1.TerdutTeam:
		return &r.Spec.DeletionPolicy, &r.Status.DeletionPolicyChecked
	case *v1alpha1.TerdutEscalationRule:
		return &r.Spec.DeletionPolicy, &r.Status.DeletionPolicyChecked
	}
	return nil, nil
}

// isDeleteInManifest reports whether a server-side or client-side apply has set the deletionPolicy. Other field managers
// prove nothing, because the client that creates a resource also owns its defaults.
func isDeleteInManifest(resource Resource) bool {
	var manifest struct {
		Spec struct {
			DeletionPolicy v1alpha1.DeletionPolicy `json:"deletionPolicy"`
		} `json:"spec"`
	}
	err := json.Unmarshal([]byte(resource.GetAnnotations()[corev1.LastAppliedConfigAnnotation]), &manifest)
	isLastApplied := err == nil && manifest.Spec.DeletionPolicy == v1alpha1.DeletionDelete
	return isLastApplied || apply.AppliedByOthers(resource, "spec", "deletionPolicy")
}

// resetDeletion sets the deletionPolicy to Orphan without keeping ownership of the field, and reloads the resource.
func resetDeletion(ctx context.Context, w *status.Writer, resource Resource) error {
	wasApplied := w.IsApplied()
	err := apply.Patch(ctx, w.Client, resource, func(r Resource) {
		policy, _ := deletionFields(r)
		*policy = v1alpha1.DeletionOrphan
	})
	if err != nil {
		return err
	}
	if err = apply.ReleaseField(ctx, w.Client, resource, "spec", "deletionPolicy"); err != nil {
		return err
	}
	w.Event(v1alpha1.EventUpdated, "changed spec.deletionPolicy from its former default to Orphan, so deleting this "+
		"resource leaves its object on the server. To delete the object too, set spec.deletionPolicy to Delete in the "+
		"manifest")
	if err = w.RefreshSameSpec(ctx); err != nil {
		return err
	}
	// The new generation changes nothing on the server.
	if wasApplied {
		w.Applied()
	}
	return nil
}
