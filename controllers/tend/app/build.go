package app

import (
	"context"
	"encoding/json"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/promotion"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

var runKind = schema.GroupVersionKind{Group: "tekton.dev", Version: "v1", Kind: "PipelineRun"}

// recordBuild copies the results of the App's latest successful Tekton build into its status, so that they remain
// available after the PipelineRun is deleted. It sets the Build condition if Tekton is not installed, or if a newer
// PipelineRun could not be used as a build.
func (r *Reconciler) recordBuild(ctx context.Context, w *status.Writer, box sandbox.Sandbox) error {
	from, known := box.Class.Spec.Build, box.App.Status.SandboxArtifact
	if from == nil {
		meta.RemoveStatusCondition(&box.App.Status.Conditions, v1alpha1.ConditionBuild)
		return nil
	}
	runs, isInstalled, err := r.readRuns(ctx, from.Namespace, box.App)
	// Setting the Build condition to Unknown blocks promotions, which might otherwise use an outdated build.
	if err != nil {
		return status.Unknown(v1alpha1.ConditionBuild, v1alpha1.ReasonApplyFailed, "%s", status.Shorten(err.Error())).Because(err)
	}
	if !isInstalled {
		w.RequeueAfter(status.PollInterval)
		return w.SaveConditions(ctx, status.False(v1alpha1.ConditionBuild, v1alpha1.ReasonDependencyNotInstalled,
			"the AppClass takes builds from Tekton, which is not installed. Ask the platform team to install it"))
	}
	latest, problem := promotion.LatestBuild(runs, from.Pipelines, known)
	if latest != known {
		box.App.Status.SandboxArtifact, box.App.Status.AttestationRefs = latest, []string{latest.Attestation}
		w.Event(v1alpha1.EventBuildReported, "built %s", latest.Image)
	}
	if problem == nil {
		meta.RemoveStatusCondition(&box.App.Status.Conditions, v1alpha1.ConditionBuild)
		return nil
	}
	// Save the condition immediately, because the review controller reads it before it accepts a promotion request.
	return w.SaveConditions(ctx, *problem)
}

// readRuns returns the App's PipelineRuns in a namespace, and makes sure that later ones trigger a reconcile.
func (r *Reconciler) readRuns(
	ctx context.Context, namespace string, app *v1alpha1.App,
) (runs []promotion.Run, isInstalled bool, err error) {
	if isInstalled, err = r.watches.Ensure(ctx, runKind); !isInstalled {
		return nil, false, err
	}
	objects, err := list(ctx, r.Live, runKind, client.InNamespace(namespace), client.MatchingLabels{v1alpha1.LabelApp: app.Name})
	for _, o := range objects {
		var run promotion.Run
		// Skip PipelineRuns that do not have the expected structure.
		if text, _ := o.MarshalJSON(); json.Unmarshal(text, &run) == nil {
			runs = append(runs, run)
		}
	}
	return runs, true, err
}

// annotate copies the latest build from the App's status to its annotations, where pipelines and policies read it. If
// the sandbox is not suspended, it also removes a `resume` annotation that is empty or whose date has passed. It
// reports whether it patched the App.
func (r *Reconciler) annotate(ctx context.Context, app *v1alpha1.App) (bool, error) {
	want := labels.Merge(app.Annotations, nil)
	if built := app.Status.SandboxArtifact; built != nil {
		want[v1alpha1.AnnotationImage] = built.Image
		want[v1alpha1.AnnotationAttestation] = built.Attestation
		want[v1alpha1.AnnotationPromptHash] = built.PromptHash
		want[v1alpha1.AnnotationModel] = built.Model
		want[v1alpha1.AnnotationBuiltAt] = built.BuiltAt.UTC().Format(time.RFC3339)
	}
	changed := false
	for key, value := range want {
		changed = changed || app.Annotations[key] != value
	}
	if value, found := want[v1alpha1.AnnotationResume]; found && app.Status.Suspension == nil {
		until, err := sandbox.ParseDate(value)
		hasPassed := err == nil && !r.Status.Now().Before(until)
		if value == "" || hasPassed {
			delete(want, v1alpha1.AnnotationResume)
			changed = true
		}
	}
	if !changed {
		return false, nil
	}
	err := client.IgnoreNotFound(apply.Patch(ctx, r.Client, app.DeepCopy(), func(o *v1alpha1.App) { o.Annotations = want }))
	return err == nil, status.Rejected(err, v1alpha1.ConditionReady, "the App's annotations that record the latest build")
}
