package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/api/shared"
)

// App is a sandbox for trying out an idea. It provides a namespace with network policies, a quota and a budget. The
// service in the sandbox can be promoted to production through a reviewed pull request.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Cluster,shortName=tapp
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Message",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].message`,priority=1
// +kubebuilder:printcolumn:name="State",type=string,JSONPath=`.status.state`
// +kubebuilder:printcolumn:name="Cost",type=string,JSONPath=`.status.costStatus.state`
// +kubebuilder:printcolumn:name="URL",type=string,JSONPath=`.status.url`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Expiry",type=string,JSONPath=`.spec.expiry`
// +kubebuilder:printcolumn:name="Owner",type=string,JSONPath=`.spec['owner.user','requestedBy']`,priority=1
// +kubebuilder:printcolumn:name="Class",type=string,JSONPath=`.spec.classRef.name`,priority=1
// +kubebuilder:validation:XValidation:rule="size(self.metadata.name) <= 40 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')",message="metadata.name is used in the names of a namespace and an Application, so it must begin with a letter, end with a letter or digit, and contain at most 40 lower case letters, digits and '-'"
// +kubebuilder:validation:XValidation:rule="!has(oldSelf.spec.classRef) || self.spec.classRef == oldSelf.spec.classRef || !has(oldSelf.status) || !has(oldSelf.status.conditions) || oldSelf.status.conditions.exists(c, c.type == 'ClassReady')",message="classRef cannot be changed until the App has the ClassReady condition. Upgrade the operator's tend module to version 0.7 or later, and resume the App if it is paused",fieldPath=".spec.classRef"
type App struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state of the App.
	Spec AppSpec `json:"spec"`
	// status is the state of the App as last observed by the operator.
	// +optional
	// +kubebuilder:default={}
	Status AppStatus `json:"status,omitempty"`
}

// AppList is a list of Apps.
//
// +kubebuilder:object:root=true
type AppList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	// Items contains the Apps.
	Items []App `json:"items"`
}

// AppSpec is the desired state of an App.
//
// +kubebuilder:validation:XValidation:rule="!has(self.promotion) || has(self.owner)",message="a promotion needs an owner",reason=FieldValueRequired,fieldPath=".owner"
// +kubebuilder:validation:XValidation:rule="!has(self.promotion) || has(self.expiry)",message="a promotion needs an expiry",reason=FieldValueRequired,fieldPath=".expiry"
// +kubebuilder:validation:XValidation:rule="!has(self.promotion) || has(self.dataScopes) && size(self.dataScopes) > 0",message="a promotion needs dataScopes",reason=FieldValueRequired,fieldPath=".dataScopes"
// +kubebuilder:validation:XValidation:rule="!has(self.promotion) || has(self.purpose)",message="a promotion needs a purpose",reason=FieldValueRequired,fieldPath=".purpose"
type AppSpec struct {
	// classRef names the AppClass that contains the platform team's rules for this sandbox. Changing it keeps the
	// namespace and its data. An admission policy in the Helm chart only allows the change for users who have the RBAC
	// verb administer.
	ClassRef Ref `json:"classRef"`
	// requestedBy is the user who created the App. An admission policy in the Helm chart sets it.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	RequestedBy string `json:"requestedBy,omitempty"`
	// owner is the user, and optionally the group, that may use the sandbox. Defaults to the user in requestedBy.
	// +optional
	Owner *Owner `json:"owner,omitempty"`
	// expiry is the time at which the sandbox is suspended. A date without a time means the start of that day in UTC.
	// You can change it at any time. By default, the sandbox does not expire.
	// +optional
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:XValidation:rule="self.matches('^[-0-9]{10}(T|$)') && timestamp(size(self) == 10 ? self + 'T00:00:00Z' : self) > timestamp('1970-01-01T00:00:00Z')",message="expiry must be a time such as 2027-03-31T12:00:00Z, or a date such as 2027-03-31"
	Expiry *metav1.Time `json:"expiry,omitempty"`
	// purpose describes what the App is for. It has no default, because a person must provide it. It is required for a
	// promotion.
	// +optional
	Purpose *Purpose `json:"purpose,omitempty"`
	// dataScopes lists the data sets that the App works with. At least one is required for a promotion.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=32
	DataScopes []DataScope `json:"dataScopes,omitempty"`
	// resourceCaps sets the resource limits and the budget of the sandbox. Each value defaults to the one in the
	// AppClass, which is also the maximum.
	// +optional
	ResourceCaps *Caps `json:"resourceCaps,omitempty"`
	// suspended stops everything that runs in the sandbox. Persistent volumes are kept. Defaults to false.
	// +optional
	Suspended bool `json:"suspended,omitempty"`
	// promotion requests a pull request that adds the sandbox's service to the production repository. It requires
	// owner, expiry, purpose and dataScopes.
	// +optional
	Promotion *PromotionRequest `json:"promotion,omitempty"`
	// deletionPolicy determines what happens to the sandbox's namespace when the App is deleted. Retain stops its
	// workloads and removes the owner's access, but keeps the namespace and its data. Delete removes the namespace with
	// all its data. Defaults to Retain.
	// +optional
	// +kubebuilder:default=Retain
	// +kubebuilder:validation:Enum=Retain;Delete
	DeletionPolicy string `json:"deletionPolicy,omitempty"`
}

// These are the values of AppSpec.DeletionPolicy.
const (
	Retain = "Retain"
	Delete = "Delete"
)

// Ref refers to a cluster-scoped object.
type Ref struct {
	// name is the name of the referenced object.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
}

// Owner identifies the user, and optionally the group, that may use a sandbox.
type Owner struct {
	// user is the Kubernetes username of the owner.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	User string `json:"user"`
	// group is a Kubernetes group whose members get the same access as the owner.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Group string `json:"group,omitempty"`
}

// Purpose describes what an App is for.
type Purpose struct {
	// summary describes the purpose of the App in one sentence.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=500
	Summary string `json:"summary"`
	// decisionsAboutPeople is true if the App takes part in making decisions about people.
	DecisionsAboutPeople *bool `json:"decisionsAboutPeople"`
}

// DataScope is a data set that an App accesses through the data gateway of its AppClass.
type DataScope struct {
	// name is the name of the data set at the data gateway, such as invoices.
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$`
	Name string `json:"name"`
	// access is the level of access that the App needs to the data set. Defaults to ReadOnly.
	// +optional
	// +kubebuilder:default=ReadOnly
	// +kubebuilder:validation:Enum=ReadOnly;ReadWrite
	Access string `json:"access,omitempty"`
}

// Caps contains the resource limits and the budget of a sandbox.
type Caps struct {
	// cpu limits the total CPU of all pods in the sandbox. If the AppClass sets quotaOn to Requests, it limits only
	// their requests.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XIntOrString
	// +kubebuilder:validation:Type=""
	// +kubebuilder:validation:XValidation:rule="type(self) == int ? self > 0 : isQuantity(self) && quantity(self).isGreaterThan(quantity('0'))",message="cpu must be a positive number of cores, such as 4, \"0.5\" or 500m"
	CPU string `json:"cpu,omitempty"`
	// memory limits the total memory of all pods in the sandbox. If the AppClass sets quotaOn to Requests, it limits only
	// their requests.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule="isQuantity(self) && quantity(self).isGreaterThan(quantity('1Mi')) || oldSelf.hasValue() && oldSelf.value() == self",optionalOldSelf=true,message="memory must be a size such as 512Mi or 8Gi. Check the unit: 512m means about half a byte, and a number without a unit means bytes"
	Memory string `json:"memory,omitempty"`
	// storage limits the total size of all persistent volumes in the sandbox.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule="isQuantity(self) && quantity(self).isGreaterThan(quantity('0'))",message="storage must be a size such as 20Gi"
	Storage string `json:"storage,omitempty"`
	// pods limits the number of pods in the sandbox.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=10000
	Pods int32 `json:"pods,omitempty"`
	// monthlyCost is the budget for a calendar month, in the currency that OpenCost uses.
	// +optional
	// +kubebuilder:validation:MaxLength=16
	// +kubebuilder:validation:XIntOrString
	// +kubebuilder:validation:Type=""
	// +kubebuilder:validation:XValidation:rule="type(self) == int ? self > 0 : self.matches('^[0-9]+([.][0-9]+)?$') && double(self) > 0.0",message="monthlyCost must be a positive number without a currency, such as 150 or \"99.50\""
	MonthlyCost string `json:"monthlyCost,omitempty"`
}

// PromotionRequest requests a pull request that adds a sandbox's service to the production repository.
type PromotionRequest struct {
	// request identifies the promotion request with any string or integer. Changing it starts a new request, which uses
	// the latest build.
	// +kubebuilder:validation:XIntOrString
	// +kubebuilder:validation:Type=""
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Request string `json:"request"`
	// image is an image to promote instead of the latest build, for example one from another CI system or an earlier
	// version. Its registry must be listed in production.registries of the AppClass. Changing it starts a new request.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="self.matches('^[a-z0-9][-a-zA-Z0-9._:/]*@sha256:[0-9a-f]{64}$') && !self.contains('..')",message="image must include a digest, such as registry.example.com/shop@sha256:<64 hex digits>"
	Image string `json:"image,omitempty"`
	// requestedBy is the user who requested the promotion. An admission policy in the Helm chart sets it.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	RequestedBy string `json:"requestedBy,omitempty"`
}

// State describes how far an App has progressed toward production.
type State string

const (
	// StateSandbox means that the App has not been promoted, or that its last promotion no longer applies.
	StateSandbox State = "Sandbox"
	// StateInReview means that the pull request of a promotion is open.
	StateInReview State = "InReview"
	// StatePromoted means that the pull request was merged with the proposed files.
	StatePromoted State = "Promoted"
	// StateRejected means that the pull request was closed, or was merged with other changes in the App's folder.
	StateRejected State = "Rejected"
)

// AppStatus is the observed state of an App.
type AppStatus struct {
	// conditions contains Ready, Running, Build, Promotion and CostKnown, and a condition for each part of the sandbox.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// warnings lists the warnings of all conditions.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=512
	Warnings []shared.Warning `json:"warnings,omitzero"`
	// observedGeneration is the last generation of the spec that the operator applied. It is -1 until the first
	// generation has been applied.
	// +optional
	// +kubebuilder:default=-1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// reconciled is the last value of the tendtech.io/reconcile annotation that the operator has handled.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Reconciled string `json:"reconciled,omitempty"`
	// state shows how far the App has progressed toward production: Sandbox, InReview, Promoted or Rejected.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	State State `json:"state,omitempty"`
	// url is the address of the service in the sandbox, taken from the first HTTPRoute or Ingress that has a hostname.
	// It can take up to ten minutes to reflect a new or changed route.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	URL string `json:"url,omitempty"`
	// sandboxArtifact describes the latest successful build of the App.
	// +optional
	SandboxArtifact *Artifact `json:"sandboxArtifact,omitempty"`
	// attestationRefs lists the attestations of the latest build.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MaxLength=512
	AttestationRefs []string `json:"attestationRefs,omitempty"`
	// promotion describes the last promotion request that the operator accepted, and its outcome.
	// +optional
	Promotion *Promotion `json:"promotion,omitempty"`
	// refusedPromotion identifies the request in spec.promotion if it was made while the App was expired. That request
	// stays refused after the sandbox is extended.
	// +optional
	RefusedPromotion *RefusedPromotion `json:"refusedPromotion,omitempty"`
	// production describes the App's folder on the base branch of the production repository, as the operator last read
	// it. It is not updated while a pull request is in review.
	// +optional
	Production *Production `json:"production,omitempty"`
	// costStatus describes the cost of the sandbox in relation to its budget.
	// +optional
	CostStatus *CostStatus `json:"costStatus,omitempty"`
	// suspension describes why and since when the sandbox has been suspended. It is only present during a suspension.
	// +optional
	Suspension *Suspension `json:"suspension,omitempty"`
	// expiryWarning records the most recent warning about the upcoming expiry, as the number of days before the expiry
	// at which that warning was due.
	// +optional
	ExpiryWarning int32 `json:"expiryWarning,omitempty"`
}

// Artifact describes the result of a build.
type Artifact struct {
	// image is the container image, including its digest.
	// +kubebuilder:validation:MaxLength=512
	Image string `json:"image"`
	// attestation is the digest of the build's attestation.
	// +kubebuilder:validation:MaxLength=512
	Attestation string `json:"attestation"`
	// promptHash is the hash of the prompt that the App was generated from.
	// +kubebuilder:validation:MaxLength=512
	PromptHash string `json:"promptHash"`
	// model is the name of the model that generated the App.
	// +kubebuilder:validation:MaxLength=512
	Model string `json:"model"`
	// startedAt is when the build started. If there are several builds, the one that started last counts as the latest.
	// +optional
	StartedAt *metav1.Time `json:"startedAt,omitempty"`
	// builtAt is when the build finished. It is not set for an image that was specified in spec.promotion.image.
	// +optional
	BuiltAt metav1.Time `json:"builtAt,omitzero"`
}

// Answers contains the purpose and the data scopes of an App, which a reviewer approves together with the image.
type Answers struct {
	// purpose describes what the App is for.
	// +optional
	Purpose *Purpose `json:"purpose,omitempty"`
	// dataScopes lists the data sets that the App works with.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	DataScopes []DataScope `json:"dataScopes,omitempty"`
}

// Production describes the contents of an App's folder on the base branch of the production repository.
type Production struct {
	// image is the image in the folder's Application manifest. If the folder has no manifest, it is the image in the
	// evidence file, which records the last promotion.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Image string `json:"image,omitempty"`
	// answersDigest is a hash of the purpose and the data scopes in the evidence file, which records the last
	// promotion.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	AnswersDigest string `json:"answersDigest,omitempty"`
}

// Promotion describes a promotion request that the operator accepted, and its outcome.
type Promotion struct {
	// request is the value of spec.promotion.request that the operator accepted.
	// +kubebuilder:validation:MaxLength=63
	Request string `json:"request"`
	// requestedBy is the user who requested the promotion.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	RequestedBy string `json:"requestedBy,omitempty"`
	// requestedAt is when the operator accepted the request.
	RequestedAt metav1.Time `json:"requestedAt"`
	// snapshot describes the build that is being promoted. Later builds do not change it.
	Snapshot Artifact `json:"snapshot"`
	// declaredImage is the value that spec.promotion.image had when the request was accepted.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	DeclaredImage string `json:"declaredImage,omitempty"`
	// snapshotRef is the Git commit that contains the proposed files, including the evidence file for reviewers.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	SnapshotRef string `json:"snapshotRef,omitempty"`
	// branch is the Git branch that contains the proposed commit.
	// +kubebuilder:validation:MaxLength=128
	Branch string `json:"branch"`
	// answers contains the purpose and the data scopes that the spec had when the request was accepted.
	// +optional
	Answers *Answers `json:"answers,omitempty"`
	// repository is the Git repository that contains the promotion branch.
	// +optional
	// +kubebuilder:validation:MaxLength=200
	Repository string `json:"repository,omitempty"`
	// path is the folder in the repository that the promotion changes.
	// +optional
	// +kubebuilder:validation:MaxLength=1200
	Path string `json:"path,omitempty"`
	// digest is a hash of the proposed files. Any commit that contains the same files counts as the proposed change.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Digest string `json:"digest,omitempty"`
	// warning describes changes that the pull request does not include, other files that were merged with it, and any
	// Git operations that the operator did not carry out.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Warning string `json:"warning,omitempty"`
	// number is the number of the pull request.
	// +optional
	Number int64 `json:"number,omitempty"`
	// url is the address of the pull request.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	URL string `json:"url,omitempty"`
	// approverGroup is the team from which the operator requested a review.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	ApproverGroup string `json:"approverGroup,omitempty"`
	// approvedBy lists the reviewers who approved the proposed files.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=1000
	// +kubebuilder:validation:items:MaxLength=253
	ApprovedBy []string `json:"approvedBy,omitempty"`
	// decision is the outcome of the review: Merged, Closed, or EvidenceChanged if the pull request was merged with
	// changes that the operator did not propose. It is empty during the review.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	Decision string `json:"decision,omitempty"`
	// decidedBy is the user who merged the pull request.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	DecidedBy string `json:"decidedBy,omitempty"`
	// decidedAt is when the pull request was merged or closed.
	// +optional
	DecidedAt *metav1.Time `json:"decidedAt,omitempty"`
}

// RefusedPromotion identifies a promotion request that the operator refused.
type RefusedPromotion struct {
	// request is the value of spec.promotion.request.
	// +kubebuilder:validation:MaxLength=63
	Request string `json:"request"`
	// image is the value of spec.promotion.image.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Image string `json:"image,omitempty"`
}

// These are the values of Promotion.Decision.
const (
	Merged          = "Merged"
	Closed          = "Closed"
	EvidenceChanged = "EvidenceChanged"
)

// CostState describes how the cost of a sandbox in the current month compares to its budget.
type CostState string

const (
	// CostUnknown means that the current cost could not be read from OpenCost.
	CostUnknown CostState = "unknown"
	// CostNormal means that less than 75% of the budget has been spent.
	CostNormal CostState = "normal"
	// CostWarning75 means that at least 75% of the budget has been spent.
	CostWarning75 CostState = "warning-75"
	// CostWarning90 means that at least 90% of the budget has been spent.
	CostWarning90 CostState = "warning-90"
	// CostExceeded means that the budget has been used up, but the sandbox has not been suspended because of it.
	CostExceeded CostState = "exceeded"
	// CostSuspended means that the sandbox is being suspended, or is already suspended, because it used up its budget.
	CostSuspended CostState = "suspended"
)

// CostStatus describes the cost of a sandbox in relation to its budget.
type CostStatus struct {
	// state shows how the month's cost compares to the budget: normal, warning-75, warning-90, exceeded, suspended or
	// unknown.
	// +kubebuilder:validation:MaxLength=32
	State CostState `json:"state"`
	// month is the calendar month that the cost refers to, such as 2026-12.
	// +optional
	// +kubebuilder:validation:MaxLength=7
	Month string `json:"month,omitempty"`
	// spent is the amount that the sandbox has cost so far in this month.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	Spent string `json:"spent,omitempty"`
	// limit is the budget for the month.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	Limit string `json:"limit,omitempty"`
	// warning75At is when the month's cost reached 75% of the budget.
	// +optional
	Warning75At *metav1.Time `json:"warning75At,omitempty"`
	// warning90At is when the month's cost reached 90% of the budget.
	// +optional
	Warning90At *metav1.Time `json:"warning90At,omitempty"`
	// exceededAt is when the month's cost first reached the full budget.
	// +optional
	ExceededAt *metav1.Time `json:"exceededAt,omitempty"`
	// days lists the cost of each recent day, with the most recent day first.
	// +optional
	// +listType=map
	// +listMapKey=date
	// +kubebuilder:validation:MaxItems=40
	Days []Day `json:"days,omitempty"`
}

// Day contains the cost of a sandbox on one day.
type Day struct {
	// date is the day in UTC, such as 2026-12-17.
	// +kubebuilder:validation:MaxLength=10
	Date string `json:"date"`
	// amount is the cost of the sandbox on that day, in the currency that OpenCost uses.
	// +kubebuilder:validation:MaxLength=32
	Amount string `json:"amount"`
	// others is the total cost of all other namespaces on that day. It is set once the costs have been read after the
	// end of the day.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	Others string `json:"others,omitempty"`
	// closed is true if the amount was read after the day had ended.
	// +optional
	Closed bool `json:"closed,omitempty"`
}

// Suspension describes why and since when a sandbox has been suspended.
type Suspension struct {
	// reason is the cause of the suspension: Requested, Expired or BudgetExceeded.
	// +kubebuilder:validation:MaxLength=32
	Reason string `json:"reason"`
	// since is when the suspension began.
	Since metav1.Time `json:"since"`
}

// StatusFields returns pointers to the status fields that are common to all of the operator's custom resources.
func (a *App) StatusFields() (conditions *[]metav1.Condition, observedGeneration *int64, reconciled *string) {
	return &a.Status.Conditions, &a.Status.ObservedGeneration, &a.Status.Reconciled
}

// StatusWarnings returns a pointer to status.warnings.
func (a *App) StatusWarnings() *[]shared.Warning { return &a.Status.Warnings }
