package faults

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

// These tests have a server that differs from openapi/terdut.yaml, much of which is a guess.

// Each difference ends in a condition with method, path and property.
func TestWrongAssumptions(t *testing.T) {
	const accountKey = wire.CreatedServiceAccountKey + "." + wire.CreatedServiceAccountKeyKey
	page := func(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
		w.Header().Set("Content-Type", "text/html")
		_, _ = io.WriteString(w, "<html>")
	}
	noRoute := func(w http.ResponseWriter, r *http.Request, _ http.Handler) { http.NotFound(w, r) }
	const noEffect = " had no effect"
	for name, c := range map[string]struct {
		route  string
		fault  refserver.Fault
		object string
		says   string
		// afterRequest follows the request in the message, so that a longer path does not match.
		afterRequest string
	}{
		"key has another name": {
			wire.CreateIntegration, inAnswer(at(wire.CreatedIntegrationKey, renamed)),
			theirSource, strconv.Quote(wire.CreatedIntegrationKey), ":",
		},
		"url has another name": {
			wire.CreateIntegration, inAnswer(at(wire.CreatedIntegrationURL, renamed)),
			theirSource, strconv.Quote(wire.CreatedIntegrationURL), ":",
		},
		"levels are ignored": {
			wire.PutEscalation, inRequest(at(wire.EscalationPolicyLevels, dropped)),
			theirRule, strconv.Quote(wire.EscalationPolicyLevels), noEffect,
		},
		"groups are ignored": {
			wire.SetTeamOIDCGroups, inRequest(at(wire.OIDCGroupsMemberGroup, dropped)),
			theirTeam, strconv.Quote(wire.TeamMemberGroup), noEffect,
		},
		"another matcher": {
			wire.CreateDeadmanSwitch, inRequest(at(wire.DeadmanSwitchRequestMatcher, setTo("a=b"))),
			theirSwitch, strconv.Quote(wire.DeadmanSwitchMatcher), noEffect,
		},
		"another timeout": {
			wire.CreateDeadmanSwitch, inRequest(at(wire.DeadmanSwitchRequestTimeout, setTo("1h"))),
			theirSwitch, strconv.Quote(wire.DeadmanSwitchTimeout), noEffect,
		},
		"bootstrap key is nested": {
			wire.Bootstrap, inAnswer(at(wire.BootstrapResultKey, nested)),
			theServer, strconv.Quote(wire.BootstrapResultKey), ":",
		},
		"a new key is nested": {
			wire.CreateServiceAccount, inAnswer(at(accountKey, nested)),
			theServer, strconv.Quote(accountKey), ":",
		},
		"accounts have no team": {
			wire.CreateServiceAccount, inRequest(at(wire.CreateServiceAccountRequestTeamID, dropped)),
			theirTeam, strconv.Quote(wire.CreatedServiceAccountTeamID), noEffect,
		},
		"no route, as text":   {wire.CreateDeadmanSwitch, noRoute, theirSwitch, "route", ":"},
		"no route, as a page": {wire.ListIntegrations, page, theirSource, "route", ":"},
		"no route, as JSON":   {wire.PutEscalation, refserver.JSONError(http.StatusNotFound, "no"), theirRule, "404", ":"},
		"204 without effect":  {"PUT /api/teams/{teamID}", ignored, theirTeam, `"name"`, noEffect},
		"204 to a PATCH, too": {wire.RenameIntegration, ignored, theirSource, strconv.Quote(wire.IntegrationName), noEffect},
	} {
		t.Run(name, func(t *testing.T) {
			request := wire.Masked(c.route)
			meet(t, everything, onRoute(c.route, c.fault),
				says(c.object, "Ready", "Unknown UnexpectedAnswer", "False UnexpectedAnswer"), explains(c.object, request+c.afterRequest, c.says))
		})
	}
}

func TestTeamIsNamedAlthoughGroupsAreIgnored(t *testing.T) {
	meet(t, everything, onRoute(wire.SetTeamOIDCGroups, ignored),
		explains(theirTeam, strconv.Quote(wire.TeamMemberGroup)), onServer(func(s *refserver.Server) error {
			if name := s.Teams()[0].Name; name != "Payments" {
				return fmt.Errorf("the team is named %q", name)
			}
			return nil
		}))
}

func ignored(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
	w.WriteHeader(http.StatusNoContent)
}

func TestDeletionWithoutEffect(t *testing.T) {
	for _, fault := range []refserver.Fault{ignored, refserver.JSONError(http.StatusNotFound, "no such route")} {
		meet(t, everything, onRoute(wire.DeleteIntegration, fault), remove(theirSource), passes(time.Minute),
			says(theirSource, "Degraded", "True UnexpectedAnswer"), explains(theirSource, wire.Masked(wire.DeleteIntegration)))
	}
}

// What does no harm is no failure, and causes neither a Warning nor a write at rest.
func TestHarmlessDifferences(t *testing.T) {
	for name, fault := range map[string]refserver.FaultFunc{
		"JSON 404 for service accounts": refserver.Below(wire.Path(wire.ListServiceAccounts),
			refserver.JSONError(http.StatusNotFound, "not found")),
		"204 to PUT and PATCH": func(r *http.Request, _ string) refserver.Fault {
			if r.Method != http.MethodPut && r.Method != http.MethodPatch {
				return nil
			}
			return func(w http.ResponseWriter, r *http.Request, next http.Handler) {
				next.ServeHTTP(httptest.NewRecorder(), r)
				w.WriteHeader(http.StatusNoContent)
			}
		},
		"other spellings": refserver.Below("", inAnswer(func(_ string, o object, name string) {
			other := map[string]string{"15m0s": "900s", "5m0s": "300s", "alertname=Watchdog": `{alertname="Watchdog"}`, "critical": "CRITICAL", "alertmanager": "Alertmanager", "Payments": "payments"}
			if spelled, ok := other[fmt.Sprint(o[name])]; ok {
				o[name] = spelled
			}
		})),
	} {
		t.Run(name, func(t *testing.T) {
			meet(t, everything, fault, ready(allOfThem...), checks(func(r *run) error {
				warnings := slices.DeleteFunc(r.events, func(e string) bool { return !strings.Contains(e, "Warning") })
				if writes := r.writesAtRest(); len(writes)+len(warnings) > 0 {
					return fmt.Errorf("writes at rest: %q, Events: %q", writes, warnings)
				}
				return nil
			}))
		})
	}
}

func TestUnreadableBootstrapIsKept(t *testing.T) {
	repair := on(credentials, func(r *run, secret *unstructured.Unstructured) error {
		var answer map[string]struct{ Value string }
		if err := json.Unmarshal([]byte(secretData(secret)["bootstrap-answer"]), &answer); err != nil {
			return fmt.Errorf("the answer is not in the Secret: %w", err)
		}
		return patch(credentials, "stringData: {key: '"+answer[wire.BootstrapResultKey].Value+"'}").do(r)
	})
	meet(t, everything, onRoute("POST /api/bootstrap", inAnswer(at(wire.BootstrapResultKey, nested))),
		explains(theServer, "bootstrap-answer"), repair, passes(soon), ready(allOfThem...))
}

// Whichever property of an answer is missing or has another name, and whichever of a request is ignored: nothing is Ready
// without its effect, and nothing loops.
func TestAnyPropertyDiffers(t *testing.T) {
	type property struct {
		route, path string
		request     bool
	}
	seen, random := map[property]bool{}, rand.New(rand.NewPCG(21, 1))
	for _, options := range []refserver.Options{everything, today} {
		var found []property
		t.Run("find the properties", func(t *testing.T) {
			meet(t, options, func(_ *http.Request, route string) refserver.Fault {
				note := func(request bool) edit {
					return func(path string, _ object, _ string) {
						if p := (property{route, path, request}); !seen[p] {
							seen[p], found = true, append(found, p)
						}
					}
				}
				return func(w http.ResponseWriter, r *http.Request, next http.Handler) {
					inRequest(note(true))(w, r, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { inAnswer(note(false))(w, r, next) }))
				}
			}, ready(allOfThem...))
		})
		if len(found) == 0 {
			t.Fatal("no property was found")
		}
		for n, p := range found {
			name, fault := "ignored", inRequest(at(p.path, dropped))
			if !p.request {
				i := random.IntN(2)
				name, fault = []string{"dropped", "renamed"}[i], inAnswer(at(p.path, []func(object, string){dropped, renamed}[i]))
			}
			if testing.Short() && n%shortStride != 0 {
				continue
			}
			t.Run(fmt.Sprintf("%s %s %s", p.route, p.path, name), func(t *testing.T) {
				t.Parallel()
				meet(t, options, onRoute(p.route, fault))
			})
		}
	}
}

// meet installs everything on a server with a fault and rotates the operator's key. It checks what holds on any server, and
// then does the steps.
func meet(t *testing.T, options refserver.Options, fault refserver.FaultFunc, then ...step) {
	t.Helper()
	playOnce(t, steps{
		serve(options), withFault(fault), apply(namespaces), apply(server, "Auto"), passes(time.Second), chain("payments"), passes(time.Minute),
		annotate(theServer, v1alpha1.AnnotationRotate, "1"), passes(resync), checks(readyHasEffect),
		// Four objects may each try again every five minutes, with up to two writes.
		writesAtMost(4*3*2, passes(resync)), checks(readyHasEffect),
	}.and(then...)...)
}

// readyHasEffect checks that each object says whether it is Ready, and that the server has what it asks for if it is.
func readyHasEffect(r *run) error {
	opens := func(secret, key, what string) step {
		return checks(func(r *run) error {
			if got := r.opens(secretData(r.find(secret))[key]); !strings.Contains(got, what) {
				return fmt.Errorf("%s of %s is %q", key, secret, got)
			}
			return nil
		})
	}
	has := func(pattern string) step {
		return checks(func(r *run) error {
			if all := contents(r.servers["platform/terdut"]); !slices.ContainsFunc(all, regexp.MustCompile(pattern).MatchString) {
				return fmt.Errorf("the server has no %q, but %q", pattern, all)
			}
			return nil
		})
	}
	const hook = "Secret payments/alerts-terdut-webhook"
	for name, effect := range map[string]step{
		theServer:   opens(credentials, "key", "a live key"),
		theirTeam:   has(`^team Payments groups "payments" "leads"$`),
		theirSwitch: has(`^switch watchdog of .*: alertname=Watchdog 15m0s critical$`),
		theirSource: together(has(`^integration alerts of .*: alertmanager$`), opens(hook, "key", "the live key"),
			opens(hook, "url", wire.WebhookPrefix+"the live key")),
		theirRule: together(has(`^policy of .*: repeat 2, first level 5m0s`), onServer(func(s *refserver.Server) error {
			want := []terdutapi.EscalationTarget{{Kind: "oncall"}, {Kind: "user", UserID: new(int64(1))}}
			if got := s.Escalation(oldestTeam(s)).Levels[0].Targets; !reflect.DeepEqual(got, want) {
				return fmt.Errorf("the policy pages %v", got)
			}
			return nil
		})),
	} {
		switch conditionOf(r.find(name), "Ready") {
		case "":
			return errors.New(name + " has no condition Ready")
		case "True Ready":
			if err := effect.do(r); err != nil {
				return fmt.Errorf("%s is Ready: %w", name, err)
			}
		}
	}
	return nil
}

// object is a JSON object of any shape, and edit is called for each property in a body. path is such as "levels.timeout".
type (
	object = map[string]any
	edit   func(path string, parent object, name string)
)

func dropped(o object, name string) { delete(o, name) }

func renamed(o object, name string) { o[name+"_v2"] = o[name]; delete(o, name) }

func nested(o object, name string) { o[name] = object{"value": o[name]} }

func setTo(value string) func(object, string) { return func(o object, name string) { o[name] = value } }

// at changes the properties with a path.
func at(wanted string, change func(object, string)) edit {
	return func(path string, o object, name string) {
		if path == wanted {
			change(o, name)
		}
	}
}

func (e edit) walk(prefix string, value any) {
	switch value := value.(type) {
	case []any:
		for _, item := range value {
			e.walk(prefix, item)
		}
	case object:
		for _, name := range slices.Sorted(maps.Keys(value)) {
			e.walk(prefix+name+".", value[name])
			e(prefix+name, value, name)
		}
	}
}

func (e edit) body(raw []byte) []byte {
	var value any
	if json.Unmarshal(raw, &value) != nil {
		return raw
	}
	e.walk("", value)
	raw, err := json.Marshal(value)
	must(err)
	return raw
}

func inRequest(e edit) refserver.Fault {
	return func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		raw, err := io.ReadAll(r.Body)
		must(err)
		r.Body = io.NopCloser(bytes.NewReader(e.body(raw)))
		next.ServeHTTP(w, r)
	}
}

func inAnswer(e edit) refserver.Fault {
	return func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		answer := httptest.NewRecorder()
		next.ServeHTTP(answer, r)
		maps.Copy(w.Header(), answer.Header())
		w.WriteHeader(answer.Code)
		_, _ = w.Write(e.body(answer.Body.Bytes()))
	}
}
