package histories

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// switches is what the oracle knows of switches of databases. A database is named by its Secret.
type switches struct {
	// rollbackFrom is the ID of the revision for which people have last asked for a rollback.
	rollbackFrom string
	// interrupted is since when the operator keeps processes stopped for a switch, or zero.
	interrupted time.Time
	// left is the database that the workload had before its last switch, and leftAt the time of that switch.
	left   string
	leftAt time.Time
	// current is the database that the operator has last given the workload. It outlasts the Deployment.
	current string
}

// databaseSecret returns the Secret from which a pod gets DATABASE_URL, or "".
func databaseSecret(spec *corev1.PodSpec) string {
	for _, variable := range spec.Containers[0].Env {
		if from := variable.ValueFrom; variable.Name == "DATABASE_URL" && from != nil && from.SecretKeyRef != nil {
			return from.SecretKeyRef.Name
		}
	}
	return ""
}

// databaseInSpec returns the Secret of the database that the spec names, or "".
func (r *run) databaseInSpec() string {
	return databaseIn(field[map[string]any](r.find("Application shop"), "spec"))
}

func databaseIn(spec map[string]any) string {
	database, found := spec["database"].(map[string]any)
	if !found {
		return ""
	}
	if ref, isExternal := database["secretRef"].(map[string]any); isExternal {
		return ref["name"].(string)
	}
	return "shop-db-app"
}

// databaseOfProcess returns the Secret of the database in the template of a Deployment or CronJob, which may be nil.
func databaseOfProcess(process *unstructured.Unstructured) string {
	pod := field[map[string]any](process, "spec", "template", "spec")
	if pod == nil {
		pod = field[map[string]any](process, "spec", "jobTemplate", "spec", "template", "spec")
	}
	if pod == nil {
		return ""
	}
	return databaseSecret(world.Decode[corev1.PodSpec](&unstructured.Unstructured{Object: pod}))
}

func isManaged(secret string) bool { return strings.HasSuffix(secret, "-db-app") }

// areTwoDatabases reports whether two Secrets lead to different databases. Two of the team's own count as one.
func areTwoDatabases(a, b string) bool {
	return a != b && a != "" && b != "" && (isManaged(a) || isManaged(b))
}

// hasAskedForRollback reports whether people have asked for a rollback from the revision that is wanted now.
func (o *oracle) hasAskedForRollback() bool {
	revision := o.app().Status.Revision
	return o.rollbackFrom != "" && (revision == nil || revision.ID == o.rollbackFrom)
}

func startsPods(process *unstructured.Unstructured) bool {
	return process != nil && !isStopped(process) && !field[bool](process, "spec", "suspend")
}

// checkSwitch checks a Deployment or CronJob that the operator has written. before is nil for a new one.
func (o *oracle) checkSwitch(before, after *unstructured.Unstructured) {
	name := after.GetName()
	had := databaseOfProcess(before)
	has := databaseOfProcess(after)
	named := o.databaseInSpec()
	followsWorkload := name != "shop" && has == databaseOfProcess(o.find("Deployment shop"))
	if areTwoDatabases(had, has) && has != named && !followsWorkload && !o.hasAskedForRollback() {
		o.breaks("12 moves to a database that nobody has named", "%s goes from Secret %s to Secret %s", name, had, has)
	}
	if has == "shop-db-app" && had != has && !o.hasAskedForRollback() {
		o.checkRestoreIsUsed(name)
	}
	if name == "shop" {
		o.current = has
	}
	if name == "shop" && areTwoDatabases(had, has) {
		o.checkOldPodsEnded(had)
		o.left = had
		o.leftAt = time.Now()
		o.interrupted = time.Time{}
	}
	isDropped := named == "" && isManaged(has) && !o.mayRollBack()
	switch {
	case startsPods(after) && !startsPods(before):
		o.interrupted = time.Time{}
		if (areTwoDatabases(has, named) || isDropped) && !o.hasAskedForRollback() {
			o.breaks("12 starts a process on the old database", "%s starts with Secret %s, and the spec names %q", name, has, named)
		}
	case after.GetKind() == "Deployment" && startsPods(before) && !startsPods(after) && o.stopsForSwitch(name):
		o.checkInterruptionBegins(has)
	}
}

// checkRestoreIsUsed checks a process or migration that gets the Application's own database. If the workload has another one,
// the restore of the spec must have filled it. Once records are lost, the operator may not know what the workload had.
func (o *oracle) checkRestoreIsUsed(name string) {
	block := o.app().Spec.Database
	database := o.find("Cluster shop-db")
	if block == nil || block.Restore == nil || database == nil || !areTwoDatabases(o.current, "shop-db-app") {
		return
	}
	if o.restored || o.forgot && o.find("ControllerRevision shop."+fmt.Sprint(o.runningRevision())) == nil {
		return
	}
	if world.Decode[cnpg.Cluster](database).Source() != block.Restore.Archive {
		o.breaks("12 moves to a database that ignores its restore", "%s gets a database that is not from %s", name, block.Restore.Archive)
	}
}

func (o *oracle) runningRevision() int64 {
	return field[int64](o.find("Application shop"), "status", "revision", "running")
}

// stopsForSwitch reports whether only a switch explains that a Deployment has no pods.
func (o *oracle) stopsForSwitch(name string) bool {
	replicas, scaling := o.sizeInSpec(name)
	wantsPods := scaling != nil || replicas != nil && *replicas > 0
	return wantsPods && !o.app().Spec.Suspended && o.app().Spec.Volume == nil && o.changesDatabase()
}

// podsOn returns the pods that have a database and have not ended.
func (o *oracle) podsOn(secret string) []*pod {
	return slices.DeleteFunc(slices.Clone(o.cluster.pods), func(p *pod) bool {
		return p.gone || p.exit != nil || databaseSecret(p.spec) != secret
	})
}

// isLeftAlone reports whether a pod belongs to a person, and nobody has told it to end.
func (o *oracle) isLeftAlone(p *pod) bool {
	return isOfPerson(o.world.Object(p.owner)) && !p.terminates()
}

// checkInterruptionBegins checks the first stop of a switch.
func (o *oracle) checkInterruptionBegins(old string) {
	if !o.interrupted.IsZero() {
		return
	}
	o.interrupted = time.Now()
	for _, p := range o.podsOn(old) {
		if o.isLeftAlone(p) {
			o.breaks("13 stops the service beside a person's pod", "%s has Secret %s", p.id.Name, old)
		}
	}
}

// checkOldPodsEnded checks that no process has the old database when the workload gets the new one. A restore brings objects
// that have no owner, and that the operator does not stop.
func (o *oracle) checkOldPodsEnded(old string) {
	for _, p := range o.podsOn(old) {
		if !isOfPerson(o.world.Object(p.owner)) && p.labels[steward.LabelCommand] == "" && p.runs() && !o.restored {
			o.breaks("13 moves while a process has the old database", "%s runs with Secret %s", p.id.Name, old)
		}
	}
}

// checkInterruption checks after a reconcile that a stopped service waits for no pod that goes on, and that the status names
// a person's pod that has stayed on the old database.
func (o *oracle) checkInterruption() {
	workload := o.find("Deployment shop")
	if o.deleted || o.app() == nil || workload == nil {
		return
	}
	condition := o.condition("WorkloadReady")
	if !o.interrupted.IsZero() && time.Since(o.interrupted) > time.Minute && isStopped(workload) {
		for _, p := range o.podsOn(databaseOfProcess(workload)) {
			if !p.terminates() && p.set == nil && strings.Contains(condition.Message, p.owner.Name) && !p.isMigration() {
				o.breaks("13 waits for a pod that it does not end", "%s", condition.Message)
			}
		}
	}
	if o.left == "" || o.left == databaseOfProcess(workload) || o.forgot || condition.Status != metav1.ConditionTrue {
		return
	}
	for _, p := range o.podsOn(o.left) {
		if o.isLeftAlone(p) && p.created.Before(o.leftAt) && !strings.Contains(condition.Message, p.owner.Name) {
			o.breaks("13 does not report a pod on the old database", "the status does not name Job %s: %s", p.owner.Name, condition.Message)
		}
	}
}
