package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// AppClass contains the platform team's rules for sandboxes, including their network policies, limits and budget. Each
// App refers to one AppClass.
//
// +kubebuilder:object:root=true
// +kubebuilder:resource:scope=Cluster,shortName=tclass
// +kubebuilder:printcolumn:name="Over budget",type=string,JSONPath=`.spec.cost.onExceeded`
// +kubebuilder:printcolumn:name="Repository",type=string,JSONPath=`.spec.git.repository`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type AppClass struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec contains the rules for the Apps of this class.
	Spec AppClassSpec `json:"spec"`
}

// AppClassList is a list of AppClasses.
//
// +kubebuilder:object:root=true
type AppClassList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	// Items contains the AppClasses.
	Items []AppClass `json:"items"`
}

// AppClassSpec contains the rules for the Apps of an AppClass.
//
// +kubebuilder:validation:XValidation:rule="!has(self.caps.monthlyCost) || has(self.cost) || oldSelf.hasValue() && has(oldSelf.value().caps.monthlyCost) && !has(oldSelf.value().cost)",optionalOldSelf=true,message="caps.monthlyCost is not measured without cost. Set cost.url to the address of OpenCost, or remove the budget"
type AppClassSpec struct {
	// policies lists the network policies that the operator creates in each sandbox.
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	// +listType=map
	// +listMapKey=kind
	// +listMapKey=name
	Policies []Policy `json:"policies"`
	// caps sets the default and maximum resource limits of a sandbox. An App can lower them in spec.resourceCaps, but
	// cannot exceed them.
	Caps ClassCaps `json:"caps"`
	// extraCaps sets additional limits for each sandbox. The keys are the resource names of a ResourceQuota, such as
	// {count/deployments.apps: 20, limits.ephemeral-storage: 10Gi, requests.nvidia.com/gpu: 1}.
	// +optional
	// +kubebuilder:validation:MaxProperties=24
	ExtraCaps map[string]Limit `json:"extraCaps,omitempty"`
	// priorityClasses lists the PriorityClasses that pods in a sandbox may use, such as low-priority. An empty list
	// allows none. If the cluster has a default PriorityClass, include it in the list. If the field is not set, only
	// the default class is allowed, and a sandbox keeps any other class for as long as its workloads use it.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=63
	// +kubebuilder:validation:items:Pattern=`^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$`
	PriorityClasses *[]string `json:"priorityClasses,omitempty"`
	// quotaOn determines what the CPU and memory caps apply to. Limits applies them to both limits and requests, and
	// Requests applies them to requests only. With Limits, a container that requests more than 500m CPU or 512Mi memory
	// must set its own limit. Defaults to Limits.
	// +optional
	// +kubebuilder:validation:Enum=Limits;Requests
	QuotaOn string `json:"quotaOn,omitempty"`
	// domain is the DNS domain in which sandboxes may route hostnames, such as __APP__.apps.example.com. __APP__ is
	// replaced with the name of the App. An admission policy in the Helm chart rejects hostnames outside this domain.
	// Without a domain, sandboxes cannot have routes.
	// +optional
	// +kubebuilder:validation:MaxLength=200
	// +kubebuilder:validation:Pattern=`^(__APP__[.])?[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`
	Domain string `json:"domain,omitempty"`
	// data configures the gateway through which the pods in a sandbox access their data sets. Its URL is published in
	// the ConfigMap tend-sandbox-data in each sandbox.
	// +optional
	Data *DataGateway `json:"data,omitempty"`
	// pullSecretRef refers to an image pull Secret for the pods of all sandboxes. The operator copies it into each
	// sandbox.
	// +optional
	PullSecretRef *NamespacedRef `json:"pullSecretRef,omitempty"`
	// build selects the Tekton pipelines that build the images of Apps.
	// +optional
	Build *Build `json:"build,omitempty"`
	// git configures the repository that contains the production manifests. If it is not set, promotions are disabled.
	// +optional
	Git *Git `json:"git,omitempty"`
	// production sets which images may be promoted, and how a sandbox's Application is adapted for production.
	// +optional
	Production *ProductionRules `json:"production,omitempty"`
	// argoCD configures the Argo CD installation that deploys into sandboxes, so that the operator can block syncs
	// during a suspension. If it is not set, the operator assumes that no other tool restarts the workloads that it
	// stops.
	// +optional
	ArgoCD *ArgoCD `json:"argoCD,omitempty"`
	// cost configures where the operator reads costs, and what happens when a sandbox exceeds its budget.
	// +optional
	Cost *Cost `json:"cost,omitempty"`
}

// QuotaOnRequests is the value of quotaOn that applies the caps to requests only, so that containers do not need
// limits.
const QuotaOnRequests = "Requests"

// Policy is the template for a network policy that the operator creates in each sandbox.
type Policy struct {
	// kind is NetworkPolicy, or CiliumNetworkPolicy if Cilium is installed.
	// +kubebuilder:validation:Enum=NetworkPolicy;CiliumNetworkPolicy
	Kind string `json:"kind"`
	// name is the name of the policy in each sandbox.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// spec is the spec of the network policy, in which __APP_NAMESPACE__ is replaced with the namespace of the sandbox.
	// +kubebuilder:pruning:PreserveUnknownFields
	Spec runtime.RawExtension `json:"spec"`
}

// ClassCaps contains the default and maximum limits of a sandbox. All fields except monthlyCost are required.
//
// +kubebuilder:validation:XValidation:rule="has(self.cpu) && has(self.memory) && has(self.storage) && has(self.pods)",message="caps must set cpu, memory, storage and pods"
type ClassCaps struct {
	Caps `json:",inline"`
}

// Limit is a quota value: a number or a size, such as 20 or 10Gi.
//
// +kubebuilder:validation:MaxLength=32
// +kubebuilder:validation:XIntOrString
// +kubebuilder:validation:Type=""
// +kubebuilder:validation:Pattern=`^[0-9]+([.][0-9]+)?([KMGTP]i|[mkMGTP])?$`
// +kubebuilder:validation:XValidation:rule="!string(self).startsWith('-')",message="a limit must be a number or a size that is not negative, such as 0, 20 or 10Gi"
type Limit string

// DataGateway describes the service through which the pods in a sandbox access their data sets.
type DataGateway struct {
	// url is the address of the data gateway.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	URL string `json:"url"`
}

// NamespacedRef refers to an object in a specific namespace.
type NamespacedRef struct {
	// namespace is the namespace of the referenced object.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Namespace string `json:"namespace"`
	// name is the name of the referenced object.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
}

// Build selects the Tekton pipelines that build the images of Apps.
type Build struct {
	// namespace is the namespace in which the operator looks for PipelineRuns. Anyone who can create a PipelineRun
	// there can report a build.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Namespace string `json:"namespace"`
	// pipelines lists the Tekton pipelines whose results the operator accepts as builds.
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=253
	// +listType=set
	Pipelines []string `json:"pipelines"`
}

// These are the values of Git.Provider.
const (
	Gitea  = "Gitea"
	GitHub = "GitHub"
	GitLab = "GitLab"
)

// Git describes the repository in which promotions open their pull requests.
//
// +kubebuilder:validation:XValidation:rule="self.repository.matches('^[^/]+/[^/]+$') || has(self.provider) && self.provider == 'GitLab'",message="repository must have the form owner/name. Subgroups are only supported if provider is GitLab"
// +kubebuilder:validation:XValidation:rule="has(self.__namespace__) && size(self.__namespace__) > 0 || oldSelf.hasValue() && (!has(oldSelf.value().__namespace__) || size(oldSelf.value().__namespace__) == 0)",optionalOldSelf=true,message="namespace is required, so that promoted services do not share their Secrets. Set it to a name such as app-__APP__"
type Git struct {
	// provider is the type of Git server: Gitea, GitHub or GitLab. Defaults to Gitea.
	// +optional
	// +kubebuilder:validation:Enum=Gitea;GitHub;GitLab
	Provider string `json:"provider,omitempty"`
	// url is the address of the Git server, such as https://github.com.
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:Pattern=`^https?://[^/]+`
	URL string `json:"url"`
	// repository is the production repository in the form owner/name, such as platform/apps. On GitLab, it may also
	// have the form group/subgroup/name.
	// +kubebuilder:validation:MaxLength=200
	// +kubebuilder:validation:Pattern=`^[^/]+(/[^/]+)+$`
	Repository string `json:"repository"`
	// baseBranch is the branch that promotion pull requests target. Defaults to main.
	// +optional
	// +kubebuilder:default=main
	// +kubebuilder:validation:MaxLength=100
	BaseBranch string `json:"baseBranch,omitempty"`
	// path is the folder in the repository that contains the files of an App. __APP__ is replaced with the name of the
	// App. Defaults to apps/__APP__.
	// +optional
	// +kubebuilder:default="apps/__APP__"
	// +kubebuilder:validation:MaxLength=200
	Path string `json:"path,omitempty"`
	// namespace is the namespace in which a promoted Application runs in production. __APP__ is replaced with the name
	// of the App. Without __APP__, all Apps of the class share one namespace, and can therefore use each other's
	// Secrets. It is required. A class that was stored without it only promotes Apps that are already in Git.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:XValidation:rule="self.matches('^(([a-z0-9]|__APP__|[$][{][^}]+[}])(-*([a-z0-9]|__APP__|[$][{][^}]+[}]))*)?$') || oldSelf.hasValue() && oldSelf.value() == self",optionalOldSelf=true,message="namespace must be a valid namespace name, such as app-__APP__. Use only lower case letters, digits, '-' and __APP__"
	Namespace string `json:"namespace,omitempty"`
	// tokenSecretRef refers to a Secret that contains a Git access token in the key token, and a CA certificate in
	// ca.crt if the server uses a private CA. The token needs write access to the repository.
	TokenSecretRef NamespacedRef `json:"tokenSecretRef"`
	// approverGroup is the team from which the operator requests a review of each pull request. On GitLab, it is the
	// path of a group.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	ApproverGroup string `json:"approverGroup,omitempty"`
}

// ProductionRules sets which images may be promoted, and how a sandbox's Application is adapted for production.
type ProductionRules struct {
	// registries lists the registries that an App may use in spec.promotion.image. Each entry is a host, optionally
	// followed by a path, such as ghcr.io/org. __APP__ is replaced with the name of the App. By default, only images
	// from the class's build pipelines can be promoted.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=253
	// +kubebuilder:validation:items:Pattern=`^[a-z0-9][-a-z0-9.]*(:[0-9]+)?(/[-a-zA-Z0-9._]+)*$`
	Registries []string `json:"registries,omitempty"`
	// replacements lists text substitutions that adapt the values in a sandbox's Application for production. They are
	// applied in the listed order.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Replacements []Replacement `json:"replacements,omitempty"`
}

// Replacement substitutes text in the values of a promoted Application. In from and to, __APP__ is replaced with the
// name of the App.
type Replacement struct {
	// field restricts the replacement to one part of the Application's spec, such as route.listener. By default, it
	// applies to all values.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Field string `json:"field,omitempty"`
	// from is the text to find in the sandbox's Application.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	From string `json:"from"`
	// to is the text to use in production instead.
	// +kubebuilder:validation:MaxLength=512
	To string `json:"to"`
}

// ArgoCD describes the Argo CD installation that deploys into sandboxes.
type ArgoCD struct {
	// namespace is the namespace of Argo CD. The operator creates an AppProject there for each App. Every Argo CD
	// Application that deploys into the App's sandbox must belong to that project.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Namespace string `json:"namespace"`
	// sourceRepos lists the repositories from which Argo CD may deploy into a sandbox. By default, all repositories are
	// allowed.
	// +optional
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=512
	// +listType=set
	SourceRepos []string `json:"sourceRepos,omitempty"`
}

// Cost configures where the operator reads costs, and what happens when a sandbox exceeds its budget.
type Cost struct {
	// url is the address of OpenCost, such as http://opencost.opencost:9003.
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:Pattern=`^https?://[^/]+`
	URL string `json:"url"`
	// onExceeded determines what happens when a sandbox exceeds its budget. Notify only warns the owner, and Suspend
	// also stops the sandbox. Defaults to Notify.
	// +optional
	// +kubebuilder:default=Notify
	// +kubebuilder:validation:Enum=Notify;Suspend
	OnExceeded string `json:"onExceeded,omitempty"`
}

// Suspend is the value of onExceeded that suspends a sandbox when it exceeds its budget.
const Suspend = "Suspend"
