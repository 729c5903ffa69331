package faults

import (
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

// revocationScenarios check that the operator revokes keys that should no longer be valid, even if the team is paused
// or other errors exist.
func revocationScenarios() []scenario {
	scoped := givenServer(fullServer, "Scoped").and(applyTeam("payments"), saveKey(teamKeySecret))
	mirrored := givenServer(fullServer, "Mirrored").and(applyTeam("payments"), saveKey(mirroredKeySecret))
	disallowTenants := patch(terdutServer, "spec: {allowedTeams: {namespaces: {from: None, selector: null}}}")
	expectRevoked := together(expectAbsent(teamKeySecret, mirroredKeySecret), expectSavedKeyValid(false))
	return []scenario{
		{
			name:   "revoke-team-key",
			before: scoped,
			steps: steps{
				disallowTenants, expectRevoked, expectCondition(tenantTeam, "Ready", "False RefNotPermitted"),
			},
		},
		{
			name:   "revoke-team-key-paused",
			before: scoped.and(annotate(tenantTeam, v1alpha1.AnnotationPaused, "true"), remove(teamKeySecret)),
			steps: steps{
				disallowTenants, expectRevoked, expectCondition(tenantTeam, "Ready", "False RefNotPermitted"),
				expectCondition(tenantTeam, "Paused", "True Paused"),
			},
		},
		{
			name:   "revoke-team-key-stalled",
			before: scoped.and(createUnmanagedTeam("Orders"), patch(tenantTeam, "spec: {displayName: Orders}")),
			steps: steps{
				patch(terdutServer, "spec: {credentials: {mode: OperatorOnly}}"), expectRevoked,
			},
			allowOrphans: true,
		},
		{
			name:   "revoke-mirror-without-password",
			before: mirrored.and(patch(terdutServer, "spec: {database: {passwordSecretRef: {name: missing}}}")),
			steps: steps{
				expectStatusField(terdutServer, "[payments]", "credentials", "mirrorNamespaces"),
				disallowTenants, expectRevoked,
				expectStatusField(terdutServer, "<nil>", "credentials", "mirrorNamespaces"),
			},
		},
		{
			name:   "revoke-mirror-within-grace",
			before: mirrored.and(patch(terdutServer, "spec: {credentials: {gracePeriod: 100h}}")),
			steps: steps{
				annotate(terdutServer, v1alpha1.AnnotationRotate, "1"), expectSavedKeyValid(true),
				disallowTenants, expectRevoked,
			},
		},
		{
			name:   "revoke-key-of-a-user",
			before: givenServer(currentServer, "OperatorOnly").and(saveKey(operatorKeySecret)),
			steps: steps{
				together(
					withServer(func(s *refserver.Server) error {
						s.SetCapabilities(refserver.AllCapabilities())
						return nil
					}),
					annotate(terdutServer, v1alpha1.AnnotationRotate, "1"),
				),
				expectSavedKeyValid(false),
			},
		},
		{
			name: "revoke-webhook-oldest",
			before: givenServer(oldestServer, "OperatorOnly").and(
				applyTeamWithChildren("platform"), saveKey(platformWebhookSecret),
			),
			steps: steps{
				together(
					annotate(platformSource, v1alpha1.AnnotationRotate, "1"), settleBriefly(),
					expectSavedKeyValid(true),
				),
				expectSavedKeyValid(false),
			},
		},
	}
}

// keySettingScenarios cover three settings: the name of the webhook Secret, the grace period of a rotated key, and the
// policy for adopting existing objects on the server.
func keySettingScenarios() []scenario {
	serverOnly := givenServer(fullServer, "OperatorOnly")
	inPlatform := serverOnly.and(applyTeamWithChildren("platform"), saveKey(platformWebhookSecret))
	rotate := annotate(platformSource, v1alpha1.AnnotationRotate, "1")
	return []scenario{
		{name: "webhook-moves", before: inPlatform, steps: steps{
			patch(platformSource, "spec: {webhookSecretName: hook}"), expectReady(platformSource),
			expectAbsent(platformWebhookSecret),
			expectStatusField(platformSource, "hook", "webhookURLSecretRef", "name"), expectSavedKeyValid(true),
		}},
		{name: "webhook-names-another-key", before: inPlatform, steps: steps{
			patch(platformSource, "spec: {webhookSecretName: terdut-operator-credentials}"),
			expectCondition(platformSource, "Ready", "False NameConflict"), expectReady(terdutServer),
			expectSavedKeyValid(true),
		}},
		{name: "webhook-request-removed", before: inPlatform.and(rotate, saveKey(platformWebhookSecret)), steps: steps{
			unannotate(platformSource, v1alpha1.AnnotationRotate), advanceClock(24 * time.Hour),
			expectSavedKeyValid(true),
		}},
		{
			name:   "webhook-long-grace",
			before: inPlatform.and(patch(platformSource, "spec: {rotationGrace: 24h}")),
			steps: steps{
				rotate, expectSavedKeyValid(true),
				advanceClock(24 * time.Hour), expectSavedKeyValid(false),
			},
		},
		{
			name: "server-key-with-grace",
			before: serverOnly.and(
				patch(terdutServer, "spec: {credentials: {gracePeriod: 24h}}"), saveKey(operatorKeySecret),
			),
			steps: steps{
				annotate(terdutServer, v1alpha1.AnnotationRotate, "1"),
				expectStatusField(terdutServer, "1", "credentials", "rotated"), expectSavedKeyValid(true),
				advanceClock(24 * time.Hour), expectSavedKeyValid(false),
			},
		},
		{name: "adopt-never", before: serverOnly.and(createUnmanagedTeam("Payments")), steps: steps{
			together(applyTeam("platform"), patch(platformTeam, "spec: {adoptionPolicy: Never}")),
			expectCondition(platformTeam, "Ready", "False NameConflict"),
			patch(platformTeam, "spec: {adoptionPolicy: Auto}"), expectReady(platformTeam),
			expectStatusField(terdutServer, "1", "attachedTeams"),
		}},
	}
}
