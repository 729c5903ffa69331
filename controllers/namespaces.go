package controllers

import (
	"context"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/metadata"
	ctrl "sigs.k8s.io/controller-runtime"

	stewardv1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/scope"
)

// namespacePoll is the interval between checks of the watched namespaces. It is also the timeout for checking one
// namespace.
const namespacePoll = 30 * time.Second

// probedKinds maps each namespaced module to the resource that is listed to check whether the operator may read a
// namespace. typeName is the label value under which a failed list is counted in the watch error metric.
var probedKinds = map[string]struct {
	resource schema.GroupVersionResource
	typeName string
}{
	"terdut":  {v1alpha1.SchemeGroupVersion.WithResource("terdutteams"), "v1alpha1.TerdutTeam"},
	"steward": {stewardv1alpha1.SchemeGroupVersion.WithResource("applications"), "v1alpha1.Application"},
}

// NamespaceCheck finds the namespaces in --watch-namespaces that the operator may not read. The usual cause is that a
// namespace was deleted, together with the operator's Role in it. Such namespaces must be skipped: a cache that
// included one would never sync, which would block the controllers for all other namespaces.
type NamespaceCheck struct {
	Client     metadata.Interface
	Modules    []string
	Namespaces []string
}

// Split divides the configured namespaces into those that the operator can watch and those that it must skip. It
// returns an error if all of them must be skipped, because the manager would interpret an empty list as the whole
// cluster.
func (c *NamespaceCheck) Split(ctx context.Context) (readable, unreadable []string, err error) {
	unreadable, err = c.findUnreadable(ctx)
	if err != nil {
		return nil, nil, err
	}
	readable = slices.DeleteFunc(slices.Clone(c.Namespaces), func(name string) bool { return slices.Contains(unreadable, name) })
	if len(readable) == 0 && len(unreadable) > 0 {
		return nil, nil, fmt.Errorf("none of the configured namespaces can be watched, because %s",
			scope.Unreadable(unreadable).Advice())
	}
	return readable, unreadable, nil
}

// AwaitChange checks the namespaces periodically. The skipped parameter lists the namespaces that were unreadable at
// startup. AwaitChange returns an error when the list of unreadable namespaces changes, and the operator must then
// restart to rebuild its caches. It returns nil when the context is canceled.
//
// A restart is needed even if the only change is that a watched namespace has become unreadable. Some caches only start
// later, for example when a replica becomes the leader, and they would never sync.
func (c *NamespaceCheck) AwaitChange(ctx context.Context, skipped []string) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(namespacePoll):
			// It is time for the next check.
		}
		switch unreadable, err := c.findUnreadable(ctx); {
		case err != nil:
			ctrl.LoggerFrom(ctx).Error(err, "Failed to check the watched namespaces")
		case !slices.Equal(unreadable, skipped):
			return fmt.Errorf("the operator's permissions in the watched namespaces have changed, so the operator "+
				"exits in order to restart. Unreadable namespaces at startup: %v. Unreadable namespaces now: %v",
				skipped, unreadable)
		}
	}
}

// findUnreadable returns the namespaces in which the operator is forbidden to list its custom resources, and logs an
// error for each.
func (c *NamespaceCheck) findUnreadable(ctx context.Context) (unreadable []string, _ error) {
	for _, namespace := range c.Namespaces {
		switch err := c.list(ctx, namespace); {
		case apierrors.IsForbidden(err):
			unreadable = append(unreadable, namespace)
			ctrl.LoggerFrom(ctx).Error(err, "Failed to watch a namespace, because "+scope.Unreadable{namespace}.Advice())
		case err != nil:
			return nil, fmt.Errorf("check namespace %q: %w", namespace, err)
		}
	}
	return unreadable, nil
}

// list checks access to a namespace by listing at most one custom resource of each enabled module. A failed request is
// counted in the watch error metric. If a module's CRD is not installed, that is not treated as a failure.
func (c *NamespaceCheck) list(ctx context.Context, namespace string) error {
	attempt, cancel := context.WithTimeout(ctx, namespacePoll)
	defer cancel()
	for _, module := range c.Modules {
		kind, isNamespaced := probedKinds[module]
		if !isNamespaced {
			continue
		}
		_, err := c.Client.Resource(kind.resource).Namespace(namespace).List(attempt, metav1.ListOptions{Limit: 1})
		if err != nil && !apierrors.IsNotFound(err) {
			watchErrors.WithLabelValues(kind.typeName).Inc()
			return err
		}
	}
	return nil
}
