package faults

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

// deletionScenarios delete the server, the team and its children in every possible order. Some delete them while a key
// is missing or a spec is invalid.
func deletionScenarios() (out []scenario) {
	inTenant := givenServer(fullServer, "OperatorOnly").and(applyTeamWithChildren("payments"))
	scoped := givenServer(fullServer, "Scoped").and(applyTeamWithChildren("payments"))
	layers := map[string]step{
		"server":   remove(terdutServer),
		"team":     remove(tenantTeam),
		"children": remove(tenantChildren...),
	}
	for _, order := range []string{
		"server-team-children", "server-children-team", "team-server-children", "team-children-server",
		"children-server-team", "children-team-server",
	} {
		s := scenario{name: "delete-" + order, before: inTenant}
		for layer := range strings.SplitSeq(order, "-") {
			s.steps = append(s.steps, layers[layer])
		}
		s.steps = append(s.steps, expectAbsent(serverAndTenant...))
		out = append(out, s)
	}
	return append(out, []scenario{
		{name: "delete-all", before: inTenant, steps: steps{
			remove(serverAndTenant...), expectAbsent(serverAndTenant...),
		}},
		{name: "delete-all-scoped", before: scoped, steps: steps{
			remove(serverAndTenant...), expectAbsent(serverAndTenant...),
		}},
		{
			name:   "delete-all-mirrored",
			before: givenServer(fullServer, "Mirrored").and(applyTeam("payments")),
			steps:  steps{remove(terdutServer, tenantTeam), expectAbsent(terdutServer, tenantTeam)},
		},
		{name: "delete-tenant-namespace", before: inTenant, steps: steps{
			remove("Namespace payments"), expectAbsent("Namespace payments"),
		}},
		{name: "delete-server-namespace", before: inTenant, steps: steps{
			remove("Namespace platform"),
		}, allowOrphans: true},
		{name: "delete-both-namespaces", before: scoped, steps: steps{
			remove("Namespace platform", "Namespace payments"), expectAbsent(serverAndTenant...),
		}, allowOrphans: true},
		{
			name:   "delete-namespace-of-all",
			before: givenServer(fullServer, "OperatorOnly").and(applyTeamWithChildren("platform")),
			steps: steps{
				remove("Namespace platform"), expectAbsent("Namespace platform"),
			},
			allowOrphans: true,
		},
		{name: "delete-server-in-foreground", before: inTenant, steps: steps{
			removeInForeground(terdutServer),
			remove(tenantResources...), expectAbsent(serverAndTenant...),
		}},
		{name: "delete-all-in-foreground", before: scoped, steps: steps{
			forEach(serverAndTenant, removeInForeground), expectAbsent(serverAndTenant...),
			expectAbsent("Deployment platform/terdut", "Service platform/terdut"),
		}},
		{name: "delete-team-in-foreground", before: scoped, steps: steps{
			removeInForeground(tenantTeam),
			remove(tenantChildren...), expectAbsent(tenantResources...),
		}},
		{name: "delete-key-first", before: inTenant, steps: steps{
			together(remove(operatorKeySecret), remove(serverAndTenant...)), expectAbsent(serverAndTenant...),
		}},
		{name: "delete-without-a-key", before: inTenant.and(revokeAllKeys(), remove(operatorKeySecret)), steps: steps{
			remove(tenantResources...),
			expectCondition(tenantSwitch, "Degraded", "True "+v1alpha1.ReasonKeyRejected,
				"True "+v1alpha1.ReasonDeletionStuck),
			forceOrphan(tenantResources...), remove(terdutServer), expectAbsent(serverAndTenant...),
		}, allowOrphans: true},
		{
			name: "delete-invalid",
			before: inTenant.and(together(
				patch(tenantRule, "spec: {levels: [{timeout: 5m, targets: [{kind: user, username: nobody}]}]}"),
				patch(tenantSwitch, "spec: {matcher: '[not a matcher'}"), patch(tenantTeam, "spec: {displayName: ' '}"),
			)),
			steps: steps{remove(tenantResources...), expectAbsent(tenantResources...)},
		},
		{
			name:   "delete-deleted-on-server",
			before: inTenant.and(annotate(tenantTeam, v1alpha1.AnnotationPaused, "true")),
			steps: steps{
				together(deleteServerTeams(), remove(tenantResources...)), expectAbsent(tenantResources...),
			},
		},
		{name: "delete-before-the-server", before: steps{startServer(fullServer), apply(namespacesYAML)}, steps: steps{
			applyTeamWithChildren("payments"),
			remove(tenantResources...), expectAbsent(tenantResources...),
		}},
		{name: "finalizers-of-others", before: givenServer(fullServer, "OperatorOnly"), steps: steps{
			together(applyTeamWithChildren("platform"), forEach(platformResources, addFinalizer("example.com/first"))),
			forEach(platformResources, expectFinalizer("example.com/first")),
			together(forEach(platformResources, addFinalizer("example.com/second")), remove(platformResources...)),
			forEach(platformResources, expectFinalizer("example.com/second")),
			forEach(platformResources, removeFinalizers), expectAbsent(platformResources...),
		}},
		{
			name:   "finalizers-stripped",
			before: givenServer(fullServer, "OperatorOnly").and(applyTeamWithChildren("platform")),
			steps: steps{
				forEach(append([]string{terdutServer}, platformResources...), removeFinalizers),
				remove(platformResources...), expectAbsent(platformResources...),
			},
		},
	}...)
}

// orphanScenarios delete custom resources while deliberately leaving their objects on the server.
func orphanScenarios() []scenario {
	inPlatform := givenServer(fullServer, "OperatorOnly").and(applyTeamWithChildren("platform"))
	scoped := givenServer(fullServer, "Scoped").and(applyTeamWithChildren("payments"))
	orphan := func(object string) step { return patch(object, "spec: {deletionPolicy: Orphan}") }
	return []scenario{
		{name: "orphan", before: inPlatform, steps: steps{
			forEach(platformResources, orphan), remove(platformResources...),
		}, allowOrphans: true},
		{name: "orphan-and-back", before: scoped.and(forEach(tenantResources, orphan)), steps: steps{
			remove(tenantResources...),
			together(
				applyTeamWithChildren("payments"),
				patch(terdutServer, "spec: {allowedTeams: {adopt: [{namespace: payments}]}}"),
			),
			expectReady(tenantTeam, tenantRule, tenantSwitch),
		}, allowOrphans: true},
		{name: "force-orphan", before: scoped, steps: steps{
			together(forceOrphan(tenantResources...), remove(tenantResources...)), expectAbsent(tenantResources...),
		}, allowOrphans: true},
		{name: "force-orphan-server", before: scoped, steps: steps{
			together(forceOrphan(terdutServer), remove(terdutServer), remove(tenantChildren...)),
			expectAbsent(terdutServer), expectAbsent(tenantChildren...),
			remove(tenantTeam), expectAbsent(tenantTeam),
		}, allowOrphans: true},
	}
}

// addFinalizer returns a function for forEach that adds another controller's finalizer to an object.
func addFinalizer(finalizer string) func(object string) step {
	return func(object string) step {
		return withObject(object, func(r *run, o *unstructured.Unstructured) error {
			o.SetFinalizers(append(o.GetFinalizers(), finalizer))
			return r.user.Update(context.Background(), o)
		})
	}
}

func expectFinalizer(finalizer string) func(object string) step {
	return func(object string) step {
		return assertion(func(r *run) error {
			if o := r.find(object); o == nil || !slices.Contains(o.GetFinalizers(), finalizer) {
				return fmt.Errorf("%s has lost the finalizer %q of another controller", object, finalizer)
			}
			return nil
		})
	}
}
