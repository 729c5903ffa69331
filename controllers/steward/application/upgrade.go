package application

import (
	"context"
	"fmt"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// +kubebuilder:rbac:groups=postgresql.cnpg.io,resources=clusterimagecatalogs,verbs=get

// readUpgrade reads the catalog and the Job that checks the image, while a major upgrade has not begun.
func readUpgrade(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, dbFacts *render.DatabaseFacts) error {
	upgrade := render.PendingUpgrade(app, snap, dbFacts)
	if upgrade == nil {
		return nil
	}
	if upgrade.Catalog != "" {
		if err := readCatalog(ctx, reader, upgrade, &dbFacts.Upgrade); err != nil {
			return err
		}
	}
	check := render.ImageCheck(app)
	err := reader.Load(ctx, app, snap, check, reader.Cached, reader.API)
	dbFacts.Upgrade.Check, _ = snap.Owned(check).(*batchv1.Job)
	return err
}

// catalogSpec is the spec of a ClusterImageCatalog.
type catalogSpec struct {
	Images []struct {
		Major int    `json:"major"`
		Image string `json:"image"`
	} `json:"images"`
}

func readCatalog(ctx context.Context, reader *live.Reader, upgrade *render.Upgrade, check *render.LiveUpgrade) error {
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(kinds.ImageCatalog.GroupVersionKind)
	switch err := reader.API.Get(ctx, client.ObjectKey{Name: upgrade.Catalog}, object); {
	case apierrors.IsForbidden(err):
		check.CatalogHidden = true
		return nil
	case apierrors.IsNotFound(err), apply.NotServed(err):
		return nil
	case err != nil:
		return fmt.Errorf("read %s: %w", kinds.ImageCatalog.Named(upgrade.Catalog), err)
	}
	var catalog *kinds.Object[catalogSpec, struct{}]
	if err := live.Decode(object, &catalog); err != nil {
		return err
	}
	for _, entry := range catalog.Spec.Images {
		if entry.Major == upgrade.Major {
			check.CatalogImage = entry.Image
		}
	}
	return nil
}

// pendingUpgradeProblem returns why a major upgrade has not begun, or nil if there is none.
func pendingUpgradeProblem(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, dbFacts *render.DatabaseFacts) error {
	upgrade := render.PendingUpgrade(app, snap, dbFacts)
	if upgrade == nil {
		return nil
	}
	checked := dbFacts.Upgrade
	check := render.ImageCheck(app)
	problem := status.Waiting("", v1alpha1.ReasonProgressing,
		"the image of PostgreSQL %d is checked before the upgrade stops the database", upgrade.Major)
	wayOut := fmt.Sprintf("The upgrade to PostgreSQL %d has not begun, and the database is unchanged: "+
		"correct that, or spec.database.version", upgrade.Major)
	switch {
	case upgrade.Image == "" && !checked.CatalogHidden:
		problem = status.Stalled("", v1alpha1.ReasonInvalid, "%s has no image of this version: ask the platform team. %s",
			kinds.ImageCatalog.Named(upgrade.Catalog), wayOut)
	case checked.Check == nil:
	case live.JobCondition(checked.Check, batchv1.JobFailed) != nil:
		problem = status.Stalled("", v1alpha1.ReasonUpgradeFailed, "the image %s does not run postgres --version: "+
			"see kubectl -n %s describe job %s, and delete that Job to try again. %s", upgrade.Image, app.Namespace, check.Name, wayOut)
	default:
		attempts, err := live.ListPods(ctx, app, reader.API, map[string]string{batchv1.ControllerUidLabel: string(checked.Check.UID)})
		if err != nil {
			return err
		}
		if stuck := pods.Problem(attempts); stuck != nil {
			problem = status.Waiting("", stuck.Reason, "%s: %s. %s", upgrade.Image, stuck.Message, wayOut)
		} else if len(attempts) == 0 {
			problem.Message += fmt.Sprintf("; if that lasts, see kubectl -n %s describe job %s", app.Namespace, check.Name)
		}
	}
	return status.RetryAfter(problem, live.PollInterval)
}

// upgradeProblem observes a Cluster that stops for a major upgrade, or is being upgraded. Its phase does not show a failure,
// so the pods are read.
func upgradeProblem(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, cluster *cnpg.Cluster, phase string) error {
	if !cnpg.IsUpgrading(cluster) {
		return status.Waiting("", v1alpha1.ReasonProgressing,
			"the database stops for its upgrade, once all its instances are ready: %s", status.Shorten(phase))
	}
	members, err := live.ListPods(ctx, app, reader.API, spec.DatabasePods(app))
	if err != nil {
		return err
	}
	from := cluster.Status.Data.MajorVersion
	problem := status.Waiting("", v1alpha1.ReasonProgressing, "the database is stopped while its data is upgraded from PostgreSQL %d", from)
	if stuck := pods.Problem(members); stuck != nil {
		problem.Reason = stuck.Reason
		problem.Message += ": " + stuck.Message
	}
	for i := range members {
		if pod := &members[i]; pod.Labels["cnpg.io/jobRole"] == "major-upgrade" && pod.Status.Phase == corev1.PodFailed {
			problem = status.Stalled("", v1alpha1.ReasonUpgradeFailed, "the upgrade has failed, and the database is stopped: "+
				"see kubectl -n %s logs %s --all-containers. To start it again, set spec.database.version to \"%d\"",
				pod.Namespace, pod.Name, from)
		}
	}
	return status.RetryAfter(problem, live.PollInterval)
}
