package faults

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

// restoreScenarios cover restoring either the Kubernetes objects or the terdut-server database from a backup.
func restoreScenarios() []scenario {
	inPlatform := givenServer(fullServer, "OperatorOnly").and(applyTeamWithChildren("platform"))
	inTenant := givenServer(fullServer, "Scoped").and(applyTeamWithChildren("payments"))
	serverOnly := givenServer(fullServer, "OperatorOnly")
	scoped := givenServer(fullServer, "Scoped")
	setSpecs := func(name, timeout, source string) step {
		return together(
			patch(platformTeam, "spec: {displayName: "+name+"}"), patch(platformSwitch, "spec: {timeout: "+timeout+"}"),
			patch(platformSource, "spec: {name: "+source+"}"),
		)
	}
	editAndRotate := together(
		setSpecs("Payments EU", "30m", "alerts-eu"), annotate(platformSource, v1alpha1.AnnotationRotate, "1"),
	)
	return []scenario{
		{name: "statuses-lost", before: inPlatform, steps: steps{
			forEach(append([]string{terdutServer}, platformResources...), clearStatus),
			expectReady(platformResources...),
		}},
		{name: "statuses-lost-across", before: inTenant, steps: steps{
			forEach(tenantResources, clearStatus),
			expectCondition(tenantTeam, "Synced", "False "+v1alpha1.ReasonNameConflict),
			patch(terdutServer, "spec: {allowedTeams: {adopt: [{namespace: payments}]}}"),
			expectReady(tenantResources...),
		}},
		{name: "rebuilt-from-git", before: inPlatform, steps: steps{
			together(forEach(platformResources, removeFinalizers), remove(platformResources...)),
			applyTeamWithChildren("platform"), expectReady(platformTeam, platformRule, platformSwitch),
			expectCondition(platformSource, "Synced", "False "+v1alpha1.ReasonKeyUnknown),
			deleteServerIntegrations(), annotate(platformSource, v1alpha1.AnnotationReconcile, "1"),
			expectReady(platformResources...),
		}},
		{
			name:   "old-statuses",
			before: inPlatform.and(together(forEach(platformResources, saveStatus), editAndRotate)),
			steps:  steps{forEach(platformResources, restoreStatus), expectReady(platformResources...)},
		},
		{
			name:   "old-statuses-and-specs",
			before: inPlatform.and(together(forEach(platformResources, saveStatus), editAndRotate)),
			steps: steps{
				together(forEach(platformResources, restoreStatus), setSpecs("Payments", "15m", "alerts")),
				expectReady(platformResources...),
			},
		},
		{
			name:   "server-before-the-team",
			before: serverOnly.and(together(backUpServer(), applyTeamWithChildren("platform"))),
			steps:  steps{restoreServer(), expectReady(platformResources...)},
		},
		{
			name:   "server-before-the-team-scoped",
			before: scoped.and(together(backUpServer(), applyTeam("payments"))),
			steps:  steps{restoreServer(), expectReady(tenantTeam)},
		},
		{
			name:         "server-before-the-changes",
			before:       serverOnly.and(applyTeamWithChildren("platform"), together(backUpServer(), editAndRotate)),
			steps:        steps{restoreServer(), expectReady(platformResources...)},
			allowOrphans: true,
		},
		{
			name: "server-before-the-webhook-key",
			before: serverOnly.and(
				applyTeamWithChildren("platform"), patch(platformSource, "spec: {rotationGrace: 0s}"),
				saveKey(platformWebhookSecret), together(backUpServer(), annotate(platformSource, v1alpha1.AnnotationRotate, "1")),
			),
			steps: steps{
				restoreServer(), expectReady(platformResources...), expectSavedKeyValid(false),
				expectChildrenInTeam("Payments"),
			},
		},
		{
			name: "server-before-the-rotation",
			before: serverOnly.and(
				together(backUpServer(), annotate(terdutServer, v1alpha1.AnnotationRotate, "1")), bootstrapManually(),
			),
			steps: steps{
				restoreServer(),
				together(
					bootstrapManually(), provideAdminKey(),
					patch(terdutServer, "spec: {bootstrap: {adminKeySecretRef: {name: admin}}}"),
				),
				expectReady(terdutServer),
			},
		},
		{
			name:   "server-of-others",
			before: serverOnly.and(together(backUpServer(), applyTeam("platform"))),
			steps: steps{
				// The restore removes the operator's team, so the manually created team reuses its ID.
				together(restoreServer(), createUnmanagedTeam("Other")),
				expectReady(platformTeam), expectOnServer(`team Other groups "" ""`),
			},
			allowOrphans: true,
		},
		{
			name: "server-of-others-paused",
			before: serverOnly.and(
				together(backUpServer(), applyTeamWithChildren("platform")),
				annotate(platformTeam, v1alpha1.AnnotationPaused, "true"),
			),
			steps: steps{
				together(restoreServer(), createUnmanagedTeam("Other")),
				expectCondition(platformRule, "Ready", "False WaitingForTeam"),
				expectCondition(platformSource, "Ready", "False WaitingForTeam"),
				expectCondition(platformSource, "Synced", "Unknown WaitingForTeam"),
			},
			allowOrphans: true,
		},
		{
			name:   "another-server",
			before: givenServer(fullServer, "OperatorOnly").and(applyTeam("platform")),
			steps: steps{
				together(
					startServer(fullServer), bootstrapManually(), createUnmanagedTeam("Other"),
					createUnmanagedTeam("Payments"),
				),
				expectOperatorKeyMissing(),
				together(
					provideAdminKey(), patch(terdutServer, "spec: {bootstrap: {adminKeySecretRef: {name: admin}}}"),
				),
				expectReady(terdutServer),
			},
			allowOrphans: true,
		},
	}
}

// clearStatus removes the status of an object, as a restore with a backup tool does.
func clearStatus(object string) step {
	return withObject(object, func(r *run, o *unstructured.Unstructured) error {
		r.setField(o, map[string]any{}, "status")
		return nil
	})
}

// saveStatus saves the status of an object, so that restoreStatus can write it back later.
func saveStatus(object string) step {
	return withObject(object, func(r *run, o *unstructured.Unstructured) error {
		r.saved[object] = o.Object["status"]
		return nil
	})
}

func restoreStatus(object string) step {
	return withObject(object, func(r *run, o *unstructured.Unstructured) error {
		r.setField(o, r.saved[object], "status")
		return nil
	})
}
