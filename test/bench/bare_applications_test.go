//go:build bench

package bench

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	eventsv1 "k8s.io/api/events/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
)

// addFinalizer is the patch with which a bare loop adds its finalizer.
var addFinalizer = client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":["example.com/bare"]}}`))

// markServed is the patch with which a bare loop records that a revision serves.
var markServed = client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"annotations":{"example.com/served":"true"}}}`))

// applicationTemplate is a Ready Application, and what the operator has written for it.
type applicationTemplate struct {
	app *unstructured.Unstructured
	// children are in JSON.
	children []string
	events   []eventsv1.Event
}

// readTemplate reads the first Application of a load.
func (c *cluster) readTemplate(l load) applicationTemplate {
	ctx := c.t.Context()
	template := applicationTemplate{app: c.parse(l.manifest, 0)}
	c.Expect(c.Admin.Get(ctx, client.ObjectKeyFromObject(template.app), template.app)).To(Succeed())
	for _, kind := range childKinds {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(kind)
		c.Expect(c.Admin.List(ctx, list, client.MatchingLabels{steward.LabelApplication: template.app.GetName()})).To(Succeed())
		c.Expect(list.Items).To(HaveLen(1), kind.Kind)
		child := list.Items[0]
		for _, field := range []string{
			"status", "spec.clusterIP", "spec.clusterIPs",
			"metadata.uid", "metadata.resourceVersion", "metadata.creationTimestamp", "metadata.managedFields",
		} {
			unstructured.RemoveNestedField(child.Object, strings.Split(field, ".")...)
		}
		text, err := child.MarshalJSON()
		c.Expect(err).NotTo(HaveOccurred())
		template.children = append(template.children, string(text))
	}
	template.events = c.eventsAbout(template.app)
	return template
}

// bareApplications returns the seconds in which a loop that only writes makes the Applications of a load Ready. It works in the
// operator's order: all get their children, and then the mark on their revision and their final status.
// It ends no earlier than the rollouts.
func (c *cluster) bareApplications(l load, template applicationTemplate) float64 {
	ctx := c.t.Context()
	all := c.objects(l)
	return c.secondsUntilReady(all[0].DeepCopy(), l.n, func() {
		c.parallel(l.n, func(i int) error { return c.Admin.Create(ctx, all[i]) })
		c.parallel(l.n, func(i int) error { return template.provision(ctx, c.Admin, all[i]) })
		c.parallel(l.n, func(i int) error {
			if i == l.n-1 { // they are rolled out in order
				if err := waitForRollout(ctx, c.Admin, all[i]); err != nil {
					return err
				}
			}
			record := &appsv1.ControllerRevision{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: revision.Name(all[i].GetName(), 1)}}
			if err := c.Admin.Patch(ctx, record, markServed); err != nil {
				return err
			}
			all[i].Object["status"] = template.app.DeepCopy().Object["status"]
			return c.Admin.Status().Update(ctx, all[i])
		})
	})
}

// provision writes the finalizer, the children, the Events, and a status that is not Ready.
func (t applicationTemplate) provision(ctx context.Context, api client.Client, app *unstructured.Unstructured) error {
	if err := api.Patch(ctx, app, addFinalizer); err != nil {
		return err
	}
	rename := strings.NewReplacer(t.app.GetName(), app.GetName(), string(t.app.GetUID()), string(app.GetUID()))
	for _, text := range t.children {
		body := []byte(rename.Replace(text))
		child := &metav1.PartialObjectMetadata{} // the operator asks for no more than this in the answer
		if err := json.Unmarshal(body, child); err != nil {
			return err
		}
		patch := client.RawPatch(types.ApplyPatchType, body)
		unvalidated := client.FieldValidation(metav1.FieldValidationIgnore) // as the operator sends it
		if err := api.Patch(ctx, child, patch, client.FieldOwner("bare"), unvalidated); err != nil {
			return fmt.Errorf("apply %s %s: %w", child.Kind, child.Name, err)
		}
	}
	if err := copyEvents(ctx, api, t.events, app); err != nil {
		return err
	}
	status := t.app.DeepCopy().Object["status"].(map[string]any)
	for _, condition := range status["conditions"].([]any) {
		condition.(map[string]any)["status"] = "False"
	}
	app.Object["status"] = status
	return api.Status().Update(ctx, app)
}

func waitForRollout(ctx context.Context, api client.Reader, app client.Object) error {
	return wait.PollUntilContextTimeout(ctx, 100*time.Millisecond, patience, true, func(ctx context.Context) (bool, error) {
		deployment := &appsv1.Deployment{}
		err := api.Get(ctx, client.ObjectKeyFromObject(app), deployment)
		return deployment.Status.AvailableReplicas > 0, err
	})
}
