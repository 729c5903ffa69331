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

// ProjectKind is the kind of Argo CD's projects.
var ProjectKind = schema.GroupVersionKind{Group: "argoproj.io", Version: "v1alpha1", Kind: "AppProject"}

// ProjectSpec is the part of an AppProject that is rendered.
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

// SyncWindow is a time in which Argo CD may or may not sync.
type SyncWindow struct {
	Kind         string   `json:"kind"`
	Schedule     string   `json:"schedule"`
	Duration     string   `json:"duration"`
	Applications []string `json:"applications"`
	ManualSync   bool     `json:"manualSync"`
}

// DenySyncs is a window that stops all syncs at all times.
var DenySyncs = []SyncWindow{{Kind: "deny", Schedule: "* * * * *", Duration: "1h", Applications: []string{"*"}}}

// Project returns an Argo CD project for this App alone, or nil without Argo CD.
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

// ownerKinds returns what Argo CD may deploy into a sandbox: what its owner may create there, by
// the role of the chart. With the rights of Argo CD, owners could do more through Git.
func ownerKinds() []metav1.GroupKind {
	var kinds []metav1.GroupKind
	for _, group := range [][]string{
		{"", "ConfigMap", "PersistentVolumeClaim", "Pod", "Secret", "Service", "ServiceAccount"},
		{"apps", "Deployment", "StatefulSet"}, {"autoscaling", "HorizontalPodAutoscaler"}, {"batch", "CronJob", "Job"},
		{"gateway.networking.k8s.io", "HTTPRoute"}, {"networking.k8s.io", "Ingress"}, {"platform.steward.sh", "Application"},
		{"policy", "PodDisruptionBudget"},
		{"apps", "ReplicaSet"}, // without it, Argo CD hides the pods of Deployments
	} {
		for _, kind := range group[1:] {
			kinds = append(kinds, metav1.GroupKind{Group: group[0], Kind: kind})
		}
	}
	return kinds
}

// ArgoApplication is what is read of the spec of an Argo CD Application.
type ArgoApplication struct {
	Name        string `json:"-"`
	Project     string
	Destination destination
	SyncPolicy  struct{ Automated *struct{ Enabled *bool } }
}

// CheckPause returns an error if Argo CD would start the workloads of a stopped sandbox again.
func (s Sandbox) CheckPause(project *ProjectSpec, applications []ArgoApplication) error {
	if !slices.ContainsFunc(project.SyncWindows, func(w SyncWindow) bool { return reflect.DeepEqual(w, DenySyncs[0]) }) {
		return status.Stalled(v1alpha1.ConditionReady, v1alpha1.ReasonPauseNotHeld,
			"AppProject %s lacks its deny window: keep other tools from changing its syncWindows", s.Name())
	}
	for _, a := range applications {
		automated := a.SyncPolicy.Automated != nil && ptr.Deref(a.SyncPolicy.Automated.Enabled, true)
		if automated && a.Destination.Namespace == s.Name() && a.Project != s.Name() {
			return status.Stalled(v1alpha1.ConditionReady, v1alpha1.ReasonPauseNotHeld,
				"Argo CD Application %s syncs into the suspended sandbox: move it to the project %s", a.Name, s.Name())
		}
	}
	return nil
}
