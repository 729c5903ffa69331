package main

import (
	"errors"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/discovery"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/charts"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
)

// kubeconfig returns the kubeconfig with the overrides from the command-line flags applied.
func (p *plugin) kubeconfig() clientcmd.ClientConfig {
	return clientcmd.NewNonInteractiveDeferredLoadingClientConfig(p.rules, &p.overrides)
}

// connect returns the Kubernetes client that all commands share, and creates it on first use. It also returns the
// namespace from --namespace or from the current kubeconfig context.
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

// createClient creates the Kubernetes client. It stores the client in p.api, and its configuration in p.access.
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
	tolerant := decode.Config(access, scheme, logr.Discard())
	// Strict field validation makes the API server reject unknown and duplicate fields.
	options := client.Options{Scheme: scheme, FieldOwner: fieldManager, FieldValidation: "Strict"}
	if options.HTTPClient, err = rest.HTTPClientFor(tolerant); err != nil {
		return err
	}
	kinds, err := discovery.NewDiscoveryClientForConfigAndClient(tolerant, options.HTTPClient)
	if err != nil {
		return err
	}
	options.Mapper = resource.NewMapper(kinds)
	p.api, err = client.New(tolerant, options)
	return err
}
