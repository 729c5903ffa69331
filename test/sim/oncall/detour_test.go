package oncall

import (
	"math/rand/v2"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/search"
)

// generateDetour returns a history in which the server is connected to an empty database, and later to the real one
// again. Teams and integrations get different IDs in the two databases, and the resources change in between.
func generateDetour(seed uint64) search.History {
	g := generator{rand.New(rand.NewPCG(seed, 1))}
	h := steps(newStep("shuffle", g.number(3)))
	if g.IntN(2) == 0 {
		h = append(h, newStep("make", "team", "legacy"))
	}
	h = append(h, search.Step{Verb: "wait", Pause: settleTime})
	add := func(episode search.History) {
		if g.IntN(2) == 0 {
			h = append(h, newStep(pick(g, "crash", "lose"), g.number(20)))
		}
		for _, s := range episode {
			s.Pause = pick(g, pauses...)
			h = append(h, s)
		}
	}
	for range g.IntN(3) {
		add(pick(g, g.edit, g.move, g.rotate)())
	}
	add(steps(newStep("detour")))
	h = append(h, search.Step{Verb: "wait", Pause: pick(g, 0, afterResync, afterResync)})
	for range g.IntN(4) {
		add(pick(g, g.edit, g.move, g.rename, g.rotate, g.recreate, g.manualChange, g.empty)())
	}
	add(steps(newStep("return")))
	return h
}

// detour is a period in which the server is connected to an empty database by mistake. It stores a backup of the real
// database, and the state of the resources when the detour began.
type detour struct {
	database []byte
	// teams and sources contain the resources that were Ready, and webhooks contains the Secret of each of these sources.
	teams    []*v1alpha1.TerdutTeam
	sources  []*v1alpha1.TerdutAlertSource
	webhooks map[string]*corev1.Secret
	// isOver is true if the most recent step ended the detour by reconnecting the server to its real database.
	isOver bool
}

// recordStep is called before each step. It records whether the latest step, not counting waits, reconnected the server
// to its real database. It does nothing if d is nil.
func (d *detour) recordStep(s search.Step) {
	if d != nil && s.Verb != "wait" {
		d.isOver = s.Verb == "return"
	}
}

func (r *run) startDetour([]string) {
	database, err := r.server.Backup()
	must(err)
	r.detour = &detour{database: database, webhooks: map[string]*corev1.Secret{}}
	for _, team := range list[v1alpha1.TerdutTeam](r, teamKind) {
		if isReady(team) {
			r.detour.teams = append(r.detour.teams, team.DeepCopy())
		}
	}
	for _, source := range list[v1alpha1.TerdutAlertSource](r, sourceKind) {
		secret := view[corev1.Secret](r, "Secret", source.WebhookSecret())
		if isReady(source) && secret != nil && source.Annotations[v1alpha1.AnnotationRotate] == source.Status.Rotated {
			r.detour.sources = append(r.detour.sources, source.DeepCopy())
			r.detour.webhooks[source.Name] = secret.DeepCopy()
		}
	}
	r.restore([]byte("{}"))
}

func (r *run) endDetour([]string) {
	if r.detour != nil {
		r.restore(r.detour.database)
	}
}

// checkReturned runs after the server has returned from an empty database to its real one. It checks that the original
// teams and webhook keys are in use again, unless their resources were replaced or moved. A key that was rotated in the
// meantime must not be published again, and must stop working after its grace period.
func (r *run) checkReturned() {
	d := r.detour
	if d == nil || !d.isOver {
		return
	}
	if !r.serverIsReady() {
		r.violate("3 the server is not Ready after a detour", "the operator has no key for the real database")
	}
	var regained []string
	for _, previous := range d.teams {
		team := view[v1alpha1.TerdutTeam](r, teamKind, previous.Name)
		if team == nil || team.UID != previous.UID || team.DeletionTimestamp != nil {
			continue
		}
		regained = append(regained, team.Name)
		// Allow a small difference, because the server returns the exact creation time once and a rounded one
		// afterwards.
		remote := team.Status.Remote
		if remote == nil || remote.ID != previous.Status.TeamID ||
			remote.CreatedAt.Sub(previous.Status.Remote.CreatedAt.Time).Abs() > time.Second {
			r.violate("3 a team is not regained after a detour", "team %s had the ID %d", team.Name, previous.Status.TeamID)
		}
	}
	for _, previous := range d.sources {
		source := view[v1alpha1.TerdutAlertSource](r, sourceKind, previous.Name)
		hasStayed := source != nil && source.UID == previous.UID && source.Spec.TeamRef == previous.Spec.TeamRef
		if hasStayed && slices.Contains(regained, previous.Spec.TeamRef.Name) {
			r.checkReturnedKey(source, previous)
		}
	}
}

func (r *run) checkReturnedKey(source, previous *v1alpha1.TerdutAlertSource) {
	before := r.detour.webhooks[source.Name]
	secret := view[corev1.Secret](r, "Secret", source.WebhookSecret())
	isRotated := !equality.Semantic.DeepEqual(source.Annotations, previous.Annotations)
	works := r.server.IntegrationID(string(before.Data[v1alpha1.KeyKey])) != 0
	isPublished := secret != nil && slices.Equal(secret.Data[v1alpha1.KeyKey], before.Data[v1alpha1.KeyKey])
	switch {
	case isRotated && isPublished:
		r.violate("3 a rotated key comes back after a detour", "source %s publishes it", source.Name)
	case isRotated && works && isReady(source) && source.Status.Retiring == nil:
		r.violate("3 a rotated key stays valid after a detour", "source %s does not plan to revoke it", source.Name)
	// Deleting the Secret is another way to rotate the key.
	case !isRotated && secret != nil && secret.UID == before.UID && (!works || !isPublished):
		r.violate("3 a webhook key is lost in a detour", "the earlier key of source %s works: %t", source.Name, works)
	}
}
