package alertsource

import (
	"context"
	"slices"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// maxRevoked is the maximum length of status.revoked.
const maxRevoked = 10

// rememberRevoked adds a replaced integration to status.revoked, in case a restored database brings it back. It skips
// one without a creation time, whose ID may later belong to another integration. It also skips one in the server's
// earlier database, which keeps its grace period in status.earlier.
func (m *member) rememberRevoked(old *v1alpha1.RetiringIntegration) {
	sourceStatus := &m.source.Status
	isOld := func(o v1alpha1.FormerObject) bool { return o.ID == old.ID && o.CreatedAt.Equal(old.CreatedAt) }
	if old.CreatedAt == nil || (sourceStatus.Earlier != nil && slices.ContainsFunc(sourceStatus.Earlier.Objects, isOld)) {
		return
	}
	sourceStatus.Revoked = append(sourceStatus.Revoked, v1alpha1.RevokedIntegration{ID: old.ID, CreatedAt: *old.CreatedAt})
	sourceStatus.Revoked = sourceStatus.Revoked[max(0, len(sourceStatus.Revoked)-maxRevoked):]
}

// isRevoked reports whether an integration on the server is listed in status.revoked.
func (m *member) isRevoked(integration terdutapi.Integration) bool {
	return integration.CreatedAt != nil && slices.ContainsFunc(m.source.Status.Revoked, func(old v1alpha1.RevokedIntegration) bool {
		return old.ID == integration.ID && remote.SameTime(old.CreatedAt.Time, *integration.CreatedAt)
	})
}

// revokeAgain deletes the listed integrations that the operator has revoked before, and returns the others. It keeps an
// integration that an alert source uses.
func (m *member) revokeAgain(ctx context.Context, listed []terdutapi.Integration) (rest []terdutapi.Integration, err error) {
	for _, integration := range listed {
		isUnwanted := m.isRevoked(integration)
		o := remote.Object{ID: integration.ID, CreatedAt: record.Created(integration.CreatedAt)}
		if isUnwanted {
			holders, holdersErr := m.Holders(ctx, o)
			if holdersErr != nil {
				return nil, holdersErr
			}
			isUnwanted = len(holders) == 0 && !new(m.Load()).IsListed([]remote.Object{o}, "")
		}
		if !isUnwanted {
			rest = append(rest, integration)
			continue
		}
		if err = m.Delete(ctx, o); err != nil {
			return nil, err
		}
		m.w.Warning(v1alpha1.EventRevoked, "the server was restored from a backup, which brought back integration %d "+
			"and its revoked key. The operator has deleted that integration again", o.ID)
	}
	return rest, nil
}
