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

// annotationAccount is the annotation that stores a JSON-encoded [account] on the ConfigMap <app>.db-account.
const annotationAccount = v1alpha1.Domain + "/service-account"

// account describes the identity that a Cluster's pods use to access the backup bucket. Name refers to an existing
// ServiceAccount, and Template describes a new one. At most one of the two is set.
type account struct {
	Name     string                       `json:"name,omitempty"`
	Template *cnpg.ServiceAccountTemplate `json:"template,omitempty"`
	// Labels are the labels of the database pods. Some cloud providers grant an identity only to pods that carry a
	// specific label.
	Labels map[string]string `json:"labels,omitempty"`
}

func (a account) hasServiceAccount() bool { return a.Name != "" || a.Template != nil }

// setServiceAccount sets the ServiceAccount and the pod labels in the desired Cluster spec. An existing Cluster keeps
// its settings. A Cluster that replaces one that failed to start inherits any settings that an administrator patched
// into the failed one. Otherwise, a new Cluster uses the ServiceAccount from the site settings.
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
	// A sandbox namespace without an ObjectStore has not been prepared for backups, so the site's ServiceAccount is not
	// used there.
	case !snap.Network.Sandbox || snap.BackupStoreExists:
		desired.ServiceAccountName = snap.Site.BackupServiceAccount
	}
}

// renderAccountRecord returns a ConfigMap that saves the ServiceAccount settings that an administrator has patched into
// a Cluster that has not started yet. The settings then survive when the Cluster is deleted and recreated for another
// attempt. It returns nil if there is nothing to save.
func renderAccountRecord(app *v1alpha1.Application, snap *live.Snapshot) []child.Child {
	patched := patchedAccount(app, snap)
	if !patched.hasServiceAccount() && len(patched.Labels) == 0 {
		return nil
	}
	content, _ := json.Marshal(patched) // cannot fail: the struct contains only strings
	ref := accountRecordRef(app)
	record := corev1ac.ConfigMap(ref.Name, app.Namespace).
		WithLabels(child.Labels(app)).
		WithAnnotations(map[string]string{annotationAccount: string(content)})
	return []child.Child{{Ref: ref, Object: record}}
}

// patchedAccount returns the ServiceAccount settings that an administrator has patched into the Cluster, or into a
// previous Cluster that failed to start and was recreated. The result is empty once the database has started.
func patchedAccount(app *v1alpha1.Application, snap *live.Snapshot) (patched account) {
	cluster := snap.Database
	if !spec.Database(app).Managed || cnpg.HasStarted(cluster) {
		return account{}
	}
	if record := snap.Children[accountRecordRef(app)]; record != nil {
		// If the annotation cannot be parsed, it is ignored and the ConfigMap is pruned.
		_ = json.Unmarshal([]byte(record.GetAnnotations()[annotationAccount]), &patched)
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
