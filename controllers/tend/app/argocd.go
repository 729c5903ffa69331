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

// argoFinalizer makes Argo CD keep a deleted project until none of its Applications is left.
const argoFinalizer = "resources-finalizer.argocd.argoproj.io"

// projects returns the AppProjects of the App. It needs no class.
func (p *pass) projects(ctx context.Context, from client.Reader) ([]unstructured.Unstructured, error) {
	projects, err := list(ctx, from, sandbox.ProjectKind, client.MatchingLabels(p.box().Labels()))
	return slices.DeleteFunc(projects, func(o unstructured.Unstructured) bool { return !p.owns(&o) || o.GetName() != p.box().Name() }), err
}

func specOf[T any](o unstructured.Unstructured) *T { return apply.As[T](o.Object["spec"]) }

// project applies the AppProject. While nobody may get rights, it only pauses it.
func (p *pass) project(ctx context.Context) error {
	if p.class.Spec.ArgoCD == nil || p.blocked && p.stop == "" {
		return nil
	}
	err := p.apply(ctx, v1alpha1.ConditionAccessReady, p.box().Project(p.class.Spec.ArgoCD))
	if apply.NotServed(err) {
		return missing(v1alpha1.ConditionAccessReady, "Argo CD")
	}
	return err
}

// argoApplications returns the Applications of Argo CD in a namespace.
func (p *pass) argoApplications(ctx context.Context, namespace string) (applications []sandbox.ArgoApplication, err error) {
	objects, err := list(ctx, p.Live, sandbox.ProjectKind.GroupVersion().WithKind("Application"), client.InNamespace(namespace))
	for _, o := range objects {
		application := specOf[sandbox.ArgoApplication](o)
		application.Name = o.GetName()
		applications = append(applications, *application)
	}
	return applications, err
}

// verifyPause reads the project back, and returns an error if Argo CD would still sync the sandbox.
func (p *pass) verifyPause(ctx context.Context) error {
	projects, err := p.projects(ctx, p.Live)
	if len(projects) == 0 {
		return err
	}
	applications, err := p.argoApplications(ctx, projects[0].GetNamespace())
	if err != nil {
		return err
	}
	return p.box().CheckPause(specOf[sandbox.ProjectSpec](projects[0]), applications)
}

// pruneProjects deletes the AppProjects of the App, except for that in the namespace keep.
func (p *pass) pruneProjects(ctx context.Context, keep string) error {
	from := client.Reader(p.Client)
	if p.w.Deleting() { // there is no later reconcile for what the cache does not show yet
		from = p.Live
	}
	projects, err := p.projects(ctx, from)
	for _, project := range projects {
		switch deleted := project.GetDeletionTimestamp() != nil; {
		case project.GetNamespace() != keep && !deleted:
			err = errors.Join(err, p.deleteProject(ctx, &project))
		case project.GetNamespace() == keep && deleted:
			p.Add(status.Waiting(v1alpha1.ConditionAccessReady, v1alpha1.ReasonProgressing,
				"an earlier AppProject %s/%s is being deleted: delete its Argo CD Applications", keep, project.GetName()))
		}
	}
	return err
}

// deleteProject deletes an AppProject. One that is in use is paused and left to Argo CD, which cannot
// delete an Application whose project is gone.
func (p *pass) deleteProject(ctx context.Context, project *unstructured.Unstructured) error {
	applications, err := p.argoApplications(ctx, project.GetNamespace())
	if slices.ContainsFunc(applications, func(a sandbox.ArgoApplication) bool { return a.Project == project.GetName() }) {
		before := project.DeepCopy()
		_ = unstructured.SetNestedSlice(project.Object, *apply.As[[]any](sandbox.DenySyncs), "spec", "syncWindows") // spec is an object
		controllerutil.AddFinalizer(project, argoFinalizer)
		err = p.Client.Patch(ctx, project, client.MergeFrom(before))
	}
	if err != nil {
		return fmt.Errorf("pause AppProject %s: %w", project.GetName(), err)
	}
	return p.remove(ctx, "AppProject", project)
}
