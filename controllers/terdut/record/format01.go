// This file reads the status fields that operator version 0.1 wrote.

//nolint:staticcheck // it reads what is deprecated
package record

import (
	"context"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// Migrate fills in status.remote.server for a resource that was last reconciled by operator version 0.1, and saves the
// status. That version stored the server's name and namespace in two other fields.
//
// The CRDs of version 0.2 may have pruned those fields. In that case, Migrate finds the server through teamRef and
// serverRef, which is safe because both references were immutable in versions 0.1 and 0.2.
func Migrate(ctx context.Context, w *status.Writer, resource Resource) error {
	recorded := Of(resource)
	if recorded == nil || recorded.Server != "" {
		return nil
	}
	if recorded.ServerName != "" {
		recorded.Server = recorded.ServerNamespace + "/" + recorded.ServerName
		return w.Save(ctx)
	}
	team, isTeam := resource.(*v1alpha1.TerdutTeam)
	if !isTeam {
		team = &v1alpha1.TerdutTeam{}
		if err := w.Client.Get(ctx, TeamOf(resource), team); err != nil {
			return client.IgnoreNotFound(err)
		}
	}
	recorded.Server = ServerOf(team).String()
	return w.Save(ctx)
}

// legacyProvisionalName returns the temporary name that operator version 0.1 saved in status.pendingCreate before
// creating an object on the server. It returns "" if the status contains no such name.
func legacyProvisionalName(resource Resource) string {
	pending := resource.RemoteStatus().PendingCreate
	if pending != nil && strings.HasSuffix(pending.Name, "-terdut-"+string(resource.GetUID())[:8]) {
		return pending.Name
	}
	return ""
}

// clearLegacyPendingCreate removes status.pendingCreate, which only operator version 0.1 wrote.
func clearLegacyPendingCreate(resource Resource) { resource.RemoteStatus().PendingCreate = nil }
