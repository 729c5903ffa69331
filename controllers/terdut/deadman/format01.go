// This file reads the status fields that operator version 0.1 wrote.

//nolint:staticcheck // it reads what is deprecated
package deadman

import (
	"context"
	"slices"
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
)

// deleteLegacyRetired deletes the dead man's switches in status.retiring, which operator version 0.1 had replaced
// but not yet deleted.
func (m *member) deleteLegacyRetired(ctx context.Context) error {
	for _, old := range m.sw.Status.Retiring {
		if err := m.deleteRetired(ctx, old); err != nil {
			return err
		}
	}
	m.sw.Status.Retiring = nil
	return nil
}

// deleteRetired deletes a replaced dead man's switch from the server, unless this or another TerdutDeadmanSwitch now
// records it as its current switch.
func (m *member) deleteRetired(ctx context.Context, old v1alpha1.RetiringObject) error {
	all, err := m.List(ctx, true)
	// If the server did not report a creation time, parsing yields the zero time, which matches any time.
	created, _ := time.Parse(time.RFC3339, old.CreatedAt)
	i := slices.IndexFunc(all, func(o remote.Object) bool { return o.ID == old.ID && remote.SameTime(o.CreatedAt, created) })
	if err != nil || i < 0 || old.ID == m.sw.Status.SwitchID {
		return err
	}
	holders, err := m.Holders(ctx, all[i])
	if err != nil || len(holders) > 0 {
		return err
	}
	return m.Delete(ctx, all[i])
}
