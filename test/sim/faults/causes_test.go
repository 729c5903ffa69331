package faults

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// causes has the objects on which a part of the state depends, by the words with which the lines about that part begin.
type causes map[string][]world.ID

// include reports whether what a line is about depends on one of some objects.
func (c causes) include(some []world.ID, line string) bool {
	for subject, objects := range c {
		if !strings.HasPrefix(line+" ", subject+" ") {
			continue
		}
		if slices.ContainsFunc(some, func(id world.ID) bool { return slices.Contains(objects, id) }) {
			return true
		}
	}
	return false
}

func (c causes) add(subject string, objects []world.ID) { c[subject] = append(c[subject], objects...) }

// causes returns them for both sides. An object on a server depends on the resource that has it and on that of its team.
func (r *run) causes() causes {
	out := causes{}
	for _, o := range r.world.Objects() {
		needs := r.dependencies(world.IDOf(o), nil)
		out.add(world.IDOf(o).String(), needs)
		if team, found, _ := unstructured.NestedString(o.Object, "spec", "teamRef", "name"); found && o.GetKind() == "TerdutEscalationRule" {
			out.add("TerdutTeam "+o.GetNamespace()+"/"+team+" status cannotPage", needs)
		}
		if o.GetKind() == "TerdutTeam" { // its server counts it, and mirrors a key for it
			ref := as[v1alpha1.TerdutTeam](o).Spec.ServerRef
			namespace := cmp.Or(ref.Namespace, o.GetNamespace())
			for _, field := range []string{"attachedTeams:", "credentials mirrors:", "credentials mirrorNamespaces"} {
				out.add("TerdutServer "+namespace+"/"+ref.Name+" status "+field, needs)
			}
			out.add("Secret "+o.GetNamespace()+"/"+v1alpha1.MirrorSecretName(ref.Name, namespace), needs)
		}
	}
	for name, server := range r.servers {
		for _, e := range entries(server) {
			e.server = name
			team := remote{server: name, kind: "TerdutTeam", id: e.team}
			for _, holder := range slices.Concat(r.holders(e.remote), r.holders(team)) {
				out.add(onServerLine(name, e.line), r.dependencies(holder, nil))
			}
		}
	}
	return out
}

// dependencies adds an object and all that it depends on to a list: its owners, its team, and the resources that have the name
// which it wants on the server.
func (r *run) dependencies(id world.ID, list []world.ID) []world.ID {
	if slices.Contains(list, id) {
		return list
	}
	list = append(list, id)
	o := r.world.Object(id)
	if o == nil {
		return list
	}
	beside := func(kind, name string) world.ID {
		return world.ID{Kind: kind, NamespacedName: key(id.Namespace + "/" + name)}
	}
	for _, owner := range o.GetOwnerReferences() {
		list = r.dependencies(beside(owner.Kind, owner.Name), list)
	}
	if team, found, _ := unstructured.NestedString(o.Object, "spec", "teamRef", "name"); found {
		list = r.dependencies(beside("TerdutTeam", team), list)
	}
	if wanted, found, _ := unstructured.NestedString(o.Object, "spec", "displayName"); found {
		for _, other := range r.remotes() {
			if other.kind == id.Kind && other.name == wanted {
				list = append(list, r.holders(other)...)
			}
		}
	}
	return list
}

// holders returns the resources that have recorded an object on a server, or are replacing theirs with its help.
func (r *run) holders(object remote) (out []world.ID) {
	for _, o := range r.world.Objects() {
		if o.GetKind() != object.kind {
			continue
		}
		if held := recorded(o); held.server == object.server && held.id == object.id || isReplacing(o, object) {
			out = append(out, world.IDOf(o))
		}
	}
	return out
}

// isReplacing reports whether an object on a server has the provisional name of a resource, is its retiring integration,
// or is in the team that it leaves.
func isReplacing(resource *unstructured.Unstructured, object remote) bool {
	if resource.GetKind() != object.kind {
		return false
	}
	former := as[struct {
		Status v1alpha1.RemoteStatus `json:"status"`
	}](resource).Status.Former
	if slices.ContainsFunc(former, func(f v1alpha1.FormerObject) bool { return f.Server == object.server && f.ID == object.id }) {
		return true
	}
	retiring, found, _ := unstructured.NestedInt64(resource.Object, "status", "retiring", "id")
	return found && retiring == object.id || object.name == "new-"+string(resource.GetUID())[:8]
}
