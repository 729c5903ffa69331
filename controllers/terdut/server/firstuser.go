package server

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/operatorkey"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/secrets"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// doneAnnotation is set on the first user's Secret after the password has been set on the server. Its value identifies
// the bootstrap that initialized the server's database, or is "true" if no bootstrap is recorded. The operator does not
// change the user or the Secret again until the next time that it bootstraps the server.
const doneAnnotation = v1alpha1.Domain + "/done"

// ensureFirstUser creates the user in spec.bootstrap.firstUser with a random password, so that a person can sign in to
// a new server. It does not create the user if the server already has other users.
func (r *Reconciler) ensureFirstUser(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer) error {
	if server.Spec.Bootstrap == nil || server.Spec.Bootstrap.FirstUser == nil {
		return nil
	}
	secret, err := secrets.Read(ctx, firstUserKey(server), r.Client, r.Live)
	if err != nil {
		return err
	}
	done := doneMark(secret)
	bootstrap, err := operatorkey.LastBootstrap(ctx, r.Client, server)
	if err != nil {
		return err
	}
	if done != "" && (bootstrap == "" || bootstrap == done) {
		// This sends no request, unless the Secret was written by an earlier operator version and needs to be updated.
		_, err = r.writeFirstUser(ctx, server, secret, done)
		return err
	}
	return r.createFirstUser(ctx, w, server, secret)
}

func doneMark(secret *corev1.Secret) string {
	if secret == nil {
		return ""
	}
	return secret.Annotations[doneAnnotation]
}

// createFirstUser creates the first user and sets the password. It stores the password in the Secret before it creates
// the user, and adds doneAnnotation only at the end. A crash in between therefore cannot lose the password, and the
// next reconcile resumes the work. secret is nil if the Secret does not exist yet.
func (r *Reconciler) createFirstUser(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, secret *corev1.Secret) error {
	first := server.Spec.Bootstrap.FirstUser
	at, err := r.Servers.For(ctx, server)
	if err != nil {
		return err
	}
	users, err := at.Users(ctx, secret != nil)
	if err != nil {
		return err
	}
	id, others := findUser(users, first.Username)
	wasDone := doneMark(secret) != ""
	switch {
	// The Secret has doneAnnotation from a different bootstrap, but the server already has users. Either people created
	// them before the operator could, or the Secret with the operator's key was restored from a backup. Only update the
	// annotation.
	case wasDone && (others || id != 0):
		return r.markDone(ctx, server, secret)
	// The operator did not create the existing users, so leave user management to the server's administrators.
	case others, id != 0 && secret == nil:
		return nil
	case wasDone, secret == nil:
		if secret, err = r.writeFirstUser(ctx, server, secret, ""); err != nil {
			return err
		}
	}
	return r.setPassword(ctx, w, at, secret, first, id)
}

// markDone sets doneAnnotation on the first user's Secret to identify the most recent bootstrap. It reads the bootstrap
// time from the API server, because the cache may not show that bootstrap yet.
func (r *Reconciler) markDone(ctx context.Context, server *v1alpha1.TerdutServer, secret *corev1.Secret) error {
	bootstrap, err := operatorkey.LastBootstrap(ctx, r.Live, server)
	if err == nil {
		_, err = r.writeFirstUser(ctx, server, secret, cmp.Or(bootstrap, "true"))
	}
	return err
}

func firstUserKey(server *v1alpha1.TerdutServer) types.NamespacedName {
	return types.NamespacedName{Namespace: server.Namespace, Name: v1alpha1.FirstUserSecretName(server.Name)}
}

// writeFirstUser applies the Secret that contains the first user's name and password. done is the value for
// doneAnnotation, or "" if the user is about to be created.
func (r *Reconciler) writeFirstUser(
	ctx context.Context, server *v1alpha1.TerdutServer, live *corev1.Secret, done string,
) (*corev1.Secret, error) {
	data := map[string][]byte{"password": []byte(rand.Text())}
	if live != nil {
		data = live.Data
	}
	want := secrets.New(firstUserKey(server)).WithData(data)
	if done == "" {
		want.WithData(map[string][]byte{"username": []byte(server.Spec.Bootstrap.FirstUser.Username)})
	} else {
		want.WithAnnotations(map[string]string{doneAnnotation: done})
	}
	// If another controller owns the Secret, that controller provides the password. Apply only the annotation.
	if live != nil && metav1.GetControllerOf(live) != nil {
		want.Labels, want.Data = nil, nil
	}
	return apply.Secret(ctx, r.Client, live, want)
}

// findUser returns the ID of the user with the given name, or 0 if that user does not exist. others reports whether the
// server has any user apart from that one and the operator's own user.
func findUser(users []terdutapi.User, name string) (id int64, others bool) {
	for i := range users {
		switch users[i].Username {
		case v1alpha1.ManagedBy:
			// The operator's own user does not count.
		case name:
			id = users[i].ID
		default:
			others = true
		}
	}
	return id, others
}

// setPassword sets the first user's password on the server, and then adds doneAnnotation to the Secret. If id is 0, it
// creates the user first.
func (r *Reconciler) setPassword(
	ctx context.Context, w *status.Writer, at *terdut.Server, secret *corev1.Secret, first *v1alpha1.FirstUser, id int64,
) error {
	if id == 0 {
		user, err := at.API().CreateUser(ctx, first.Username, first.Email)
		if err != nil {
			return terdut.Explain(err, fmt.Sprintf("create user %q", first.Username))
		}
		id = user.ID
	}
	err := at.API().SetPassword(ctx, id, string(secret.Data["password"]))
	if errors.Is(err, terdutapi.ErrRouteMissing) {
		return status.Stalled(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonUnexpectedAnswer,
			"the server does not support passwords. spec.bootstrap.firstUser requires terdut-server v0.10.2 or later")
	}
	if err != nil {
		return terdut.Explain(err, fmt.Sprintf("set the password of user %q", first.Username))
	}
	if err = r.markDone(ctx, at.Object, secret); err != nil {
		return err
	}
	w.Event(v1alpha1.EventCreated, "created user %q; the password is in Secret %q", first.Username, secret.Name)
	return nil
}
