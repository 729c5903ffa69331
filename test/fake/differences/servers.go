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

// Other routes and status codes.

func noContent(*refserver.Server) refserver.FaultFunc {
	return on(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		answer := call(next, r, bodyOf(r))
		if answer.Code == http.StatusOK {
			w.WriteHeader(http.StatusNoContent)
			return
		}
		relay(w, answer, unchanged)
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
		_, _ = io.WriteString(w, "<html></html>") // the caller may be gone
	})
}

// forUnknownRoutes also turns the optional routes off, so that the operator calls unknown routes.
func forUnknownRoutes(s *refserver.Server, fault refserver.Fault) refserver.FaultFunc {
	s.SetCapabilities(refserver.Capabilities{CreatedAt: true})
	return refserver.Below("", answerIf("404 page not found", fault))
}

func noTeams(*refserver.Server) refserver.FaultFunc {
	return refserver.Below(wire.Path(wire.ListTeams), noRoute)
}

// switchPath does not serve the other path, because no client would find it.
func switchPath(*refserver.Server) refserver.FaultFunc {
	return on(noRoute, wire.ListDeadmanSwitches, wire.CreateDeadmanSwitch, wire.DeleteDeadmanSwitch)
}

func noPolicyIs404(*refserver.Server) refserver.FaultFunc {
	noLevels := fmt.Sprintf("%q:[]", wire.EscalationPolicyLevels)
	return on(answerIf(noLevels, refserver.JSONError(http.StatusNotFound, "the team has no policy")), wire.GetEscalation)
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

// Other rules.

// duplicateNames stores a name that is in use with a mark, which no answer shows.
func duplicateNames(*refserver.Server) refserver.FaultFunc {
	mark, unmark := replace(`("name":"[^"]*)"`, `$1~"`), replace(`~"`, `"`)
	return on(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		body := bodyOf(r)
		answer := call(next, r, body)
		if answer.Code == http.StatusConflict {
			answer = call(next, r, mark(body))
		}
		relay(w, answer, unmark)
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
	return on(refuseIf(property(wire.EscalationTargetUserID), "the user is no member", unchanged), wire.PutEscalation)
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

// Other bodies.

func bootstrapAPIKey(*refserver.Server) refserver.FaultFunc {
	value := `{"id":1,"key":$2}`
	if wire.BootstrapResultKey == "api_key" { // the description has that name already, and says which type it has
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
		_, _ = fmt.Fprintf(w, `{%q:"v1.0.0"}`, name) // the caller may be gone
	}, wire.GetVersion)
}

func otherUserKey(*refserver.Server) refserver.FaultFunc {
	return on(refuseIf(property(wire.EscalationTargetUserID), "the target names no user", unchanged), wire.PutEscalation)
}

func otherAccounts(*refserver.Server) refserver.FaultFunc {
	return on(refserver.JSONError(http.StatusBadRequest, "scope is required"), wire.CreateServiceAccount)
}

var (
	groupRoutes    = []string{wire.ListTeams, wire.RenameTeam, wire.SetTeamOIDCGroups}
	otherGroupKeys = replace(property(wire.TeamMemberGroup, wire.TeamOwnerGroup), `"sso_$1":$2`)
)

func groupKeysInAnswers(*refserver.Server) refserver.FaultFunc {
	return on(rewrite(unchanged, otherGroupKeys), groupRoutes...)
}

// groupKeysIgnored finds none of its keys in a request, and so clears the groups.
func groupKeysIgnored(*refserver.Server) refserver.FaultFunc {
	empty := replace(property(wire.OIDCGroupsMemberGroup, wire.OIDCGroupsOwnerGroup), `"$1":""`)
	return on(rewrite(empty, otherGroupKeys), groupRoutes...)
}

var (
	timeoutRoutes = []string{wire.GetEscalation, wire.PutEscalation, wire.ListDeadmanSwitches, wire.CreateDeadmanSwitch}
	aTimeout      = regexp.MustCompile(property(wire.EscalationLevelTimeout, wire.DeadmanSwitchTimeout, wire.DeadmanSwitchRequestTimeout))
)

func otherUnitRequired(*refserver.Server) refserver.FaultFunc {
	return on(refuseIf(aTimeout.String(), "the timeout is missing", inOtherUnit), timeoutRoutes...)
}

// otherUnitWithDefault finds no timeout in a request, and takes an hour.
func otherUnitWithDefault(*refserver.Server) refserver.FaultFunc {
	hour := `"1h"`
	if wire.TimeoutUnit != 0 {
		hour = fmt.Sprint(int64(time.Hour / wire.TimeoutUnit))
	}
	return on(rewrite(replace(aTimeout.String(), `"$1":`+hour), inOtherUnit), timeoutRoutes...)
}

// inOtherUnit gives timeouts another name. It turns text into seconds, and seconds into text.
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

// fewerProperties omits the properties that the description requires, but that the operator works without.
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
