package faults

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

// apply is like kubectl apply --server-side. The manifest is a format string for args.
func apply(manifest string, args ...any) step {
	return action(func(r *run) error {
		for document := range strings.SplitSeq(fmt.Sprintf(manifest, args...), "\n---") {
			o := &unstructured.Unstructured{}
			if err := yaml.Unmarshal([]byte(document), &o.Object); err != nil {
				return err
			}
			status := o.Object["status"]
			if err := r.user.Apply(context.Background(), client.ApplyConfigurationFromUnstructured(o),
				client.FieldOwner("kubectl"), client.ForceOwnership); err != nil {
				return fmt.Errorf("apply %s %s: %w", o.GetKind(), o.GetName(), err)
			}
			// Write the manifest's status too. Tests use this for kinds that have no fake controller.
			if status != nil {
				r.setField(o, status, "status")
			}
		}
		return nil
	})
}

// remove deletes the objects, like kubectl delete. It does not wait for their finalizers.
func remove(objects ...string) step {
	return forEach(objects, func(object string) step {
		return withObject(object, func(r *run, o *unstructured.Unstructured) error {
			return r.user.Delete(context.Background(), o)
		})
	})
}

// removeInForeground deletes an object, like kubectl delete --cascade=foreground.
func removeInForeground(object string) step {
	return withObject(object, func(r *run, o *unstructured.Unstructured) error {
		return r.user.Delete(context.Background(), o, client.PropagationPolicy(metav1.DeletePropagationForeground))
	})
}

// patch applies a merge patch that is written in YAML. A patch that starts with "status:" is sent to the status
// subresource.
func patch(object, merge string) step {
	return withObject(object, func(r *run, o *unstructured.Unstructured) error {
		data, err := yaml.YAMLToJSON([]byte(merge))
		if err != nil {
			return err
		}
		if strings.HasPrefix(merge, "status:") {
			return r.user.Status().Patch(context.Background(), o, client.RawPatch(types.MergePatchType, data))
		}
		return r.user.Patch(context.Background(), o, client.RawPatch(types.MergePatchType, data))
	})
}

func annotate(object, name, value string) step {
	return patch(object, fmt.Sprintf("metadata: {annotations: {%q: %q}}", name, value))
}

func unannotate(object, name string) step {
	return patch(object, fmt.Sprintf("metadata: {annotations: {%q: null}}", name))
}

// removeFinalizers removes all finalizers from an object, which bypasses the operator's cleanup.
func removeFinalizers(object string) step { return patch(object, "metadata: {finalizers: null}") }

// settleBriefly runs the controllers until they have no immediate work left. It does not wait for a resync or a grace
// period.
func settleBriefly() step {
	return action(func(r *run) error { return r.settle(shortWait) })
}

// reconcileOnce reconciles each object that is due. The fake controllers and the garbage collector do not run.
func reconcileOnce() step {
	return action(func(r *run) error {
		r.reconcileDue()
		return nil
	})
}

// runFor runs the operator and the fake controllers for a duration of fake time. As in a real cluster, the operator's
// own writes also trigger reconciles.
func runFor(d time.Duration) step {
	return action(func(r *run) error {
		for end, busy := time.Now().Add(d), 0; busy < 50 && len(r.writes) < 300; busy++ {
			before := r.world.Revision
			r.runFakeControllers()
			if r.reconcileDue(); r.world.Revision != before {
				r.enqueueAll()
				continue
			}
			next := end
			for _, t := range r.queue {
				if !t.requeueAt.IsZero() && t.requeueAt.Before(next) {
					next = t.requeueAt
				}
			}
			if !time.Now().Before(end) {
				return nil
			}
			sleep(time.Until(next))
			busy = 0
		}
		return fmt.Errorf("the operator is in a hot loop; last writes: %q", lastFive(r.writes))
	})
}

// advanceClock moves the fake clock forward without running any controller.
func advanceClock(d time.Duration) step {
	return action(func(*run) error { sleep(d); return nil })
}

// failKubernetesRequests makes the matching Kubernetes API writes of the current operator process fail with an internal
// server error.
func failKubernetesRequests(message string, matches func(request string) bool) step {
	return action(func(r *run) error {
		r.operator.Cached.Send = func(ctx context.Context, request string, do func() error) error {
			if matches(request) {
				return apierrors.NewInternalError(errors.New(message))
			}
			return r.operator.sendToKubernetes(ctx, request, do)
		}
		return nil
	})
}
