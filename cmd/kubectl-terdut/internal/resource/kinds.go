// Package resource provides the plugin's common view of the operator's custom resources. It resolves kind names from
// the command line, reads resources as unstructured objects, interprets their conditions, and arranges them in a tree
// of servers, teams and the resources of each team.
//
// Start reading at [Kind] and [Resource]. A new CRD that has a status must be added to [Kinds].
package resource

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	tend "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

// Kind describes one of the operator's custom resource kinds: its short name, and the operator module that reconciles
// it. Only kinds that have a status are represented.
type Kind struct {
	schema.GroupVersionKind
	Short, Module string
}

// The operator's custom resource kinds that have a status.
var (
	Server      = &Kind{v1alpha1.SchemeGroupVersion.WithKind("TerdutServer"), "tsrv", "terdut"}
	Team        = &Kind{v1alpha1.SchemeGroupVersion.WithKind("TerdutTeam"), "tteam", "terdut"}
	Rule        = &Kind{v1alpha1.SchemeGroupVersion.WithKind("TerdutEscalationRule"), "tesc", "terdut"}
	Switch      = &Kind{v1alpha1.SchemeGroupVersion.WithKind("TerdutDeadmanSwitch"), "tdms", "terdut"}
	Source      = &Kind{v1alpha1.SchemeGroupVersion.WithKind("TerdutAlertSource"), "tsrc", "terdut"}
	Application = &Kind{steward.SchemeGroupVersion.WithKind("Application"), "sapp", "steward"}
	App         = &Kind{tend.SchemeGroupVersion.WithKind("App"), "tapp", "tend"}
)

// Kinds lists all kinds. A parent kind, such as Server, comes before the kinds that refer to it.
var Kinds = []*Kind{Server, Team, Rule, Switch, Source, Application, App}

// KindOf returns the Kind with the exact given name, such as "TerdutTeam". It returns nil if there is none.
func KindOf(name string) *Kind {
	i := slices.IndexFunc(Kinds, func(k *Kind) bool { return k.Kind == name })
	if i < 0 {
		return nil
	}
	return Kinds[i]
}

// KindCalled returns the Kind that a command-line argument refers to, or nil if there is none. The argument can be the
// singular, plural or short name, optionally followed by the version and API group.
func KindCalled(word string) *Kind {
	name, group, _ := strings.Cut(strings.ToLower(word), ".")
	for _, k := range Kinds {
		singular := strings.ToLower(k.Kind)
		plural := strings.Replace(singular+"s", "chs", "ches", 1)
		isInGroup := strings.HasPrefix(k.Group, strings.TrimPrefix(group, k.Version+"."))
		if isInGroup && slices.Contains([]string{singular, singular + "s", plural, k.Short}, name) {
			return k
		}
	}
	return nil
}

// IsOurGroup reports whether group is one of the operator's API groups.
func IsOurGroup(group string) bool {
	return slices.ContainsFunc(Kinds, func(k *Kind) bool { return k.Group == group })
}

// Object returns an object of this kind with only its type, namespace and name set. The namespace is ignored for an
// App, which is cluster-scoped.
func (k *Kind) Object(namespace, name string) *unstructured.Unstructured {
	if k == App {
		namespace = ""
	}
	return Object(k.GroupVersion().String(), k.Kind, namespace, name)
}

// WithArticle returns the name of the kind with its indefinite article, as in "an Application" or "a TerdutTeam".
func (k *Kind) WithArticle() string {
	if strings.ContainsAny(k.Kind[:1], "AEIOU") {
		return "an " + k.Kind
	}
	return "a " + k.Kind
}

// Find parses command-line arguments such as "application/payments" or "sapp payments" into a kind and a name.
func Find(args []string) (*Kind, string, error) {
	argument := strings.Join(args, "/")
	word, name, found := strings.Cut(strings.ToLower(argument), "/")
	if !found || name == "" {
		return nil, "", fmt.Errorf("%q does not identify a resource. Use the form kind/name, such as application/payments",
			argument)
	}
	if k := KindCalled(word); k != nil {
		return k, name, nil
	}
	var known []string
	for _, k := range Kinds {
		known = append(known, strings.ToLower(k.Kind))
	}
	return nil, "", fmt.Errorf("unknown kind %q. Use one of %s", word, strings.Join(known, ", "))
}

// FindOrApplication is like [Find], but also accepts a name without a kind, which refers to an Application.
func FindOrApplication(args []string) (*Kind, string, error) {
	if len(args) == 1 && args[0] != "" && !strings.Contains(args[0], "/") {
		return Application, strings.ToLower(args[0]), nil
	}
	return Find(args)
}

// ServerOf returns a reference to the TerdutServer that a TerdutTeam belongs to. The returned object has only its type,
// namespace and name set.
func ServerOf(team *unstructured.Unstructured) *unstructured.Unstructured {
	namespace := cmp.Or(Text(team, "spec", "serverRef", "namespace"), team.GetNamespace())
	return Server.Object(namespace, Text(team, "spec", "serverRef", "name"))
}
