package faults

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

// startServer starts an empty terdut-server for the TerdutServer platform/terdut. It replaces any existing server.
func startServer(o refserver.Options) step {
	return action(func(r *run) (err error) {
		o := o
		// Skip the OpenAPI validation, because these tests send too many requests. The integration tests validate all
		// traffic.
		o.SkipValidation = true
		r.servers["platform/terdut"], err = refserver.New(o)
		return err
	})
}

// givenServer starts a terdut-server, and applies a TerdutServer with the given credentials mode.
func givenServer(o refserver.Options, mode string) steps {
	return steps{startServer(o), together(apply(namespacesYAML), apply(serverYAML, mode))}
}

// givenExternalServer sets up a terdut-server that the operator does not deploy, and a TerdutServer that connects to
// it.
func givenExternalServer() steps {
	return steps{
		startServer(fullServer), apply(namespacesYAML), apply(foreignDeploymentYAML, "terdut"), runFor(time.Second),
		bootstrapManually(), provideAdminKey(),
		apply(caSecretYAML, caCertificate), apply(externalServerYAML), runFor(time.Second),
	}
}

// givenReadyTeam installs a server and a tenant team with its children, waits until all are Ready, and appends the
// additional steps. It is meant for runWithoutSettling.
func givenReadyTeam(mode string, more ...step) steps {
	return givenServer(fullServer, mode).and(
		runFor(time.Second),
		applyTeamWithChildren("payments"), runFor(2*time.Minute), expectReady(serverAndTenant...),
	).and(more...)
}

func givenTwoTeams() steps {
	return givenServer(fullServer, "OperatorOnly").and(together(
		applyTeamWithChildren("payments"), apply(teamYAML, "payments", "orders", "Orders"),
	))
}

// applyTeam applies a TerdutTeam named payments in the given namespace.
func applyTeam(namespace string) step { return apply(teamYAML, namespace, "payments", "Payments") }

// applyTeamWithChildren applies the payments team with an escalation rule, a dead man's switch and an alert source.
func applyTeamWithChildren(namespace string) step {
	return together(
		applyTeam(namespace), apply(ruleYAML, namespace, "policy", "5m"), apply(switchYAML, namespace, "payments"),
		apply(sourceYAML, namespace, "payments"),
	)
}

// setTeamRef changes spec.teamRef of escalation rules, dead man's switches or alert sources.
func setTeamRef(team string, members ...string) step {
	return forEach(members, func(member string) step {
		return patch(member, "spec: {teamRef: {name: "+team+"}}")
	})
}

// moveChildren moves the tenant's escalation rule, dead man's switch and alert source to another team.
func moveChildren(team string) step { return setTeamRef(team, tenantChildren...) }

// forceOrphan annotates the objects so that they can be deleted without any cleanup on the server.
func forceOrphan(objects ...string) step {
	return forEach(objects, func(object string) step {
		return annotate(object, v1alpha1.AnnotationForceOrphan, "true")
	})
}

// withServer returns an action that accesses the terdut-server directly, without involving the operator.
func withServer(do func(*refserver.Server) error) step {
	return action(func(r *run) error { return do(r.servers["platform/terdut"]) })
}

// withServerUser returns an action that calls do with an admin client and the ID of the named terdut-server user.
func withServerUser(name string, do func(api *terdutapi.Client, id int64) error) step {
	return withServer(func(s *refserver.Server) error {
		users, err := s.Admin().ListUsers(ctx)
		must(err)
		i := slices.IndexFunc(users, func(user terdutapi.User) bool { return user.Username == name })
		return do(s.Admin(), users[i].ID)
	})
}

// setServerFault makes the terdut-server misbehave until the next call. A nil fault restores its normal behaviour.
func setServerFault(fault refserver.FaultFunc) step {
	return withServer(func(s *refserver.Server) error { s.SetFault(fault); return nil })
}

func faultOnRoute(wanted string, fault refserver.Fault) refserver.FaultFunc {
	return func(_ *http.Request, route string) refserver.Fault {
		if route == wanted {
			return fault
		}
		return nil
	}
}

// bootstrapManually creates the server's first user before the operator can.
func bootstrapManually() step {
	return withServer(createFirstUser)
}

// raceBootstrap creates the server's first user just as the operator's bootstrap request arrives.
func raceBootstrap() step {
	return withServer(func(s *refserver.Server) error {
		s.SetFault(func(_ *http.Request, route string) refserver.Fault {
			if route != "POST /api/bootstrap" || len(s.Users()) > 0 {
				return nil
			}
			return func(w http.ResponseWriter, req *http.Request, next http.Handler) {
				must(createFirstUser(s))
				next.ServeHTTP(w, req)
			}
		})
		return nil
	})
}

func createFirstUser(s *refserver.Server) error {
	_, err := s.Admin().CreateUser(ctx, "somebody", "somebody@example.com")
	return err
}

// provideAdminKey creates an API key for the user who bootstrapped the server manually, and stores it in the Secret
// named admin.
func provideAdminKey() step {
	return action(func(r *run) error {
		s := r.servers["platform/terdut"]
		for _, u := range s.Users() {
			if u.Username == "somebody" {
				key, err := s.Admin().CreateAPIKey(ctx, u.ID, terdutapi.CreateKeyRequest{Name: "for the operator"})
				must(err)
				return apply(secretYAML, "admin", "key: "+key.Key).do(r)
			}
		}
		return errors.New("the server has not been bootstrapped manually")
	})
}

// revokeAllKeys revokes every key on the server.
func revokeAllKeys() step {
	return withServer(func(s *refserver.Server) error {
		for _, k := range s.LiveKeys() {
			must(s.Admin().DeleteAPIKey(ctx, k.UserID, k.ID))
		}
		return nil
	})
}

// createUnmanagedTeam creates a team directly on the server, without a TerdutTeam.
func createUnmanagedTeam(name string) step {
	return withServer(func(s *refserver.Server) error { _, err := s.Admin().CreateTeam(ctx, name); return err })
}

var unmanagedPolicy = terdutapi.EscalationPolicy{Levels: []terdutapi.EscalationLevel{
	{Timeout: "1h", Targets: []terdutapi.EscalationTarget{{Kind: terdutapi.TargetOnCall}}},
}}

// createUnmanagedChildren creates a dead man's switch and an integration in the server's oldest team, and an escalation
// policy if the team has none. The switch takes the first of the names, and the integration takes the last.
func createUnmanagedChildren(names ...string) step {
	return withServer(func(s *refserver.Server) error {
		id, api := oldestTeamID(s), s.Admin()
		_, err := api.CreateDeadmanSwitch(ctx, id,
			terdutapi.DeadmanSwitchRequest{
				Name:     names[0],
				Matcher:  "alertname=Strange",
				Timeout:  "1h",
				Severity: "warning",
			})
		must(err)
		_, err = api.CreateIntegration(ctx, id,
			terdutapi.CreateIntegrationRequest{Kind: "alertmanager", Name: names[len(names)-1]})
		must(err)
		if len(s.Escalation(id).Levels) == 0 {
			_, err = api.PutEscalation(ctx, id, unmanagedPolicy)
		}
		return err
	})
}

// oldestTeamID returns the ID of the team that was created first.
func oldestTeamID(s *refserver.Server) int64 { return s.Teams()[len(s.Teams())-1].ID }

// deleteServerTeams deletes every team directly on the server.
func deleteServerTeams() step {
	return withServer(func(s *refserver.Server) error {
		for _, t := range s.Teams() {
			must(s.Admin().DeleteTeam(ctx, t.ID))
		}
		return nil
	})
}

// deleteServerIntegrations deletes every integration directly on the server.
func deleteServerIntegrations() step {
	return withServer(func(s *refserver.Server) error {
		for _, t := range s.Teams() {
			for _, i := range s.Integrations(t.ID) {
				must(s.Admin().DeleteIntegration(ctx, t.ID, i.ID))
			}
		}
		return nil
	})
}

// backUpServer saves a copy of the server's database.
func backUpServer() step {
	return action(func(r *run) (err error) {
		r.saved["server"], err = r.servers["platform/terdut"].Backup()
		return err
	})
}

// restoreServer restores the server's database from the copy that backUpServer saved.
func restoreServer() step {
	return action(func(r *run) error {
		return r.servers["platform/terdut"].Restore(r.saved["server"].([]byte))
	})
}

// saveKey copies the key from a Secret, as any user with read access could. Use expectSavedKeyValid to check later
// whether the server still accepts it.
func saveKey(secret string) step {
	return withObject(secret, func(r *run, o *unstructured.Unstructured) error {
		r.saved["key"] = secretData(o)["key"]
		r.saved["key of"] = secret
		return expectSavedKeyValid(true).do(r)
	})
}

func expectSavedKeyValid(want bool) step {
	return assertion(func(r *run) error {
		if opens := r.describeSecretValue(r.saved["key"].(string)); (opens != invalidKeyText) != want {
			return fmt.Errorf("the key saved from %s is %s, want valid: %t", r.saved["key of"], opens, want)
		}
		return nil
	})
}

// expectOperatorKeyMissing checks that the TerdutServer reports that the operator has no working API key. It accepts
// several condition reasons, because the operator cannot tell whether a user bootstrapped the server or the response to
// its own bootstrap request was lost.
func expectOperatorKeyMissing() step {
	return expectCondition(terdutServer, "Bootstrapped",
		"False "+v1alpha1.ReasonAlreadyBootstrapped, "False "+v1alpha1.ReasonBootstrapKeyLost,
		"False "+v1alpha1.ReasonKeyRejected)
}

// expectOnServer checks that the output of serverContents includes each of the lines.
func expectOnServer(lines ...string) step {
	return assertion(func(r *run) (failed error) {
		has := serverContents(r.servers["platform/terdut"])
		for _, line := range lines {
			if !slices.Contains(has, line) {
				failed = errors.Join(failed,
					fmt.Errorf("the server does not have %q; it has %q", line, has))
			}
		}
		return failed
	})
}

// expectChildrenInTeam checks that the server has exactly one escalation policy, dead man's switch and integration, and
// that all three belong to the given team.
func expectChildrenInTeam(team string) step {
	return assertion(func(r *run) error {
		got := slices.DeleteFunc(serverContents(r.servers["platform/terdut"]), func(line string) bool {
			return !strings.Contains(line, ":")
		})
		want := []string{
			"integration alerts of " + team + ": alertmanager",
			"policy of " + team + ": repeat 2, first level 5m0s, 1 levels",
			"switch watchdog of " + team + ": alertname=Watchdog 15m0s critical",
		}
		if !slices.Equal(got, want) {
			return fmt.Errorf("the server has %q, want %q", got, want)
		}
		return nil
	})
}

// expectReadyMessage checks that the message of an object's Ready condition contains each of the parts.
func expectReadyMessage(name string, parts ...string) step {
	return assertion(func(r *run) error {
		// Ready is the first condition of every kind, so any object can be decoded as a TerdutTeam here.
		message := as[v1alpha1.TerdutTeam](r.find(name)).Status.Conditions[0].Message
		for _, part := range parts {
			if !strings.Contains(message, part) {
				return fmt.Errorf("%s: the Ready message is %q, want it to contain %q", name, message, part)
			}
		}
		return nil
	})
}

func expectNoStrays() step {
	return assertion(func(r *run) error {
		if strays := r.strays(); len(strays) > 0 {
			return fmt.Errorf("objects or keys were left behind: %q", strays)
		}
		return nil
	})
}

// limitServerWrites runs a step, and fails if terdut-server receives more than the given number of writes during it.
func limitServerWrites(most int, during step) step {
	return together(
		withServer(func(s *refserver.Server) error { s.ResetRequests(); return nil }), during,
		withServer(func(s *refserver.Server) error {
			if writes := s.Writes(); len(writes) > most {
				return fmt.Errorf("the server received %d writes, want at most %d; last writes: %q", len(writes), most,
					lastFive(writes))
			}
			return nil
		}),
	)
}

// countObjectWrites runs a step, and checks how many times the operator writes to each Kubernetes object in want during
// it.
func countObjectWrites(during step, want map[string]int) step {
	return action(func(r *run) error {
		before := len(r.writes)
		if err := during.execute(r); err != nil {
			return err
		}
		for object, n := range want {
			got := slices.DeleteFunc(slices.Clone(r.writes[before:]), func(request string) bool {
				return !strings.Contains(strings.Replace(request, "/status ", " ", 1), object)
			})
			if len(got) != n {
				return fmt.Errorf("the writes to %s are %q, want %d", object, got, n)
			}
		}
		return nil
	})
}
