package app

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// argoFinalizer is the finalizer that makes Argo CD keep a deleted AppProject until no Argo CD Application uses it.
const argoFinalizer = "resources-finalizer.argocd.argoproj.io"

// listProjects returns the Argo CD AppProjects that the operator created for the App, in any namespace. It also works
// if the App's AppClass could not be read.
func listProjects(ctx context.Context, from client.Reader, box sandbox.Sandbox) ([]unstructured.Unstructured, error) {
	projects, err := list(ctx, from, sandbox.ProjectKind, client.MatchingLabels(box.Labels()))
	return slices.DeleteFunc(projects, func(o unstructured.Unstructured) bool {
		return !owns(box.App, &o) || o.GetName() != box.Name()
	}), err
}

func specOf[T any](o unstructured.Unstructured) *T { return apply.As[T](o.Object["spec"]) }

// applyProject applies the App's Argo CD AppProject. It does nothing if the AppClass does not configure Argo CD.
func (r *Reconciler) applyProject(ctx context.Context, w *status.Writer, box sandbox.Sandbox) error {
	err := r.apply(ctx, w, box.App, v1alpha1.ConditionAccessReady, box.Project(box.Class.Spec.ArgoCD))
	if apply.NotServed(err) {
		return notInstalled(v1alpha1.ConditionAccessReady, "Argo CD")
	}
	return err
}

// argoApplications returns the Argo CD Applications in a namespace.
func (r *Reconciler) argoApplications(ctx context.Context, namespace string) (applications []sandbox.ArgoApplication, err error) {
	objects, err := list(ctx, r.Live, sandbox.ProjectKind.GroupVersion().WithKind("Application"), client.InNamespace(namespace))
	for _, o := range objects {
		application := specOf[sandbox.ArgoApplication](o)
		application.Name = o.GetName()
		applications = append(applications, *application)
	}
	return applications, err
}

// verifyPause reads the App's AppProject from the API server, and returns an error if Argo CD could still sync into the
// suspended sandbox.
func (r *Reconciler) verifyPause(ctx context.Context, box sandbox.Sandbox) error {
	projects, err := listProjects(ctx, r.Live, box)
	if len(projects) == 0 {
		return err
	}
	applications, err := r.argoApplications(ctx, projects[0].GetNamespace())
	if err != nil {
		return err
	}
	return box.CheckPause(specOf[sandbox.ProjectSpec](projects[0]), applications)
}

// pruneProjects deletes the App's Argo CD AppProjects, except for the one in the namespace given by keep. If that
// project is stuck in deletion, pruneProjects lets the deletion finish so that the project can be recreated.
func (r *Reconciler) pruneProjects(ctx context.Context, w *status.Writer, box sandbox.Sandbox, keep string) error {
	from := client.Reader(r.Client)
	// If the App is being deleted, read from the API server. There will be no later reconcile to delete a project that
	// is not in the cache yet.
	if w.Deleting() {
		from = r.Live
	}
	projects, err := listProjects(ctx, from, box)
	for _, project := range projects {
		switch deleted := project.GetDeletionTimestamp() != nil; {
		case project.GetNamespace() != keep && !deleted:
			err = errors.Join(err, r.deleteProject(ctx, w, &project))
		case project.GetNamespace() == keep && deleted:
			err = errors.Join(err, r.finishProjectDeletion(ctx, box.App, &project))
		}
	}
	return err
}

// finishProjectDeletion removes Argo CD's finalizer from an AppProject that is being deleted but is needed again, so
// that the next reconcile can recreate the project. It always returns an error, which reports that the project is not
// ready.
//
// If the deletion began before the App was created, the project belongs to a previous App with the same name. Its
// finalizer is then left in place, because the previous App's Argo CD Applications must not deploy into the new
// sandbox.
func (r *Reconciler) finishProjectDeletion(ctx context.Context, app *v1alpha1.App, project *unstructured.Unstructured) error {
	key := client.ObjectKeyFromObject(project)
	if project.GetDeletionTimestamp().Before(&app.CreationTimestamp) {
		return status.Waiting(v1alpha1.ConditionAccessReady, v1alpha1.ReasonProgressing,
			"AppProject %s belongs to an earlier App with the same name and is still being deleted. Ask the platform "+
				"team to delete the project's Argo CD Applications with --cascade=false, which keeps their data", key)
	}
	err := apply.Patch(ctx, r.Client, project, func(o *unstructured.Unstructured) { controllerutil.RemoveFinalizer(o, argoFinalizer) })
	if err != nil {
		return err
	}
	return status.Waiting(v1alpha1.ConditionAccessReady, v1alpha1.ReasonProgressing,
		"AppProject %s is being deleted, and will be created again", key)
}

// deleteProject deletes an Argo CD AppProject. If Argo CD Applications still use the project, it first blocks all syncs
// and adds Argo CD's finalizer. The finalizer keeps the project until those Applications are gone, because Argo CD
// cannot delete an Application whose project no longer exists.
func (r *Reconciler) deleteProject(ctx context.Context, w *status.Writer, project *unstructured.Unstructured) error {
	applications, err := r.argoApplications(ctx, project.GetNamespace())
	if slices.ContainsFunc(applications, func(a sandbox.ArgoApplication) bool { return a.Project == project.GetName() }) {
		err = apply.Patch(ctx, r.Client, project, func(o *unstructured.Unstructured) {
			// This cannot fail, because the spec of an AppProject is an object.
			_ = unstructured.SetNestedSlice(o.Object, *apply.As[[]any](sandbox.DenySyncs), "spec", "syncWindows")
			controllerutil.AddFinalizer(o, argoFinalizer)
		})
	}
	if err != nil {
		return fmt.Errorf("pause AppProject %s: %w", project.GetName(), err)
	}
	return r.delete(ctx, w, "AppProject", project)
}
