package main

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os/exec"
	"path"
	"regexp"
	"strconv"
	"strings"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/gitea"
)

// repository has what runs in production.
const repository = gitea.Organization + "/apps"

// digest matches a digest. Its beginning is enough for a reader.
var digest = regexp.MustCompile(`(sha256:\w{12})\w+`)

func (d *demo) sandbox(ctx context.Context) error {
	err := d.run(ctx,
		"apply --server-side -f config/samples/app/appclass.yaml",
		"apply --server-side -f config/samples/promotion/app.yaml --as=bob",
		"wait tapp payments-api --for=condition=Ready",
		"get networkpolicies,resourcequotas,limitranges,rolebindings -n tend-app-payments-api -o=custom-columns=CREATED:.kind,NAME:.metadata.name",
		"apply --server-side -f "+application+" -n tend-app-payments-api --as=bob",
	)
	if err != nil {
		return err
	}
	return d.ready(ctx, "tend-app-payments-api")
}

// promote takes the sandbox to production through a pull request on a real Gitea.
func (d *demo) promote(ctx context.Context) error {
	err := during("start Gitea, with a repository for what runs in production", func() error { return d.startGitea(ctx) })
	if err != nil {
		return err
	}
	if err = d.standInForTekton(ctx); err != nil {
		return err
	}
	err = d.run(ctx,
		`patch tapp payments-api --type=merge -p='{"spec":{"promotion":{"request":"1"}}}' --as=bob`,
		"wait tapp payments-api --for=jsonpath={.status.promotion.url}",
	)
	if err != nil {
		return err
	}
	if err = d.merge(ctx); err != nil {
		return err
	}
	if err = d.run(ctx, "wait tapp payments-api --for=condition=Promotion"); err != nil {
		return err
	}
	// As a GitOps tool does.
	url, clone := d.forge.URL+"/"+repository, logs+"/apps"
	d.manifest = clone + "/apps/payments-api/application.yaml"
	return during("$ git clone "+url+" "+clone, func() error {
		_, err = output(exec.CommandContext(ctx, "git", "clone", "--quiet", url, clone))
		return err
	})
}

// startGitea starts Gitea with an empty repository, and adds that to the rules for sandboxes.
func (d *demo) startGitea(ctx context.Context) (err error) {
	if d.forge, err = gitea.Start(ctx); err != nil {
		return err
	}
	d.stops = append(d.stops, d.forge.Stop)
	if _, err = d.forge.User(ctx, "carol"); err != nil {
		return err
	}
	token, err := d.forge.User(ctx, "terdut-operator")
	if err != nil {
		return err
	}
	if _, err = d.forge.Repository(ctx, "apps", map[string]string{"README.md": "What runs in production."}); err != nil {
		return err
	}
	if _, err = d.kubectl(ctx, "create secret generic gitea -n platform-oncall --from-literal=token="+token); err != nil {
		return err
	}
	_, err = d.kubectl(ctx, fmt.Sprintf(`patch appclass sandbox --type=merge -p={"spec":{`+
		`"build":{"namespace":"platform-oncall","pipelines":["build-app"]},`+
		`"git":{"url":%q,"repository":%q,"approverGroup":%q,"tokenSecretRef":{"namespace":"platform-oncall","name":"gitea"}}}}`,
		d.forge.URL, repository, gitea.Team))
	return err
}

// merge prints the pull request and merges it as Carol.
func (d *demo) merge(ctx context.Context) error {
	url, err := d.kubectl(ctx, "get tapp payments-api -o=jsonpath={.status.promotion.url}")
	if err != nil {
		return err
	}
	number, err := strconv.ParseInt(path.Base(url), 10, 64)
	if err != nil {
		return fmt.Errorf("read the number of %s: %w", url, err)
	}
	response, err := http.Get(fmt.Sprintf("%s/api/v1/repos/%s/pulls/%d", d.forge.URL, repository, number))
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }() // it was read
	var request struct{ Title, Body string }
	if err = json.NewDecoder(response.Body).Decode(&request); err != nil {
		return fmt.Errorf("read %s: %w", url, err)
	}
	say("%s: %s", url, request.Title)
	for line := range strings.Lines(request.Body) {
		if strings.HasPrefix(line, "    ") {
			say("%s", digest.ReplaceAllString(line, "$1..."))
		}
	}
	say("Carol has read this and merges it.")
	return d.forge.Merge(ctx, "carol", repository, number)
}
