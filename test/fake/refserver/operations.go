package refserver

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strconv"

	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// operations maps the operationId of each implemented API operation to its handler, which returns the response body. A
// handler can assume that all objects referenced in the request path exist. If it returns an error, it must not have
// changed the state.
var operations = map[string]func(*call) (any, error){
	"GetHealth": func(*call) (any, error) { return terdutapi.Health{Status: "ok"}, nil },

	"Bootstrap":     withBody(bootstrap),
	"GetMe":         getMe,
	"ListUsers":     func(c *call) (any, error) { return c.people(), nil },
	"CreateUser":    withBody(createUser),
	"DeleteUser":    deleteUser,
	"SetUserNotify": withBody(setUserNotify),
	// The password is discarded, because the reference server does not implement sign-in.
	"SetUserPassword":         func(*call) (any, error) { return nil, nil },
	"CreateAPIKey":            withBody(createAPIKey),
	"DeleteAPIKey":            deleteKey,
	"ListServiceAccounts":     listServiceAccounts,
	"CreateServiceAccount":    withBody(createServiceAccount),
	"DeleteServiceAccount":    deleteServiceAccount,
	"CreateServiceAccountKey": withBody(createServiceAccountKey),
	"DeleteServiceAccountKey": deleteKey,

	"ListTeams":           func(c *call) (any, error) { return c.Teams.list(nil), nil },
	"CreateTeam":          withBody(createTeam),
	"RenameTeam":          withBody(renameTeam),
	"DeleteTeam":          deleteTeam,
	"SetTeamOIDCGroups":   withBody(setTeamOIDCGroups),
	"GetEscalation":       func(c *call) (any, error) { return c.policy(c.id("teamID")), nil },
	"PutEscalation":       withBody(putEscalation),
	"ListDeadmanSwitches": func(c *call) (any, error) { return c.switches(c.id("teamID")), nil },
	"CreateDeadmanSwitch": withBody(createDeadmanSwitch),
	"DeleteDeadmanSwitch": deleteDeadmanSwitch,
	"ListIntegrations":    func(c *call) (any, error) { return c.integrations(c.id("teamID")), nil },
	"CreateIntegration":   withBody(createIntegration),
	"RenameIntegration":   withBody(renameIntegration),
	"DeleteIntegration":   deleteIntegration,

	"ReceiveAlertmanager":   withBody(receiveAlertmanager),
	"ListIncidents":         listIncidents,
	"GetIncident":           getIncident,
	"GetIncidentTimeline":   getIncidentTimeline,
	"AcknowledgeIncident":   onOpenIncident(acknowledge),
	"UnacknowledgeIncident": onOpenIncident(unacknowledge),
	"ResolveIncident":       onOpenIncident(resolveManually),

	"GetSchedule":      getSchedule,
	"GetCurrentOnCall": getCurrentOnCall,
	"AssignSchedule":   withBody(assignSchedule),
	"DeleteSchedule":   deleteSchedule,
}

// withBody adapts a handler that takes a typed request body. The returned operation decodes the JSON body, and responds
// with 400 if decoding fails.
func withBody[T any](run func(*call, T) (any, error)) func(*call) (any, error) {
	return func(c *call) (any, error) {
		var body T
		raw, err := io.ReadAll(c.request.Body)
		if err != nil || json.Unmarshal(wire.DecodeTimeouts(c.request.Pattern, raw), &body) != nil {
			return nil, reject(http.StatusBadRequest, "the body is not the JSON of this call")
		}
		return run(c, body)
	}
}

// call is the context in which one API request is handled. It embeds the server state of the request's transaction.
type call struct {
	*state
	server  *Server
	request *http.Request
	// caller is the user who owns the request's API key. It is nil if the operation requires no key, or if the request
	// comes from [Server.Admin].
	caller *terdutapi.User
}

// id returns the numeric value of a path variable. It returns 0 if the variable is missing or not a number.
func (c *call) id(variable string) int64 {
	id, err := strconv.ParseInt(c.request.PathValue(variable), 10, 64)
	if err != nil {
		return 0
	}
	return id
}

// rejection is an error that rejects a request with a specific HTTP status and message.
type rejection struct {
	status  int
	message string
}

// Error implements error.
func (r *rejection) Error() string { return r.message }

func reject(status int, format string, args ...any) error {
	return &rejection{status, fmt.Sprintf(format, args...)}
}
