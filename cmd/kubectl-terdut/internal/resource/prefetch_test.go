package resource_test

import (
	"context"
	"errors"
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/clustertest"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

type counter struct {
	client.Reader
	listErr     error
	gets, lists int
}

func (c *counter) Get(ctx context.Context, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	c.gets++
	return c.Reader.Get(ctx, key, o)
}

func (c *counter) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	c.lists++
	return errors.Join(c.listErr, c.Reader.List(ctx, list, options...))
}

func TestPrefetch(t *testing.T) {
	cluster := clustertest.New(t)
	var all []*unstructured.Unstructured
	for i := range 20 {
		cluster.Put(fmt.Sprintf("{kind: Application, metadata: {namespace: a, name: app-%d}, spec: {team: team-%[1]d}}", i))
		all = append(all, resource.Application.Object("a", fmt.Sprint("app-", i)))
	}
	for name, c := range map[string]struct {
		wanted      int
		listErr     error
		gets, lists int
	}{
		"a few objects":         {3, nil, 3, 0},
		"many objects":          {20, nil, 0, 1},
		"no permission to list": {20, errors.New("forbidden"), 20, 1},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			api := &counter{Reader: cluster, listErr: c.listErr}
			reader := resource.Prefetch(t.Context(), api, all[:c.wanted])
			for i, o := range all[:c.wanted] {
				found, err := resource.Get(t.Context(), reader, o)
				g.Expect(err).NotTo(HaveOccurred())
				g.Expect(resource.Text(found.Object, "spec", "team")).To(Equal(fmt.Sprint("team-", i)))
			}
			g.Expect([]int{api.gets, api.lists}).To(Equal([]int{c.gets, c.lists}))
			_, err := resource.Get(t.Context(), reader, resource.Application.Object("b", "app-0"))
			g.Expect(err).To(Satisfy(apierrors.IsNotFound))
		})
	}
}
