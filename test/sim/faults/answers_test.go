package faults

import (
	"io"
	"net/http"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

// These tests have a server that is down, while something still answers in its place.

// answersWith is an answer with a body that is no JSON error.
func answersWith(code int, contentType, body string) refserver.Fault {
	return func(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
		w.Header().Set("Content-Type", contentType)
		w.WriteHeader(code)
		_, _ = io.WriteString(w, body)
	}
}

// outages are what the operator gets from a server without its database, or from a proxy without its server.
var outages = map[string]refserver.Fault{
	"500":           refserver.JSONError(http.StatusInternalServerError, "no database"),
	"502":           refserver.BadGateway,
	"404 as JSON":   refserver.JSONError(http.StatusNotFound, "no route matched"),
	"404 as text":   answersWith(http.StatusNotFound, "text/plain", "404 page not found\n"),
	"403 of a page": answersWith(http.StatusForbidden, "text/html", "<html>"),
	"400":           refserver.JSONError(http.StatusBadRequest, "unknown host"),
	"429":           refserver.TooManyRequests(30 * time.Second),
	"a web page":    answersWith(http.StatusOK, "text/html", "<html>"),
}

// externalPager installs an external server.
func externalPager() steps {
	return steps{
		serve(everything), apply(namespaces), apply(somebodysDeployment, "terdut"), passes(time.Second), bootstrapped, handOver,
		apply(authority, aCertificate), apply(externalServer), passes(time.Second),
	}
}

func TestNoAnswerOfAnOutageEndsACleanUp(t *testing.T) {
	for name, fault := range outages {
		down, up := withFault(refserver.Below("", fault)), together(withFault(nil), passes(soon))
		t.Run(name+"/team", func(t *testing.T) {
			playOnce(t, settled("Scoped", copyKey(teamKey), down, remove(theirChain...), passes(time.Minute), areStillThere(theirChain...),
				up, absent(theirChain...), copiedKeyWorks(false), noStrays)...)
		})
		t.Run(name+"/revocation", func(t *testing.T) {
			playOnce(t, settled("Scoped", copyKey(teamKey), down, patch(theServer, "spec: {credentials: {mode: OperatorOnly}}"),
				passes(time.Minute), up, copiedKeyWorks(false))...)
		})
		t.Run(name+"/external server", func(t *testing.T) {
			playOnce(t, externalPager().and(copyKey(credentials), down, remove(theServer), passes(time.Minute),
				up, absent(theServer), copiedKeyWorks(false))...)
		})
	}
}

// areStillThere checks that objects exist.
func areStillThere(objects ...string) step {
	return each(objects, func(object string) step {
		return on(object, func(*run, *unstructured.Unstructured) error { return nil })
	})
}

func TestEveryOutageLeavesSettledResourcesReady(t *testing.T) {
	for name, fault := range outages {
		down := withFault(refserver.Below("/api", fault))
		// The alert TerdutServerDown follows the condition Available.
		reported := together(ready(theirChain...), says(theirTeam, "CannotPage", serverIsDown),
			says(theServer, "Available", "Unknown ServerUnreachable", "Unknown UnexpectedAnswer", "Unknown RateLimited"))
		over := together(withFault(nil), passes(inTime), says(theirTeam, "CannotPage", ""), ready(allOfThem...))
		t.Run(name, func(t *testing.T) {
			outage := together(down, passes(4*time.Minute), reported, passes(resync), reported,
				withFault(refserver.Below("", refserver.BadGateway)), passes(time.Minute), reported, over)
			playOnce(t, settled("Auto", writesTo(outage, map[string]int{theirTeam: 2, theirRule: 0, theirSwitch: 0, theirSource: 0}))...)
		})
		for _, member := range theirChildren {
			t.Run(name+"/before the probe/"+member, func(t *testing.T) {
				playOnce(t, settled("Auto", down, annotate(member, v1alpha1.AnnotationReconcile, "1"), passes(time.Second), ready(member))...)
			})
		}
	}
}

func TestOneFailingRouteIsNoOutage(t *testing.T) {
	failing := onRoute(wire.ListIntegrations, refserver.JSONError(http.StatusInternalServerError, "internal error"))
	playOnce(t, settled("Auto", withFault(failing), passes(3*resync),
		says(theirSource, "Ready", "Unknown ServerUnreachable"), ready(theServer, theirTeam), says(theirTeam, "CannotPage", ""))...)
}
