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

// doneAnnotation marks the first user's Secret once the password is set. Its value names the bootstrap that made the server's
// database, or is "true" if none is recorded. The operator leaves the user and the Secret alone until it bootstraps the server again.
const doneAnnotation = v1alpha1.Domain + "/done"

// ensureFirstUser creates spec.bootstrap.firstUser with a random password, so that somebody can
// sign in to a new server. If the server has other users, nothing is done.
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
		_, err = r.writeFirstUser(ctx, server, secret, done) // no request, unless an earlier release has written it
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

// createFirstUser stores a password without a mark before it creates the user, so that a crash cannot lose it, and the next
// reconcile goes on. secret may be nil.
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
	case wasDone && (others || id != 0): // people were faster, or the operator's Secret is from a backup
		return r.markDone(ctx, server, secret)
	case others, id != 0 && secret == nil: // people manage the users themselves
		return nil
	case wasDone, secret == nil:
		if secret, err = r.writeFirstUser(ctx, server, secret, ""); err != nil {
			return err
		}
	}
	return r.setPassword(ctx, w, at, secret, first, id)
}

// markDone marks the Secret with the last bootstrap. It reads live, because the cache may not show that bootstrap yet.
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

// writeFirstUser applies the Secret with name and password. done is its mark, or "" for a user who is about to be created.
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
	if live != nil && metav1.GetControllerOf(live) != nil { // another tool provides the password
		want.Labels, want.Data = nil, nil
	}
	return apply.Secret(ctx, r.Client, live, want)
}

// findUser returns the ID of a user, or 0, and whether the server has any other user that
// is not the operator's.
func findUser(users []terdutapi.User, name string) (id int64, others bool) {
	for i := range users {
		switch users[i].Username {
		case v1alpha1.ManagedBy:
		case name:
			id = users[i].ID
		default:
			others = true
		}
	}
	return id, others
}

// setPassword creates the user if id is 0, sets the password, and marks the Secret as done.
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
			"the server has no passwords: spec.bootstrap.firstUser needs terdut-server v0.10.2 or later")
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
