package histories

import (
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

const (
	databaseSchedule = "ScheduledBackup shop-db"
	volumeSchedule   = "CronJob shop.backup"
)

// scheduledData maps each backup schedule to the object whose data it saves.
var scheduledData = map[string]string{databaseSchedule: "Cluster shop-db", volumeSchedule: volumeClaim}

// backupRecord maps each backup schedule that must continue to the UID of the database or claim that it saves
// (invariant 18).
type backupRecord map[string]types.UID

// noteSchedule records that backups have begun, if the operator has written a backup schedule.
func (o *oracle) noteSchedule(written *unstructured.Unstructured) {
	schedule := written.GetKind() + " " + written.GetName()
	if name := scheduledData[schedule]; name != "" && o.find(name) != nil {
		o.backups[schedule] = o.find(name).GetUID()
		o.forgetEndedBackups()
	}
}

// forgetEndedBackups forgets the backups that a person has ended in the spec.
func (o *oracle) forgetEndedBackups() {
	spec := o.app().Spec
	database := spec.Database
	if database == nil || database.SecretRef != nil || (database.Backup != nil && !ptr.Deref(database.Backup.Enabled, true)) {
		delete(o.backups, databaseSchedule)
	}
	if volume := spec.Volume; volume == nil || (volume.Backup != nil && !ptr.Deref(volume.Backup.Enabled, true)) {
		delete(o.backups, volumeSchedule)
	}
}

// checkBackupsContinue checks that the data of a Ready Application still has the backup schedule that it once had.
func (o *oracle) checkBackupsContinue() {
	for schedule, uid := range o.backups {
		if data := o.find(scheduledData[schedule]); data != nil && data.GetUID() == uid && o.find(schedule) == nil {
			o.violate("18 backups end without a decision", "%s is gone", schedule)
		}
	}
}

// checkRollbackProtection checks that a route has the protection with which the target of a rollback last served
// (invariant 19). A filter that was added since then replaces that protection.
func (o *oracle) checkRollbackProtection(route *unstructured.Unstructured) {
	app := o.app()
	revision := ptr.Deref(app.Status.Revision, steward.RevisionStatus{})
	inSpec := protectionInSpec(app.Spec.Route)
	if revision.Rollback == nil || revision.Rollback.To != revision.Running {
		return
	}
	served := o.servedRoutes[revision.Running]
	isReplaced := slices.ContainsFunc(sets.List(inSpec.Difference(served.protection)), isFilter)
	if served.kind != route.GetKind() || isReplaced {
		return
	}
	if lost := served.protection.Difference(protectionOf(route)); len(lost) > 0 {
		o.violate("19 a rollback removes protection", "revision %d serves without %v", revision.Running, sets.List(lost))
	}
}

// servedRoute describes the route with which a revision last served.
type servedRoute struct {
	kind       string
	protection sets.Set[string]
}

// noteServedRoute records the route of the revision in the spec. The record is dropped unless the Application is Ready,
// because the user may have changed the route while that revision served.
func (o *oracle) noteServedRoute() {
	app := o.app()
	revision := ptr.Deref(app.Status.Revision, steward.RevisionStatus{})
	delete(o.servedRoutes, revision.Wanted)
	if o.recordsLost || o.restored {
		o.servedRoutes = nil
		return
	}
	if routes := o.routes(); o.isReady() && !o.isUnfinished && !app.Spec.Suspended && len(routes) == 1 && len(o.readyImages()) > 0 {
		if o.servedRoutes == nil {
			o.servedRoutes = map[int64]servedRoute{}
		}
		o.servedRoutes[revision.Wanted] = servedRoute{routes[0].GetKind(), protectionInSpec(app.Spec.Route)}
	}
}

// declaredProtection contains all filters and annotations that the manifest has had during one revision.
type declaredProtection struct {
	// spec is the manifest without its route.
	spec       *steward.ApplicationSpec
	protection sets.Set[string]
}

func (o *oracle) noteDeclaredProtection() {
	app := o.app()
	wanted := ptr.Deref(app.Status.Revision, steward.RevisionStatus{}).Wanted
	spec := app.Spec.DeepCopy()
	spec.Route = nil
	if o.declared == nil {
		o.declared = map[int64]declaredProtection{}
	}
	o.declared[wanted] = declaredProtection{spec, protectionInSpec(app.Spec.Route).Union(o.declared[wanted].protection)}
}

// restorable returns the protection that a route may have although the manifest lacks it. That is the protection of the
// target of a rollback, or of an earlier revision to which the manifest was reverted.
func (o *oracle) restorable() sets.Set[string] {
	revision := ptr.Deref(o.app().Status.Revision, steward.RevisionStatus{})
	all := sets.New[string]()
	for number, earlier := range o.declared {
		isTarget := revision.Rollback != nil && revision.Rollback.To == number
		isRepeated := number < revision.Wanted && reflect.DeepEqual(earlier.spec, o.declared[revision.Wanted].spec)
		if isTarget || isRepeated {
			all = all.Union(earlier.protection)
		}
	}
	return all
}

func isFilter(safeguard string) bool { return strings.HasPrefix(safeguard, "filter") }
