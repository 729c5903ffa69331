// Package crds upgrades the operator's CRDs to the versions that belong to the running operator. Helm installs CRDs but
// never upgrades them, and the API server drops any field that an outdated CRD does not define.
package crds

import (
	"context"
	"fmt"
	"slices"
	"time"

	"golang.org/x/mod/semver"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"git.ryuvia.com/niklas/terdut-operator/config/crd"
)

const (
	fieldOwner = "terdut-operator"
	// timeout and poll are the timeout and the polling interval for waiting until a CRD is established.
	timeout = time.Minute
	poll    = 200 * time.Millisecond
)

// Upgrade applies the given CRDs, and waits until each one is established. It skips a CRD if the installed one is newer
// or is being deleted. A CRD that is not installed is only created if it belongs to one of the given modules.
//
// The client needs permission to get, create and patch these CRDs.
func Upgrade(ctx context.Context, c client.Client, crds []*unstructured.Unstructured, modules []string) error {
	for _, bundled := range crds {
		create := slices.Contains(modules, crd.Module(bundled.GetName()))
		// A conflict means that another replica updated the CRD first. That replica may run a newer operator version,
		// so the retry compares the versions again.
		err := retry.RetryOnConflict(retry.DefaultRetry, func() error { return upgrade(ctx, c, bundled, create) })
		if err != nil {
			return fmt.Errorf("cannot upgrade CRD %s: %w. To skip CRD upgrades, remove --crds-upgrade",
				bundled.GetName(), err)
		}
	}
	return nil
}

func upgrade(ctx context.Context, c client.Client, bundled *unstructured.Unstructured, create bool) error {
	live := &unstructured.Unstructured{}
	live.SetGroupVersionKind(bundled.GroupVersionKind())
	if err := c.Get(ctx, client.ObjectKeyFromObject(bundled), live); client.IgnoreNotFound(err) != nil {
		return err
	}
	if live.GetResourceVersion() == "" && !create {
		return nil
	}
	logger := log.FromContext(ctx).WithValues("definition", bundled.GetName(), "from", version(live), "to", version(bundled))
	if live.GetDeletionTimestamp() != nil || semver.Compare(version(live), version(bundled)) > 0 {
		logger.Info("custom resource definition is newer or being deleted: not upgraded")
		return nil
	}
	desired := bundled.DeepCopy()
	desired.SetResourceVersion(live.GetResourceVersion())
	//nolint:forbidigo // a definition is nobody's child
	if err := c.Apply(ctx, client.ApplyConfigurationFromUnstructured(desired), client.FieldOwner(fieldOwner), client.ForceOwnership); err != nil {
		return err
	}
	if desired.GetResourceVersion() != live.GetResourceVersion() {
		logger.Info("custom resource definition applied")
	}
	return wait.PollUntilContextTimeout(ctx, poll, timeout, true, func(ctx context.Context) (bool, error) {
		err := c.Get(ctx, client.ObjectKeyFromObject(bundled), live)
		return established(live), err
	})
}

// established reports whether the CRD's Established condition is True, which means that the API server serves it.
func established(object *unstructured.Unstructured) bool {
	// The error is ignored because it also occurs for a newly created CRD, whose status.conditions is null.
	conditions, _, _ := unstructured.NestedSlice(object.Object, "status", "conditions")
	for _, condition := range conditions {
		if c, ok := condition.(map[string]any); ok && c["type"] == "Established" && c["status"] == "True" {
			return true
		}
	}
	return false
}

// version returns the operator version in a CRD's version annotation. Without the annotation it returns an empty
// string, which semver.Compare treats as older than any valid version.
func version(object *unstructured.Unstructured) string {
	return object.GetAnnotations()[crd.VersionAnnotation]
}
