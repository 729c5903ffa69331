package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// AppClass has the rules of a platform team for Apps.
//
// +kubebuilder:object:root=true
// +kubebuilder:resource:scope=Cluster,shortName=tclass
// +kubebuilder:printcolumn:name="Over budget",type=string,JSONPath=`.spec.cost.onExceeded`
// +kubebuilder:printcolumn:name="Repository",type=string,JSONPath=`.spec.git.repository`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type AppClass struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec has the rules.
	Spec AppClassSpec `json:"spec"`
}

// AppClassList is a list of AppClasses.
//
// +kubebuilder:object:root=true
type AppClassList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []AppClass `json:"items"`
}

// AppClassSpec has the rules of an AppClass.
type AppClassSpec struct {
	// policies are the network perimeter of each sandbox.
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	// +listType=map
	// +listMapKey=kind
	// +listMapKey=name
	Policies []Policy `json:"policies"`
	// caps are the limits of a sandbox, and the highest that an App may ask for.
	Caps ClassCaps `json:"caps"`
	// extraCaps are further limits of each sandbox, by their names in a ResourceQuota, such as
	// {count/deployments.apps: 20, limits.ephemeral-storage: 10Gi, requests.nvidia.com/gpu: 1}.
	// +optional
	// +kubebuilder:validation:MaxProperties=24
	ExtraCaps map[string]Limit `json:"extraCaps,omitempty"`
	// priorityClasses that pods may have, such as low-priority; with an empty list, none. If the cluster has a default
	// class, list it. Default: all.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=63
	// +kubebuilder:validation:items:Pattern=`^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$`
	PriorityClasses *[]string `json:"priorityClasses,omitempty"`
	// quotaOn is what the caps for CPU and memory count: Limits and requests (default), or only Requests.
	// With Limits, a container that requests more than 500m or 512Mi must have a limit.
	// +optional
	// +kubebuilder:validation:Enum=Limits;Requests
	QuotaOn string `json:"quotaOn,omitempty"`
	// domain under which sandboxes route, such as __APP__.apps.example.com, in which __APP__ stands for the name of the
	// App. An admission policy of the chart refuses other host names. Default: any host name.
	// +optional
	// +kubebuilder:validation:MaxLength=200
	// +kubebuilder:validation:Pattern=`^(__APP__[.])?[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`
	Domain string `json:"domain,omitempty"`
	// data is where the pods of a sandbox find their data.
	// +optional
	Data *DataGateway `json:"data,omitempty"`
	// pullSecretRef is a Secret with which the pods of all sandboxes pull their images. Each
	// sandbox gets a copy.
	// +optional
	PullSecretRef *NamespacedRef `json:"pullSecretRef,omitempty"`
	// build is where images are built.
	// +optional
	Build *Build `json:"build,omitempty"`
	// git is the repository of what runs in production. Without it, there are no promotions.
	// +optional
	Git *Git `json:"git,omitempty"`
	// production has the rules for what is promoted.
	// +optional
	Production *ProductionRules `json:"production,omitempty"`
	// argoCD is what deploys into sandboxes. Without it, the operator expects nothing else to
	// start again what it stops.
	// +optional
	ArgoCD *ArgoCD `json:"argoCD,omitempty"`
	// cost is where costs are read, and what happens over budget.
	// +optional
	Cost *Cost `json:"cost,omitempty"`
}

// QuotaOnRequests is the value of quotaOn with which containers need no limits.
const QuotaOnRequests = "Requests"

// Policy is a network policy of each sandbox.
type Policy struct {
	// kind is NetworkPolicy, or CiliumNetworkPolicy where Cilium is installed.
	// +kubebuilder:validation:Enum=NetworkPolicy;CiliumNetworkPolicy
	Kind string `json:"kind"`
	// name of the policy.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// spec of the policy, in which __APP_NAMESPACE__ stands for the namespace of the sandbox.
	// +kubebuilder:pruning:PreserveUnknownFields
	Spec runtime.RawExtension `json:"spec"`
}

// ClassCaps are the limits of a sandbox. All are required but the budget.
//
// +kubebuilder:validation:XValidation:rule="has(self.cpu) && has(self.memory) && has(self.storage) && has(self.pods)",message="caps needs cpu, memory, storage and pods"
type ClassCaps struct {
	Caps `json:",inline"`
}

// Limit is a number or a size, such as 20 or 10Gi.
//
// +kubebuilder:validation:MaxLength=32
// +kubebuilder:validation:XIntOrString
// +kubebuilder:validation:Type=""
// +kubebuilder:validation:Pattern=`^[0-9]+([.][0-9]+)?([KMGTP]i|[mkMGTP])?$`
// +kubebuilder:validation:XValidation:rule="!string(self).startsWith('-')",message="a limit is a number or a size, such as 0, 20 or 10Gi"
type Limit string

// DataGateway is where pods find their data.
type DataGateway struct {
	// url of the gateway.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	URL string `json:"url"`
}

// NamespacedRef names an object in a namespace.
type NamespacedRef struct {
	// namespace of the object.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Namespace string `json:"namespace"`
	// name of the object.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
}

// Build is where images are built.
type Build struct {
	// namespace of the PipelineRuns. Who may create one there may report a build.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Namespace string `json:"namespace"`
	// pipelines whose results count.
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=253
	// +listType=set
	Pipelines []string `json:"pipelines"`
}

// Values of provider.
const (
	Gitea  = "Gitea"
	GitHub = "GitHub"
	GitLab = "GitLab"
)

// Git is a repository on a Git server.
//
// +kubebuilder:validation:XValidation:rule="self.repository.matches('^[^/]+/[^/]+$') || has(self.provider) && self.provider == 'GitLab'",message="repository is owner/name: only provider GitLab has subgroups"
type Git struct {
	// provider is Gitea (default), GitHub or GitLab.
	// +optional
	// +kubebuilder:validation:Enum=Gitea;GitHub;GitLab
	Provider string `json:"provider,omitempty"`
	// url of the server, such as https://github.com.
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:Pattern=`^https?://[^/]+`
	URL string `json:"url"`
	// repository as owner/name, such as platform/apps, or group/subgroup/name on GitLab.
	// +kubebuilder:validation:MaxLength=200
	// +kubebuilder:validation:Pattern=`^[^/]+(/[^/]+)+$`
	Repository string `json:"repository"`
	// baseBranch that pull requests are for.
	// +optional
	// +kubebuilder:default=main
	// +kubebuilder:validation:MaxLength=100
	BaseBranch string `json:"baseBranch,omitempty"`
	// path of the folder for an App, in which __APP__ stands for its name.
	// +optional
	// +kubebuilder:default="apps/__APP__"
	// +kubebuilder:validation:MaxLength=200
	Path string `json:"path,omitempty"`
	// namespace in which the Application runs in production, in which __APP__ stands for the name of the App.
	// Without __APP__, all Apps of the class share the namespace, and so its Secrets.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:XValidation:rule="self.matches('^(([a-z0-9]|__APP__|[$][{][^}]+[}])(-*([a-z0-9]|__APP__|[$][{][^}]+[}]))*)?$') || oldSelf.hasValue() && oldSelf.value() == self",optionalOldSelf=true,message="namespace is the name of a namespace, such as app-__APP__: use lower case letters, digits, '-' and __APP__"
	Namespace string `json:"namespace,omitempty"`
	// tokenSecretRef is a Secret with the key token, which may write to the repository, and ca.crt if
	// the server has a private CA.
	TokenSecretRef NamespacedRef `json:"tokenSecretRef"`
	// approverGroup is the team that is asked for a review; on GitLab, the path of a group.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	ApproverGroup string `json:"approverGroup,omitempty"`
}

// ProductionRules are the rules for what is promoted.
type ProductionRules struct {
	// registries from which an App may declare an image, each a host or a path below one, such as ghcr.io/org. __APP__
	// stands for the name of the App. Default: only builds are promoted.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=253
	// +kubebuilder:validation:items:Pattern=`^[a-z0-9][-a-z0-9.]*(:[0-9]+)?(/[-a-zA-Z0-9._]+)*$`
	Registries []string `json:"registries,omitempty"`
	// replacements turn the values of a sandbox's Application into those of production, in this order.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Replacements []Replacement `json:"replacements,omitempty"`
}

// Replacement replaces a text in the values of an Application. __APP__ stands for the name of the App.
type Replacement struct {
	// field limits it to a part of the spec, such as route.listener. Default: all values.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Field string `json:"field,omitempty"`
	// from is the text in the sandbox.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	From string `json:"from"`
	// to is the text in production.
	// +kubebuilder:validation:MaxLength=512
	To string `json:"to"`
}

// ArgoCD is what deploys into sandboxes.
type ArgoCD struct {
	// namespace of Argo CD. It gets an AppProject for each App, to which all Argo CD Applications
	// that deploy into its sandbox must belong.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Namespace string `json:"namespace"`
	// sourceRepos that may be deployed. Default: all.
	// +optional
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=512
	// +listType=set
	SourceRepos []string `json:"sourceRepos,omitempty"`
}

// Cost is where costs are read, and what happens over budget.
type Cost struct {
	// url of OpenCost, such as http://opencost.opencost:9003.
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:Pattern=`^https?://[^/]+`
	URL string `json:"url"`
	// onExceeded is Notify, or Suspend to stop a sandbox that is over budget.
	// +optional
	// +kubebuilder:default=Notify
	// +kubebuilder:validation:Enum=Notify;Suspend
	OnExceeded string `json:"onExceeded,omitempty"`
}

// Suspend is the value of onExceeded that stops a sandbox.
const Suspend = "Suspend"
