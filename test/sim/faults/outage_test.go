package faults

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// These tests have faults that last, and watch the operator meanwhile.

// inTime is how long a dead server may read Ready.
const inTime = 90 * time.Second

func settled(mode string, more ...step) steps {
	return installed(everything, mode).and(passes(time.Second), chain("payments"), passes(2*time.Minute), ready(allOfThem...)).and(more...)
}

func TestDeadServerShows(t *testing.T) {
	for name, c := range map[string]struct {
		fault           refserver.Fault
		condition, says string
	}{
		"bad gateway":      {refserver.BadGateway, "Available", "Unknown ServerUnreachable"},
		"hangs":            {refserver.Hang, "Available", "Unknown ServerUnreachable"},
		"database is down": {refserver.JSONError(http.StatusInternalServerError, "no database"), "Available", "Unknown ServerUnreachable"},
		"key is refused":   {refserver.JSONError(http.StatusUnauthorized, "no"), "Bootstrapped", "False KeyRejected"},
		"key has no right": {refserver.JSONError(http.StatusForbidden, "no"), "Bootstrapped", "False KeyRejected"},
	} {
		t.Run(name, func(t *testing.T) {
			playOnce(t, settled("Auto",
				withFault(refserver.Below("/api/teams", c.fault)), passes(inTime), says(theServer, c.condition, c.says), says(theServer, "Ready", c.says),
				passes(resync), withFault(nil), passes(inTime), ready(allOfThem...))...)
		})
	}
}

func TestOneProbeAMinute(t *testing.T) {
	forget := onServer(func(s *refserver.Server) error { s.ResetRequests(); return nil })
	playOnce(t, settled("Auto", forget, passes(5*time.Minute), onServer(func(s *refserver.Server) error {
		if got := append(s.Calls("GET"), s.Writes()...); !slices.Equal(got, slices.Repeat([]string{"GET /api/teams"}, 5)) {
			return fmt.Errorf("the requests of five minutes: %q", got)
		}
		return nil
	}))...)
}

func TestEmptiedServerIsRepaired(t *testing.T) {
	playOnce(t, settled("Auto", serve(everything), passes(inTime), ready(allOfThem...), checks(readyHasEffect),
		reports("TerdutTeam: Warning DriftCorrected"), reports("TerdutAlertSource: Warning Rotated"))...)
}

func TestSwitchOutlastsFailedEdit(t *testing.T) {
	const kept = "switch watchdog of Payments: alertname=Watchdog 15m0s critical"
	failing := refserver.JSONError(http.StatusInternalServerError, "internal error")
	t.Run("name is taken", func(t *testing.T) {
		playOnce(t, settled("Auto", somebodysChildren("strange"), patch(theirSwitch, "spec: {name: strange, timeout: 20m}"), writesAtMost(0, passes(soon)),
			says(theirSwitch, "Ready", "False NameConflict"), explains(theirSwitch, "temporary name"), serverHas(kept))...)
	})
	t.Run("server fails", func(t *testing.T) {
		playOnce(t, settled("Auto", withFault(onRoute(wire.CreateDeadmanSwitch, failing)),
			patch(theirSwitch, "spec: {timeout: 20m}"), passes(soon),
			says(theirSwitch, "Ready", "Unknown ServerUnreachable"), serverHas(kept))...)
	})
	t.Run("server fails after the deletion", func(t *testing.T) {
		deleted := false
		playOnce(t, settled("Auto", withFault(func(r *http.Request, route string) refserver.Fault {
			if deleted = deleted || r.Method == http.MethodDelete; deleted && route == wire.CreateDeadmanSwitch {
				return failing
			}
			return nil
		}), patch(theirSwitch, "spec: {timeout: 20m}"), passes(soon), explains(theirSwitch, "In the meantime, the temporary dead man's switch"),
			withFault(nil), passes(soon), ready(theirSwitch), noStrays)...)
	})
}

// The API server refuses all writes for five minutes, from the moment at which the server shows a key.
func TestKeyIsHeldUntilStored(t *testing.T) {
	for name, c := range map[string]struct {
		route  string
		before steps
		change step
	}{
		"bootstrap":      {"POST /api/bootstrap", installed(everything, "Auto"), chain("payments")},
		"operator's key": {wire.CreateServiceAccountKey, settled("Auto"), annotate(theServer, v1alpha1.AnnotationRotate, "1")},
		"webhook key":    {wire.CreateIntegration, settled("Auto"), annotate(theirSource, v1alpha1.AnnotationRotate, "1")},
		"team's key":     {wire.CreateServiceAccount, settled("Auto"), remove(teamKey)},
	} {
		t.Run(name, func(t *testing.T) {
			var until time.Time
			keys := 0
			fillUp := withFault(onRoute(c.route, func(w http.ResponseWriter, r *http.Request, next http.Handler) {
				if keys++; keys == 1 {
					until = time.Now().Add(5 * time.Minute)
				}
				next.ServeHTTP(w, r)
			}))
			refuse := refuseRequests("etcdserver: mvcc: database space exceeded", func(string) bool { return time.Now().Before(until) })
			playOnce(t, c.before.and(fillUp, refuse, c.change, passes(forever), ready(allOfThem...), checks(readyHasEffect), noStrays)...)
			if keys != 1 {
				t.Errorf("%d keys were created", keys)
			}
		})
	}
}

// The webhook key in use gets its grace period, even if the next one cannot be stored at first.
func TestKeyInUseOutlastsFailedRotation(t *testing.T) {
	const secret = "Secret payments/alerts-terdut-webhook"
	refuseSecret := refuseRequests("the webhook does not answer", func(request string) bool { return strings.HasSuffix(request, "apply "+secret) })
	for name, end := range map[string]func(*run) error{
		"the refusal ends":      func(r *run) error { r.operator.Cached.Send = r.operator.kubernetes; return nil },
		"the operator restarts": func(r *run) error { r.start(); return nil }, // and loses the new key
	} {
		t.Run(name, func(t *testing.T) {
			playOnce(t, settled("Auto", copyKey(secret), refuseSecret, annotate(theirSource, v1alpha1.AnnotationRotate, "1"), passes(time.Minute),
				says(theirSource, "Ready", "False ApplyFailed"), does(end), passes(10*time.Minute), ready(theirSource), copiedKeyWorks(true),
				passes(time.Hour), copiedKeyWorks(false), checks(readyHasEffect), noStrays)...)
		})
	}
}

func TestRouteOutlastsFailedRotation(t *testing.T) {
	playOnce(t, settled("Auto", patch(theServer, "spec: {networking: {hostname: pager.example.com, gatewayListener: infra/public}}"), passes(time.Minute),
		withFault(refserver.Below(wire.Path(wire.ListServiceAccounts),
			refserver.JSONError(http.StatusInternalServerError, "internal error"))),
		annotate(theServer, v1alpha1.AnnotationRotate, "1"), passes(time.Minute),
		says(theServer, "Bootstrapped", "Unknown ServerUnreachable"), says(theServer, "RouteReady", "True RouteAccepted"))...)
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
	playOnce(t, settled("Auto", patch("Deployment platform/terdut", "spec: {replicas: 3}"), forceOrphan(theirRule), remove(theirRule), passes(time.Minute))...)
	for _, name := range []string{"terdut_drift_corrected_total", "terdut_released_without_cleanup_total"} {
		if got := count()[name] - before[name]; got != 1 {
			t.Errorf("%s has grown by %v", name, got)
		}
	}
}

func TestRotationWithoutGrace(t *testing.T) {
	playOnce(t, settled("Auto", copyKey("Secret payments/alerts-terdut-webhook"), patch(theirSource, "spec: {rotationGrace: 0s}"),
		annotate(theirSource, v1alpha1.AnnotationRotate, "1"), passes(time.Second), ready(theirSource), copiedKeyWorks(false), reports("TerdutAlertSource: Warning Rotated"))...)
}

func TestServerRunsUntilTeamsAreCleanedUp(t *testing.T) {
	playOnce(t, settled("Auto",
		withFault(refserver.Below("", refserver.BadGateway)), each(allOfThem, foreground), passes(soon),
		says(theServer, "Ready", "False TeamsAttached"), says(theirTeam, "Degraded", "True ServerUnreachable"),
		withFault(nil), passes(time.Minute), absent(allOfThem...), absent("Deployment platform/terdut", "Service platform/terdut"), noStrays)...)
}

// playOnce does steps without an injected fault. The operator works only where they say so.
func playOnce(t *testing.T, all ...step) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		r := (&scenario{}).play(t, nil)
		for i, s := range all {
			if err := s.do(r); err != nil {
				t.Fatalf("step %d of %d: %v", i+1, len(all), err)
			}
		}
		for _, wrong := range append(r.wrong, r.leaks()...) {
			t.Error(wrong)
		}
	})
}

// passes has everybody work for a time. As in a cluster, the operator is woken by its own writes, too.
func passes(d time.Duration) step {
	return does(func(r *run) error {
		for end, busy := time.Now().Add(d), 0; busy < 50 && len(r.writes) < 300; busy++ {
			before := r.world.Revision
			r.others()
			if r.round(); r.world.Revision != before {
				r.wake()
				continue
			}
			next := end
			for _, t := range r.turns {
				if !t.at.IsZero() && t.at.Before(next) {
					next = t.at
				}
			}
			if !time.Now().Before(end) {
				return nil
			}
			sleep(time.Until(next))
			busy = 0
		}
		return fmt.Errorf("a hot loop: %q", last5(r.writes))
	})
}

// refuseRequests makes the API server answer matching requests of the running operator with an internal error.
func refuseRequests(message string, matches func(request string) bool) step {
	return does(func(r *run) error {
		r.operator.Cached.Send = func(ctx context.Context, request string, do func() error) error {
			if matches(request) {
				return apierrors.NewInternalError(errors.New(message))
			}
			return r.operator.kubernetes(ctx, request, do)
		}
		return nil
	})
}

func withFault(fault refserver.FaultFunc) step {
	return onServer(func(s *refserver.Server) error { s.SetFault(fault); return nil })
}

func onRoute(wanted string, fault refserver.Fault) refserver.FaultFunc {
	return func(_ *http.Request, route string) refserver.Fault {
		if route == wanted {
			return fault
		}
		return nil
	}
}

// writesAtMost checks the number of writes that the server gets during a step.
func writesAtMost(most int, during step) step {
	return together(onServer(func(s *refserver.Server) error { s.ResetRequests(); return nil }), during, onServer(func(s *refserver.Server) error {
		if writes := s.Writes(); len(writes) > most {
			return fmt.Errorf("%d writes, which end with %q", len(writes), last5(writes))
		}
		return nil
	}))
}

// explains checks the message of Ready.
func explains(name string, parts ...string) step {
	return checks(func(r *run) error {
		message := as[v1alpha1.TerdutTeam](r.find(name)).Status.Conditions[0].Message // all kinds have Ready first
		for _, part := range parts {
			if !strings.Contains(message, part) {
				return fmt.Errorf("%s says %q, without %q", name, message, part)
			}
		}
		return nil
	})
}

// reports checks that there was an Event.
func reports(part string) step {
	return checks(func(r *run) error {
		if !strings.Contains(strings.Join(r.events, "\n"), part) {
			return fmt.Errorf("no Event %q", part)
		}
		return nil
	})
}

var noStrays = checks(func(r *run) error {
	if strays := r.strays(); len(strays) > 0 {
		return fmt.Errorf("strays: %q", strays)
	}
	return nil
})

// In a cluster, no event announces this Secret.
func TestLateWebhookSecretIsPolled(t *testing.T) {
	playOnce(t, installed(everything, "OperatorOnly").and(passes(time.Second), somebodysTeam("Payments"), somebodysChildren("watchdog", "alerts"),
		chain("platform"), patch(ourSource, "spec: {existingKeySecretRef: {name: saved}}"), passes(2*time.Minute), says(ourSource, "Ready", "False SecretNotFound"),
		checks(func(r *run) error {
			if next := time.Until(r.turns[world.IDOf(r.find(ourSource))].at); next > inTime {
				return fmt.Errorf("the next reconcile is in %s", next)
			}
			return nil
		}))...)
}
