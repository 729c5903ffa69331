package faults

import (
	"slices"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

// scenario is what people do.
type scenario struct {
	name string
	// before prepares it, without faults.
	before steps
	steps  steps
	// found are faults that have found a bug here. They are always tried.
	found []string
	// orphans permits objects on the server that no resource has recorded.
	orphans bool
}

// steps are done one after the other. After each one, everybody works until nothing changes any more.
type steps []step

// and returns the steps with more behind them.
func (s steps) and(more ...step) steps { return slices.Concat(s, more) }

func scenarios() []scenario {
	return slices.Concat(servers(), databases(), bootstraps(), keys(), keySettings(), revocations(), teams(), credentialModes(), consents(), edits(), names(), claims(),
		moves(), handovers(), pagers(),
		restores(), detours(), deletions(), orphans(), applications(), neighbours(), restarts(), replicas(), dataServices(), isolations(),
		routes(),
		migrations(), migrationAttempts(), reverts(), corrections(),
		rollouts(), rollbacks(), processes(), runs(), otherOperators(), volumes(), losses(), sandboxes(),
		copies(), dataChanges(), backupRequests(), failovers(), fullDisks(), lastWAL(), cutovers(),
		incidents(), drills(), providers(), secrets(), mounts(), heldReleases(), conflicts(), adoptions())
}

// everything is a terdut-server with all that the API describes. today is one as it is now, without service accounts.
var (
	everything = refserver.Options{}
	today      = refserver.Options{Capabilities: &refserver.Capabilities{Me: true, CreatedAt: true}}
	oldest     = refserver.Options{Capabilities: &refserver.Capabilities{}}
)

// serve starts an empty terdut-server for the TerdutServer of all scenarios, in place of the one that was there.
func serve(o refserver.Options) step {
	return does(func(r *run) (err error) {
		o := o
		o.SkipValidation = true // test/integration validates all traffic; here there is too much of it
		r.servers["platform/terdut"], err = refserver.New(o)
		return err
	})
}

// installed installs a TerdutServer with a credentials mode.
func installed(o refserver.Options, mode string) steps {
	return steps{serve(o), together(apply(namespaces), apply(server, mode))}
}

// Objects of the manifests. Those that are ours are in the namespace of the server, theirs in another one.
const (
	theServer = "TerdutServer platform/terdut"
	ourTeam   = "TerdutTeam platform/payments"
	ourRule   = "TerdutEscalationRule platform/policy"
	ourSwitch = "TerdutDeadmanSwitch platform/watchdog"
	ourSource = "TerdutAlertSource platform/alerts"

	theirTeam   = "TerdutTeam payments/payments"
	theirRule   = "TerdutEscalationRule payments/policy"
	theirSwitch = "TerdutDeadmanSwitch payments/watchdog"
	theirSource = "TerdutAlertSource payments/alerts"

	credentials = "Secret platform/terdut-operator-credentials"
	teamKey     = "Secret payments/payments-terdut-key"
	mirror      = "Secret payments/terdut.platform-terdut-credentials"
	webhook     = "Secret platform/alerts-terdut-webhook"
)

var (
	ourChain      = []string{ourTeam, ourSource, ourSwitch, ourRule}
	theirChildren = []string{theirSource, theirSwitch, theirRule}
	theirChain    = append([]string{theirTeam}, theirChildren...)
	allOfThem     = append([]string{theServer}, theirChain...)
)

// team creates a TerdutTeam payments, and chain everything that belongs to one.
func team(namespace string) step { return apply(aTeam, namespace, "payments", "Payments") }

func chain(namespace string) step {
	return together(team(namespace), apply(aRule, namespace, "policy", "5m"), apply(aSwitch, namespace, "payments"), apply(aSource, namespace, "payments"))
}

const (
	namespaces = `
apiVersion: v1
kind: Namespace
metadata: {name: platform}
---
apiVersion: v1
kind: Namespace
metadata: {name: payments, labels: {terdut.ryuvia.com/allowed: "true"}}`

	server = `
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata: {name: terdut, namespace: platform}
spec:
  database: {` + withoutPassword + `}
  credentials: {mode: %s}
  notify: {ntfyURL: "https://ntfy.example.com", fallbackTopic: oncall}
  allowedTeams:
    namespaces:
      from: Selector
      selector: {matchLabels: {terdut.ryuvia.com/allowed: "true"}}`

	// withoutPassword is a database. Hashing a password takes most of the time of a run.
	withoutPassword = `dsn: "postgres://terdut@db:5432/terdut"`

	aTeam = `
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutTeam
metadata: {name: %[2]s, namespace: %[1]s}
spec:
  displayName: %[3]s
  serverRef: {name: terdut, namespace: platform}
  oidc: {memberGroup: %[2]s, ownerGroup: leads}`

	aRule = `
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutEscalationRule
metadata: {name: %[2]s, namespace: %[1]s}
spec:
  teamRef: {name: payments}
  repeatCount: 2
  levels:
  - timeout: %[3]s
    targets: [{kind: oncall}, {kind: user, username: terdut-operator}]`

	aSwitch = `
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutDeadmanSwitch
metadata: {name: watchdog, namespace: %[1]s}
spec: {teamRef: {name: %[2]s}, name: watchdog, matcher: alertname=Watchdog, timeout: 15m, severity: critical}`

	aSource = `
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutAlertSource
metadata: {name: alerts, namespace: %[1]s}
spec: {teamRef: {name: %[2]s}, kind: alertmanager, name: alerts}`
)
