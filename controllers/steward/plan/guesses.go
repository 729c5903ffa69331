package plan

import (
	"context"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// An application team usually cannot read the site settings, which are the operator's configuration for the cluster.
// The plan therefore guesses every setting that it cannot infer from the Application's status. It then computes the
// changes again with the opposite of each guess, and marks the changes that come out differently.

// guess is an assumption about the site settings. Its text is shown to the user after the words "assumes that".
type guess string

const (
	hasBackupStore guess = "the cluster is configured to back up databases"
	hasVolumeStore guess = "the cluster is configured to back up volumes"
	hasGateway     guess = "routes in this cluster use a Gateway, not an Ingress"
	permitsKeys    guess = "the cluster uses Ingresses and permits the route's annotations"
	namesPeers     guess = "the site settings list the network peers that must reach isolated pods"
	lacksPeers     guess = "the site settings still lack some network peers that must reach isolated pods"
	probesNewHosts guess = "the cluster is configured to probe the new hostnames"
)

// markGuesses adds to each change the guesses about the site settings that it depends on. A change depends on a guess
// if it comes out differently when the opposite is assumed.
func (p *previewer) markGuesses(ctx context.Context, desired *v1alpha1.Application, changes []preview.Change) error {
	for _, g := range p.guesses(desired) {
		opposite := *p
		opposite.wrongGuess = g
		otherwise, err := opposite.changes(ctx, desired)
		if err != nil {
			return err
		}
		preview.MarkGuess(changes, otherwise, string(g))
	}
	return nil
}

// guesses returns the assumptions about the site settings that the plan has to make for the desired spec. It omits
// those that the status of the stored Application confirms or refutes.
func (p *previewer) guesses(desired *v1alpha1.Application) (guesses []guess) {
	if p.siteKnown {
		return nil
	}
	conditions := p.stored.Status.Conditions
	showsStore := meta.FindStatusCondition(conditions, v1alpha1.ConditionBackupReady) != nil ||
		meta.IsStatusConditionTrue(conditions, v1alpha1.ConditionVolumeBackupReady)
	if desired.Spec.Database != nil && !showsStore {
		guesses = append(guesses, hasBackupStore)
	}
	if desired.Spec.Volume != nil && meta.FindStatusCondition(conditions, v1alpha1.ConditionVolumeBackupReady) == nil {
		guesses = append(guesses, hasVolumeStore)
	}
	if desired.Spec.Route != nil {
		guesses = append(guesses, probesNewHosts)
		if !p.hasDefaultRoute(kinds.HTTPRoute) {
			guesses = append(guesses, hasGateway)
		}
		if len(desired.Spec.Route.Annotations) > 0 {
			guesses = append(guesses, permitsKeys)
		}
	}
	if desired.Spec.Network == nil {
		return guesses
	}
	if p.hasReason(v1alpha1.ConditionNetworkReady, v1alpha1.ReasonPeersUnknown) {
		return append(guesses, lacksPeers)
	}
	return append(guesses, namesPeers)
}

// assumeRouteAndPeers fills in the route and network settings of the site if they are unknown. It infers from the
// stored status whether the site uses an Ingress or a Gateway, and whether the site has configured the peers that
// NetworkPolicies must allow. It assumes that the site permits all annotations in spec.route.
func (p *previewer) assumeRouteAndPeers(app *v1alpha1.Application, snap *live.Snapshot) {
	if p.siteKnown {
		return
	}
	if route := app.Spec.Route; route != nil {
		snap.Site.RouteAnnotationKeys = slices.Collect(maps.Keys(route.Annotations))
		needsIngress := len(route.Annotations) > 0 && !p.hasDefaultRoute(kinds.HTTPRoute)
		// A route that names a listener needs the site's default Gateway. An existing Ingress does not show whether the
		// site has such a Gateway, so the assumed Gateway is kept.
		if route.Listener == "" && (needsIngress || p.hasDefaultRoute(kinds.Ingress)) {
			assumeIngress(snap)
		}
	}
	if p.hasReason(v1alpha1.ConditionNetworkReady, v1alpha1.ReasonPeersUnknown) {
		snap.Site.Peers = p.confirmedPeers()
	}
}

// assumeOpposite changes the site settings in the snapshot to the opposite of the guess in p.wrongGuess. It does
// nothing if that field is empty.
func (p *previewer) assumeOpposite(snap *live.Snapshot) {
	switch p.wrongGuess {
	case hasBackupStore:
		snap.BackupStoreExists = false
	case hasVolumeStore:
		snap.Site.VolumeBackupSecret = ""
		snap.Site.NoVolumeBackups = true
	case hasGateway:
		assumeIngress(snap)
	case permitsKeys:
		snap.Site.RouteAnnotationKeys = p.confirmedKeys()
	case namesPeers:
		snap.Site.Peers = p.confirmedPeers()
	case lacksPeers:
		snap.Site.Peers = site.AssumedPeers()
	case probesNewHosts:
		if route := p.stored.Spec.Route; route != nil {
			prober := snap.Site.Prober
			snap.Site.Prober = site.Prober{Address: prober.Address, Module: prober.Module, Domains: route.Hostnames}
		}
	}
}

// assumeIngress changes the site settings in the snapshot so that routes use an Ingress instead of a Gateway.
func assumeIngress(snap *live.Snapshot) {
	snap.Site.Gateway = ""
	snap.Site.IngressClass = "unknown"
}

// hasDefaultRoute reports whether the stored Application has a route of the given kind because of the site's default.
// That is, its spec names neither a Gateway nor an ingress class, and its status lists a child of that kind.
func (p *previewer) hasDefaultRoute(kind *kinds.Kind) bool {
	route := p.stored.Spec.Route
	leavesItToSite := route != nil && route.Gateway == nil && route.IngressClass == ""
	return leavesItToSite && slices.Contains(p.stored.Status.Children, kind.Named(p.stored.Name).String())
}

// confirmedKeys returns the route annotation keys that the site is known to permit, because the stored Application uses
// them and its route is ready.
func (p *previewer) confirmedKeys() []string {
	if p.stored.Spec.Route == nil || !spec.IsObservedReady(p.stored, v1alpha1.ConditionRouteReady) {
		return nil
	}
	return slices.Collect(maps.Keys(p.stored.Spec.Route.Annotations))
}

// confirmedPeers returns the NetworkPolicy peers that the site is known to have configured. These are the peers that
// the stored Application needs, provided that its NetworkReady condition is true.
func (p *previewer) confirmedPeers() site.Peers {
	if !meta.IsStatusConditionTrue(p.stored.Status.Conditions, v1alpha1.ConditionNetworkReady) {
		return nil
	}
	peers := site.AssumedPeers()
	cache := spec.Cache(p.stored)
	for role, isNeeded := range map[site.Role]bool{
		site.RoleGateway:          p.stored.Spec.Route != nil,
		site.RoleDatabaseOperator: spec.Database(p.stored).Managed,
		site.RoleCacheOperator:    cache.Managed && cache.Kind == kinds.RedisFailover,
		site.RoleQueueOperator:    spec.Queue(p.stored).Managed,
	} {
		if !isNeeded {
			delete(peers, role)
		}
	}
	return peers
}
