package differences

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

// The following functions simulate servers with different routes or status codes.

func noContent(*refserver.Server) refserver.FaultFunc {
	return on(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		response := call(next, r, bodyOf(r))
		if response.Code == http.StatusOK {
			w.WriteHeader(http.StatusNoContent)
			return
		}
		relay(w, response, unchanged)
	}, wire.RenameTeam, wire.SetTeamOIDCGroups, wire.PutEscalation, wire.RenameIntegration)
}

const otherWebhookPrefix = "/somewhere/else/"

func webhookPath(*refserver.Server) refserver.FaultFunc {
	inURL := rewrite(unchanged, replace(regexp.QuoteMeta(wire.WebhookPrefix), otherWebhookPrefix))
	return func(r *http.Request, route string) refserver.Fault {
		switch route {
		case wire.ReceiveAlertmanager:
			return noRoute
		case wire.CreateIntegration:
			return inURL
		}
		r.URL.Path = strings.Replace(r.URL.Path, otherWebhookPrefix, wire.WebhookPrefix, 1)
		return nil
	}
}

func jsonForUnknownRoutes(s *refserver.Server) refserver.FaultFunc {
	return forUnknownRoutes(s, refserver.JSONError(http.StatusNotFound, "not found"))
}

func pageForUnknownRoutes(s *refserver.Server) refserver.FaultFunc {
	return forUnknownRoutes(s, func(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
		w.Header().Set("Content-Type", "text/html")
		// A write error only means that the client has disconnected.
		_, _ = io.WriteString(w, "<html></html>")
	})
}

// forUnknownRoutes lets the given fault respond to requests for unknown routes. It also disables the server's optional
// routes, so that the operator does request routes that the server does not serve.
func forUnknownRoutes(s *refserver.Server, fault refserver.Fault) refserver.FaultFunc {
	s.SetCapabilities(refserver.Capabilities{CreatedAt: true})
	return refserver.Below("", replaceResponseIf("404 page not found", fault))
}

func noTeams(*refserver.Server) refserver.FaultFunc {
	return refserver.Below(wire.Path(wire.ListTeams), noRoute)
}

// switchPath simulates a server that serves dead man's switches at an undocumented path. It only removes the documented
// routes, because no client would find the other path.
func switchPath(*refserver.Server) refserver.FaultFunc {
	return on(noRoute, wire.ListDeadmanSwitches, wire.CreateDeadmanSwitch, wire.DeleteDeadmanSwitch)
}

func noPolicyIs404(*refserver.Server) refserver.FaultFunc {
	noLevels := fmt.Sprintf("%q:[]", wire.EscalationPolicyLevels)
	return on(replaceResponseIf(noLevels, refserver.JSONError(http.StatusNotFound, "the team has no policy")), wire.GetEscalation)
}

func noAccountCreation(*refserver.Server) refserver.FaultFunc {
	return on(noRoute, wire.CreateServiceAccount)
}

func noAccountDeletion(*refserver.Server) refserver.FaultFunc {
	return on(noRoute, wire.DeleteServiceAccount)
}

func accountDeletion404(*refserver.Server) refserver.FaultFunc {
	return on(refserver.JSONError(http.StatusNotFound, "not found"), wire.DeleteServiceAccount)
}

// The following functions simulate servers with different validation rules or behaviour.

// duplicateNames simulates a server that allows duplicate names within a team. If the reference server rejects a name
// as already in use, it retries with a "~" appended to the name, and strips that suffix from all responses.
func duplicateNames(*refserver.Server) refserver.FaultFunc {
	mark, unmark := replace(`("name":"[^"]*)"`, `$1~"`), replace(`~"`, `"`)
	return on(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		body := bodyOf(r)
		response := call(next, r, body)
		if response.Code == http.StatusConflict {
			response = call(next, r, mark(body))
		}
		relay(w, response, unmark)
	}, wire.ListDeadmanSwitches, wire.CreateDeadmanSwitch, wire.ListIntegrations, wire.CreateIntegration, wire.RenameIntegration)
}

func defaultSwitch(s *refserver.Server) refserver.FaultFunc {
	request := terdutapi.DeadmanSwitchRequest{Name: "default", Matcher: "alertname=Default", Timeout: "15m", Severity: "critical"}
	return on(rewrite(unchanged, func(body []byte) []byte {
		var team terdutapi.Team
		must(json.Unmarshal(body, &team))
		_, err := s.Admin().CreateDeadmanSwitch(context.Background(), team.ID, request)
		must(err)
		return body
	}), wire.CreateTeam)
}

func writesForbidden(*refserver.Server) refserver.FaultFunc {
	return on(refserver.JSONError(http.StatusForbidden, "only owners may do this"), wire.PutEscalation,
		wire.CreateDeadmanSwitch, wire.DeleteDeadmanSwitch, wire.CreateIntegration, wire.RenameIntegration, wire.DeleteIntegration)
}

func membersOnly(*refserver.Server) refserver.FaultFunc {
	return on(rejectIf(property(wire.EscalationTargetUserID), "the user is no member", unchanged), wire.PutEscalation)
}

func deletionConflict(*refserver.Server) refserver.FaultFunc {
	return on(refserver.JSONError(http.StatusConflict, "the team has open incidents"), wire.DeleteTeam)
}

func unlistedTeams(s *refserver.Server) refserver.FaultFunc {
	hidden := map[int64]bool{}
	for _, team := range s.Teams() {
		hidden[team.ID] = true
	}
	return on(rewrite(unchanged, func(body []byte) []byte {
		var teams []terdutapi.Team
		must(json.Unmarshal(body, &teams))
		shown, err := json.Marshal(slices.DeleteFunc(teams, func(team terdutapi.Team) bool { return hidden[team.ID] }))
		must(err)
		return shown
	}), wire.ListTeams)
}

// The following functions simulate servers with different request or response bodies.

func bootstrapAPIKey(*refserver.Server) refserver.FaultFunc {
	value := `{"id":1,"key":$2}`
	// If the OpenAPI document already calls the property api_key, it also defines the property's type, so leave the
	// value unchanged.
	if wire.BootstrapResultKey == "api_key" {
		value = "$2"
	}
	return on(rewrite(unchanged, replace(property(wire.BootstrapResultKey), `"api_key":`+value)), wire.Bootstrap)
}

func versionOnly(*refserver.Server) refserver.FaultFunc { return versionAs(wire.VersionVersion) }

func otherVersion(*refserver.Server) refserver.FaultFunc {
	return versionAs("server_" + wire.VersionVersion)
}

func versionAs(name string) refserver.FaultFunc {
	return on(func(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
		w.Header().Set("Content-Type", "application/json")
		// A write error only means that the client has disconnected.
		_, _ = fmt.Fprintf(w, `{%q:"v1.0.0"}`, name)
	}, wire.GetVersion)
}

func otherUserKey(*refserver.Server) refserver.FaultFunc {
	return on(rejectIf(property(wire.EscalationTargetUserID), "the target names no user", unchanged), wire.PutEscalation)
}

func otherAccounts(*refserver.Server) refserver.FaultFunc {
	return on(refserver.JSONError(http.StatusBadRequest, "scope is required"), wire.CreateServiceAccount)
}

var (
	groupRoutes    = []string{wire.ListTeams, wire.RenameTeam, wire.SetTeamOIDCGroups}
	otherGroupKeys = replace(property(wire.TeamMemberGroup, wire.TeamOwnerGroup), `"sso_$1":$2`)
)

func groupKeysInResponses(*refserver.Server) refserver.FaultFunc {
	return on(rewrite(unchanged, otherGroupKeys), groupRoutes...)
}

// groupKeysIgnored simulates a server that uses different property names for a team's OIDC groups. That server does not
// recognize the documented names in a request, so each request clears the groups.
func groupKeysIgnored(*refserver.Server) refserver.FaultFunc {
	empty := replace(property(wire.OIDCGroupsMemberGroup, wire.OIDCGroupsOwnerGroup), `"$1":""`)
	return on(rewrite(empty, otherGroupKeys), groupRoutes...)
}

var (
	timeoutRoutes = []string{wire.GetEscalation, wire.PutEscalation, wire.ListDeadmanSwitches, wire.CreateDeadmanSwitch}
	aTimeout      = regexp.MustCompile(property(wire.EscalationLevelTimeout, wire.DeadmanSwitchTimeout, wire.DeadmanSwitchRequestTimeout))
)

func otherUnitRequired(*refserver.Server) refserver.FaultFunc {
	return on(rejectIf(aTimeout.String(), "the timeout is missing", inOtherUnit), timeoutRoutes...)
}

// otherUnitWithDefault simulates a server that uses a different property name and unit for timeouts. That server does
// not recognize the documented timeout in a request, so it falls back to one hour.
func otherUnitWithDefault(*refserver.Server) refserver.FaultFunc {
	hour := `"1h"`
	if wire.TimeoutUnit != 0 {
		hour = fmt.Sprint(int64(time.Hour / wire.TimeoutUnit))
	}
	return on(rewrite(replace(aTimeout.String(), `"$1":`+hour), inOtherUnit), timeoutRoutes...)
}

// inOtherUnit renames the timeout properties in a JSON body and changes their format. A duration string becomes a
// number of seconds, and a number of seconds becomes a duration string.
func inOtherUnit(body []byte) []byte {
	return aTimeout.ReplaceAllFunc(body, func(match []byte) []byte {
		parts := aTimeout.FindStringSubmatch(string(match))
		timeout, err := time.ParseDuration(strings.Trim(parts[2], `"`))
		if err != nil {
			return fmt.Appendf(nil, `"%s_text":"%ss"`, parts[1], parts[2])
		}
		return fmt.Appendf(nil, `"%s_seconds":%d`, parts[1], timeout/time.Second)
	})
}

// fewerProperties simulates a server that omits response properties which the OpenAPI document requires but the
// operator does not need.
func fewerProperties(*refserver.Server) refserver.FaultFunc {
	user := without("email", "created_at", "has_password")
	accountKey := replace(`("`+wire.CreatedServiceAccountKey+`":\{[^}]*),`+property(wire.CreatedServiceAccountKeyName), "$1")
	account := without(wire.CreatedServiceAccountCreatedAt)
	edits := map[string]edit{
		wire.GetMe:                   user,
		wire.ListUsers:               user,
		wire.CreateUser:              user,
		wire.ListDeadmanSwitches:     without(wire.DeadmanSwitchTeamID),
		wire.CreateDeadmanSwitch:     without(wire.DeadmanSwitchTeamID),
		wire.ListIntegrations:        without(wire.IntegrationTeamID),
		wire.RenameIntegration:       without(wire.IntegrationTeamID),
		wire.CreateIntegration:       without(wire.CreatedIntegrationTeamID),
		wire.ListServiceAccounts:     without(wire.ServiceAccountCreatedAt),
		wire.CreateServiceAccount:    func(body []byte) []byte { return accountKey(account(body)) },
		wire.CreateServiceAccountKey: without(wire.CreatedServiceAccountKeyName),
	}
	return func(_ *http.Request, route string) refserver.Fault {
		if change := edits[route]; change != nil {
			return rewrite(unchanged, change)
		}
		return nil
	}
}
