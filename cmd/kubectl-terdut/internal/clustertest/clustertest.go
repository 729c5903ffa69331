// Package clustertest provides a fake in-memory cluster for the plugin's tests.
package clustertest

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/client-go/kubernetes/scheme"
	clienttesting "k8s.io/client-go/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

// Cluster is a fake client. It serves the built-in Kubernetes kinds, and the custom kinds that the test has installed.
type Cluster struct {
	client.Client
	// Forbidden lists the kinds for which Get and List return a Forbidden error.
	Forbidden []string

	t      *testing.T
	served map[schema.GroupKind]bool
	// reading serializes reads, because the fake client adds each unknown kind to the scheme that admit consults.
	reading sync.Mutex
}

// New returns an empty cluster in which the operator's CRDs are not installed.
func New(t *testing.T) *Cluster {
	types := runtime.NewScheme()
	if err := scheme.AddToScheme(types); err != nil {
		t.Fatal(err)
	}
	// Use a plain object tracker. The default one also tracks managed fields, which would take most of a test's run
	// time.
	tracker := clienttesting.NewObjectTracker(types, serializer.NewCodecFactory(types).UniversalDecoder())
	api := fake.NewClientBuilder().WithScheme(types).WithObjectTracker(tracker).WithReturnManagedFields().Build()
	return &Cluster{Client: api, t: t, served: map[schema.GroupKind]bool{}}
}

// WithCRDs makes the cluster serve the operator's kinds, as if their CRDs were installed. It returns c.
func (c *Cluster) WithCRDs() *Cluster {
	for _, k := range resource.Kinds {
		c.Serve(k.GroupVersion().String(), k.Kind)
	}
	return c
}

// Serve makes the cluster serve the given kinds, as if their CRDs were installed.
func (c *Cluster) Serve(apiVersion string, kinds ...string) {
	for _, kind := range kinds {
		c.served[schema.FromAPIVersionAndKind(apiVersion, kind).GroupKind()] = true
	}
}

// Put creates or replaces objects from YAML manifests, including their status. It also makes the cluster serve their
// kinds.
func (c *Cluster) Put(manifests ...string) *Cluster {
	c.t.Helper()
	for _, manifest := range manifests {
		o := Parse(c.t, manifest)
		c.Serve(o.GetAPIVersion(), o.GetKind())
		status := o.Object["status"]
		err := errors.Join(client.IgnoreNotFound(c.Delete(c.t.Context(), o)), c.Create(c.t.Context(), o))
		if err == nil && status != nil {
			o.Object["status"] = status
			// Ignore NotFound, because the fake client has a status subresource only for built-in kinds.
			err = client.IgnoreNotFound(c.Status().Update(c.t.Context(), o))
		}
		if err != nil {
			c.t.Fatal(err)
		}
	}
	return c
}

// Parse decodes a YAML manifest into an object. The apiVersion can be omitted for the operator's kinds.
func Parse(t *testing.T, manifest string) *unstructured.Unstructured {
	t.Helper()
	raw, err := yaml.YAMLToJSON([]byte(strings.ReplaceAll(manifest, "\t", " ")))
	o := &unstructured.Unstructured{}
	if err == nil {
		err = json.Unmarshal(raw, &o.Object)
	}
	if err != nil {
		t.Fatalf("%v in %s", err, manifest)
	}
	if k := resource.KindOf(o.GetKind()); k != nil && o.GetAPIVersion() == "" {
		o.SetGroupVersionKind(k.GroupVersionKind)
	}
	return o
}

// Get implements client.Reader.
func (c *Cluster) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	c.reading.Lock()
	defer c.reading.Unlock()
	if err := c.admit(o); err != nil {
		return err
	}
	return c.Client.Get(ctx, key, o, options...)
}

// List implements client.Reader.
func (c *Cluster) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	c.reading.Lock()
	defer c.reading.Unlock()
	if err := c.admit(list); err != nil {
		return err
	}
	return c.Client.List(ctx, list, options...)
}

func (c *Cluster) admit(o runtime.Object) error {
	kind, err := c.GroupVersionKindFor(o)
	if err != nil {
		return err
	}
	kind.Kind = strings.TrimSuffix(kind.Kind, "List")
	if _, err = c.RESTMapper().RESTMapping(kind.GroupKind()); err != nil {
		return err
	}
	if slices.Contains(c.Forbidden, kind.Kind) {
		return apierrors.NewForbidden(schema.GroupResource{Resource: kind.Kind}, "", errors.New("no role permits it"))
	}
	return nil
}

// RESTMapper implements client.Client. The returned mapper can only report whether a kind is served.
func (c *Cluster) RESTMapper() meta.RESTMapper { return discovery{served: c.served} }

type discovery struct {
	meta.RESTMapper
	served map[schema.GroupKind]bool
}

func (d discovery) RESTMapping(kind schema.GroupKind, _ ...string) (*meta.RESTMapping, error) {
	if d.served[kind] || scheme.Scheme.IsGroupRegistered(kind.Group) || kind.Kind == "CustomResourceDefinition" {
		return &meta.RESTMapping{}, nil
	}
	return nil, &meta.NoKindMatchError{GroupKind: kind}
}
