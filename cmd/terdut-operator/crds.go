package main

import (
	"context"
	"fmt"

	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/config/crd"
	"git.ryuvia.com/niklas/terdut-operator/controllers/crds"
)

// upgradeCRDs upgrades the operator's CRDs to the versions embedded in this binary. Every replica runs it before its
// manager starts, without waiting for leader election, because the current leader may be an older operator version.
func upgradeCRDs(ctx context.Context, cfg *rest.Config, modules []string) error {
	embedded, err := crd.All()
	if err != nil {
		return err
	}
	c, err := client.New(cfg, client.Options{FieldOwner: v1alpha1.ManagedBy})
	if err != nil {
		return fmt.Errorf("create a client for CRDs: %w", err)
	}
	return crds.Upgrade(ctrl.LoggerInto(ctx, ctrl.Log.WithName("crds")), c, embedded, modules)
}
