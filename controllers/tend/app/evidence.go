package app

import (
	"context"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider/gitea"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/promotion"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// files returns what a promotion commits: the evidence, and the Application for production if the
// sandbox has one of the name of the App.
func (p *pass) files(ctx context.Context, repository *gitea.Client, now *v1alpha1.Promotion) ([]gitea.File, error) {
	git := p.class.Spec.Git
	var files []gitea.File
	for _, file := range []struct {
		name   string
		render func(old *gitea.File) (string, error)
	}{
		{"evidence.json", func(*gitea.File) (string, error) { return promotion.Evidence(p.app, now) }},
		{"application.yaml", func(old *gitea.File) (string, error) {
			if old != nil {
				return promotion.WithImage(string(old.Content), now.Snapshot.Image)
			}
			return p.production(ctx, now.Snapshot.Image)
		}},
	} {
		path := strings.ReplaceAll(git.Path, "__APP__", p.app.Name) + "/" + file.name
		old, err := repository.File(ctx, git.Repository, git.BaseBranch, path)
		if err != nil {
			return nil, err
		}
		text, err := file.render(old)
		if err != nil {
			return nil, err
		}
		if text == "" {
			continue
		}
		files = append(files, gitea.File{Path: path, Content: []byte(text)})
		if old != nil {
			files[len(files)-1].SHA = old.SHA
		}
	}
	return files, nil
}

// production returns the Application of the sandbox as it is to run in production, or "" if the
// sandbox has none.
func (p *pass) production(ctx context.Context, image string) (string, error) {
	o := &unstructured.Unstructured{}
	o.SetGroupVersionKind(sandbox.ApplicationKind)
	err := p.Live.Get(ctx, client.ObjectKey{Namespace: v1alpha1.NamespaceName(p.app.Name), Name: p.app.Name}, o)
	if apierrors.IsNotFound(err) || apply.NotServed(err) {
		return "", nil
	} else if err != nil {
		return "", fmt.Errorf("read Application %s of the sandbox: %w", p.app.Name, err)
	}
	return promotion.Manifest(o, p.class.Spec.Git, image)
}
