//go:build integration

package releases_test

import (
	"flag"
	"fmt"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/rand"
	"k8s.io/apimachinery/pkg/util/version"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/charts"
	"git.ryuvia.com/niklas/terdut-operator/controllers"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

// ourKinds are the kinds that the operator reconciles.
var ourKinds = []string{"TerdutServer", "TerdutTeam", "TerdutEscalationRule", "TerdutDeadmanSwitch", "TerdutAlertSource", "Application", "App"}

// steps run in this order against each fixture. A failing step does not stop the remaining steps.
var steps = []struct {
	name string
	// since is the earliest operator version whose fixture contains the objects that the step needs.
	since string
	run   func(upgrade)
}{
	{"definitions keep all stored fields", "0.1", upgrade.definitionsKeepFields},
	{"every resource can be restored from a backup", "0.1", upgrade.resourcesCanBeRestored},
	{"statuses with warnings are marked as unsaved", "0.9", upgrade.removePhases},
	{"the operator starts", "0.1", upgrade.startOperator},
	{"deletions that had begun end", "0.1", upgrade.pendingDeletionsEnd},
	{"statuses with warnings are rewritten", "0.9", upgrade.storedWarningsAreRewritten},
	{"everything is reconciled", "0.1", upgrade.reconcileAll},
	{"Secrets are taken over", "0.1", upgrade.secretsAreApplied},
	{"obsolete Secrets are removed", "0.1", upgrade.obsoleteSecretsAreRemoved},
	{"a second reconcile changes nothing", "0.1", upgrade.secondReconcileChangesNothing},
	{"a switch with needless quotes is replaced once", "0.6", upgrade.quotedMatcherIsReplaced},
	{"budgets that block drains are removed", "0.1", upgrade.blockingBudgetsAreRemoved},
	{"the stored objects are kept", "0.1", upgrade.clusterIsUnchanged},
	{"nothing changes on the servers", "0.1", upgrade.serversAreUnchanged},
	{"only the listed templates and data objects change, once", "0.1", upgrade.onlyListedChangesHappen},
	{"databases with standbys lose no commit", "0.3", upgrade.standbysAreRequired},
	{"no cache admits every namespace", "0.3", upgrade.cachePoliciesAreClosed},
	{"no drift is reported", "0.1", upgrade.noDriftIsReported},
	{"no warning is repeated as an Event", "0.5", upgrade.noWarningIsRepeated},
	{"each reworded hint causes at most one Event", "0.9", upgrade.rewordedHintsAreReportedOnce},
	{"revisions are kept", "0.4", upgrade.revisionsAreKept},
	{"edits with kubectl are named or reverted", "0.7", upgrade.editsAreNamedOrReverted},
	{"migrations that have ended keep their results", "0.8", upgrade.migrationsKeepTheirResults},
	{"moved backups and a restored copy keep their folders", "0.8", upgrade.foldersAreKept},
	{"an interrupted migration still has an unknown result", "0.9", upgrade.interruptedMigrationStaysUnknown},
	{"team alerts stay in force", "0.9", upgrade.teamAlertsStayInForce},
	{"servers on Zalando clusters keep their connections", "0.9", upgrade.zalandoConnectionsAreKept},
	{"a second database on a Zalando cluster changes nothing", "0.3", upgrade.zalandoDatabaseIsKept},
	{"a DSN follows a rotation that renames the user", "0.9", upgrade.dsnFollowsARenamedUser},
	{"a rollback stays until it is cancelled", "0.4", upgrade.rollbackStays},
	{"a switch of databases ends", "0.5", upgrade.switchEnds},
	{"rollbacks across a switch stay until they are ended", "0.5", upgrade.rollbacksAcrossASwitchStay},
	{"the handover of a protected path ends", "0.6", upgrade.handoverEnds},
	{"the restore of a volume ends", "0.4", upgrade.volumeRestoreEnds},
	{"a running drill passes", "0.4", upgrade.drillPasses},
	{"a requested backup ends", "0.4", upgrade.requestedBackupEnds},
	{"the Ingress and the policies follow the spec", "0.4", upgrade.trafficFollowsSpec},
	{"open pull requests are followed", "0.1", upgrade.pullRequestsAreFollowed},
	{"grace periods end", "0.1", upgrade.gracePeriodsEnd},
	{"a pruned database can be named again", "0.1", upgrade.databaseCanBeRestored},
	{"keys can be rotated", "0.1", upgrade.keysCanBeRotated},
	{"an edit does not retry an earlier failure", "0.7", upgrade.editRetriesNoOldFailure},
	{"deleting a refused rule leaves the policy", "0.7", upgrade.refusedRuleLeavesThePolicy},
	{"a failed migration can be tried again", "0.1", upgrade.failedMigrationCanBeRetried},
	{"a used restore is not used again", "0.1", upgrade.usedRestoreIsSpent},
	{"a promotion that was rejected as expired needs a new request", "0.9", upgrade.expiredPromotionStaysRejected},
	{"everything can be deleted", "0.1", upgrade.everythingCanBeDeleted},
}

// upgrade is a test of the current operator against one fixture. Failed assertions in its methods fail the current
// step.
type upgrade struct {
	*WithT
	*world
	t *testing.T

	name     string
	stored   *fixture
	rollouts *rollouts
	// unfinished contains the resources that must keep the status and reason of their stored Ready condition until a
	// step completes their pending operation.
	unfinished objects
	// clockOffset is the offset of the operator's clock from real time. The clock starts at the time when the fixture
	// was captured, so that no grace period has expired yet.
	clockOffset *atomic.Int64
}

func TestUpgrade(t *testing.T) {
	files, err := filepath.Glob(filepath.Join("testdata", "*", storedFile))
	NewWithT(t).Expect(files, err).NotTo(BeEmpty())
	for _, file := range files {
		name := filepath.Base(filepath.Dir(file))
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			u := load(t, name)
			for _, step := range steps {
				if !u.isAtLeast(step.since) {
					continue
				}
				t.Run(step.name, func(t *testing.T) {
					inStep := u
					inStep.t, inStep.WithT = t, NewWithT(t)
					step.run(inStep)
				})
			}
		})
	}
}

// load restores a fixture and upgrades the CRDs to the current version.
func load(t *testing.T, name string) upgrade {
	stored, err := readFixture(name)
	u := upgrade{WithT: NewWithT(t), world: &world{}, t: t, name: name, stored: stored, clockOffset: &atomic.Int64{}}
	u.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { u.Expect(u.stop()).To(Succeed()) })
	u.Expect(u.start(t.Context(), stored.Git != nil)).To(Succeed())
	u.Expect(u.restore(t.Context(), stored)).To(Succeed())

	definitions, err := readDefinitions(testenv.Path())
	u.Expect(err).NotTo(HaveOccurred())
	u.Expect(u.applyDefinitions(t.Context(), definitions)).To(Succeed())
	u.clockOffset.Store(int64(time.Until(stored.CapturedAt)))
	u.unfinished = objects{}
	for _, key := range []string{
		rolledBack, restoring, switching, rolledBackByPolicy, rolledBackByRequest, takingOver, editedInRollback, refusedRule,
		expired,
	} {
		u.unfinished[key] = stored.Cluster[key]
	}
	u.rollouts = u.watchRollouts()
	return u
}

// siteFlags returns the site settings of the fixture's scenario script, and those that the upgrade steps ask for.
func (u upgrade) siteFlags() []string {
	flags := []string{"--steward-backup-store=backups", "--steward-peer=cacheOperator:platform:app=peer"}
	if !u.isAtLeast("0.4") {
		return flags
	}
	for _, role := range []string{"gateway", "prometheus", "databaseOperator", "queueOperator"} {
		flags = append(flags, "--steward-peer="+role+":platform:app=peer")
	}
	return append(flags, "--steward-volume-backup-secret=restic", "--steward-route-annotation-keys=login",
		"--steward-wait-image=registry.example.com/terdut-operator:"+charts.Version())
}

func (u upgrade) startOperator() { u.startModules() }

// startModules starts each module with its own role, and returns the functions that stop them.
func (u upgrade) startModules() (stops []func() error) {
	options := controllers.Options{
		Transport: u.world,
		Now:       func() time.Time { return time.Now().Add(time.Duration(u.clockOffset.Load())) },
	}
	flags := flag.NewFlagSet("", flag.ContinueOnError)
	options.Site.AddFlags(flags)
	u.Expect(flags.Parse(u.siteFlags())).To(Succeed())
	start := func() {
		stop, err := u.StartOperator(options)
		u.Expect(err).NotTo(HaveOccurred())
		stops = append(stops, stop)
	}
	start()
	u.Expect(client.IgnoreAlreadyExists(u.Admin.Create(u.t.Context(), testenv.NewOwnerRole()))).To(Succeed())
	for module, kind := range map[string]string{"steward": "Application", "tend": "App"} {
		if len(u.stored.Cluster.ofKind(kind)) > 0 {
			options.Modules = []string{module}
			u.Expect(u.Grant(u.t.Context(), "config", "rbac", module, "role.yaml")).To(Succeed())
			start()
		}
	}
	return stops
}

// isAtLeast reports whether the fixture's objects were created by the given operator version or a later one.
func (u upgrade) isAtLeast(release string) bool {
	return version.MustParseGeneric(firstRelease(u.name)).AtLeast(version.MustParseGeneric(release))
}

// current returns the current state of the cluster and the servers.
func (u upgrade) current() *fixture {
	u.t.Helper()
	f, err := u.dump(u.t.Context())
	u.Expect(err).NotTo(HaveOccurred())
	return f
}

// report is a callback through which a check reports a problem.
type report func(format string, args ...any)

// eventually repeats a check until it reports no problems. On timeout, the failure lists all remaining problems.
func (u upgrade) eventually(check func(now *fixture, problem report)) {
	u.t.Helper()
	u.Eventually(func() (problems []string) {
		now := u.current()
		// This stands in for the quota controller, which does not run here.
		for _, quota := range now.Cluster.ofKind("ResourceQuota") {
			if quota.GetName() == "tend-priority-classes" && field(quota, "status", "hard") == nil {
				u.setStatus(quota, `{"hard": {"pods": "0"}}`)
			}
		}
		check(now, func(format string, args ...any) { problems = append(problems, fmt.Sprintf(format, args...)) })
		slices.Sort(problems)
		return problems
	}).Should(BeEmpty())
}

// patch sends a merge patch.
func (u upgrade) patch(o *unstructured.Unstructured, patch string) {
	u.t.Helper()
	u.Expect(client.IgnoreNotFound(u.Admin.Patch(u.t.Context(), o.DeepCopy(), client.RawPatch(types.MergePatchType, []byte(patch))))).To(Succeed())
}

// annotate sets an annotation, prefixing its name with the object's API group.
func (u upgrade) annotate(o *unstructured.Unstructured, name, value string) {
	u.t.Helper()
	u.patch(o, fmt.Sprintf(`{"metadata": {"annotations": {"%s/%s": %q}}}`, o.GroupVersionKind().Group, name, value))
}

// wake triggers a reconcile of all resources of the given kinds, instead of waiting for the operator to requeue them.
func (u upgrade) wake(kinds ...string) {
	u.t.Helper()
	for _, o := range u.current().Cluster.ofKind(kinds...) {
		u.Expect(client.IgnoreNotFound(u.Admin.Patch(u.t.Context(), o.DeepCopy(), testenv.WakePatch()))).To(Succeed())
	}
}

// reconcileAll requests a reconcile of every resource and waits until the status acknowledges the request. Waiting for
// Ready would not be enough, because the stored status is already Ready.
func (u upgrade) reconcileAll() {
	token := rand.String(8)
	held := u.heldApplications()
	if app := u.unfinished[rolledBackByPolicy]; app != nil {
		held[rolledBackByPolicy] = app
	}
	for key, o := range u.current().Cluster.ofKind(ourKinds...) {
		if held[key] == nil {
			u.annotate(o, "reconcile", token)
		}
	}
	u.reconcileHeld(held)
	u.eventually(func(now *fixture, problem report) {
		for key, o := range now.Cluster.ofKind(ourKinds...) {
			var status struct {
				Reconciled string
				Conditions []metav1.Condition
			}
			u.Expect(convert(o.Object["status"], &status)).To(Succeed())
			ready, stalled := meta.FindStatusCondition(status.Conditions, "Ready"), meta.IsStatusConditionTrue(status.Conditions, "Stalled")
			switch {
			case held[key] != nil: // already checked by reconcileHeld
			case ready == nil || ready.ObservedGeneration != o.GetGeneration() || status.Reconciled != token:
				problem("%s is not reconciled", key)
			case u.unfinished[key] != nil:
				if want := u.readiness(u.unfinished[key]); u.readiness(o) != want {
					problem("%s: Ready was %s, and is %s: %s", key, want, u.readiness(o), ready.Message)
				}
			case key == routesWithoutDomain:
				// The earlier release, which runs after going back, accepts the route.
				isReported := ready.Reason == "ForeignHostname" || *release != ""
				if !isReported || !meta.IsStatusConditionTrue(status.Conditions, "Running") {
					problem("%s must keep running and report its route: %v", key, status.Conditions)
				}
			case stalled != lostDatabase(o) || (ready.Status == metav1.ConditionTrue) == lostDatabase(o):
				problem("%s: Stalled=%t Ready=%s %s: %s", key, stalled, ready.Status, ready.Reason, ready.Message)
			}
		}
	})
}

// routesWithoutDomain is an App that has a route although its class has no domain.
const routesWithoutDomain = "/registry/tendtech.io/apps/notes-bot"

// lostDatabase reports whether an object is a TerdutServer whose spec.database fields were pruned by the CRD of version
// 0.2.
func lostDatabase(o *unstructured.Unstructured) bool {
	database, found := field(o, "spec", "database").(map[string]any)
	return o.GetKind() == "TerdutServer" && found && len(database) == 0
}

// field returns a field of an object, or nil.
func field(o *unstructured.Unstructured, path ...string) any {
	if o == nil {
		return nil
	}
	value, _, _ := unstructured.NestedFieldNoCopy(o.Object, path...) // an error means that the field does not exist
	return value
}

// key returns the API key or webhook key in a Secret, or "".
func (u upgrade) key(o *unstructured.Unstructured) string {
	secret := &corev1.Secret{}
	u.Expect(convert(o, secret)).To(Succeed())
	return string(secret.Data["key"])
}
