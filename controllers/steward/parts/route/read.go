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

// Facts describe the existing routes of an Application.
type Facts struct {
	// HasHTTPRoute is true if the Application has one. Ingress is nil if it has none.
	HasHTTPRoute bool
	Ingress      *networkingv1.Ingress
	// Gateway is the proxy of the HTTPRoute, and Filters are those on all its rules.
	Gateway route.Proxy
	Filters []route.Filter
	// Record is nil if the Service of the workload has none.
	Record *Record
	// Created is when the newer of the two was created.
	Created time.Time
	// HasCertificate is true if the Secret of [v1alpha1.CertificateSecretName] exists. It is read only for an Ingress.
	HasCertificate bool
	// CertificateNames are the DNS names that cert-manager has noted on that Secret, separated by commas, or "".
	CertificateNames string
	// CertificateIssuer is the issuer that cert-manager has noted there, or "".
	CertificateIssuer string
	Neighbours        []Neighbour
	Siblings          []Sibling
}

// Read reads the routes of both kinds from the cache. They decide which kind is wanted, and only that one is read live
// if it is missing.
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
	if err = readNeighbours(ctx, reader, app, snap.Now, facts); err != nil {
		return err
	}
	if facts.Ingress == nil && (!watched || kind != kinds.Ingress) {
		return nil
	}
	secret := live.MetadataOf(kinds.Secret)
	err = reader.Unlabeled.Get(ctx, live.Key(app, v1alpha1.CertificateSecretName(app.Name)), secret)
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("read the Secret of the certificate: %w", err)
	}
	facts.HasCertificate = err == nil
	facts.CertificateNames = secret.GetAnnotations()[annotationAltNames]
	facts.CertificateIssuer = secret.GetAnnotations()[annotationIssuerName]
	return nil
}

// existingPaths returns the paths of each loaded route, the wanted kind first.
func existingPaths(app *v1alpha1.Application, snap *live.Snapshot, wanted *kinds.Kind) (all [][]route.Path) {
	for _, kind := range kinds.Routes {
		switch existing := snap.Owned(kind.Named(app.Name)); {
		case existing == nil:
		case kind == wanted:
			all = slices.Insert(all, 0, route.PathsOf(existing))
		default:
			all = append(all, route.PathsOf(existing))
		}
	}
	return all
}

// load adds the route of a kind to the snapshot, and to the facts if it is ours.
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
		facts.Filters = route.FiltersOf(snap.Owned(ref).(*unstructured.Unstructured))
	}
	if created := snap.Owned(ref).GetCreationTimestamp(); created.After(facts.Created) {
		facts.Created = created.Time
	}
	return nil
}
