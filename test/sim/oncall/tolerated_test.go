package oncall

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/differences"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// These tests cover the deviations from the reference API that the check-server command accepts. Each test creates a
// situation in which such a deviation affects the operator.

const (
	opsKeySecret = "secret/ops-terdut-key"
	// undeletedAccount matches the condition that reports that the first team's service account could not be deleted.
	undeletedAccount = `ScopedUnavailable: .*"terdut-team-1"`
)

func (s *scenario) team() *v1alpha1.TerdutTeam {
	return view[v1alpha1.TerdutTeam](s.run, teamKind, "ops")
}

// credentials returns the team's CredentialsReady condition, formatted as "Status Reason: message".
func (s *scenario) credentials() string {
	condition := conditionOf(s.team(), v1alpha1.ConditionCredentialsReady)
	return fmt.Sprintf("%s %s: %s", condition.Status, condition.Reason, condition.Message)
}

// annotateTeam sets an annotation on the team, and runs the operator for a few seconds.
func (s *scenario) annotateTeam(name, value string) {
	s.patch(opsTeam, fmt.Sprintf("metadata: {annotations: {%s: %q}}", name, value))
	s.advance(5 * time.Second)
}

// installWithIrrevocableKey sets up a team on a server that cannot delete service accounts. It returns the team's API
// key and the ID of its service account.
func (s *scenario) installWithIrrevocableKey() (key string, account int64) {
	differences.NoAccountDeletion.Install(s.server)
	s.installReady()
	return s.teamKey("ops"), s.team().Status.Credentials.AccountID
}

func TestKeyThatCannotBeRevoked(t *testing.T) {
	runScenario(t, "goes with its team", func(s *scenario) {
		key, _ := s.installWithIrrevocableKey()
		s.edit([]string{opsTeam, "deletionPolicy: Delete"})
		s.deleteResources(causes{opsTeam: ""})
		s.Expect(s.server.KeyID(key)).To(BeZero())
	})
	for name, wayOut := range map[string]func(*scenario, int64){
		"force-orphan":           func(s *scenario, _ int64) { s.annotateTeam(v1alpha1.AnnotationForceOrphan, "true") },
		"the account is removed": func(s *scenario, account int64) { must(s.server.Admin().DeleteServiceAccount(ctx, account)) },
	} {
		runScenario(t, "holds back Orphan until "+name, func(s *scenario) {
			_, account := s.installWithIrrevocableKey()
			webhook := s.publishedURL()
			s.edit([]string{opsTeam, "deletionPolicy: Orphan"})
			s.delete([]string{opsTeam})
			s.resync()
			s.expectCauses(teamCauses(undeletedAccount + ".*" + v1alpha1.AnnotationForceOrphan))
			wayOut(s, account)
			s.resync()
			s.Expect(s.team()).To(BeNil())
			s.Expect(s.sendAlert(webhook)).To(ConsistOf("alice"))
		})
	}
	runScenario(t, "is reported with OperatorOnly", func(s *scenario) {
		_, account := s.installWithIrrevocableKey()
		s.edit([]string{terdutServer, "credentials: {mode: OperatorOnly}"})
		s.edit([]string{opsTeam, "displayName: renamed"})
		s.advance(time.Minute)
		s.expectCauses(nil)
		s.Expect(s.storedState().Names).To(ConsistOf("renamed"))
		s.Expect(s.credentials()).To(MatchRegexp("^False " + undeletedAccount))
		s.Expect(s.teamKey("ops")).To(BeEmpty())

		must(s.server.Admin().DeleteServiceAccount(ctx, account))
		s.resync()
		s.Expect(s.team().Status.Conditions).NotTo(ContainElement(HaveField("Type", v1alpha1.ConditionCredentialsReady)))
	})
	runScenario(t, "is reported in a namespace that is no longer admitted", func(s *scenario) {
		s.installWithIrrevocableKey()
		s.edit([]string{terdutServer, "allowedTeams: {namespaces: {from: Same}}"})
		s.advance(time.Minute)
		s.Expect(s.causes()[opsTeam]).To(HavePrefix(v1alpha1.ReasonRefNotPermitted))
		s.Expect(s.credentials()).To(MatchRegexp("^False " + undeletedAccount))
		s.Expect(s.teamKey("ops")).To(BeEmpty())
	})
}

func TestKeyThatCannotBeReplaced(t *testing.T) {
	for mode, want := range map[string]causes{"Auto": nil, "Scoped": {opsTeam: undeletedAccount}} {
		runScenario(t, "the advice works with "+mode, func(s *scenario) {
			_, account := s.installWithIrrevocableKey()
			s.edit([]string{terdutServer, "credentials: {mode: " + mode + "}"})
			s.delete([]string{opsKeySecret})
			s.advance(time.Minute)
			s.expectCauses(want)
			s.Expect(s.teamKey("ops")).To(BeEmpty())
			s.Expect(s.credentials()).To(And(
				MatchRegexp("^False "+undeletedAccount),
				ContainSubstring(wire.Fill(wire.CreateServiceAccountKey, fmt.Sprint(account))),
				ContainSubstring("%s=%s", v1alpha1.LabelCredentials, v1alpha1.CredentialsOfTeam),
				ContainSubstring("%s=%d", v1alpha1.AnnotationObjectID, account),
			))

			created, err := s.server.Admin().CreateServiceAccountKey(ctx, account, terdutapi.CreateKeyRequest{Name: "by hand"})
			must(err)
			metadata := metav1.ObjectMeta{
				Namespace: teamNamespace, Name: idOf(opsKeySecret).Name,
				Labels:      map[string]string{v1alpha1.LabelCredentials: v1alpha1.CredentialsOfTeam},
				Annotations: map[string]string{v1alpha1.AnnotationObjectID: fmt.Sprint(account)},
			}
			must(s.user.Create(ctx, &corev1.Secret{ObjectMeta: metadata, StringData: map[string]string{v1alpha1.KeyKey: created.Key}}))
			s.annotateTeam(v1alpha1.AnnotationReconcile, "1")
			s.expectCauses(nil)
			s.Expect(s.credentials()).To(HavePrefix("True "))
			s.Expect(s.resync()).To(BeEmpty())
			s.Expect(s.teamKey("ops")).To(Equal(created.Key))
		})
	}
	runScenario(t, "a rejected key stays reported", func(s *scenario) {
		key, account := s.installWithIrrevocableKey()
		must(s.server.Admin().DeleteServiceAccountKey(ctx, account, s.server.KeyID(key)))
		s.annotateTeam(v1alpha1.AnnotationReconcile, "1")
		s.resync()
		s.Expect(s.credentials()).To(MatchRegexp("^False " + undeletedAccount))
	})
	runScenario(t, "an outage is no missing route", func(s *scenario) {
		s.installReady()
		leaked := s.teamKey("ops")
		s.server.SetFault(refserver.Below("", func(w http.ResponseWriter, r *http.Request, _ http.Handler) { http.NotFound(w, r) }))
		s.delete([]string{opsKeySecret})
		s.advance(time.Second)
		s.Expect(s.server.Writes()).To(ContainElement(wire.DeleteServiceAccount))
		s.Expect(s.credentials()).NotTo(MatchRegexp(undeletedAccount))

		s.server.SetFault(nil)
		s.resync()
		s.Expect(s.server.KeyID(leaked)).To(BeZero())
	})
	runScenario(t, "no key of a wider account is advised", func(s *scenario) {
		s.install(differences.NoAccountDeletion)
		_, err := s.server.Admin().CreateServiceAccount(ctx, terdutapi.CreateServiceAccountRequest{Name: "terdut-team-1"})
		must(err)
		s.createResources(false)
		s.expectCauses(nil)
		s.Expect(s.teamKey("ops")).To(BeEmpty())
		s.Expect(s.credentials()).To(And(MatchRegexp("^False "+undeletedAccount+checkServerHint), Not(ContainSubstring(http.MethodPost))))
		s.edit([]string{opsTeam, "deletionPolicy: Delete"})
		s.deleteResources(causes{opsTeam: ""})
	})
}

func TestNamesakes(t *testing.T) {
	// With differences.DuplicateNames, the API returns the stored name "ops~" as "ops".
	const namesake = "ops~"
	runScenario(t, "each switch follows its resource", func(s *scenario) {
		s.installWithTeam(differences.DuplicateNames)
		second := terdutapi.DeadmanSwitchRequest{Name: namesake, Matcher: "alertname=Second", Timeout: "1h", Severity: "warning"}
		created, err := s.server.Admin().CreateDeadmanSwitch(ctx, s.teamID("ops"), second)
		must(err)
		s.create([]string{opsTeam})
		s.create([]string{"switch/first", "name: ops, matcher: alertname=ByHand, timeout: 1h, severity: warning"})
		s.create([]string{"switch/second", "name: ops, matcher: alertname=Second, timeout: 1h, severity: warning"})
		// Record the adoption in the ledger manually. The ledger compares the spec with the stored name "ops~", so it
		// would not recognize that the resource adopts this switch.
		stored := objectID{"switch", created.ID, created.CreatedAt.UTC().Round(time.Microsecond)}
		s.ledger.permissions[permission{s.world.Object(idOf("switch/second")).GetUID(), stored}] = true
		s.advance(time.Minute)
		s.edit([]string{"switch/first", "timeout: 2m"})
		s.advance(time.Minute)
		s.edit([]string{"switch/second", "timeout: 3m"})
		s.advance(time.Minute)
		s.Expect(s.storedState().Switches).To(ConsistOf("ops 2m0s", namesake+" 3m0s"))
		s.Expect(s.resync()).To(BeEmpty())
	})
	runScenario(t, "an ambiguous name adopts nothing", func(s *scenario) {
		webhook := s.installWithTeam(differences.DuplicateNames)
		s.createManually([]string{"switch", "ops", namesake})
		s.createManually([]string{"integration", "ops", namesake})
		s.createResources(false, "existingKeySecretRef: {name: saved}")
		const ambiguous = `NameConflict: .*more than one .*"ops"`
		s.expectCauses(causes{opsSwitch: ambiguous, opsSource: ambiguous})

		_, err := s.server.Admin().RenameIntegration(ctx, s.teamID("ops"), s.manualIntegrations["ops"].ID, "other")
		must(err)
		s.resync()
		s.expectCauses(causes{opsSwitch: ambiguous})
		s.Expect(s.publishedURL()).To(Equal(webhook))
		s.deleteResources(causes{opsSwitch: ""})
		s.Expect(s.storedState().Switches).To(ConsistOf("ops 1h0m0s", namesake+" 1h0m0s"))
	})
}

func TestVersionWithoutCapabilities(t *testing.T) {
	runScenario(t, "they are tried", func(s *scenario) {
		s.install(differences.VersionOnly)
		server := world.View[v1alpha1.TerdutServer](s.world, idOf(terdutServer))
		for _, name := range []string{v1alpha1.CapabilityServiceAccounts, v1alpha1.CapabilityVersion} {
			present := v1alpha1.ServerCapability{Name: name, State: v1alpha1.CapabilityPresent, Source: "probe"}
			s.Expect(server.Status.Capabilities).To(ContainElement(present))
		}
	})
}
