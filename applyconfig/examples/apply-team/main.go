// Command apply-team creates or updates a TerdutTeam by server-side apply. It owns only the fields that it sets, so other
// tools can manage the rest of the same object.
//
//	apply-team -namespace payments -server oncall/terdut -name payments -display-name Payments
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/config"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	terdutac "git.ryuvia.com/niklas/terdut-operator/applyconfig/terdut/terdut/v1alpha1"
)

func main() {
	namespace := flag.String("namespace", "default", "namespace of the TerdutTeam")
	name := flag.String("name", "", "name of the TerdutTeam")
	server := flag.String("server", "", "its TerdutServer, as namespace/name")
	displayName := flag.String("display-name", "", "name of the team on the server")
	flag.Parse()
	if err := run(context.Background(), *namespace, *name, *server, *displayName); err != nil {
		fmt.Fprintf(os.Stderr, "apply-team: %v\n", err)
		os.Exit(1)
	}
	fmt.Printf("applied TerdutTeam %s/%s\n", *namespace, *name)
}

func run(ctx context.Context, namespace, name, server, displayName string) error {
	serverNamespace, serverName, found := strings.Cut(server, "/")
	if !found || name == "" || displayName == "" {
		return errors.New("give -name, -display-name and -server namespace/name")
	}
	cluster, err := config.GetConfig()
	if err != nil {
		return fmt.Errorf("find the cluster: set KUBECONFIG: %w", err)
	}
	scheme := runtime.NewScheme()
	if err = v1alpha1.AddToScheme(scheme); err != nil {
		return err
	}
	c, err := client.New(cluster, client.Options{Scheme: scheme})
	if err != nil {
		return err
	}
	team := terdutac.TerdutTeam(name, namespace).WithSpec(terdutac.TerdutTeamSpec().
		WithServerRef(terdutac.ServerRef().WithNamespace(serverNamespace).WithName(serverName)).
		WithDisplayName(displayName))
	// Without client.ForceOwnership, the apply fails with a conflict if another field manager has set one of these
	// fields to a different value.
	return c.Apply(ctx, team, client.FieldOwner("apply-team"))
}
