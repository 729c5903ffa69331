package render

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
)

// This file takes the facts of the applied revision from its objects, for when it has no record.

// lostData stands for the UID of data that was gone or replaced before its revision was recorded.
const lostData = "lost"

// recordOf returns what is known of a revision. A record that has its number and another ID does not count.
func (r *renderer) recordOf(key revision.Key) *revision.Record {
	switch record := r.in.Revisions.History.Find(key.Number); {
	case record.Number != 0 && !record.Contradicts(key):
		return record
	case key == r.choice.Applied:
		return r.inferRecord()
	}
	return &revision.Record{}
}

// inferRecord returns what the processes show of the applied revision.
func (r *renderer) inferRecord() *revision.Record {
	record := &revision.Record{Key: r.choice.Applied}
	for _, ref := range r.liveProcesses() {
		if r.isAlone(ref) {
			record.Alone = append(record.Alone, ref.Name)
		}
	}
	if r.in.Workload.Deployment == nil {
		return record
	}
	record.Image = imageOf(r.in.Workload.Deployment)
	if id := r.in.LastMigration(); id != "" {
		record.Migration = revision.Migration{ID: id, Result: revision.Succeeded}
	}
	if r.usesDatabaseNow() {
		record.Database = r.dataOfWorkload(&r.liveCluster().ObjectMeta)
	}
	if r.mountsVolumeNow(r.ref(Deployment)) {
		record.Volume = r.dataOfWorkload(&r.liveClaim(Volume(r.app)).ObjectMeta)
	}
	return record
}

// usesDatabaseNow reports whether the existing workload uses the managed database. One that is given no credentials may.
func (r *renderer) usesDatabaseNow() bool {
	database := Database(r.app)
	credentials := Secret.Named(database.ManagedSecret)
	if slices.ContainsFunc(r.liveUses(r.ref(Deployment)), func(use Use) bool { return use.Ref == credentials }) {
		return database.Managed || r.in.Database != nil
	}
	return database.Managed && r.in.Database != nil && len(injectedServices(r.app)) == 0
}

// dataOfWorkload returns the UID of a database or claim that the existing workload names, or lostData.
// A workload is applied after its migration, so data that is younger than that has not been migrated for it.
func (r *renderer) dataOfWorkload(data *metav1.ObjectMeta) types.UID {
	applied := apply.LastApplied(r.in.Workload.Deployment)
	isYounger := !applied.IsZero() && data.CreationTimestamp.After(applied)
	if data.UID == "" || isYounger && r.in.LastMigration() != "" {
		return lostData
	}
	return data.UID
}
