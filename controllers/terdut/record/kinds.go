package record

import (
	"cmp"
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

// MemberKinds returns an empty resource of each kind that belongs to a team.
func MemberKinds() []Resource {
	return []Resource{&v1alpha1.TerdutEscalationRule{}, &v1alpha1.TerdutDeadmanSwitch{}, &v1alpha1.TerdutAlertSource{}}
}

// newList returns an empty list for the kind of a resource.
func newList(kind Resource) client.ObjectList {
	switch kind.(type) {
	case *v1alpha1.TerdutTeam:
		return &v1alpha1.TerdutTeamList{}
	case *v1alpha1.TerdutEscalationRule:
		return &v1alpha1.TerdutEscalationRuleList{}
	case *v1alpha1.TerdutDeadmanSwitch:
		return &v1alpha1.TerdutDeadmanSwitchList{}
	case *v1alpha1.TerdutAlertSource:
		return &v1alpha1.TerdutAlertSourceList{}
	}
	panic(fmt.Sprintf("%T has no object on a server", kind))
}

// ServerOf returns the TerdutServer that a team refers to.
func ServerOf(team *v1alpha1.TerdutTeam) types.NamespacedName {
	ref := team.Spec.ServerRef
	return types.NamespacedName{Namespace: cmp.Or(ref.Namespace, team.Namespace), Name: ref.Name}
}

// TeamOf returns the TerdutTeam that a rule, a switch or a source refers to. The name is empty for a team.
func TeamOf(member Resource) types.NamespacedName {
	team := types.NamespacedName{Namespace: member.GetNamespace()}
	switch member := member.(type) {
	case *v1alpha1.TerdutEscalationRule:
		team.Name = member.Spec.TeamRef.Name
	case *v1alpha1.TerdutDeadmanSwitch:
		team.Name = member.Spec.TeamRef.Name
	case *v1alpha1.TerdutAlertSource:
		team.Name = member.Spec.TeamRef.Name
	}
	return team
}

// wantedName returns the name that a resource wants on the server. A rule has none.
func wantedName(resource Resource) string {
	switch resource := resource.(type) {
	case *v1alpha1.TerdutTeam:
		return resource.Spec.DisplayName
	case *v1alpha1.TerdutDeadmanSwitch:
		return resource.Spec.Name
	case *v1alpha1.TerdutAlertSource:
		return resource.Spec.Name
	}
	return ""
}

// Ready returns the condition Ready of a resource, or the zero value before its first reconcile.
func Ready(resource Resource) metav1.Condition {
	return ptr.Deref(meta.FindStatusCondition(resource.RemoteStatus().Conditions, v1alpha1.ConditionReady), metav1.Condition{})
}

// IsCleaningUp reports whether an object is being deleted and still has the operator's finalizer.
func IsCleaningUp(o client.Object) bool {
	return o.GetDeletionTimestamp() != nil && controllerutil.ContainsFinalizer(o, v1alpha1.Finalizer)
}
