// Package status implements `kubectl terdut status`. [Select] turns the arguments into a [Selection], [Load] reads the
// selected resources into a [Report], and [Report.Text] formats it.
//
// The package also provides the polling loop, [Waiter], that other commands use to wait for the operator.
package status

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/database"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/parallel"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
)

// Selection specifies which custom resources to show. The zero value selects all of them in the whole cluster.
type Selection struct {
	// Objects identifies specific resources by kind, namespace and name. Each of them must exist. If Objects is set,
	// the other fields are ignored.
	Objects []*unstructured.Unstructured

	// Namespace, Kind, Name and Labels filter the resources. An empty filter matches everything.
	Namespace string
	Kind      *resource.Kind
	Name      string
	Labels    labels.Selector
}

// Select parses command-line arguments into a Selection. The arguments can be empty, a kind, a name, a kind followed by
// names, or several kind/name pairs. If `everywhere` is true, all namespaces are selected. However, a resource that is
// specified by both kind and name is always looked up in the given namespace.
func Select(args []string, namespace string, everywhere bool) (Selection, error) {
	var s Selection
	if !everywhere {
		s.Namespace = namespace
	}
	if len(args) == 1 && !strings.Contains(args[0], "/") {
		if s.Kind = resource.KindCalled(args[0]); s.Kind == nil {
			s.Name = strings.ToLower(args[0])
		}
		return s, nil
	}
	var kind []string
	if len(args) > 1 && !strings.Contains(args[0], "/") {
		kind = []string{args[0]}
	}
	for _, argument := range args[len(kind):] {
		k, name, err := resource.Find(slices.Concat(kind, []string{argument}))
		if err != nil {
			return s, err
		}
		s.Objects = append(s.Objects, k.Object(namespace, name))
	}
	return s, nil
}

// IsEverything reports whether the selection covers all namespaces and has no filters.
func (s Selection) IsEverything() bool { return s.Namespace == "" && !s.isFiltered() }

func (s Selection) isFiltered() bool {
	return len(s.Objects) > 0 || s.Kind != nil || s.Name != "" || s.Labels != nil
}

// ErrNothing is wrapped by the error that [Load] returns if no resource matches the selection.
var ErrNothing = errors.New("no terdut-operator resources")

func (s Selection) nothing() error {
	place := "the cluster"
	if s.Namespace != "" && s.Kind != resource.App {
		place = "namespace " + s.Namespace
	}
	var filter string
	if s.Kind != nil {
		filter += " of kind " + s.Kind.Kind
	}
	if s.Name != "" {
		filter += fmt.Sprintf(" with the name %q", s.Name)
	}
	if s.Labels != nil {
		filter += " with the labels " + s.Labels.String()
	}
	if place == "the cluster" {
		return fmt.Errorf("%s has %w%s", place, ErrNothing, filter)
	}
	return fmt.Errorf("%s has %w%s. Use --namespace or --all-namespaces to look elsewhere", place, ErrNothing, filter)
}

// Report holds the current state of the selected resources.
type Report struct {
	// Roots are the top-level resources. Resources that belong to them, such as the teams of a server, are nested below
	// them.
	Roots []*resource.Resource
	// Forbidden lists the kinds that are missing from the report because the user has no permission to list them.
	Forbidden []string

	// detailed is true if the user selected a single resource by name. That resource is then the only entry in Roots.
	detailed bool
	// pods are the pods of the Application, if the report is the detailed view of one Application.
	pods []corev1.Pod
	// database describes the database that the Application uses, if the report is the detailed view of one Application.
	database database.Usage
}

// IsReady reports whether all resources in the report are ready.
func (r *Report) IsReady() bool {
	return !slices.ContainsFunc(resource.Flatten(r.Roots), func(o *resource.Resource) bool { return !o.IsReady() })
}

// Load reads the selected resources from the cluster. It returns an error if no resource matches.
func Load(ctx context.Context, c client.Client, s Selection) (*Report, error) {
	all, forbidden, err := s.read(ctx, c)
	switch {
	case err != nil:
		return nil, err
	case len(all) == 0:
		return nil, s.nothing()
	case len(all) > 1 || (len(s.Objects) == 0 && s.Name == ""):
		return &Report{Roots: resource.Tree(all), Forbidden: forbidden}, nil
	}
	report := &Report{Roots: all, detailed: true}
	switch one := all[0]; {
	case one.Is(resource.Application):
		err = parallel.Do(
			func() error { return report.readPods(ctx, c, one) },
			func() error { return report.readDatabase(ctx, c, one) },
		)
	case one.Is(resource.Server), one.Is(resource.Team):
		err = report.readChildren(ctx, c, one)
	}
	return report, err
}

func (s Selection) read(ctx context.Context, c client.Client) (all []*resource.Resource, forbidden []string, err error) {
	switch {
	case len(s.Objects) > 0:
		all, err = getAll(ctx, c, s.Objects)
		return all, nil, err
	case s.Name != "":
		return s.readNamed(ctx, c)
	case s.Kind != nil:
		all, err = s.Kind.List(ctx, c, s.Namespace)
	default:
		all, forbidden, err = resource.List(ctx, c, s.Namespace, resource.Kinds)
	}
	return slices.DeleteFunc(all, s.excludes), forbidden, err
}

func (s Selection) excludes(r *resource.Resource) bool {
	if s.Name != "" && r.Name != s.Name {
		return true
	}
	return s.Labels != nil && !s.Labels.Matches(labels.Set(r.Object.GetLabels()))
}

// readNamed finds resources by name alone. It returns the first of these that exists:
//   - the Applications with that name
//   - all other resources with that name
//   - the cluster-scoped App with that name
//
// Applications take precedence, because the alert source of an Application has the same name, and its team often does
// too.
func (s Selection) readNamed(ctx context.Context, c client.Client) ([]*resource.Resource, []string, error) {
	if s.Namespace != "" {
		switch app, err := resource.Get(ctx, c, resource.Application.Object(s.Namespace, s.Name)); {
		case err == nil && !s.excludes(app):
			return []*resource.Resource{app}, nil, nil
		case client.IgnoreNotFound(err) != nil && !apierrors.IsForbidden(err) && !meta.IsNoMatchError(err):
			return nil, nil, err
		}
	}
	all, forbidden, err := resource.List(ctx, c, s.Namespace, resource.Kinds)
	if err != nil {
		return nil, nil, err
	}
	all = slices.DeleteFunc(all, s.excludes)
	isOther := func(r *resource.Resource) bool { return !r.Is(resource.Application) }
	if applications := slices.DeleteFunc(slices.Clone(all), isOther); len(applications) > 0 {
		return applications, nil, nil
	}
	if len(all) == 0 && s.Namespace != "" {
		// Ignore errors, because few users have permission to read Apps, and the App CRD may not be installed.
		if app, missing := resource.Get(ctx, c, resource.App.Object("", s.Name)); missing == nil && !s.excludes(app) {
			all = append(all, app)
		}
	}
	return all, forbidden, nil
}

func getAll(ctx context.Context, c client.Reader, identities []*unstructured.Unstructured) ([]*resource.Resource, error) {
	seen := sets.New[string]()
	identities = slices.DeleteFunc(slices.Clone(identities), func(o *unstructured.Unstructured) bool {
		key := resource.Key(o.GetKind(), o.GetNamespace(), o.GetName())
		isRepeated := seen.Has(key)
		seen.Insert(key)
		return isRepeated
	})
	reader := resource.Prefetch(ctx, c, identities)
	return parallel.Map(identities, func(o *unstructured.Unstructured) (*resource.Resource, error) {
		return resource.Get(ctx, reader, o)
	})
}

// readChildren reads the resources that belong to a TerdutServer or TerdutTeam, and sets them as its Children. For a
// server it tries all namespaces first, because its teams may be in other namespaces.
func (r *Report) readChildren(ctx context.Context, c client.Client, parent *resource.Resource) error {
	namespaces := []string{parent.Namespace}
	if parent.Is(resource.Server) {
		namespaces = []string{"", parent.Namespace}
	}
	onCallKinds := []*resource.Kind{resource.Server, resource.Team, resource.Rule, resource.Switch, resource.Source}
	for _, namespace := range namespaces {
		all, _, err := resource.List(ctx, c, namespace, onCallKinds)
		if err != nil && !apierrors.IsForbidden(err) {
			return err
		}
		resource.Tree(all)
		if i := slices.IndexFunc(all, func(o *resource.Resource) bool { return o.Key() == parent.Key() }); i >= 0 {
			parent.Children = all[i].Children
			break
		}
	}
	return nil
}

// readPods adds the pods of an Application's processes and cache to the report.
func (r *Report) readPods(ctx context.Context, c client.Reader, app *resource.Resource) error {
	list := &corev1.PodList{}
	own := client.MatchingLabels{v1alpha1.LabelInstance: app.Name, v1alpha1.LabelManagedBy: v1alpha1.ManagedBy}
	err := c.List(ctx, list, client.InNamespace(app.Namespace), own)
	if apierrors.IsForbidden(err) {
		r.Forbidden = append(r.Forbidden, "Pod")
		return nil
	}
	// Drop pods without the Application label, because a TerdutServer with the same name also matches the selector.
	r.pods = slices.DeleteFunc(list.Items, func(pod corev1.Pod) bool { return pod.Labels[steward.LabelApplication] == "" })
	return err
}

// readDatabase adds the database that an Application uses to the report. It skips an Application that cannot be
// decoded, because the operator already reports that problem in the status.
func (r *Report) readDatabase(ctx context.Context, c client.Reader, found *resource.Resource) (err error) {
	app := &steward.Application{}
	if decode.Into(found.Object, app) == nil {
		r.database, err = database.Read(ctx, c, app)
	}
	return err
}
