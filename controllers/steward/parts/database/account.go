package database

import (
	"encoding/json"

	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// annotationAccount holds an [account] as JSON.
const annotationAccount = v1alpha1.Domain + "/service-account"

// account is the identity with which a Cluster reaches its bucket. At most one of Name and Template is set.
type account struct {
	Name     string                       `json:"name,omitempty"`
	Template *cnpg.ServiceAccountTemplate `json:"template,omitempty"`
	// Labels are those of the pods. Some clouds give an identity only to pods with a label.
	Labels map[string]string `json:"labels,omitempty"`
}

func (a account) hasServiceAccount() bool { return a.Name != "" || a.Template != nil }

// setServiceAccount gives a new Cluster the account of its failed predecessor, or else the site's account. An existing
// Cluster keeps its account.
func setServiceAccount(app *v1alpha1.Application, snap *live.Snapshot, desired, previous *cnpg.ClusterSpec) {
	patched := patchedAccount(app, snap)
	desired.Inherited.Labels = patched.Labels
	switch {
	case snap.Database != nil:
		desired.Inherited = previous.Inherited
		desired.ServiceAccountName = previous.ServiceAccountName
		desired.ServiceAccountTemplate = previous.ServiceAccountTemplate
	case patched.hasServiceAccount():
		desired.ServiceAccountName = patched.Name
		desired.ServiceAccountTemplate = patched.Template
	case !snap.Network.Sandbox || snap.BackupStoreExists: // nobody has prepared a sandbox without a store
		desired.ServiceAccountName = snap.Site.BackupServiceAccount
	}
}

// renderAccountRecord returns a ConfigMap that keeps a patched account while the Cluster is replaced for another attempt.
func renderAccountRecord(app *v1alpha1.Application, snap *live.Snapshot) []child.Child {
	patched := patchedAccount(app, snap)
	if !patched.hasServiceAccount() && len(patched.Labels) == 0 {
		return nil
	}
	content, _ := json.Marshal(patched) // it has only strings
	ref := accountRecordRef(app)
	record := corev1ac.ConfigMap(ref.Name, app.Namespace).
		WithLabels(child.Labels(app)).
		WithAnnotations(map[string]string{annotationAccount: string(content)})
	return []child.Child{{Ref: ref, Object: record}}
}

// patchedAccount returns the account that somebody has set on the Cluster or on an earlier attempt. It is empty once the
// database has started.
func patchedAccount(app *v1alpha1.Application, snap *live.Snapshot) (patched account) {
	cluster := snap.Database
	if !spec.Database(app).Managed || cnpg.HasStarted(cluster) {
		return account{}
	}
	if record := snap.Children[accountRecordRef(app)]; record != nil {
		_ = json.Unmarshal([]byte(record.GetAnnotations()[annotationAccount]), &patched) // an unreadable record is pruned
	}
	if cluster == nil {
		return patched
	}
	patched.Labels = cluster.Spec.Inherited.Labels
	if name := cluster.Spec.ServiceAccountName; name == "" || name != cluster.Previous().ServiceAccountName {
		patched.Name = name
		patched.Template = cluster.Spec.ServiceAccountTemplate
	}
	return patched
}

func accountRecordRef(app *v1alpha1.Application) kinds.Ref {
	return kinds.ConfigMap.Named(app.Name + ".db-account")
}
