package faults

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// reference is the result of a scenario's fault-free run. Runs with a fault are compared with it.
type reference struct {
	state         map[string]int
	strays        []string
	counts        map[string]int
	writes, reads []string
}

// findProblems compares the end of a run with the reference, and returns a message for each problem. The fault f is nil
// for a fault-free run.
func (r *run) findProblems(ref *reference, f *fault) (problems []string) {
	add := func(category string, lines ...string) {
		for _, line := range lines {
			if f.excuses(r, category, line) {
				r.excused = true
			} else {
				problems = append(problems, category+": "+line)
			}
		}
	}
	state := r.state()
	for _, line := range extraLines(ref.state, state) {
		add("final state", "missing: "+line)
	}
	for _, line := range extraLines(state, ref.state) {
		add("final state", "unexpected: "+line)
	}
	strays := slices.DeleteFunc(r.strays(), func(line string) bool { return slices.Contains(ref.strays, line) })
	add("left behind", strays...)
	for _, category := range slices.Sorted(maps.Keys(r.counts)) {
		if most := f.maxCount(category, ref.counts); r.counts[category] > most {
			add("repeated operation",
				fmt.Sprintf("%s: %d times, %d without the fault", category, r.counts[category], ref.counts[category]))
		}
	}
	add("invariant violated", r.violations...)
	add("write or Event during a resync", r.writesAtRest()...)
	add("leaked", r.leaks()...)
	return problems
}

// extraLines returns the sorted lines that occur more often in state than in other.
func extraLines(state, other map[string]int) (lines []string) {
	for line, times := range state {
		if times > other[line] {
			lines = append(lines, line)
		}
	}
	slices.Sort(lines)
	return lines
}

// maxCount returns how often an operation may occur in a run with this fault. It allows one more occurrence than in the
// reference, because interrupted work may have to be repeated. A stale cache does not justify a repetition, except for
// operations on a team's key.
func (f *fault) maxCount(operation string, counts map[string]int) int {
	limit := counts[operation]
	if f != nil && (!f.staleCache || teamKeyPattern.MatchString(operation)) {
		limit++
	}
	if strings.HasPrefix(operation, "DELETE /api/teams/{id}/") || strings.HasPrefix(operation, "PUT ") {
		// Allow extra requests for each deleted team. The server deletes a team's escalation policy, switches and
		// integrations with it, but the operator may remove them individually first.
		limit += counts["DELETE /api/teams/{id}"]
	}
	return limit
}

// teamKeyPattern matches the operations that create or delete a team's API key. The operator may repeat them if its
// cache is stale, because the cache can still show an earlier credentials mode that requires the key.
var teamKeyPattern = regexp.MustCompile(`Secret payments/payments-terdut-key$|` +
	wire.Path(wire.ListServiceAccounts) + `(/\{id\})?$`)

// operatorAccountPattern matches the lines in the output of [run.state] that identify the owner of the operator's API
// key, which is a service account or a user.
var operatorAccountPattern = regexp.MustCompile(`(account|key of user) terdut-operator|` +
	`terdut-operator-credentials (metadata annotations|data key: a live key of user )`)

// excuses reports whether a problem is an unavoidable result of the fault. The exceptions for keys are documented in
// docs/on-call/keys.md.
func (f *fault) excuses(r *run, category, line string) bool {
	if f == nil || category != "final state" && category != "left behind" {
		return false
	}
	if f.name == "overlap" && strings.Contains(line, steward.Domain+"/after-drain") {
		// The second process reconciles before Kubernetes has observed the first one's change to a Deployment. Old pods
		// may be terminating at that moment, so it must make the pod template unique.
		return strings.HasPrefix(line, "unexpected: ")
	}
	credentials := strings.Contains(f.request, " Secret platform/terdut-operator-credentials ")
	if expectOperatorKeyMissing().do(r) == nil {
		// The server returns the bootstrap key only once, so the key is lost if that response is lost or cannot be
		// stored.
		return f.losesResponse && strings.Contains(f.request, "/api/bootstrap") || credentials
	}
	if f.name == "422" && strings.Contains(f.request, wire.CreateServiceAccount+" #") {
		// If the operator cannot create its service account, it uses a user's key until the next rotation.
		return category == "final state" && operatorAccountPattern.MatchString(line)
	}
	if f.name == "422" && strings.Contains(f.request, wire.Fill(wire.CreateIntegration, "{id}")+" #") {
		// The operator retries a rejected request at the next resync. If the user withdraws the change before then, no
		// integration is replaced, so the status lists none as revoked.
		return r.counts[wire.Fill(wire.DeleteIntegration, "{id}")] == 0 &&
			strings.HasPrefix(line, "missing: ") && strings.Contains(line, " status revoked ")
	}
	if f.name == "409" && strings.Contains(f.request, wire.Fill(wire.RenameTeam, "{id}")+" #") {
		// After this conflict, the operator deletes the team that it has just created, and creates another. The second
		// team has a different ID. That ID is part of the name of its service account, so the name may differ from the
		// one in the fault-free run.
		return category == "final state" && strings.Contains(line, "terdut-team-")
	}
	// The server returns a new operator key only once, and has no API to list keys. If the operator loses such a key,
	// it cannot revoke it.
	creates := strings.Contains(f.request, "/api-keys #") || strings.Contains(f.request, wire.CreateServiceAccount)
	return strings.Contains(line, " key of ") && (f.losesResponse && creates || credentials)
}

// remoteObject is a team, escalation policy, dead man's switch or integration on a terdut-server.
type remoteObject struct {
	server, kind string
	team, id     int64
	name         string
}

// strayMessage returns the failure message for an object that is not recorded in the status of exactly one custom
// resource.
func (o remoteObject) strayMessage(resources int) string {
	return fmt.Sprintf("%s %q on %s is recorded by %d resources", o.kind, o.name, o.server, resources)
}

func (r *run) remoteObjects() (out []remoteObject) {
	for name, s := range r.servers {
		for _, t := range s.Teams() {
			out = append(out, remoteObject{name, "TerdutTeam", t.ID, t.ID, t.Name})
			if len(s.Escalation(t.ID).Levels) > 0 {
				out = append(out, remoteObject{name, "TerdutEscalationRule", t.ID, t.ID, ""})
			}
			for _, d := range s.Switches(t.ID) {
				out = append(out, remoteObject{name, "TerdutDeadmanSwitch", t.ID, d.ID, d.Name})
			}
			for _, i := range s.Integrations(t.ID) {
				out = append(out, remoteObject{name, "TerdutAlertSource", t.ID, i.ID, i.Name})
			}
		}
	}
	return out
}

// recordedRemote returns the server object that a custom resource has recorded in its status. The name in the result is
// taken from the resource's spec.
func recordedRemote(o *unstructured.Unstructured) remoteObject {
	resource := as[struct {
		Spec struct {
			Name        string `json:"name"`
			DisplayName string `json:"displayName"`
		} `json:"spec"`
		Status v1alpha1.RemoteStatus `json:"status"`
	}](o)
	if is := resource.Status.Remote; is != nil && is.OwnerUID == o.GetUID() {
		return remoteObject{is.Server, o.GetKind(), is.TeamID, is.ID, resource.Spec.Name + resource.Spec.DisplayName}
	}
	return remoteObject{}
}

// hasProvisionalName reports whether a TerdutAlertSource's integration still has its provisional name, because an older
// integration in the same team uses the name from the spec.
func (r *run) hasProvisionalName(o *unstructured.Unstructured) bool {
	wanted := recordedRemote(o)
	provisional := wanted
	provisional.name = "new-" + string(o.GetUID())[:8]
	hasName := func(other remoteObject) bool {
		isOlder := other.id < wanted.id
		other.id = wanted.id
		return isOlder && other == wanted
	}
	return o.GetKind() == "TerdutAlertSource" && slices.Contains(r.remoteObjects(), provisional) &&
		slices.ContainsFunc(r.remoteObjects(), hasName)
}

// strays returns a message for each leftover at the end of a run:
//   - an object on a terdut-server that is not recorded in the status of exactly one custom resource
//   - a valid API key that is not stored in any Secret
//   - a custom resource that is still being deleted
func (r *run) strays() (out []string) {
	holders, secrets := map[remoteObject]int{}, ""
	for _, o := range r.world.Objects() {
		if slices.Contains(reconciledKinds, o.GetKind()) {
			held := recordedRemote(o)
			held.name = ""
			holders[held]++
			if o.GetDeletionTimestamp() != nil {
				out = append(out, world.IDOf(o).String()+" is still being deleted")
			}
		}
		if o.GetKind() == "Secret" {
			secrets += fmt.Sprintln(secretData(o))
		}
	}
	for _, o := range r.remoteObjects() {
		held := o
		held.name = ""
		if holders[held] != 1 {
			out = append(out, o.strayMessage(holders[held]))
		}
	}
	for name, s := range r.servers {
		known := map[int64]bool{}
		for _, key := range keyPattern.FindAllString(secrets, -1) {
			known[s.KeyID(key)] = true
		}
		for _, k := range s.LiveKeys() {
			// Ignore the bootstrap key. The operator cannot revoke it, because it never learns the key's ID.
			if !known[k.ID] && k.Name != "bootstrap" {
				out = append(out,
					fmt.Sprintf("a key of %s is live on %s and in no Secret", keyOwner(s, k.UserID), name))
			}
		}
	}
	return out
}

// writesAtRest runs three resyncs, an hour apart, and returns the writes and Events that they cause. Requests to
// terdut-server are ignored if nothing changed during the resyncs. This is necessary because an operator that has lost
// the bootstrap key keeps sending bootstrap requests, which the server rejects.
func (r *run) writesAtRest() []string {
	// If the fault has not been injected yet, disable it during the resyncs, where it would cause extra writes. Restore
	// it afterwards, so that the test reports it as not injected.
	pending := r.fault
	r.fault = nil
	defer func() { r.fault = pending }()

	changes, writes, events := r.changes, len(r.writes), len(r.events)
	for range 3 {
		sleep(time.Hour)
		r.reconcileDue()
	}
	rest := r.writes[writes:]
	if r.changes == changes {
		rest = slices.DeleteFunc(slices.Clone(rest), func(request string) bool {
			return strings.HasPrefix(request, "REST ")
		})
	}
	return slices.Concat(rest, r.events[events:])
}

// isReady reports whether an object is Ready in its current generation.
func isReady(o *unstructured.Unstructured) bool {
	observed, _, _ := unstructured.NestedInt64(o.Object, "status", "observedGeneration")
	return conditionOf(o, "Ready") == "True Ready" && observed == o.GetGeneration()
}

// validKeys returns the keys that are stored in Secrets and that a server still accepts.
func (r *run) validKeys() (out []string) {
	for _, o := range r.world.Objects() {
		if o.GetKind() == "Secret" {
			if key := secretData(o)["key"]; keyPattern.MatchString(key) &&
				r.describeSecretValue(key) != invalidKeyText {
				out = append(out, key)
			}
		}
	}
	return out
}

// anyHasFinalizer reports whether at least one object of the given kind has a finalizer.
func (r *run) anyHasFinalizer(kind string) bool {
	return slices.ContainsFunc(r.world.Objects(), func(o *unstructured.Unstructured) bool {
		return o.GetKind() == kind && len(o.GetFinalizers()) > 0
	})
}
