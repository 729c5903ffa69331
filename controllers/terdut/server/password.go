package server

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// maxOutdatedPods is the maximum length of status.database.outdatedPods.
const maxOutdatedPods = 16

// observePassword updates status.database, and records an Event if the database password has changed.
func (r *Reconciler) observePassword(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, db Database) error {
	if db.Password == nil {
		server.Status.Database = nil
		return nil
	}
	previous, current := server.Status.Database, &v1alpha1.ServerDatabaseStatus{
		PasswordSecretRef: v1alpha1.SecretKeyRef{Name: db.Password.Secret, Key: db.Password.Key}, PasswordHMAC: db.PasswordHash,
	}
	if previous == nil || previous.PasswordSecretRef != current.PasswordSecretRef {
		// Do not report a password change if the Secret reference is new. A new reference changes the pod template,
		// which restarts the pods in any case.
		previous = current
	}
	// A hash of a different length was computed with a different algorithm, so it cannot be compared with the current
	// hash.
	changed := len(previous.PasswordHMAC) == len(current.PasswordHMAC) && previous.PasswordHMAC != current.PasswordHMAC
	restarts := server.Spec.Database.RestartsOnRotation()
	if !restarts {
		var err error
		if current.OutdatedPods, err = r.outdatedPods(ctx, server, previous.OutdatedPods, changed); err != nil {
			return err
		}
	}
	server.Status.Database = current
	switch {
	case changed && restarts:
		w.Event(v1alpha1.EventDatabasePasswordChanged, "restarting the pods because the database password in Secret "+
			"%q has changed", db.Password.Secret)
	case changed:
		w.Warning(v1alpha1.EventDatabasePasswordChanged,
			"the database password in Secret %q has changed, but the running pods still use the previous password. "+
				"To restart them, run kubectl -n %s rollout restart deployment/%s",
			db.Password.Secret, server.Namespace, server.Name)
	}
	return nil
}

// outdatedPods returns the running containers that still use an old database password, each formatted as <pod
// name>/<restart count>. If the password has just changed, that is every running container. Otherwise it is the
// containers from the previous result (the "known" parameter) that are still running.
func (r *Reconciler) outdatedPods(ctx context.Context, server *v1alpha1.TerdutServer, known []string, changed bool) ([]string, error) {
	if !changed && len(known) == 0 {
		return nil, nil
	}
	list := &corev1.PodList{}
	if err := r.Live.List(ctx, list, client.InNamespace(server.Namespace), client.MatchingLabels(selector(server.Name))); err != nil {
		return nil, fmt.Errorf("list the pods of %s: %w", client.ObjectKeyFromObject(server), err)
	}
	var outdated []string
	for i := range list.Items {
		for _, c := range list.Items[i].Status.ContainerStatuses {
			name := fmt.Sprintf("%s/%d", list.Items[i].Name, c.RestartCount)
			if c.Name == containerName && c.State.Running != nil && (changed || slices.Contains(known, name)) {
				outdated = append(outdated, name)
			}
		}
	}
	return outdated[:min(len(outdated), maxOutdatedPods)], nil
}
