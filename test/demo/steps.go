package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// application is the path of the Application manifest that the README shows.
const application = "config/samples/application/application.yaml"

func (d *demo) join(ctx context.Context) error {
	err := d.run(ctx,
		"apply --server-side -k config/samples/cross-namespace",
		"wait terdut --all -A --for=condition=Ready",
		"get terdut -A -o=custom-columns=KIND:.kind,NAMESPACE:.metadata.namespace,"+
			`NAME:.metadata.name,READY:.status.conditions[?(@.type=="Ready")].status`,
	)
	if err != nil {
		return err
	}
	key, err := d.key(ctx, "platform-oncall", "terdut-operator-credentials")
	if err != nil {
		return err
	}
	inside := &http.Client{Transport: &http.Transport{Proxy: http.ProxyURL(d.network)}, Timeout: patience}
	d.api, err = terdutapi.New("http://terdut.platform-oncall.svc:8080", terdutapi.WithHTTPClient(inside), terdutapi.WithAPIKey(key))
	return err
}

// key returns the API key or integration key that the operator has stored in a Secret.
func (d *demo) key(ctx context.Context, namespace, secret string) (string, error) {
	return d.kubectl(ctx, "get secret "+secret+" -n "+namespace+" -o=go-template={{.data.key|base64decode}}")
}

func (d *demo) produce(ctx context.Context) error {
	if err := d.createBackupStore(ctx, "payments"); err != nil {
		return err
	}
	if err := d.run(ctx, "apply --server-side -n payments -f "+d.manifest); err != nil {
		return err
	}
	if err := d.ready(ctx, "payments"); err != nil {
		return err
	}
	return d.run(ctx,
		"get deployments,services,serviceaccounts,configmaps,secrets,hpa,pdb,clusters -n payments"+
			" -l platform.steward.sh/application=payments-api -o=custom-columns=CREATED:.kind,NAME:.metadata.name",
		"get deployment payments-api -n payments -o=custom-columns=VARIABLES:.spec.template.spec.containers[0].env[*].name",
	)
}

// ready waits until the payments-api Application in the given namespace is Ready.
func (d *demo) ready(ctx context.Context, namespace string) error {
	return d.run(ctx, "wait sapp payments-api -n "+namespace+" --for=condition=Ready")
}

func (d *demo) alert(ctx context.Context) error {
	users, err := d.api.ListUsers(ctx)
	if err != nil {
		return err
	}
	for _, user := range users {
		if user.Username == "alice" {
			err = d.api.SetUserNotify(ctx, user.ID, "alices-phone")
		}
	}
	if err != nil {
		return err
	}
	err = d.run(ctx,
		`patch sapp payments-api -n payments --type=merge -p='{"spec":{"onCall":{"teamRef":{"name":"payments-team"}}}}'`,
		"wait sapp payments-api -n payments --for=condition=OnCallReady",
	)
	if err != nil {
		return err
	}
	key, err := d.webhook(ctx)
	if err != nil {
		return err
	}
	return d.page(ctx, key, "CheckoutFails")
}

// webhook returns the integration key with which Alertmanager sends the Application's alerts to terdut-server.
func (d *demo) webhook(ctx context.Context) (string, error) {
	return d.key(ctx, "payments", "payments-api-terdut-webhook")
}

// page sends an alert to the reference server as Alertmanager would, and waits until the fake ntfy server receives the
// page for Alice.
func (d *demo) page(ctx context.Context, key, alert string) error {
	err := d.api.SendAlerts(ctx, key, terdutapi.AlertmanagerWebhook{
		Version: "4", GroupKey: alert, Status: terdutapi.AlertFiring, Receiver: "payments",
		Alerts: []terdutapi.AlertmanagerAlert{{
			Status: terdutapi.AlertFiring, StartsAt: time.Now(), Labels: map[string]string{"alertname": alert, "severity": "critical"},
		}},
	})
	if err != nil {
		return err
	}
	select {
	case got := <-d.pages:
		if want := "alices-phone: [critical] " + alert; got != want {
			return fmt.Errorf("the page is %q, want %q", got, want)
		}
		say("A stand-in for Alertmanager sends %s.\nA stand-in for ntfy receives %s", alert, got)
		return nil
	case <-time.After(patience):
		return errors.New("timed out waiting for Alice to be paged")
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (d *demo) change(ctx context.Context) error {
	identity := "get clusters payments-api-db -n payments -o=jsonpath={.metadata.uid}"
	before, err := d.kubectl(ctx, identity)
	if err != nil {
		return err
	}
	teams, err := d.api.ListTeams(ctx)
	if err != nil {
		return err
	}
	for _, team := range teams {
		say("A user renames the team %s directly on the server.", team.Name)
		if _, err = d.api.RenameTeam(ctx, team.ID, "Nobody"); err != nil {
			return err
		}
	}
	err = d.run(ctx,
		"set image deploy/payments-api '*=nginx' -n payments --field-manager=night-shift",
	)
	if err != nil {
		return err
	}
	const events = "events -n payments --field-selector=reason=DriftCorrected"
	err = d.play(ctx, "the operator reverts both changes and records Events",
		"wait "+events+",involvedObject.kind=Application --for=create",
		"wait "+events+",involvedObject.kind=TerdutTeam --for=create",
	)
	if err != nil {
		return err
	}
	notes, err := d.kubectl(ctx, "get "+events+" -o=custom-columns=:.message --no-headers")
	if err != nil {
		return err
	}
	say("%s", strings.NewReplacer(": ", ":\n  ", " (", "\n  (").Replace(notes))
	err = d.run(ctx,
		`patch sapp payments-api -n payments --type=merge -p='{"spec":{"database":null}}'`,
		"wait sapp payments-api -n payments --for=jsonpath={.status.retained}",
		"get sapp payments-api -n payments -o=custom-columns=RETAINED:.status.retained[*]",
		"apply --server-side -n payments -f "+d.manifest,
		"wait sapp payments-api -n payments --for=condition=DatabaseReady",
	)
	if err != nil {
		return err
	}
	after, err := d.kubectl(ctx, identity)
	if err == nil && after != before {
		err = errors.New("the database Cluster was recreated instead of being retained")
	}
	return err
}

func (d *demo) rotate(ctx context.Context) error {
	before, err := d.webhook(ctx)
	if err != nil {
		return err
	}
	if err = d.run(ctx, "terdut rotate tsrc/payments-api -n payments --wait"); err != nil {
		return err
	}
	after, err := d.webhook(ctx)
	if err != nil {
		return err
	}
	if after == before {
		return errors.New("the webhook Secret still contains the old key after the rotation")
	}
	if err = d.page(ctx, after, "SentWithTheNewKey"); err != nil {
		return err
	}
	say("The old key works for one more hour:")
	return d.page(ctx, before, "SentWithTheOldKey")
}

func (d *demo) remove(ctx context.Context) error {
	if err := d.run(ctx, "delete sapp --all -A"); err != nil {
		return err
	}
	say("The database is retained until you delete it or its namespace:")
	if err := d.run(ctx, "get clusters payments-api-db -n payments", "delete terdut --all -n payments"); err != nil {
		return err
	}
	teams, err := d.api.ListTeams(ctx)
	if err != nil {
		return err
	}
	if len(teams) != 1 {
		return fmt.Errorf("the server has the teams %v, but should keep the team of the deleted TerdutTeam", teams)
	}
	say("The server keeps the team and its history, because the manifest does not say deletionPolicy: Delete.")
	return d.run(ctx,
		"delete terdut --all -n platform-oncall",
		"delete tapp/payments-api namespace/payments namespace/platform-oncall",
	)
}

// invite prints instructions for exploring the cluster. It then prints each page that the fake ntfy server receives,
// until the user presses Ctrl-C.
func (d *demo) invite(ctx context.Context) {
	fmt.Println("\nEverything keeps running until you press Ctrl-C.")
	fmt.Println("Try these commands in another terminal, from this directory:")
	say(`
export KUBECONFIG=$PWD/%[1]s/kubeconfig PATH=$PWD/%[1]s:$PATH
kubectl get tapp,sapp,terdut,pods -A
kubectl terdut status -A
kubectl terdut history payments-api
kubectl get events -n payments
kubectl edit terdutteam -n payments
tail %[1]s/*.log`, logs)
	for {
		select {
		case page := <-d.pages:
			say("The stand-in for ntfy receives %s", page)
		case <-ctx.Done():
			return
		}
	}
}
