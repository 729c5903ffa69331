package application

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// CloudNativePG marks a claim as initializing until the Job that fills it has succeeded. No instance runs on it before.
const (
	annotationClaimStatus = "cnpg.io/pvcStatus"
	claimInitializing     = "initializing"
)

// readFailedBootstrap reads whether a Cluster may be replaced by another attempt. It sends requests only if one is asked for.
func readFailedBootstrap(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, dbFacts *render.DatabaseFacts) error {
	if !snap.Retry || !render.MayRecreateDatabase(app, snap) {
		return nil
	}
	cluster := snap.Database
	attempts, err := live.ListPods(ctx, app, reader.API, spec.DatabasePods(app))
	if err != nil {
		return err
	}
	claims := &corev1.PersistentVolumeClaimList{}
	err = reader.API.List(ctx, claims, client.InNamespace(app.Namespace), client.MatchingLabels{cnpg.LabelCluster: cluster.Name})
	if err != nil {
		return fmt.Errorf("list the claims of Cluster %s: %w", cluster.Name, err)
	}
	dbFacts.Bootstrap.Failed = failsToStart(cluster, attempts)
	for i := range claims.Items {
		if claim := &claims.Items[i]; claim.Annotations[annotationClaimStatus] != claimInitializing {
			dbFacts.Bootstrap.Data = claim.Name
		}
	}
	return nil
}

// failsToStart reports whether CloudNativePG has given a new Cluster up, or its attempts have failed so far.
func failsToStart(cluster *cnpg.Cluster, attempts []corev1.Pod) bool {
	has := func(phase corev1.PodPhase) bool {
		return slices.ContainsFunc(attempts, func(p corev1.Pod) bool {
			return p.Status.Phase == phase && !p.CreationTimestamp.Before(&cluster.CreationTimestamp)
		})
	}
	return cnpg.StalledPhases.Has(cluster.Status.Phase) || has(corev1.PodFailed) && !has(corev1.PodSucceeded)
}
