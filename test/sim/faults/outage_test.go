package faults

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/metrics"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// The tests in this file simulate long-lasting failures, and check how the operator behaves during them.

// detectionTime is the longest time for which a TerdutServer may still report Ready after the server has failed.
const detectionTime = 90 * time.Second

func TestDeadServerShows(t *testing.T) {
	for name, c := range map[string]struct {
		fault           refserver.Fault
		condition, want string
	}{
		"bad gateway": {refserver.BadGateway, "Available", "Unknown ServerUnreachable"},
		"hangs":       {refserver.Hang, "Available", "Unknown ServerUnreachable"},
		"database is down": {refserver.JSONError(http.StatusInternalServerError, "no database"), "Available",
			"Unknown ServerUnreachable"},
		"key is refused":   {refserver.JSONError(http.StatusUnauthorized, "no"), "Bootstrapped", "False KeyRejected"},
		"key has no right": {refserver.JSONError(http.StatusForbidden, "no"), "Bootstrapped", "False KeyRejected"},
	} {
		t.Run(name, func(t *testing.T) {
			runWithoutSettling(t, givenReadyTeam("Auto",
				setServerFault(refserver.Below("/api/teams", c.fault)), runFor(detectionTime),
				expectCondition(terdutServer, c.condition, c.want), expectCondition(terdutServer, "Ready", c.want),
				runFor(resync),
				setServerFault(nil), runFor(detectionTime), expectReady(serverAndTenant...),
			)...)
		})
	}
}

func TestOneProbeAMinute(t *testing.T) {
	resetRequests := withServer(func(s *refserver.Server) error { s.ResetRequests(); return nil })
	runWithoutSettling(t, givenReadyTeam("Auto",
		resetRequests, runFor(5*time.Minute),
		withServer(func(s *refserver.Server) error {
			if got := append(s.Calls("GET"), s.Writes()...); !slices.Equal(got,
				slices.Repeat([]string{"GET /api/teams"}, 5)) {
				return fmt.Errorf("the server received %q in five minutes, want one probe a minute", got)
			}
			return nil
		}),
	)...)
}

func TestEmptiedServerIsRepaired(t *testing.T) {
	runWithoutSettling(t, givenReadyTeam("Auto",
		startServer(fullServer), runFor(detectionTime), expectReady(serverAndTenant...),
		assertion(checkReadyMatchesServer), expectEvent("TerdutTeam: Warning DriftCorrected"),
		expectEvent("TerdutAlertSource: Warning Rotated"),
	)...)
}

func TestSwitchOutlastsFailedEdit(t *testing.T) {
	const originalSwitch = "switch watchdog of Payments: alertname=Watchdog 15m0s critical"
	failing := refserver.JSONError(http.StatusInternalServerError, "internal error")
	t.Run("name is taken", func(t *testing.T) {
		runWithoutSettling(t, givenReadyTeam("Auto",
			createUnmanagedChildren("strange"),
			patch(tenantSwitch, "spec: {name: strange, timeout: 20m}"),
			limitServerWrites(0, runFor(shortWait)), expectCondition(tenantSwitch, "Ready", "False NameConflict"),
			expectReadyMessage(tenantSwitch, "temporary name"), expectOnServer(originalSwitch),
		)...)
	})
	t.Run("server fails", func(t *testing.T) {
		runWithoutSettling(t, givenReadyTeam("Auto", setServerFault(faultOnRoute(wire.CreateDeadmanSwitch, failing)),
			patch(tenantSwitch, "spec: {timeout: 20m}"), runFor(shortWait),
			expectCondition(tenantSwitch, "Ready", "Unknown ServerUnreachable"), expectOnServer(originalSwitch))...)
	})
	t.Run("server fails after the deletion", func(t *testing.T) {
		deleted := false
		runWithoutSettling(t, givenReadyTeam("Auto",
			setServerFault(func(r *http.Request, route string) refserver.Fault {
				if deleted = deleted || r.Method == http.MethodDelete; deleted && route == wire.CreateDeadmanSwitch {
					return failing
				}
				return nil
			}),
			patch(tenantSwitch, "spec: {timeout: 20m}"), runFor(shortWait),
			expectReadyMessage(tenantSwitch, "In the meantime, the temporary dead man's switch"),
			setServerFault(nil), runFor(shortWait), expectReady(tenantSwitch), expectNoStrays(),
		)...)
	})
}

// The API server rejects all writes for five minutes, starting when terdut-server returns a new key. The operator must
// keep that key in memory until it can store it, instead of creating more keys.
func TestKeyIsHeldUntilStored(t *testing.T) {
	for name, c := range map[string]struct {
		route  string
		before steps
		change step
	}{
		"bootstrap": {"POST /api/bootstrap", givenServer(fullServer, "Auto"), applyTeamWithChildren("payments")},
		"operator's key": {wire.CreateServiceAccountKey, givenReadyTeam("Auto"),
			annotate(terdutServer, v1alpha1.AnnotationRotate, "1")},
		"webhook key": {wire.CreateIntegration, givenReadyTeam("Auto"),
			annotate(tenantSource, v1alpha1.AnnotationRotate, "1")},
		"team's key": {wire.CreateServiceAccount, givenReadyTeam("Auto"), remove(teamKeySecret)},
	} {
		t.Run(name, func(t *testing.T) {
			var until time.Time
			keys := 0
			startOutageOnNewKey := setServerFault(faultOnRoute(c.route,
				func(w http.ResponseWriter, r *http.Request, next http.Handler) {
					if keys++; keys == 1 {
						until = time.Now().Add(5 * time.Minute)
					}
					next.ServeHTTP(w, r)
				}))
			failWrites := failKubernetesRequests("etcdserver: mvcc: database space exceeded", func(string) bool {
				return time.Now().Before(until)
			})
			runWithoutSettling(t, c.before.and(
				startOutageOnNewKey,
				failWrites,
				c.change, runFor(longWait), expectReady(serverAndTenant...), assertion(checkReadyMatchesServer),
				expectNoStrays(),
			)...)
			if keys != 1 {
				t.Errorf("%d keys were created, want 1", keys)
			}
		})
	}
}

// During a rotation, the old webhook key stays valid for its full grace period, even if the first attempts to store the
// new key fail.
func TestKeyInUseOutlastsFailedRotation(t *testing.T) {
	const secret = "Secret payments/alerts-terdut-webhook"
	failSecretWrites := failKubernetesRequests("the webhook does not answer", func(request string) bool {
		return strings.HasSuffix(request, "apply "+secret)
	})
	for name, end := range map[string]func(*run) error{
		"the refusal ends": func(r *run) error {
			r.operator.Cached.Send = r.operator.sendToKubernetes
			return nil
		},
		// A restart loses the new key, which exists only in memory.
		"the operator restarts": func(r *run) error { r.startOperator(); return nil },
	} {
		t.Run(name, func(t *testing.T) {
			runWithoutSettling(t, givenReadyTeam("Auto",
				saveKey(secret),
				failSecretWrites,
				annotate(tenantSource, v1alpha1.AnnotationRotate, "1"), runFor(time.Minute),
				expectCondition(tenantSource, "Ready", "False ApplyFailed"),
				action(end), runFor(10*time.Minute), expectReady(tenantSource), expectSavedKeyValid(true),
				runFor(time.Hour), expectSavedKeyValid(false), assertion(checkReadyMatchesServer), expectNoStrays(),
			)...)
		})
	}
}

func TestRouteOutlastsFailedRotation(t *testing.T) {
	runWithoutSettling(t, givenReadyTeam("Auto",
		patch(terdutServer, "spec: {networking: {hostname: pager.example.com, gatewayListener: infra/public}}"),
		runFor(time.Minute),
		setServerFault(refserver.Below(wire.Path(wire.ListServiceAccounts),
			refserver.JSONError(http.StatusInternalServerError, "internal error"))),
		annotate(terdutServer, v1alpha1.AnnotationRotate, "1"), runFor(time.Minute),
		expectCondition(terdutServer, "Bootstrapped", "Unknown ServerUnreachable"),
		expectCondition(terdutServer, "RouteReady", "True RouteAccepted"),
	)...)
}

func TestCounters(t *testing.T) {
	count := func() map[string]float64 {
		families, err := metrics.Registry.Gather()
		must(err)
		sums := map[string]float64{}
		for _, family := range families {
			for _, series := range family.GetMetric() {
				sums[family.GetName()] += series.GetCounter().GetValue()
			}
		}
		return sums
	}
	before := count()
	runWithoutSettling(t, givenReadyTeam("Auto",
		patch("Deployment platform/terdut", "spec: {replicas: 3}"), forceOrphan(tenantRule), remove(tenantRule),
		runFor(time.Minute),
	)...)
	for _, name := range []string{"terdut_drift_corrected_total", "terdut_released_without_cleanup_total"} {
		if got := count()[name] - before[name]; got != 1 {
			t.Errorf("%s increased by %v, want 1", name, got)
		}
	}
}

func TestRotationWithoutGrace(t *testing.T) {
	runWithoutSettling(t, givenReadyTeam("Auto",
		saveKey("Secret payments/alerts-terdut-webhook"),
		patch(tenantSource, "spec: {rotationGrace: 0s}"),
		annotate(tenantSource, v1alpha1.AnnotationRotate, "1"), runFor(time.Second), expectReady(tenantSource),
		expectSavedKeyValid(false), expectEvent("TerdutAlertSource: Warning Rotated"),
	)...)
}

func TestDeletedServerIsWatchedWhileItHasTeams(t *testing.T) {
	expectCannotPage := expectCondition(tenantTeam, "CannotPage", "True ServerDown")
	runWithoutSettling(t, givenReadyTeam("Auto",
		remove(terdutServer), runFor(shortWait), expectCondition(terdutServer, "Available", "True Available"),
		setServerFault(refserver.Below("", refserver.BadGateway)), runFor(2*time.Minute),
		expectCondition(terdutServer, "Available", "Unknown ServerUnreachable"), expectCannotPage,
		setServerFault(nil), runFor(2*time.Minute),
		expectField(tenantTeam, `{.status.conditions[?(@.reason=="ServerDown")].type}`, ""),
		annotate(terdutServer, v1alpha1.AnnotationForceOrphan, "true"), runFor(shortWait),
		expectAbsent(terdutServer), expectCannotPage,
	)...)
}

func TestServerRunsUntilTeamsAreCleanedUp(t *testing.T) {
	runWithoutSettling(t, givenReadyTeam("Auto",
		setServerFault(refserver.Below("", refserver.BadGateway)),
		forEach(serverAndTenant, removeInForeground), runFor(shortWait),
		expectCondition(terdutServer, "Ready", "False TeamsAttached"),
		expectCondition(tenantTeam, "Degraded", "True ServerUnreachable"),
		setServerFault(nil), runFor(time.Minute), expectAbsent(serverAndTenant...),
		expectAbsent("Deployment platform/terdut", "Service platform/terdut"), expectNoStrays(),
	)...)
}

// The operator must poll for a missing existingKeySecretRef Secret, because a real cluster sends it no watch event when
// that Secret is created.
func TestLateWebhookSecretIsPolled(t *testing.T) {
	runWithoutSettling(t, givenServer(fullServer, "OperatorOnly").and(
		runFor(time.Second),
		createUnmanagedTeam("Payments"),
		createUnmanagedChildren("watchdog", "alerts"),
		applyTeamWithChildren("platform"),
		patch(platformSource, "spec: {existingKeySecretRef: {name: saved}}"), runFor(2*time.Minute),
		expectCondition(platformSource, "Ready", "False SecretNotFound"),
		assertion(func(r *run) error {
			if next := time.Until(r.queue[world.IDOf(r.find(platformSource))].requeueAt); next > detectionTime {
				return fmt.Errorf("the next reconcile is in %s", next)
			}
			return nil
		}),
	)...)
}
