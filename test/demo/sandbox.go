package main

import (
	"context"
	"fmt"
	"path"
	"regexp"
	"strconv"
	"strings"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/gitea"
)

// digest matches a SHA-256 digest and captures its beginning, so that the demo can abbreviate digests in its output.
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

// promote promotes the sandbox's Application to production through a pull request, and checks out the merged manifest.
func (d *demo) promote(ctx context.Context) error {
	server, name := newGitServer()
	err := during("start "+name+", with a repository for the production manifests",
		func() error { return d.startGit(ctx, server) })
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
	if err = d.merge(ctx, server); err != nil {
		return err
	}
	if err = d.run(ctx, "wait tapp payments-api --for=condition=Promotion"); err != nil {
		return err
	}
	const clone = logs + "/apps"
	d.manifest = clone + "/apps/payments-api/application.yaml"
	return during("check out the repository into "+clone+", as a GitOps tool would",
		func() error { return server.checkOut(ctx, clone) })
}

// startGit starts the Git server, and configures its repository and a build pipeline in the AppClass of the sandbox.
func (d *demo) startGit(ctx context.Context, server gitServer) error {
	d.stops = append(d.stops, server.stop)
	url, token, err := server.start(ctx)
	if err != nil {
		return err
	}
	if _, err = d.kubectl(ctx, "create secret generic gitea -n platform-oncall --from-literal=token="+token); err != nil {
		return err
	}
	_, err = d.kubectl(ctx, fmt.Sprintf(`patch appclass sandbox --type=merge -p={"spec":{`+
		`"build":{"namespace":"platform-oncall","pipelines":["build-app"]},`+
		`"git":{"url":%q,"repository":%q,"approverGroup":%q,"namespace":"payments",`+
		`"tokenSecretRef":{"namespace":"platform-oncall","name":"gitea"}}}}`,
		url, repository, gitea.Team))
	return err
}

// merge prints an excerpt of the promotion's pull request, and merges the pull request as the user Carol.
func (d *demo) merge(ctx context.Context, server gitServer) error {
	url, err := d.kubectl(ctx, "get tapp payments-api -o=jsonpath={.status.promotion.url}")
	if err != nil {
		return err
	}
	number, err := strconv.ParseInt(path.Base(url), 10, 64)
	if err != nil {
		return fmt.Errorf("parse the number of pull request %s: %w", url, err)
	}
	description, err := server.description(number)
	if err != nil {
		return fmt.Errorf("read pull request %s: %w", url, err)
	}
	say("The operator has opened the pull request %s:", url)
	for line := range strings.Lines(description) {
		if strings.HasPrefix(line, "    ") {
			say("%s", digest.ReplaceAllString(line, "$1..."))
		}
	}
	say("Carol reviews the pull request and merges it.")
	return server.merge(ctx, number)
}
