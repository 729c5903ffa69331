package review

import (
	"context"
	"fmt"
	"path"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider/gitea"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider/github"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider/gitlab"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/promotion"
)

// connect returns a client for a repository on the AppClass's Git server. It reads the token Secret on every call, so
// that a rotated token takes effect immediately.
func (p *promoter) connect(ctx context.Context, repository string) (gitprovider.Repository, error) {
	git := p.class.Spec.Git
	name, secret := client.ObjectKey(git.TokenSecretRef), &corev1.Secret{}
	if err := p.Live.Get(ctx, name, secret); client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("read Secret %s: %w", name, err)
	}
	token := strings.TrimSpace(string(secret.Data["token"]))
	if token == "" {
		return nil, status.Waiting(v1alpha1.ConditionPromotion, v1alpha1.ReasonSecretNotFound,
			"Secret %s does not exist, or its token key is missing or empty. Ask the platform team to store the Git "+
				"token there", name)
	}
	account, err := p.Git.For(git.URL, token, secret.Data["ca.crt"])
	if err != nil {
		return nil, fmt.Errorf("use Secret %s: %w", name, err)
	}
	config := gitprovider.Config{URL: git.URL, Repository: repository, Token: token, HTTP: account}
	switch git.Provider {
	case v1alpha1.GitHub:
		return github.New(config)
	case v1alpha1.GitLab:
		return gitlab.New(config)
	}
	return gitea.New(config)
}

// folder contains the files of an App's folder as they exist at one branch or commit.
type folder struct {
	promotion.Folder
	path     string
	versions map[string]string
}

func readFolder(ctx context.Context, repository gitprovider.Repository, ref, directory string) (folder, error) {
	f := folder{promotion.Folder{}, directory, map[string]string{}}
	for _, name := range promotion.Files {
		file, err := repository.File(ctx, ref, path.Join(directory, name))
		if err == nil {
			err = promotion.CheckFile(name, file.Content)
		}
		if err == nil {
			f.Folder[name], f.versions[name] = file.Content, file.Version
		} else if gitprovider.IgnoreNotFound(err) != nil {
			return f, err
		}
	}
	return f, nil
}

// changes returns the file changes that a commit needs to turn this folder into the given one.
func (f folder) changes(to promotion.Folder) (files []gitprovider.File) {
	for _, name := range promotion.Files {
		if f.Folder[name] != to[name] {
			files = append(files, gitprovider.File{Path: path.Join(f.path, name), Content: to[name], Version: f.versions[name]})
		}
	}
	return files
}

// readBase reads the App's folder on the base branch, and updates status.production in memory.
func (p *promoter) readBase(ctx context.Context) (gitprovider.Repository, folder, error) {
	if err := promotion.CheckClass(p.class); err != nil {
		return nil, folder{}, err
	}
	git := p.class.Spec.Git
	repository, err := p.connect(ctx, git.Repository)
	if err != nil {
		return nil, folder{}, err
	}
	base, err := readFolder(ctx, repository, git.BaseBranch, promotion.Path(p.app, git))
	// The folder also appears empty if the account has no access to the repository. Read the branch to tell the two
	// cases apart.
	if err == nil && len(base.Folder) == 0 {
		_, _, err = repository.Branch(ctx, git.BaseBranch)
	}
	if err == nil {
		p.base = base.Folder
		promotion.RecordProduction(p.app, base.Folder)
	}
	return repository, base, err
}

func (p *promoter) readProduction(ctx context.Context) error {
	_, _, err := p.readBase(ctx)
	return err
}
