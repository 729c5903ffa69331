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

// MemberKinds returns an empty object of each kind that belongs to a team: escalation rules, dead man's switches and
// alert sources.
func MemberKinds() []Resource {
	return []Resource{&v1alpha1.TerdutEscalationRule{}, &v1alpha1.TerdutDeadmanSwitch{}, &v1alpha1.TerdutAlertSource{}}
}

// newList returns an empty list object for the kind of the given resource.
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

// ServerOf returns the namespace and name of the TerdutServer that a TerdutTeam refers to.
func ServerOf(team *v1alpha1.TerdutTeam) types.NamespacedName {
	ref := team.Spec.ServerRef
	return types.NamespacedName{Namespace: cmp.Or(ref.Namespace, team.Namespace), Name: ref.Name}
}

// TeamOf returns the namespace and name of the TerdutTeam that an escalation rule, a dead man's switch or an alert
// source refers to. If the argument is itself a TerdutTeam, the returned name is empty.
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

// wantedName returns the name that the spec requests for the resource's object on the server. It returns "" for an
// escalation rule, because escalation policies have no name.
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

// Ready returns the Ready condition of a resource, or the zero value if the resource has not been reconciled yet.
func Ready(resource Resource) metav1.Condition {
	return ptr.Deref(meta.FindStatusCondition(resource.RemoteStatus().Conditions, v1alpha1.ConditionReady), metav1.Condition{})
}

// IsCleaningUp reports whether an object is being deleted and still has the operator's finalizer.
func IsCleaningUp(o client.Object) bool {
	return o.GetDeletionTimestamp() != nil && controllerutil.ContainsFinalizer(o, v1alpha1.Finalizer)
}
