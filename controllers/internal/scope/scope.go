// Package scope restricts the operator's caches and list requests to the namespaces that it is configured to watch.
package scope

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Namespaces lists the namespaces that the operator watches. An empty list means all namespaces. With a non-empty list,
// the operator has a Role in each namespace and no ClusterRole, so it cannot watch Namespace objects or list resources
// across the whole cluster.
type Namespaces []string

// Unreadable lists the namespaces that the operator is configured to watch, but skips because it has no permission to
// read them. These namespaces may still contain custom resources that the operator cannot see.
type Unreadable []string

// Advice returns text to append to an error message. It names the unreadable namespaces and explains how to fix the
// problem.
func (u Unreadable) Advice() string {
	return "the operator may not read namespace " + strings.Join(u, " or ") +
		": the platform team must correct watchNamespaces, or restore the operator's Role there"
}

// Contains reports whether the operator watches the given namespace.
func (s Namespaces) Contains(namespace string) bool {
	return len(s) == 0 || slices.Contains(s, namespace)
}

// Cached returns the value for cache.Options.DefaultNamespaces. It returns nil if all namespaces are watched.
func (s Namespaces) Cached() map[string]cache.Config {
	if len(s) == 0 {
		return nil
	}
	out := make(map[string]cache.Config, len(s))
	for _, name := range s {
		out[name] = cache.Config{}
	}
	return out
}

// Reader wraps a client.Reader so that a cluster-wide List is performed as one request per watched namespace. It
// returns the reader unchanged if all namespaces are watched.
func (s Namespaces) Reader(live client.Reader) client.Reader {
	if len(s) == 0 {
		return live
	}
	return &scoped{Reader: live, scope: s}
}

type scoped struct {
	client.Reader
	scope Namespaces
}

// List implements client.Reader.
func (r *scoped) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	if (&client.ListOptions{}).ApplyOptions(opts).Namespace != "" {
		return r.Reader.List(ctx, list, opts...)
	}
	var all []runtime.Object
	for _, name := range r.scope {
		part, ok := list.DeepCopyObject().(client.ObjectList)
		if !ok {
			return errors.New("list several namespaces: not a list")
		}
		if err := r.Reader.List(ctx, part, append(slices.Clone(opts), client.InNamespace(name))...); err != nil {
			return fmt.Errorf("list namespace %q: %w", name, err)
		}
		items, err := meta.ExtractList(part)
		if err != nil {
			return fmt.Errorf("list namespace %q: %w", name, err)
		}
		all = append(all, items...)
	}
	return meta.SetList(list, all)
}
