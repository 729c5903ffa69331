package server

import (
	"context"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
)

// outageRetry is the time between two probes of a server that does not answer.
const outageRetry = 2 * time.Second

// connect probes the server, and keeps the operator's key and what depends on it. A server
// that does not answer is not Available, whatever its pods say.
func (r *Reconciler) connect(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, found *status.Findings) {
	w.RequeueAfter(terdut.ProbeInterval)
	available := meta.IsStatusConditionTrue(server.Status.Conditions, v1alpha1.ConditionAvailable)
	accepted, err := r.Keys.Probe(ctx, server, w.Forced() || !available)
	if err != nil {
		found.Add(unavailable(err))
		return
	}
	bootstrapped, err := r.Keys.Ensure(ctx, w, server, accepted)
	switch {
	case status.HasReason(err, v1alpha1.ReasonKeyRejected): // no outage: a 401 says nothing about alerts
		err = status.RetryAfter(err, terdut.ProbeInterval)
	case terdut.IsOutage(err):
		found.Add(unavailable(err))
		return
	}
	found.Add(status.On(err, v1alpha1.ConditionBootstrapped))
	if meta.FindStatusCondition(found.Conditions, v1alpha1.ConditionAvailable) == nil { // the pods were not found ready, or not read
		r.observeAvailable(ctx, server, found, accepted || err == nil)
	}
	if err != nil {
		if !accepted {
			found.Add(r.checkWebhooks(ctx, server))
		}
		return
	}
	found.SetCondition(bootstrapped)
	r.distributeKeys(ctx, w, server, found)
	found.Add(unavailable(r.verify(ctx, w, server, !accepted || w.Forced() || returned(server, found))))
}

// observeAvailable reports in the condition Available whether the server answers. Unless it has
// accepted a key, it is asked without one: it may not have been called at all.
func (r *Reconciler) observeAvailable(ctx context.Context, server *v1alpha1.TerdutServer, found *status.Findings, accepted bool) {
	if !accepted {
		if err := r.Servers.Ping(ctx, server); err != nil {
			found.Add(unavailable(err))
			return
		}
	}
	found.SetCondition(status.True(v1alpha1.ConditionAvailable, v1alpha1.ReasonAvailable, "the server answers"))
}

// returned reports whether the server is Available and Bootstrapped again after it was not.
func returned(server *v1alpha1.TerdutServer, found *status.Findings) bool {
	was := server.Status.Conditions
	wasUp := meta.IsStatusConditionTrue(was, v1alpha1.ConditionAvailable) && meta.IsStatusConditionTrue(was, v1alpha1.ConditionBootstrapped)
	return found.Err == nil && !wasUp
}

// unavailable returns the failure of a call in the condition Available. It has no backoff: the
// return of the pager must show soon.
func unavailable(err error) error {
	retry := terdut.ProbeInterval / 4
	if terdut.IsOutage(err) && status.HasReason(err, v1alpha1.ReasonServerUnreachable) && !status.IsStalled(err) {
		retry = outageRetry
	}
	return status.RetryAfter(status.On(err, v1alpha1.ConditionAvailable), retry)
}

// distributeKeys keeps the copies of the operator's key, and creates the first user.
func (r *Reconciler) distributeKeys(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, found *status.Findings) {
	server.Status.OperatorCredentialsSecretRef = &v1alpha1.LocalRef{Name: v1alpha1.CredentialsSecretName(server.Name)}
	err := r.Keys.Mirror(ctx, w, server, func(live bool) ([]string, error) { return r.mirrorNamespaces(ctx, server, live) })
	found.Add(status.On(err, v1alpha1.ConditionBootstrapped))
	if err = r.ensureFirstUser(ctx, w, server); err != nil && !apierrors.IsConflict(err) { // never keeps the server from being Ready
		w.Warning(v1alpha1.ReasonProgressing, "spec.bootstrap.firstUser: %s", status.Shorten(err.Error()))
	}
}

// verify starts the repair of missing teams, reports what is on the server, and schedules the next
// probe. If reread is true, the server may have other data than before: everything on it is compared.
func (r *Reconciler) verify(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, reread bool) error {
	at, err := r.Servers.Unthrottled(ctx, server)
	if at == nil {
		return err
	}
	if reread {
		at.Invalidate()
	}
	if err = at.Probe(ctx, false); err != nil { // no request, unless the key is new
		return err
	}
	w.RequeueAfter(at.NextProbe())
	teams, err := r.requeueLostTeams(ctx, at, reread)
	if err != nil {
		return err
	}
	// While many teams come or go, each new count would cause a reconcile that finds another one.
	if server.Status.AttachedTeams != int32(teams) && !r.hasPendingTeams(ctx, server, w.Now().Add(-terdut.ProbeInterval)) {
		server.Status.AttachedTeams = int32(teams)
	}
	// These are information, and stay as they were if they cannot be read.
	if capabilities, readErr := at.Capabilities(ctx); readErr == nil {
		server.Status.Capabilities = capabilities
	}
	if mode, readErr := access.EffectiveMode(ctx, at); readErr == nil && server.Status.Credentials != nil {
		server.Status.Credentials.Mode = mode
	}
	return nil
}
