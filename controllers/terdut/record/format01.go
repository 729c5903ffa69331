// This file reads what format 0.1 has stored.

//nolint:staticcheck // it reads what is deprecated
package record

import (
	"context"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// Migrate adds the server to a record of format 0.1, which had other fields for it, and writes the status. If the CRDs of 0.2
// have pruned those fields, it follows the references, which were immutable in both releases.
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

// provisionalOfFormat01 returns the name under which 0.1 was about to create an object, or "".
func provisionalOfFormat01(resource Resource) string {
	pending := resource.RemoteStatus().PendingCreate
	if pending != nil && strings.HasSuffix(pending.Name, "-terdut-"+string(resource.GetUID())[:8]) {
		return pending.Name
	}
	return ""
}

// clearFormat01 forgets that name.
func clearFormat01(resource Resource) { resource.RemoteStatus().PendingCreate = nil }
