package route

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// Facts describes the existing routes of an Application, and the other routes and Applications that share its
// hostnames.
type Facts struct {
	// HasHTTPRoute is true if the Application has an HTTPRoute.
	HasHTTPRoute bool
	// Ingress is the Application's Ingress, or nil if it has none.
	Ingress *networkingv1.Ingress
	// Gateway is the Gateway and listener that the existing HTTPRoute is attached to.
	Gateway route.Proxy
	// HasOwnListener is true if the spec chose that listener.
	HasOwnListener bool
	// Filters are the filters that are present in every rule of the existing HTTPRoute.
	Filters []route.Filter
	// Record is the route state that is stored on the workload's Service. It is nil if there is none.
	Record *Record
	// Created is the creation time of the route. If both an HTTPRoute and an Ingress exist, it is the later of their
	// creation times.
	Created time.Time
	// HasCertificate is true if the TLS Secret named by [v1alpha1.CertificateSecretName] exists. The Secret is read
	// only if the route is an Ingress.
	HasCertificate bool
	// CertificateNames is the comma-separated list of DNS names from cert-manager's annotation on the TLS Secret. It is
	// empty if the annotation is missing.
	CertificateNames string
	// CertificateIssuer is the issuer name from cert-manager's annotation on the TLS Secret. It is empty if the
	// annotation is missing.
	CertificateIssuer string
	// OtherRoutes are the other routes that use one of the Application's hostnames.
	OtherRoutes []OtherRoute
	// Siblings are the other Applications in the namespace that use one of the Application's hostnames.
	Siblings []Sibling
}

// Read fills in the facts, and adds the Application's routes and their paths to the snapshot.
//
// It first reads both the HTTPRoute and the Ingress from the cache, because the existing routes influence which kind
// the Application should have. If the route of that kind is not in the cache, it is read from the API server.
func Read(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	if app.Spec.Route == nil {
		return nil
	}
	for _, kind := range kinds.Routes {
		if reader.Watches.Has(kind) {
			if err := load(ctx, reader, app, snap, facts, kind, reader.Cached); err != nil {
				return err
			}
		}
	}
	kind := kindOf(wantedProxy(app, snap, facts))
	watched, err := reader.Watches.Ensure(ctx, kind)
	if err != nil {
		return err
	}
	if watched && snap.Objects[kind.Named(app.Name)] == nil {
		if err = load(ctx, reader, app, snap, facts, kind, reader.API); err != nil {
			return err
		}
	}
	if service := snap.Workload.Service; service != nil {
		facts.Record = parseRecord(service.Annotations[annotationRecord])
	}
	snap.Routes = existingPaths(app, snap, kind)
	if len(snap.Routes) == 0 && facts.Record != nil && len(facts.Record.Paths) > 0 {
		snap.Routes = [][]route.Path{facts.Record.Paths}
	}
	if err = readOtherRoutes(ctx, reader, app, snap.Now, facts); err != nil {
		return err
	}
	if facts.Ingress == nil && (!watched || kind != kinds.Ingress) {
		return nil
	}
	secret := live.MetadataOf(kinds.Secret)
	err = reader.Unlabeled.Get(ctx, live.Key(app, v1alpha1.CertificateSecretName(app.Name)), secret)
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("read the TLS Secret of the route: %w", err)
	}
	facts.HasCertificate = err == nil
	facts.CertificateNames = secret.GetAnnotations()[annotationAltNames]
	facts.CertificateIssuer = secret.GetAnnotations()[annotationIssuerName]
	return nil
}

// existingPaths returns the paths of each of the Application's routes in the snapshot. The route of the desired kind
// comes first.
func existingPaths(app *v1alpha1.Application, snap *live.Snapshot, wanted *kinds.Kind) (all [][]route.Path) {
	for _, kind := range kinds.Routes {
		existing := snap.Owned(kind.Named(app.Name))
		if existing == nil {
			continue
		}
		if kind == wanted {
			all = slices.Insert(all, 0, route.PathsOf(existing))
		} else {
			all = append(all, route.PathsOf(existing))
		}
	}
	return all
}

// load reads the HTTPRoute or Ingress that has the Application's name and adds it to the snapshot. If the route belongs
// to the Application, it also updates the facts.
func load(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot,
	facts *Facts, kind *kinds.Kind, source client.Reader,
) error {
	ref := kind.Named(app.Name)
	if err := reader.Load(ctx, app, snap, ref, source); err != nil || snap.Owned(ref) == nil {
		return err
	}

	if kind == kinds.Ingress {
		facts.Ingress = snap.Owned(ref).(*networkingv1.Ingress)
	} else {
		facts.HasHTTPRoute = true
		facts.Gateway = cmp.Or(route.ProxiesOf(snap.Owned(ref))...)
		facts.HasOwnListener = snap.Owned(ref).GetAnnotations()[annotationOwnListener] == "true"
		facts.Filters = route.FiltersOf(snap.Owned(ref).(*unstructured.Unstructured))
	}
	if created := snap.Owned(ref).GetCreationTimestamp(); created.After(facts.Created) {
		facts.Created = created.Time
	}
	return nil
}
