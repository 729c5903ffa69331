package main

import (
	"errors"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/charts"
	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
)

// kubeconfig returns the configuration with the flags applied.
func (p *plugin) kubeconfig() clientcmd.ClientConfig {
	return clientcmd.NewNonInteractiveDeferredLoadingClientConfig(p.rules, &p.overrides)
}

// connect returns the client of all commands, and the namespace of the flag or the context.
func (p *plugin) connect() (client.Client, string, error) {
	config := p.kubeconfig()
	if p.api == nil {
		if err := p.createClient(config); err != nil {
			return nil, "", err
		}
	}
	namespace, _, err := config.Namespace()
	return p.api, namespace, err
}

// createClient sets access and api.
func (p *plugin) createClient(config clientcmd.ClientConfig) error {
	access, err := config.ClientConfig()
	if err != nil {
		return err
	}
	access.UserAgent = "kubectl-terdut/" + charts.Version()
	access.QPS = -1
	access.WarningHandlerWithContext = &serverWarnings{plugin: p}
	scheme := runtime.NewScheme()
	if err = errors.Join(clientgoscheme.AddToScheme(scheme), steward.AddToScheme(scheme), v1alpha1.AddToScheme(scheme)); err != nil {
		return err
	}
	p.waitFor(access.Host)
	p.access = access
	// With Strict, a field with a mistake is an error.
	options := client.Options{Scheme: scheme, FieldOwner: fieldManager, FieldValidation: "Strict"}
	p.api, err = client.New(decode.Config(access, scheme, logr.Discard()), options)
	return err
}
