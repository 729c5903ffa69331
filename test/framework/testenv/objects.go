package testenv

import (
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

const (
	// ServerName is the name of every TerdutServer that [NewServer] returns.
	ServerName = "terdut"
	// AdmittedLabel is the namespace label that allows the teams in a namespace to use a TerdutServer from [NewServer]. Its
	// value must be "true".
	AdmittedLabel = "example.com/oncall"
	// DatabaseSecret is the name of the Secret that contains a TerdutServer's database password.
	DatabaseSecret = "db"
)

// NewServer returns a TerdutServer that accepts teams from all namespaces with the [AdmittedLabel] label.
func NewServer(namespace string) *v1alpha1.TerdutServer {
	s := &v1alpha1.TerdutServer{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: ServerName}}
	s.Spec.Database.DSN = "postgres://terdut@db:5432/terdut"
	s.Spec.Database.PasswordSecretRef = &v1alpha1.SecretKeyRef{Name: DatabaseSecret}
	s.Spec.Notify = &v1alpha1.ServerNotify{NtfyURL: "https://ntfy.example.com", FallbackTopic: "oncall"}
	s.Spec.AllowedTeams.Namespaces = v1alpha1.AllowedNamespaces{
		From: v1alpha1.FromSelector, Selector: &metav1.LabelSelector{MatchLabels: map[string]string{AdmittedLabel: "true"}},
	}
	return s
}

// NewSecret returns a Secret that contains a single key.
func NewSecret(namespace, name, key, value string) *corev1.Secret {
	return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}, Data: map[string][]byte{key: []byte(value)}}
}

// NewClaim returns a ReadWriteOnce PersistentVolumeClaim, as a team would create it for spec.workload.mounts.
func NewClaim(namespace, name string) *corev1.PersistentVolumeClaim {
	claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}}
	claim.Spec.AccessModes = []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}
	claim.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}
	return claim
}

// TeamResources is a complete on-call setup: a TerdutTeam with an escalation rule, a dead man's switch and an alert source. All
// four resources have the same name.
type TeamResources struct {
	Team   *v1alpha1.TerdutTeam
	Rule   *v1alpha1.TerdutEscalationRule
	Switch *v1alpha1.TerdutDeadmanSwitch
	Source *v1alpha1.TerdutAlertSource
}

// NewTeamResources returns a TerdutTeam for the given server, together with an escalation rule, a dead man's switch and an alert
// source. It does not create them. Deleting them deletes their objects on the server.
func NewTeamResources(server *v1alpha1.TerdutServer, namespace, name, displayName string) *TeamResources {
	about, of := metav1.ObjectMeta{Namespace: namespace, Name: name}, v1alpha1.LocalRef{Name: name}
	f := &TeamResources{
		Team: &v1alpha1.TerdutTeam{ObjectMeta: about}, Rule: &v1alpha1.TerdutEscalationRule{ObjectMeta: about},
		Switch: &v1alpha1.TerdutDeadmanSwitch{ObjectMeta: about}, Source: &v1alpha1.TerdutAlertSource{ObjectMeta: about},
	}
	f.Team.Spec.ServerRef, f.Team.Spec.DisplayName = v1alpha1.ServerRef{Namespace: server.Namespace, Name: server.Name}, displayName
	f.Rule.Spec.TeamRef, f.Rule.Spec.RepeatCount, f.Rule.Spec.Levels = of, 2, []v1alpha1.EscalationLevel{Level("5m")}
	f.Team.Spec.DeletionPolicy, f.Rule.Spec.DeletionPolicy = v1alpha1.DeletionDelete, v1alpha1.DeletionDelete
	f.Switch.Spec = v1alpha1.TerdutDeadmanSwitchSpec{
		TeamRef: of, Name: "watchdog", Matcher: "alertname=Watchdog", Timeout: "15m", Severity: "critical",
	}
	f.Source.Spec = v1alpha1.TerdutAlertSourceSpec{TeamRef: of, Name: "alerts", Kind: v1alpha1.AlertSourceAlertmanager}
	return f
}

// Level returns an escalation level that pages the person on call and the given users.
func Level(timeout v1alpha1.Duration, users ...string) v1alpha1.EscalationLevel {
	l := v1alpha1.EscalationLevel{Timeout: timeout, Targets: []v1alpha1.EscalationTarget{{Kind: v1alpha1.TargetOnCall}}}
	for _, u := range users {
		l.Targets = append(l.Targets, v1alpha1.EscalationTarget{Kind: v1alpha1.TargetUser, Username: u})
	}
	return l
}

// Children returns the team's escalation rule, dead man's switch and alert source.
func (f *TeamResources) Children() []client.Object {
	return []client.Object{f.Rule, f.Switch, f.Source}
}

// Objects returns the TerdutTeam, followed by its escalation rule, dead man's switch and alert source.
func (f *TeamResources) Objects() []client.Object {
	return append([]client.Object{f.Team}, f.Children()...)
}

// NewBackupStore returns an ObjectStore resource of the Barman Cloud plugin, with the name "backups".
func NewBackupStore(namespace string) client.Object {
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "barmancloud.cnpg.io/v1", "kind": "ObjectStore",
		"metadata": map[string]any{"namespace": namespace, "name": "backups"},
		"spec":     map[string]any{"configuration": map[string]any{"destinationPath": "s3://backups/"}},
	}}
}

// NewOwnerRole returns an empty ClusterRole with the same name as the role that the Helm chart installs for the owners
// of sandbox namespaces.
func NewOwnerRole() *rbacv1.ClusterRole {
	return &rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: "tend-sandbox-owner"}}
}
