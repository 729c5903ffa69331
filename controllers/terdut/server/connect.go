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

// outageRetry is the interval between probes of a server that does not respond.
const outageRetry = 2 * time.Second

// connect probes the terdut-server, makes sure that the operator has a working API key, and then runs the steps that
// need the key. A server that does not respond is reported as not Available, even if its pods are ready.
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
	// A rejected API key is not treated as an outage, because the server may still be receiving alerts.
	case status.HasReason(err, v1alpha1.ReasonKeyRejected):
		err = status.RetryAfter(err, terdut.ProbeInterval)
	case terdut.IsOutage(err):
		found.Add(unavailable(err))
		return
	}
	found.Add(status.On(err, v1alpha1.ConditionBootstrapped))
	// If the pods were not checked or were not ready, Available is not set yet. Derive it from whether the server
	// responds.
	if meta.FindStatusCondition(found.Conditions, v1alpha1.ConditionAvailable) == nil {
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
	reread := !accepted || w.Forced() || hasRecovered(server, found)
	found.Add(unavailable(r.verify(ctx, w, server, reread)))
}

// observeAvailable sets the Available condition according to whether the server responds. If the server has just
// accepted an API key, that is proof enough. Otherwise this reconcile may not have contacted the server at all, so
// observeAvailable sends an unauthenticated health check.
func (r *Reconciler) observeAvailable(ctx context.Context, server *v1alpha1.TerdutServer, found *status.Findings, accepted bool) {
	if !accepted {
		if err := r.Servers.Ping(ctx, server); err != nil {
			found.Add(unavailable(err))
			return
		}
	}
	found.SetCondition(status.True(v1alpha1.ConditionAvailable, v1alpha1.ReasonAvailable, "the server is responding"))
}

// hasRecovered reports whether the server has just recovered: this reconcile found no errors, but the status does not
// show both Available and Bootstrapped as True yet.
func hasRecovered(server *v1alpha1.TerdutServer, found *status.Findings) bool {
	was := server.Status.Conditions
	wasUp := meta.IsStatusConditionTrue(was, v1alpha1.ConditionAvailable) && meta.IsStatusConditionTrue(was, v1alpha1.ConditionBootstrapped)
	return found.Err == nil && !wasUp
}

// unavailable assigns the error from a failed request to the Available condition. The reconcile is retried at a short
// fixed interval instead of with exponential backoff, so that the status shows promptly when paging works again.
func unavailable(err error) error {
	retry := terdut.ProbeInterval / 4
	if terdut.IsOutage(err) && status.HasReason(err, v1alpha1.ReasonServerUnreachable) && !status.IsStalled(err) {
		retry = outageRetry
	}
	return status.RetryAfter(status.On(err, v1alpha1.ConditionAvailable), retry)
}

// distributeKeys syncs the copies of the operator's API key in other namespaces, and creates the user in
// spec.bootstrap.firstUser.
func (r *Reconciler) distributeKeys(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, found *status.Findings) {
	server.Status.OperatorCredentialsSecretRef = &v1alpha1.LocalRef{Name: v1alpha1.CredentialsSecretName(server.Name)}
	err := r.Keys.Mirror(ctx, w, server, func(live bool) ([]string, error) { return r.mirrorNamespaces(ctx, server, live) })
	found.Add(status.On(err, v1alpha1.ConditionBootstrapped))
	// A failure to create the first user is only a warning. It must not prevent the TerdutServer from becoming Ready.
	if err = r.ensureFirstUser(ctx, w, server); err != nil && !apierrors.IsConflict(err) {
		w.Warning(v1alpha1.ReasonProgressing, "spec.bootstrap.firstUser: %s", status.Shorten(err.Error()))
	}
}

// verify requeues the TerdutTeams whose teams are missing from the server, and schedules the next probe. It also
// reports the number of teams, the capabilities and the credentials mode in the status.
//
// The caller sets reread if the server's data may have changed. verify then discards the cached lists and requeues
// every team, so that all objects are compared with the server again.
func (r *Reconciler) verify(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, reread bool) error {
	at, err := r.Servers.Unthrottled(ctx, server)
	if at == nil {
		return err
	}
	if reread {
		at.Invalidate()
	}
	// This probe normally reuses the last response. It only sends a request if the operator's key is new.
	if err = at.Probe(ctx, false); err != nil {
		return err
	}
	w.RequeueAfter(at.NextProbe())
	teams, err := r.requeueLostTeams(ctx, at, reread)
	if err != nil {
		return err
	}
	// Do not update the count while teams are still being created or deleted. Each status update would trigger another
	// reconcile, which would find a different count again.
	if server.Status.AttachedTeams != int32(teams) && !r.hasPendingTeams(ctx, server, w.Now().Add(-terdut.ProbeInterval)) {
		server.Status.AttachedTeams = int32(teams)
	}
	// The capabilities and the credentials mode are only informational, so keep the previous values if they cannot be
	// read.
	if capabilities, readErr := at.Capabilities(ctx); readErr == nil {
		server.Status.Capabilities = capabilities
	}
	if mode, readErr := access.EffectiveMode(ctx, at); readErr == nil && server.Status.Credentials != nil {
		server.Status.Credentials.Mode = mode
	}
	return nil
}
