package faults

import (
	"testing"
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

// serverScenarios install a TerdutServer, and change its spec or its child objects.
func serverScenarios() []scenario {
	unmanagedServer := steps{
		startServer(fullServer), together(apply(namespacesYAML), apply(foreignDeploymentYAML, "terdut")),
		bootstrapManually(),
	}
	applyExternal := together(apply(caSecretYAML, caCertificate), apply(externalServerYAML))
	labelled := steps{
		startServer(fullServer),
		together(apply(namespacesYAML), apply(minimalServerYAML, dsnWithoutPassword, `podLabels: {ours: "1"}`)),
	}
	// A claim selects the Recreate strategy, which the API server rejects together with a user's rollingUpdate field.
	withRecreateStrategy := labelled.and(
		patch(terdutServer, "spec: {extraVolumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}"),
		expectField("Deployment platform/terdut", "{.spec.strategy.type}", "Recreate"),
	)
	return []scenario{
		{name: "install", steps: givenServer(fullServer, "Auto")},
		{name: "install-today", steps: givenServer(currentServer, "Auto")},
		{name: "install-external", before: unmanagedServer, steps: steps{
			applyExternal, expectCondition(terdutServer, "Bootstrapped", "False SecretNotFound"),
			provideAdminKey(), expectReady(terdutServer),
			remove(terdutServer), expectAbsent(terdutServer),
		}, allowOrphans: true},
		{
			name: "external-moves",
			before: unmanagedServer.and(
				together(provideAdminKey(), applyExternal),
				applyTeam("platform"), expectReady(terdutServer, platformTeam),
			),
			steps: steps{
				apply(caSecretYAML, otherCACertificate),
				patch(terdutServer, "spec: {external: {url: 'https://terdut.platform.svc:8443/behind'}}"),
				patch(terdutServer, "spec: {external: {url: 'https://terdut.platform.svc:8443'}}"),
				expectReady(terdutServer, platformTeam),
			},
			allowOrphans: true,
		},
		{
			name:   "arrives-last-first",
			before: givenServer(fullServer, "OperatorOnly").and(apply(sourceYAML, "platform", "payments")),
			steps: steps{
				applyTeam("platform"), expectReady(terdutServer, platformTeam, platformSource),
			},
		},
		{name: "upgrade", before: givenServer(fullServer, "OperatorOnly"), steps: steps{
			patch(terdutServer, "spec: {image: {tag: v0.12.0}}"),
		}},
		{name: "children-deleted", before: givenServer(fullServer, "Scoped").and(applyTeam("payments")), steps: steps{
			remove("Deployment platform/terdut", "Service platform/terdut"), expectReady(terdutServer, tenantTeam),
		}},
		{
			name: "service-of-others",
			before: steps{
				startServer(fullServer),
				together(
					apply(namespacesYAML), apply(foreignServiceYAML), apply(minimalServerYAML, dsnWithoutPassword, ""),
				),
			},
			steps: steps{
				expectCondition(terdutServer, "Stalled", "True "+v1alpha1.ReasonNameConflict),
				remove("Service platform/terdut"), expectReady(terdutServer),
			},
		},
		{name: "fields-of-others", before: withRecreateStrategy, steps: steps{
			together(
				patch("Deployment platform/terdut",
					"spec: {strategy: {type: RollingUpdate}, template: {metadata: {annotations: {theirs: '1'}}}}"),
				patch("Service platform/terdut", "metadata: {labels: {theirs: '1', app.kubernetes.io/instance: else}}"),
			),
			expectReady(terdutServer),
		}},
		{
			name: "field-held-by-others",
			before: labelled.and(patch("Deployment platform/terdut",
				"spec: {template: {metadata: {labels: {ours: '1'}}}}")),
			steps: steps{
				apply(minimalServerYAML, dsnWithoutPassword, ""), expectReady(terdutServer),
			},
		},
	}
}

// serverDatabaseScenarios change the database of a running TerdutServer, or install a TerdutServer that uses a cluster
// of the Zalando Postgres operator.
func serverDatabaseScenarios() []scenario {
	const password = dsnWithoutPassword + ", passwordSecretRef: {name: db, key: password}"
	const cluster = "postgresClusterRef: {name: acid-oncall}"
	setPassword := func(value string) step { return apply(secretYAML, "db", "password: '"+value+"'") }
	applyClusterSecret := apply(secretYAML, "terdut-owner.acid-oncall.credentials.postgresql.acid.zalan.do",
		"password: 'zalando-/@p#ss-canary'")
	markClusterRunning := patch("postgresql platform/acid-oncall", "status: {PostgresClusterStatus: Running}")
	install := steps{
		startServer(fullServer),
		together(apply(namespacesYAML), setPassword("p@ss/w?rd#1-canary"), apply(minimalServerYAML, password, "")),
	}
	return []scenario{
		{name: "install-zalando", before: steps{startServer(fullServer), apply(namespacesYAML)}, steps: steps{
			together(apply(minimalServerYAML, cluster, ""), apply(zalandoClusterYAML)),
			expectCondition(terdutServer, "DatabaseReady", "False ClusterNotReady"),
			markClusterRunning, expectCondition(terdutServer, "DatabaseReady", "False SecretNotFound"),
			applyClusterSecret, expectReady(terdutServer),
		}},
		{name: "rotate-database", before: install, steps: steps{
			setPassword("another-@/p#ss-canary"), expectReady(terdutServer),
		}},
		{name: "database-secret-away", before: install, steps: steps{
			remove("Secret platform/db"), expectCondition(terdutServer, "DatabaseReady", "False SecretNotFound"),
			setPassword("p@ss/w?rd#1-canary"), expectReady(terdutServer),
		}},
		{
			name:   "database-moves",
			before: install.and(together(apply(zalandoClusterYAML), markClusterRunning)),
			steps: steps{
				apply(minimalServerYAML, cluster, ""),
				applyClusterSecret, expectReady(terdutServer),
				apply(minimalServerYAML, password, ""), expectReady(terdutServer),
			},
		},
		{
			name: "database-cluster-away",
			before: steps{
				startServer(fullServer),
				together(apply(namespacesYAML), apply(zalandoClusterYAML), markClusterRunning, applyClusterSecret),
				apply(minimalServerYAML, cluster, ""),
			},
			steps: steps{
				remove("postgresql platform/acid-oncall"),
				expectCondition(terdutServer, "DatabaseReady", "False ClusterNotReady"),
				together(apply(zalandoClusterYAML), markClusterRunning), expectReady(terdutServer),
			},
		},
	}
}

// A Ready TerdutServer stays Ready while the operator reverts an edit of its Deployment. That rule must not make a
// server Ready that has pods but no key.
func TestEditDoesNotMakeAServerWithoutAKeyReady(t *testing.T) {
	withoutKey := steps{
		startServer(fullServer), apply(namespacesYAML), bootstrapManually(),
		apply(minimalServerYAML, dsnWithoutPassword, ""), expectOperatorKeyMissing(),
	}
	for name, edit := range map[string]string{"scaled down": "spec: {replicas: 0}", "scaled up": "spec: {replicas: 2}"} {
		t.Run(name, func(t *testing.T) {
			referenceRun(t, &scenario{name: t.Name(), before: withoutKey, steps: steps{
				patch("Deployment platform/terdut", edit), expectOperatorKeyMissing(),
			}})
		})
	}
}

// bootstrapScenarios cover the different ways in which the operator obtains its API key.
func bootstrapScenarios() (out []scenario) {
	applyWithoutKey := apply(minimalServerYAML, dsnWithoutPassword, "")
	applyWithKey := apply(minimalServerYAML, dsnWithoutPassword,
		"bootstrap: {adminKeySecretRef: {name: admin, key: key}}")
	scaleDown, scaleUp := patch(terdutServer, "spec: {replicas: 0}"), patch(terdutServer, "spec: {replicas: 1}")
	for i, o := range []refserver.Options{fullServer, currentServer, oldestServer} {
		version := []string{"", "-today", "-oldest"}[i]
		out = append(out, scenario{
			name: "bootstrapped-before" + version, before: steps{
				startServer(o), apply(namespacesYAML), bootstrapManually(), applyWithoutKey,
			},
			steps: steps{
				expectOperatorKeyMissing(),
				together(provideAdminKey(), applyWithKey), expectReady(terdutServer),
			},
		}, scenario{
			name: "bootstrap-race" + version, before: steps{
				startServer(o), apply(namespacesYAML), together(applyWithoutKey, scaleDown),
			},
			steps: steps{
				together(raceBootstrap(), scaleUp), expectOperatorKeyMissing(),
				together(provideAdminKey(), applyWithKey), expectReady(terdutServer),
			},
		})
	}
	return append(out,
		scenario{
			name:   "database-emptied",
			before: givenServer(fullServer, "Scoped").and(applyTeam("platform")),
			steps:  steps{startServer(fullServer), expectReady(terdutServer, platformTeam)},
		},
		scenario{
			name:   "database-emptied-today",
			before: givenServer(currentServer, "OperatorOnly").and(applyTeam("platform")),
			steps:  steps{startServer(currentServer), expectReady(terdutServer, platformTeam)},
		},
		scenario{
			name: "given-key-replaced",
			before: steps{
				startServer(oldestServer),
				apply(namespacesYAML),
				bootstrapManually(),
				together(provideAdminKey(), applyWithKey), expectReady(terdutServer),
			},
			steps: steps{
				revokeAllKeys(), expectCondition(terdutServer, "Bootstrapped", "False "+v1alpha1.ReasonKeyRejected),
				provideAdminKey(), expectReady(terdutServer),
			},
		},
	)
}

// keyScenarios cover the rotation of keys, and the deletion of the Secrets that store them.
func keyScenarios() []scenario {
	serverOnly := givenServer(fullServer, "OperatorOnly")
	scoped := givenServer(fullServer, "Scoped")
	mirrored := givenServer(fullServer, "Mirrored").and(applyTeam("payments"))
	rotate := func(object, token string) step { return annotate(object, v1alpha1.AnnotationRotate, token) }
	return []scenario{
		{
			name:   "rotate-source",
			before: serverOnly.and(applyTeamWithChildren("platform"), saveKey(platformWebhookSecret)),
			steps:  steps{together(rotate(platformSource, "1"), settleBriefly(), expectSavedKeyValid(true))},
		},
		{name: "rotate-source-twice", before: serverOnly.and(applyTeamWithChildren("platform")), steps: steps{
			together(rotate(platformSource, "1"), settleBriefly(), rotate(platformSource, "2")),
			expectReady(platformSource),
		}},
		{name: "rotate-server", before: serverOnly, steps: steps{rotate(terdutServer, "1")}},
		{name: "rotate-server-today", before: givenServer(currentServer, "OperatorOnly"), steps: steps{
			rotate(terdutServer, "1"), expectReady(terdutServer),
		}},
		{name: "rotate-server-twice", before: serverOnly, steps: steps{
			together(rotate(terdutServer, "1"), settleBriefly(), rotate(terdutServer, "2")), expectReady(terdutServer),
		}},
		{name: "rotate-server-mirrored", before: mirrored, steps: steps{
			rotate(terdutServer, "1"), expectReady(terdutServer, tenantTeam),
		}},
		{name: "rotate-server-by-age", before: serverOnly.and(advanceClock(48 * time.Hour)), steps: steps{
			patch(terdutServer, "spec: {credentials: {rotateAfter: 24h}}"),
			patch(terdutServer, "spec: {credentials: {rotateAfter: null}}"),
		}},
		{name: "server-key-lost", before: scoped.and(applyTeam("payments")), steps: steps{
			remove(operatorKeySecret), expectReady(terdutServer, tenantTeam),
		}},
		{name: "team-key-lost", before: scoped.and(applyTeam("payments")), steps: steps{
			remove(teamKeySecret), expectReady(tenantTeam),
		}},
		{name: "mirror-lost", before: mirrored, steps: steps{remove(mirroredKeySecret), expectReady(tenantTeam)}},
		{name: "webhook-lost", before: scoped.and(applyTeamWithChildren("platform")), steps: steps{
			remove(platformWebhookSecret), expectReady(platformSource),
		}},
	}
}
