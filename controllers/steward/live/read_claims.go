package live

import (
	"context"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// UnusableClaim describes why pods cannot mount a claim from spec.workload.mounts. The zero value means that the claim
// does not exist.
type UnusableClaim struct {
	// Owner names the Application, database or queue whose data is on the claim, such as "Application shop".
	Owner string
	// Terminating is true if the claim is being deleted.
	Terminating bool
}

// ReadClaims checks claims from spec.workload.mounts, and adds those that pods cannot mount to snap.UnusableClaims.
//
// The cache omits claims that the operator did not create, so each claim takes a request. To keep a steady state free
// of requests, a claim that the workload's Deployment already mounts is assumed to be usable.
func (reader *Reader) ReadClaims(ctx context.Context, app *v1alpha1.Application, snap *Snapshot, names []string) error {
	for _, name := range sets.List(sets.New(names...)) {
		if _, isKnown := snap.UnusableClaims[name]; isKnown || spec.PodMountsClaim(&snap.Workload.Template().Spec, name) {
			continue
		}
		switch claim, err := reader.Get(ctx, app, kinds.Claim.Named(name), reader.API); {
		case err != nil:
			return err
		case claim == nil:
			snap.UnusableClaims[name] = UnusableClaim{}
		case claim.GetDeletionTimestamp() != nil, ownerOfClaim(claim) != "":
			snap.UnusableClaims[name] = UnusableClaim{Owner: ownerOfClaim(claim), Terminating: claim.GetDeletionTimestamp() != nil}
		}
	}
	return nil
}

// ownerOfClaim returns the value for [UnusableClaim.Owner]. It returns "" if the claim belongs to no Application,
// database or queue.
func ownerOfClaim(claim metav1.Object) string {
	if app, found := strings.CutPrefix(claim.GetAnnotations()[apply.OwnerAnnotation], "Application/"); found {
		return "Application " + app
	}
	if cluster := claim.GetLabels()[cnpg.LabelCluster]; cluster != "" {
		return kinds.Cluster.Named(cluster).String()
	}
	for _, owner := range claim.GetOwnerReferences() {
		if owner.Kind == kinds.RabbitmqCluster.Kind {
			return kinds.RabbitmqCluster.Named(owner.Name).String()
		}
	}
	return ""
}
