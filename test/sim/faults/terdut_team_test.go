package faults

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

// teamScenarios create a TerdutTeam in each credentials mode, either alone or with an escalation rule, a dead man's
// switch and an alert source.
func teamScenarios() []scenario {
	out := []scenario{
		{name: "chain", before: givenServer(fullServer, "OperatorOnly"), steps: steps{
			applyTeamWithChildren("platform"),
		}},
		{name: "chain-across", before: givenServer(fullServer, "OperatorOnly"), steps: steps{
			applyTeamWithChildren("payments"),
		}},
		{name: "chain-scoped", before: givenServer(fullServer, "Scoped"), steps: steps{
			applyTeamWithChildren("payments"),
		}},
		{name: "chain-mirrored", before: givenServer(fullServer, "Mirrored"), steps: steps{
			applyTeamWithChildren("payments"),
		}},
		{name: "team-auto-today", before: givenServer(currentServer, "Auto"), steps: steps{
			applyTeam("payments"), expectReady(tenantTeam),
		}},
	}
	for _, mode := range []string{"Scoped", "Mirrored", "Auto"} {
		out = append(out, scenario{
			name:   "team-" + strings.ToLower(mode),
			before: givenServer(fullServer, mode),
			steps:  steps{applyTeam("platform"), expectReady(platformTeam)},
		})
	}
	return append(out, scenario{name: "team-auto-across", before: givenServer(fullServer, "Auto"), steps: steps{
		applyTeam("payments"), expectReady(tenantTeam),
	}})
}

// credentialModeScenarios change the credentials mode, and change it back.
func credentialModeScenarios() []scenario {
	givenMode := func(mode string) steps { return givenServer(fullServer, mode).and(applyTeam("payments")) }
	setMode := func(mode string) step { return patch(terdutServer, "spec: {credentials: {mode: "+mode+"}}") }
	return []scenario{
		{name: "scoped-and-back", before: givenMode("OperatorOnly"), steps: steps{
			setMode("Scoped"), expectReady(tenantTeam),
			setMode("OperatorOnly"), expectAbsent(teamKeySecret),
		}},
		{name: "mirrored-and-back", before: givenMode("OperatorOnly"), steps: steps{
			setMode("Mirrored"), expectReady(tenantTeam),
			setMode("OperatorOnly"), expectAbsent(mirroredKeySecret),
		}},
		{name: "scoped-to-mirrored", before: givenMode("Scoped"), steps: steps{
			setMode("Mirrored"), expectAbsent(teamKeySecret),
			setMode("Scoped"), expectAbsent(mirroredKeySecret),
		}},
		{name: "mode-and-team-go", before: givenMode("Scoped"), steps: steps{
			together(setMode("Mirrored"), remove(tenantTeam)), expectAbsent(teamKeySecret, mirroredKeySecret),
		}},
		{name: "mirror-name-taken", before: givenServer(fullServer, "Mirrored"), steps: steps{
			together(apply(foreignSecretYAML), applyTeam("payments")),
			remove(mirroredKeySecret), expectReady(terdutServer, tenantTeam),
		}},
	}
}

// allowedTeamsScenarios change whether the TerdutServer's spec.allowedTeams admits a team's namespace.
func allowedTeamsScenarios() []scenario {
	allowFrom := func(from string) step {
		return patch(terdutServer, "spec: {allowedTeams: {namespaces: {from: "+from+", selector: null}}}")
	}
	labelNamespace := func(value string) step {
		return patch("Namespace payments", "metadata: {labels: {terdut.ryuvia.com/allowed: "+value+"}}")
	}
	notPermitted := "False " + v1alpha1.ReasonRefNotPermitted
	scoped := givenServer(fullServer, "Scoped").and(applyTeamWithChildren("payments"))
	mirrored := givenServer(fullServer, "Mirrored").and(applyTeam("payments"))
	return []scenario{
		{
			name:   "consent",
			before: givenServer(fullServer, "Mirrored").and(applyTeamWithChildren("payments")),
			steps: steps{
				allowFrom("None"), expectAbsent(mirroredKeySecret),
				allowFrom("All"),
				allowFrom("None"), expectAbsent(mirroredKeySecret),
			},
		},
		{name: "consent-late", before: givenServer(fullServer, "OperatorOnly").and(allowFrom("Same")), steps: steps{
			together(applyTeam("payments"), apply(sourceYAML, "payments", "payments")),
			expectCondition(tenantTeam, "ReferencesResolved", notPermitted),
			allowFrom("All"), expectReady(tenantTeam, tenantSource),
			apply(serverYAML, "OperatorOnly"), expectReady(tenantTeam, tenantSource),
			allowFrom("None"), expectCondition(tenantTeam, "ReferencesResolved", notPermitted),
		}},
		{name: "consent-by-label", before: mirrored, steps: steps{
			labelNamespace("null"), expectCondition(tenantTeam, "ReferencesResolved", notPermitted),
			labelNamespace(`"true"`), expectReady(tenantTeam),
		}},
		{name: "consent-revoked-edits", before: scoped, steps: steps{
			labelNamespace("null"),
			together(
				patch(tenantTeam, "spec: {displayName: Payments EU}"), patch(tenantSwitch, "spec: {timeout: 30m}"),
				annotate(tenantSource, v1alpha1.AnnotationRotate, "1"),
			),
			expectCondition(tenantTeam, "Ready", notPermitted),
			labelNamespace(`"true"`), expectReady(tenantResources...),
		}},
		{name: "consent-revoked-deletion", before: scoped.and(labelNamespace("null")), steps: steps{
			remove(tenantChildren...), expectAbsent(tenantChildren...),
			remove(tenantTeam), expectAbsent(tenantTeam),
		}},
	}
}

// editScenarios change the specs of custom resources, or change their objects directly on the server.
func editScenarios() []scenario {
	serverOnly := givenServer(fullServer, "OperatorOnly")
	inPlatform := serverOnly.and(applyTeamWithChildren("platform"))
	editRule := patch(platformRule,
		"spec: {repeatCount: 0, levels: [{timeout: 9m, targets: [{kind: oncall}]}, {timeout: 1h, "+
			"targets: [{kind: oncall}]}]}")
	editSeveral := together(
		patch(platformTeam, "spec: {displayName: Payments EU}"), editRule,
		patch(platformSource, "spec: {name: alerts-eu}"),
	)
	setPaused := func(value string) step {
		return forEach(append([]string{terdutServer}, platformResources...), func(object string) step {
			return annotate(object, v1alpha1.AnnotationPaused, value)
		})
	}
	return []scenario{
		{name: "change-everything", before: inPlatform, steps: steps{
			together(
				patch(platformTeam, "spec: {displayName: Payments EU, oidc: {memberGroup: eu, ownerGroup: null}}"),
				editRule,
				patch(platformSwitch,
					"spec: {name: watchdog-eu, matcher: alertname=Other, timeout: 45m, severity: warning}"),
				patch(platformSource, "spec: {name: alerts-eu}"),
				annotate(platformSource, v1alpha1.AnnotationRotate, "1"),
			),
			expectReady(platformResources...),
			expectOnServer(`team Payments EU groups "eu" ""`,
				"policy of Payments EU: repeat 0, first level 9m0s, 2 levels",
				"switch watchdog-eu of Payments EU: alertname=Other 45m0s warning",
				"integration alerts-eu of Payments EU: alertmanager"),
		}},
		{name: "change-switch", before: inPlatform, steps: steps{
			patch(platformSwitch, "spec: {timeout: 30m}"),
			expectOnServer("switch watchdog of Payments: alertname=Watchdog 30m0s critical"),
		}},
		{name: "change-and-back", before: inPlatform, steps: steps{
			together(editSeveral, settleBriefly(), applyTeamWithChildren("platform")),
			expectReady(platformResources...),
		}},
		{name: "change-while-paused", before: inPlatform.and(setPaused("true")), steps: steps{
			together(editSeveral, patch(terdutServer, "spec: {image: {tag: v0.12.0}}")),
			expectCondition(platformTeam, "Paused", "True "+v1alpha1.ReasonPaused),
			setPaused("false"), expectReady(platformResources...),
		}},
		{name: "change-while-down", before: serverOnly.and(applyTeam("platform")), steps: steps{
			together(
				patch(terdutServer, "spec: {replicas: 0}"), patch(platformTeam, "spec: {displayName: Payments EU}"),
			),
			patch(terdutServer, "spec: {replicas: 1}"), expectReady(platformTeam),
		}},
		{name: "changed-on-server", before: inPlatform, steps: steps{
			editOnServer(), expectReady(platformResources...),
		}},
		{name: "changed-on-server-look-now", before: inPlatform, steps: steps{
			together(
				editOnServer(),
				forEach(platformResources, func(object string) step {
					return annotate(object, v1alpha1.AnnotationReconcile, "1")
				}),
			),
			expectReady(platformResources...),
		}},
		{name: "deleted-on-server", before: inPlatform, steps: steps{deleteServerTeams()}},
		{name: "children-deleted-on-server", before: inPlatform, steps: steps{
			together(withServer(func(s *refserver.Server) error {
				return s.Admin().DeleteDeadmanSwitch(ctx, oldestTeamID(s), s.Switches(oldestTeamID(s))[0].ID)
			}), deleteServerIntegrations()),
			expectReady(platformResources...),
		}},
	}
}

// namingScenarios cover renames, name conflicts, and resources that are moved or recreated under the same name.
func namingScenarios() []scenario {
	inPlatform := givenServer(fullServer, "OperatorOnly").and(applyTeamWithChildren("platform"))
	inTenant := givenServer(fullServer, "OperatorOnly").and(applyTeamWithChildren("payments"))
	const ordersTeam = "TerdutTeam payments/orders"
	twoTeams := givenServer(fullServer, "Scoped").and(together(
		applyTeam("payments"), apply(teamYAML, "payments", "orders", "Orders"),
	))
	conflict := "False " + v1alpha1.ReasonNameConflict
	rename := func(team, switches, source string) step {
		return together(
			patch(tenantTeam, "spec: {displayName: "+team+"}"), patch(tenantSwitch, "spec: {name: "+switches+"}"),
			patch(tenantSource, "spec: {name: "+source+"}"),
		)
	}
	addAlice := withServer(func(s *refserver.Server) error {
		_, err := s.Admin().CreateUser(ctx, "alice", "alice@example.com")
		return err
	})
	deleteAlice := withServer(func(s *refserver.Server) error {
		return s.Admin().DeleteUser(ctx, s.Users()[slices.IndexFunc(s.Users(), func(u terdutapi.User) bool {
			return u.Username == "alice"
		})].ID)
	})
	return []scenario{
		{name: "rename", before: inTenant, steps: steps{rename("Payments EU", "watchdog-eu", "alerts-eu")}},
		{
			name:   "rename-to-a-taken-name",
			before: inTenant.and(together(createUnmanagedTeam("Orders"), createUnmanagedChildren("strange"))),
			steps: steps{
				rename("Orders", "strange", "strange"), expectCondition(tenantTeam, "Synced", conflict),
				expectCondition(tenantSwitch, "Synced", conflict),
				rename("Payments", "watchdog", "alerts"), expectReady(tenantResources...),
			},
			allowOrphans: true,
		},
		{name: "names-swapped", before: twoTeams, steps: steps{
			together(
				patch(tenantTeam, "spec: {displayName: Orders}"), patch(ordersTeam, "spec: {displayName: Payments}"),
			),
			patch(tenantTeam, "spec: {displayName: Third}"), expectReady(ordersTeam),
			patch(tenantTeam, "spec: {displayName: Orders}"), expectReady(tenantTeam, ordersTeam),
		}},
		{
			name:   "recreated-elsewhere",
			before: twoTeams,
			steps: steps{
				applyTeam("platform"), expectCondition(platformTeam, "Synced", conflict),
				remove(tenantTeam), expectReady(platformTeam),
			},
		},
		{name: "recreated-elsewhere-at-once", before: twoTeams, steps: steps{
			together(remove(tenantTeam), applyTeam("platform")), expectReady(platformTeam),
		}},
		{name: "recreated", before: inPlatform, steps: steps{
			remove(platformTeam, platformSwitch),
			applyTeamWithChildren("platform"), expectReady(platformResources...),
		}},
		{name: "recreated-at-once", before: inPlatform, steps: steps{
			together(
				forceOrphan(platformTeam, platformSource), remove(platformTeam, platformSource),
				removeFinalizers(platformTeam), removeFinalizers(platformSource), applyTeamWithChildren("platform"),
			),
			expectReady(platformTeam),
		}, allowOrphans: true},
		{
			name:   "moved-to-another-team",
			before: inPlatform.and(apply(teamYAML, "platform", "orders", "Orders")),
			steps: steps{
				remove(platformSwitch, platformSource),
				together(apply(switchYAML, "platform", "orders"), apply(sourceYAML, "platform", "orders")),
				expectReady(platformSwitch, platformSource),
			},
		},
		{name: "user-misspelled", before: inPlatform.and(addAlice), steps: steps{
			patch(platformRule, "spec: {levels: [{timeout: 5m, targets: [{kind: user, username: Alice}]}]}"),
			expectReadyMessage(platformRule, `write "alice"`),
			expectCondition(platformRule, "Synced", "Unknown UserNotFound"),
		}},
		{
			name: "user-recreated",
			before: inPlatform.and(
				together(
					addAlice,
					patch(platformRule, "spec: {levels: [{timeout: 5m, targets: [{kind: user, username: alice}]}]}"),
				),
				expectReady(platformRule),
			),
			steps: steps{
				deleteAlice, expectCondition(platformRule, "Ready", "False "+v1alpha1.ReasonUserNotFound),
				addAlice, expectReady(platformRule),
			},
		},
	}
}

// ownershipScenarios cover the adoption of existing server objects, and two custom resources that claim the same server
// object.
func ownershipScenarios() []scenario {
	serverOnly, conflict := givenServer(fullServer, "OperatorOnly"), "False "+v1alpha1.ReasonNameConflict
	const secondTeam, secondRule = "TerdutTeam payments/second", "TerdutEscalationRule platform/second"
	applySecondTeam := func(name string) step { return apply(teamYAML, "payments", "second", name) }
	allowAdoption := func(entry string) step { return patch(terdutServer, "spec: {allowedTeams: {adopt: "+entry+"}}") }
	return []scenario{
		{
			name: "adopt-everything",
			before: serverOnly.and(together(
				createUnmanagedTeam("Payments"), createUnmanagedChildren("watchdog", "alerts"),
			)),
			steps: steps{
				applyTeamWithChildren("platform"), expectReady(platformTeam, platformRule),
				expectCondition(platformSource, "Synced", "False "+v1alpha1.ReasonKeyUnknown),
				provideWebhookKey(), expectReady(platformResources...),
			},
		},
		{name: "adopt-with-leave", before: serverOnly.and(createUnmanagedTeam("Payments")), steps: steps{
			applyTeam("payments"), expectCondition(tenantTeam, "Synced", conflict),
			expectStatusField(tenantTeam, "map[id:1 name:Payments]", "adoptable"),
			allowAdoption("[{namespace: payments, names: [Payments]}]"), expectReady(tenantTeam),
			expectStatusField(tenantTeam, "<nil>", "adoptable"),
			allowAdoption("null"), expectReady(tenantTeam),
		}},
		{name: "two-claims", before: serverOnly.and(applyTeam("payments")), steps: steps{
			applySecondTeam("Payments"), expectCondition(secondTeam, "Synced", conflict),
			remove(secondTeam), expectAbsent(secondTeam), expectReady(tenantTeam),
		}},
		{
			name:   "two-claims-first-goes",
			before: serverOnly.and(applyTeam("payments"), applySecondTeam("Payments")),
			steps:  steps{remove(tenantTeam), expectReady(secondTeam)},
		},
		{name: "two-claims-at-once", before: serverOnly, steps: steps{
			together(applyTeam("payments"), applySecondTeam("Payments")),
			remove(tenantTeam), expectReady(secondTeam),
		}},
		{name: "forged-record", before: serverOnly.and(applyTeam("payments"), applySecondTeam("Orders")), steps: steps{
			copyRemoteStatus(tenantTeam, secondTeam, true), expectReady(tenantTeam),
			expectCondition(secondTeam, "Synced", conflict),
			// The older TerdutTeam owns the team on the server, so deleting the second one must not affect it.
			remove(secondTeam), expectReady(tenantTeam),
		}, allowOrphans: true},
		{
			name: "forged-record-first-goes",
			before: serverOnly.and(
				applyTeam("payments"), applySecondTeam("Payments"), createUnmanagedChildren("strange"),
			),
			steps: steps{
				copyRemoteStatus(tenantTeam, secondTeam, true), remove(tenantTeam), expectReady(secondTeam),
				expectOnServer("switch strange of Payments: alertname=Strange 1h0m0s warning"),
			},
			allowOrphans: true,
		},
		{name: "copied-record", before: serverOnly.and(applyTeam("payments"), applySecondTeam("Orders")), steps: steps{
			copyRemoteStatus(tenantTeam, secondTeam, false), expectReady(tenantTeam),
			expectCondition(secondTeam, "Synced", conflict),
			remove(secondTeam), expectReady(tenantTeam),
		}, allowOrphans: true},
		{
			name:   "two-rules",
			before: serverOnly.and(applyTeamWithChildren("platform"), apply(ruleYAML, "platform", "second", "9m")),
			steps: steps{
				expectCondition(secondRule, "Ready", "False "+v1alpha1.ReasonWaitingForRule),
				remove(platformRule), expectReady(secondRule),
			},
		},
	}
}

// editOnServer changes the oldest team's name, groups, integration and escalation policy directly on the server.
func editOnServer() step {
	return withServer(func(s *refserver.Server) error {
		id, api := oldestTeamID(s), s.Admin()
		_, err := api.RenameTeam(ctx, id, "Somebody else's")
		must(err)
		_, err = api.SetTeamOIDCGroups(ctx, id, terdutapi.OIDCGroups{MemberGroup: "x", OwnerGroup: "y"})
		must(err)
		_, err = api.RenameIntegration(ctx, id, s.Integrations(id)[0].ID, "strange")
		must(err)
		_, err = api.PutEscalation(ctx, id, unmanagedPolicy)
		return err
	})
}

// provideWebhookKey stores the key of the server's existing integration in a Secret, and sets the alert source's
// existingKeySecretRef to that Secret.
func provideWebhookKey() step {
	return action(func(r *run) error {
		s := r.servers["platform/terdut"]
		for _, key := range s.Issued() {
			if s.IntegrationID(key) != 0 {
				url := "'http://terdut.platform.svc:8080" + wire.WebhookPath(key) + "'"
				return together(
					apply(secretYAML, "saved", "key: "+key+", url: "+url),
					patch(platformSource, "spec: {existingKeySecretRef: {name: saved}}"),
				).do(r)
			}
		}
		return nil
	})
}

// copyRemoteStatus copies status.remote from one TerdutTeam to another. If forged is true, it also sets the ownerUID in
// the copy to the UID of the target.
func copyRemoteStatus(from, to string, forged bool) step {
	return withObject(to, func(r *run, o *unstructured.Unstructured) error {
		record, _, _ := unstructured.NestedMap(r.find(from).Object, "status", "remote")
		if forged {
			record["ownerUID"] = string(o.GetUID())
		}
		r.setField(o, record, "status", "remote")
		r.setField(o, record["id"], "status", "teamID")
		return nil
	})
}

// foreignSecretYAML is a Secret that the operator does not own. It occupies the name that the operator uses to mirror
// its key into the tenant's namespace.
const foreignSecretYAML = `
apiVersion: v1
kind: Secret
metadata: {name: terdut.platform-terdut-credentials, namespace: payments}
stringData: {key: somebody-else-canary}`
