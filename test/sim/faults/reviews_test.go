package faults

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// TestEnforcementAsksNoGitServer runs only the controller of sandboxes, as if all reviews waited for a hanging server.
func TestEnforcementAsksNoGitServer(t *testing.T) {
	withoutReviews := does(func(r *run) error {
		clear(r.requests)
		request := reconcile.Request{NamespacedName: types.NamespacedName{Name: "box"}}
		for range 5 {
			if _, err := r.operator.Controllers["app"].Reconcile(ctx, request); err != nil {
				return err
			}
			r.others()
		}
		for sent := range r.requests {
			if strings.HasPrefix(sent, "REST ") {
				return fmt.Errorf("the controller of sandboxes has sent %s", sent)
			}
		}
		return nil
	})
	settle := passes(time.Minute)
	inReview := steps{
		apply(namespaces), apply(platform), apply(box, "Delete"), settle, apply(workloads), build("first"),
		patch(theBox, "spec: {promotion: {request: '1'}}"), settle, pullRequests("first open"),
	}
	for name, play := range map[string]steps{
		"suspension": {
			patch(theBox, "spec: {suspended: true, promotion: {request: '2'}}"), withoutReviews, pods(0, 0, 0, 0),
			settle, pullRequests("first closed", "first open"),
		},
		"expiry": {patch(theBox, "spec: {expiry: '1999-12-31T00:00:00Z'}"), withoutReviews, pods(0, 0, 0, 0)},
		"revocation": {
			patch(theBox, "spec: {owner: {user: bob}}"), withoutReviews, shows("RoleBinding tend-app-box/tend-owner", "{.subjects[*].name}", "bob"),
		},
		"deletion": {
			remove(theBox), withoutReviews, absent(theSandbox), explains(theBox, "waiting for the promotion's pull request to be closed"),
			settle, absent(theBox), pullRequests("first closed"),
		},
	} {
		t.Run(name, func(t *testing.T) { playOnce(t, inReview.and(play...)...) })
	}
}
