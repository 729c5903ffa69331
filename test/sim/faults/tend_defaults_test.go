package faults

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	tend "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
)

// prunedSandboxScenarios cover the defaults that protect a cluster from its sandboxes, and a sandbox from a prune.
func prunedSandboxScenarios() []scenario {
	const binding, priorityQuota = "RoleBinding tend-app-box/tend-owner", "ResourceQuota tend-app-box/tend-priority-classes"
	running := steps{
		together(apply(namespacesYAML), apply(sandboxPlatformYAML)), apply(boxAppYAML, "Retain"), apply(sandboxWorkloadsYAML),
	}
	reassign := withObject(boxApp, func(r *run, app *unstructured.Unstructured) error {
		return annotate("Namespace tend-app-box", tend.AnnotationApp, "box/"+string(app.GetUID())).do(r)
	})
	usePriority := func(class string) step {
		return patch("Deployment tend-app-box/web", "spec: {template: {spec: {priorityClassName: "+class+"}}}")
	}
	expectAllowed := func(classes string) step {
		return expectField(priorityQuota, `{.spec.scopeSelector.matchExpressions[?(@.operator=="NotIn")].values[*]}`, classes)
	}
	return []scenario{
		{name: "sandbox-pruned", before: running, steps: steps{
			remove(boxApp), expectAbsent(boxApp, binding), expectSandboxReplicas(0, 0, 0, 0),
			expectField("ResourceQuota tend-app-box/tend-caps", "{.spec.hard.pods}", "0"),
		}},
		{name: "sandbox-prune-undone", before: running.and(remove(boxApp)), steps: steps{
			together(apply(boxAppYAML, "Retain"), reassign), expectReady(boxApp), expectSandboxReplicas(3, 2, 1, 1),
			expectField(binding, "{.metadata.name}", "tend-owner"),
		}},
		{name: "sandbox-default-priority", before: running, steps: steps{
			usePriority("system-cluster-critical"), expectAllowed(""),
			apply("{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: normal}, value: 0, globalDefault: true}"),
			expectAllowed("normal"),
		}},
		// A sandbox of version 0.11 has no quota for priorities.
		{name: "sandbox-priority-in-use", before: running.and(usePriority("high")), steps: steps{
			remove(priorityQuota), expectAllowed("high"), expectReady(boxApp),
			usePriority("null"), expectAllowed(""),
		}},
	}
}

// TestSandboxWithoutPermissionForPriorities runs an operator whose role has not been updated. It injects no faults,
// because a restarted operator would notice the new permission sooner.
func TestSandboxWithoutPermissionForPriorities(t *testing.T) {
	const priorityQuota = "ResourceQuota tend-app-box/tend-priority-classes"
	expectWarning := assertion(func(r *run) error {
		caps := meta.FindStatusCondition(get[tend.App](r, "/box").Status.Conditions, tend.ConditionCapsEnforced)
		if !strings.Contains(caps.Message, "may not list PriorityClasses") {
			return fmt.Errorf("the message of %s is %q", caps.Type, caps.Message)
		}
		return nil
	})
	referenceRun(t, &scenario{name: "forbidden", before: steps{forbidKind("PriorityClass", true)}, steps: steps{
		together(apply(namespacesYAML), apply(sandboxPlatformYAML)), apply(boxAppYAML, "Retain"),
		expectReady(boxApp), expectAbsent(priorityQuota), expectWarning,
		forbidKind("PriorityClass", false), advanceClock(time.Minute), expectField(priorityQuota, "{.spec.hard.pods}", "0"),
	}})
}
