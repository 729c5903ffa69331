package testenv

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/canary"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
)

// secrets collects every value that is stored in any Secret during a test run, so that the suite can search for leaks
// at the end.
type secrets struct {
	canary.Values
	client client.Client
	stop   func()
}

// watchSecrets starts collecting the values of all Secrets in the cluster. It continues until the stop function of the
// result is called.
func watchSecrets(config *rest.Config) (*secrets, error) {
	all, err := client.New(config, client.Options{})
	if err != nil {
		return nil, fmt.Errorf("create a client: %w", err)
	}
	core, err := corev1client.NewForConfig(config)
	if err != nil {
		return nil, fmt.Errorf("create a client for Secrets: %w", err)
	}
	s := &secrets{client: all}
	// Use an informer instead of a plain watch, because an informer reconnects when the API server closes the watch.
	_, informer := cache.NewInformerWithOptions(cache.InformerOptions{
		ListerWatcher: cache.NewListWatchFromClient(core.RESTClient(), "secrets", corev1.NamespaceAll, fields.Everything()),
		ObjectType:    &corev1.Secret{},
		Handler: cache.ResourceEventHandlerFuncs{
			AddFunc:    func(o any) { s.collect(o.(*corev1.Secret)) },
			UpdateFunc: func(_, o any) { s.collect(o.(*corev1.Secret)) },
		},
	})
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { informer.RunWithContext(ctx) })
	s.stop = func() {
		cancel()
		running.Wait()
	}
	starting, started := context.WithTimeout(ctx, waitTimeout)
	defer started()
	if !cache.WaitForCacheSync(starting.Done(), informer.HasSynced) {
		s.stop()
		return nil, errors.New("watch Secrets: the API server does not list them")
	}
	return s, nil
}

// collect adds the values of a Secret to the collection. It skips the keys that contain URLs, host names and user
// names, which are not confidential.
func (s *secrets) collect(secret *corev1.Secret) {
	for key, value := range secret.Data {
		if !slices.Contains([]string{v1alpha1.URLKey, v1alpha1.InternalURLKey, "host", "username"}, key) {
			s.Add(fmt.Sprintf("%s in Secret %s/%s", key, secret.Namespace, secret.Name), value)
		}
	}
}

// searchSecrets returns an error that lists every leaked secret value. It searches all Kubernetes objects except the
// data of Secrets, as well as the operator's log, its metrics and the bodies of its write requests.
func (e *Env) searchSecrets(s *secrets, suite string) error {
	s.stop()
	for _, key := range e.Network.issued() {
		s.Add("a key that a server has issued", []byte(key))
	}
	places, err := s.objects(e.config)
	if err != nil {
		return err
	}
	families, err := metrics.Registry.Gather()
	if err != nil {
		return fmt.Errorf("gather the operator's metrics: %w", err)
	}
	for _, family := range families {
		places["the operator's metrics"] = append(places["the operator's metrics"], family.String()...)
	}
	places["the operator's log"], places["what the operator has written"] = logged.about(), e.Requests.bodies.Bytes()
	hits := s.Find(places)
	err = errors.Join(figures.Value(suite, "canaries", s.Len(), ""), figures.Value(suite, "canary-hits", len(hits), ""))
	for _, hit := range hits {
		err = errors.Join(err, errors.New(hit.String()))
	}
	return err
}

// objects returns all objects in the cluster as JSON, grouped by kind. For Secrets, it returns only the metadata.
func (s *secrets) objects(config *rest.Config) (map[string][]byte, error) {
	api, err := discovery.NewDiscoveryClientForConfig(config)
	if err != nil {
		return nil, fmt.Errorf("create a client for discovery: %w", err)
	}
	lists, err := api.ServerPreferredResources()
	if err != nil {
		return nil, fmt.Errorf("discover all kinds: %w", err)
	}
	out := map[string][]byte{}
	for _, list := range lists {
		for _, resource := range list.APIResources {
			if !slices.Contains(resource.Verbs, "list") {
				continue
			}
			kind := schema.FromAPIVersionAndKind(list.GroupVersion, resource.Kind+"List")
			if out["the objects of kind "+resource.Kind], err = s.list(kind); err != nil {
				return nil, err
			}
		}
	}
	return out, nil
}

func (s *secrets) list(kind schema.GroupVersionKind) ([]byte, error) {
	whole := &unstructured.UnstructuredList{}
	whole.SetGroupVersionKind(kind)
	list := client.ObjectList(whole)
	if kind.Group == "" && kind.Kind == "SecretList" {
		metadata := &metav1.PartialObjectMetadataList{}
		metadata.SetGroupVersionKind(kind)
		list = metadata
	}
	if err := s.client.List(context.Background(), list); err != nil && !apierrors.IsNotFound(err) {
		return nil, fmt.Errorf("list %s: %w", kind.Kind, err)
	}
	return json.Marshal(list)
}
