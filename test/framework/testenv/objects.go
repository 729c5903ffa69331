package testenv

import (
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

const (
	// ServerName is the name of every TerdutServer.
	ServerName = "terdut"
	// Admitted is the label of the namespaces that a TerdutServer admits.
	Admitted = "example.com/oncall"
	// DatabaseSecret has the password of the database.
	DatabaseSecret = "db"
)

// NewServer returns a TerdutServer that admits namespaces with the label Admitted.
func NewServer(namespace string) *v1alpha1.TerdutServer {
	s := &v1alpha1.TerdutServer{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: ServerName}}
	s.Spec.Database.DSN = "postgres://terdut@db:5432/terdut"
	s.Spec.Database.PasswordSecretRef = &v1alpha1.SecretKeyRef{Name: DatabaseSecret}
	s.Spec.Notify = &v1alpha1.ServerNotify{NtfyURL: "https://ntfy.example.com", FallbackTopic: "oncall"}
	s.Spec.AllowedTeams.Namespaces = v1alpha1.AllowedNamespaces{
		From: v1alpha1.FromSelector, Selector: &metav1.LabelSelector{MatchLabels: map[string]string{Admitted: "true"}},
	}
	return s
}

// NewSecret returns a Secret with one value.
func NewSecret(namespace, name, key, value string) *corev1.Secret {
	return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}, Data: map[string][]byte{key: []byte(value)}}
}

// Full is a team with one object of each kind. All have the name of the team.
type Full struct {
	Team   *v1alpha1.TerdutTeam
	Rule   *v1alpha1.TerdutEscalationRule
	Switch *v1alpha1.TerdutDeadmanSwitch
	Source *v1alpha1.TerdutAlertSource
}

// NewFull returns a team on a server, and what belongs to it.
func NewFull(server *v1alpha1.TerdutServer, namespace, name, displayName string) *Full {
	about, of := metav1.ObjectMeta{Namespace: namespace, Name: name}, v1alpha1.LocalRef{Name: name}
	f := &Full{
		Team: &v1alpha1.TerdutTeam{ObjectMeta: about}, Rule: &v1alpha1.TerdutEscalationRule{ObjectMeta: about},
		Switch: &v1alpha1.TerdutDeadmanSwitch{ObjectMeta: about}, Source: &v1alpha1.TerdutAlertSource{ObjectMeta: about},
	}
	f.Team.Spec.ServerRef, f.Team.Spec.DisplayName = v1alpha1.ServerRef{Namespace: server.Namespace, Name: server.Name}, displayName
	f.Rule.Spec.TeamRef, f.Rule.Spec.RepeatCount, f.Rule.Spec.Levels = of, 2, []v1alpha1.EscalationLevel{Level("5m")}
	f.Switch.Spec = v1alpha1.TerdutDeadmanSwitchSpec{TeamRef: of, Name: "watchdog", Matcher: "alertname=Watchdog", Timeout: "15m", Severity: "critical"}
	f.Source.Spec = v1alpha1.TerdutAlertSourceSpec{TeamRef: of, Name: "alerts", Kind: v1alpha1.AlertSourceAlertmanager}
	return f
}

// Level returns a level that pages the person on call, and these users.
func Level(timeout v1alpha1.Duration, users ...string) v1alpha1.EscalationLevel {
	l := v1alpha1.EscalationLevel{Timeout: timeout, Targets: []v1alpha1.EscalationTarget{{Kind: v1alpha1.TargetOnCall}}}
	for _, u := range users {
		l.Targets = append(l.Targets, v1alpha1.EscalationTarget{Kind: v1alpha1.TargetUser, Username: u})
	}
	return l
}

// Children returns what belongs to the team.
func (f *Full) Children() []client.Object { return []client.Object{f.Rule, f.Switch, f.Source} }

// Objects returns the team, and after it its Children.
func (f *Full) Objects() []client.Object { return append([]client.Object{f.Team}, f.Children()...) }

// NewBackupStore returns the ObjectStore "backups" of the barman-cloud plugin.
func NewBackupStore(namespace string) client.Object {
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "barmancloud.cnpg.io/v1", "kind": "ObjectStore", "metadata": map[string]any{"namespace": namespace, "name": "backups"},
		"spec": map[string]any{"configuration": map[string]any{"destinationPath": "s3://backups/"}},
	}}
}

// NewOwnerRole returns the chart's ClusterRole for the owners of sandboxes, without rules.
func NewOwnerRole() *rbacv1.ClusterRole {
	return &rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: "tend-sandbox-owner"}}
}
