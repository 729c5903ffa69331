package sandbox

import (
	"reflect"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// ProjectKind is the GroupVersionKind of Argo CD's AppProject.
var ProjectKind = schema.GroupVersionKind{Group: "argoproj.io", Version: "v1alpha1", Kind: "AppProject"}

// ProjectSpec contains the fields of an Argo CD AppProject's spec that the operator sets.
type ProjectSpec struct {
	Description  string             `json:"description"`
	SourceRepos  []string           `json:"sourceRepos"`
	Destinations []destination      `json:"destinations"`
	Kinds        []metav1.GroupKind `json:"namespaceResourceWhitelist"`
	SyncWindows  []SyncWindow       `json:"syncWindows,omitempty"`
}

type destination struct {
	Server    string `json:"server"`
	Namespace string `json:"namespace"`
}

// SyncWindow is a recurring period during which Argo CD allows or denies syncs.
type SyncWindow struct {
	Kind         string   `json:"kind"`
	Schedule     string   `json:"schedule"`
	Duration     string   `json:"duration"`
	Applications []string `json:"applications"`
	ManualSync   bool     `json:"manualSync"`
}

// DenySyncs contains a sync window that blocks all Argo CD syncs at all times.
var DenySyncs = []SyncWindow{{Kind: "deny", Schedule: "* * * * *", Duration: "1h", Applications: []string{"*"}}}

// Project returns the Argo CD AppProject for the App, which only allows deploying into the App's own sandbox. While the
// sandbox is suspended, the project denies all syncs. Project returns nil if argo is nil.
func (s Sandbox) Project(argo *v1alpha1.ArgoCD) runtime.ApplyConfiguration {
	if argo == nil {
		return nil
	}
	spec := ProjectSpec{
		Description: "the sandbox of App " + s.App.Name, SourceRepos: argo.SourceRepos, Kinds: ownerKinds(),
		Destinations: []destination{{Server: "https://kubernetes.default.svc", Namespace: s.Name()}},
	}
	if len(spec.SourceRepos) == 0 {
		spec.SourceRepos = []string{"*"}
	}
	if s.Stop != "" {
		spec.SyncWindows = DenySyncs
	}
	return apply.Custom(ProjectKind, metav1.ObjectMeta{Namespace: argo.Namespace, Name: s.Name(), Labels: s.Labels()}, spec)
}

// ownerKinds returns the kinds that Argo CD may deploy into a sandbox. The list mirrors the Helm chart's ClusterRole
// for sandbox owners. Without this restriction, an owner could commit any object to Git and have Argo CD create it with
// its broader permissions.
func ownerKinds() []metav1.GroupKind {
	var kinds []metav1.GroupKind
	for _, group := range [][]string{
		{"", "ConfigMap", "PersistentVolumeClaim", "Pod", "Secret", "Service", "ServiceAccount"},
		{"apps", "Deployment", "StatefulSet"}, {"autoscaling", "HorizontalPodAutoscaler"}, {"batch", "CronJob", "Job"},
		{"gateway.networking.k8s.io", "HTTPRoute"}, {"networking.k8s.io", "Ingress"}, {"platform.steward.sh", "Application"},
		{"policy", "PodDisruptionBudget"},
		// ReplicaSets are included because Argo CD would otherwise not display the pods of Deployments.
		{"apps", "ReplicaSet"},
	} {
		for _, kind := range group[1:] {
			kinds = append(kinds, metav1.GroupKind{Group: group[0], Kind: kind})
		}
	}
	return kinds
}

// ArgoApplication contains the fields that the operator reads from an Argo CD Application.
type ArgoApplication struct {
	Name        string `json:"-"`
	Project     string
	Destination destination
	SyncPolicy  struct{ Automated *struct{ Enabled *bool } }
}

// CheckPause returns an error if Argo CD could restart the workloads of a suspended sandbox. That is the case if the
// App's AppProject lacks the sync window that denies all syncs, or if an Argo CD Application in a different project
// automatically syncs into the sandbox.
func (s Sandbox) CheckPause(project *ProjectSpec, applications []ArgoApplication) error {
	if !slices.ContainsFunc(project.SyncWindows, func(w SyncWindow) bool { return reflect.DeepEqual(w, DenySyncs[0]) }) {
		return status.Stalled(v1alpha1.ConditionReady, v1alpha1.ReasonPauseNotHeld,
			"AppProject %s lacks the deny window that stops Argo CD from syncing into the suspended sandbox. Make "+
				"sure that no other tool changes the AppProject's syncWindows", s.Name())
	}
	for _, a := range applications {
		automated := a.SyncPolicy.Automated != nil && ptr.Deref(a.SyncPolicy.Automated.Enabled, true)
		if automated && a.Destination.Namespace == s.Name() && a.Project != s.Name() {
			return status.Stalled(v1alpha1.ConditionReady, v1alpha1.ReasonPauseNotHeld,
				"Argo CD Application %s automatically syncs into the suspended sandbox. Move it to the project %s, "+
					"which blocks syncs during a suspension", a.Name, s.Name())
		}
	}
	return nil
}
