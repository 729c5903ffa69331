// Package resource names, reads and relates the custom resources of the operator.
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

// Kind is a kind of the operator that has a status.
type Kind struct {
	schema.GroupVersionKind
	Short, Module string
}

// The kinds.
var (
	Server      = &Kind{v1alpha1.SchemeGroupVersion.WithKind("TerdutServer"), "tsrv", "terdut"}
	Team        = &Kind{v1alpha1.SchemeGroupVersion.WithKind("TerdutTeam"), "tteam", "terdut"}
	Rule        = &Kind{v1alpha1.SchemeGroupVersion.WithKind("TerdutEscalationRule"), "tesc", "terdut"}
	Switch      = &Kind{v1alpha1.SchemeGroupVersion.WithKind("TerdutDeadmanSwitch"), "tdms", "terdut"}
	Source      = &Kind{v1alpha1.SchemeGroupVersion.WithKind("TerdutAlertSource"), "tsrc", "terdut"}
	Application = &Kind{steward.SchemeGroupVersion.WithKind("Application"), "sapp", "steward"}
	App         = &Kind{tend.SchemeGroupVersion.WithKind("App"), "tapp", "tend"}
)

// Kinds are all kinds, parents first.
var Kinds = []*Kind{Server, Team, Rule, Switch, Source, Application, App}

// KindOf returns the kind with a name, or nil.
func KindOf(name string) *Kind {
	i := slices.IndexFunc(Kinds, func(k *Kind) bool { return k.Kind == name })
	if i < 0 {
		return nil
	}
	return Kinds[i]
}

// KindCalled returns the kind that a word names, as kind, plural or short name, with or without version and group. It may be nil.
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

// IsOurGroup reports whether an API group is one of the operator.
func IsOurGroup(group string) bool {
	return slices.ContainsFunc(Kinds, func(k *Kind) bool { return k.Group == group })
}

// Object returns an object of the kind that has only its identity. An App is in no namespace.
func (k *Kind) Object(namespace, name string) *unstructured.Unstructured {
	if k == App {
		namespace = ""
	}
	return Object(k.GroupVersion().String(), k.Kind, namespace, name)
}

// WithArticle returns the kind as in "an Application" or "a TerdutTeam".
func (k *Kind) WithArticle() string {
	if strings.ContainsAny(k.Kind[:1], "AEIOU") {
		return "an " + k.Kind
	}
	return "a " + k.Kind
}

// Find returns the kind and the name of arguments such as application/payments, or sapp payments.
func Find(args []string) (*Kind, string, error) {
	argument := strings.Join(args, "/")
	word, name, found := strings.Cut(strings.ToLower(argument), "/")
	if !found || name == "" {
		return nil, "", fmt.Errorf("%q is no resource: write kind/name, such as application/payments", argument)
	}
	if k := KindCalled(word); k != nil {
		return k, name, nil
	}
	var known []string
	for _, k := range Kinds {
		known = append(known, strings.ToLower(k.Kind))
	}
	return nil, "", fmt.Errorf("there is no kind %q: use %s", word, strings.Join(known, ", "))
}

// FindOrApplication is Find, and takes a name alone for that of an Application.
func FindOrApplication(args []string) (*Kind, string, error) {
	if len(args) == 1 && args[0] != "" && !strings.Contains(args[0], "/") {
		return Application, strings.ToLower(args[0]), nil
	}
	return Find(args)
}

// ServerOf returns the identity of the server of a team.
func ServerOf(team *unstructured.Unstructured) *unstructured.Unstructured {
	namespace := cmp.Or(Text(team, "spec", "serverRef", "namespace"), team.GetNamespace())
	return Server.Object(namespace, Text(team, "spec", "serverRef", "name"))
}
