package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TerdutServer is one installation of terdut-server: Deployment, Service, database
// connection, the operator's API key, and which namespaces may have teams on it.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=tsrv,categories=terdut
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Message",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].message`,priority=1
// +kubebuilder:printcolumn:name="Image",type=string,JSONPath=`.status.image`,priority=1
// +kubebuilder:printcolumn:name="URL",type=string,JSONPath=`.status.url`,priority=1
// +kubebuilder:printcolumn:name="Service",type=string,JSONPath=`.status.serviceName`,priority=1
// +kubebuilder:printcolumn:name="Teams",type=integer,JSONPath=`.status.attachedTeams`,priority=1
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:validation:XValidation:rule="size(self.metadata.name) <= 50 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')",message="metadata.name becomes the name of a Service: use at most 50 lower case letters, digits and '-', beginning with a letter"
type TerdutServer struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state.
	Spec TerdutServerSpec `json:"spec"`
	// status is the observed state.
	// +optional
	// +kubebuilder:default={}
	Status TerdutServerStatus `json:"status,omitempty"`
}

// TerdutServerSpec is the desired state of a TerdutServer.
//
// +kubebuilder:validation:XValidation:rule="has(self.external) || has(self.database) || (oldSelf.hasValue() && !has(oldSelf.value().external) && oldSelf.value().?database.?dsn.orValue(\"\") == \"\" && !oldSelf.value().?database.?postgresClusterRef.hasValue() && !oldSelf.value().?database.?cnpgClusterRef.hasValue())",optionalOldSelf=true,message="database is required: set its dsn, cnpgClusterRef or postgresClusterRef, or external for a server that is installed elsewhere"
// +kubebuilder:validation:XValidation:rule="!has(self.external) || (!has(self.image) && !has(self.database) && !has(self.replicas))",message="external is a server that is installed elsewhere: remove image, database and replicas, or remove external"
// +kubebuilder:validation:XValidation:rule="!has(self.external) || !has(self.bootstrap)",message="an external server is never bootstrapped: move bootstrap.adminKeySecretRef to external.adminKeySecretRef, and remove bootstrap"
// +kubebuilder:validation:XValidation:rule="!has(self.external) || !(has(self.resources) || has(self.imagePullSecrets) || has(self.nodeSelector) || has(self.tolerations) || has(self.affinity) || has(self.topologySpreadConstraints) || has(self.priorityClassName) || has(self.podLabels) || has(self.podAnnotations) || has(self.extraEnv) || has(self.extraVolumes) || has(self.extraVolumeMounts) || has(self.podSecurityContext) || has(self.containerSecurityContext) || has(self.args) || has(self.takeOver) || (has(self.networking) && has(self.networking.gatewayListener) && self.networking.gatewayListener != \"\"))",message="external is a server that is installed elsewhere: remove the settings of pods, takeOver and networking.gatewayListener, or remove external"
// +kubebuilder:validation:XValidation:rule="!has(self.extraVolumeMounts) || self.extraVolumeMounts.all(m, has(self.extraVolumes) && self.extraVolumes.exists(v, v.name == m.name))",message="an entry of extraVolumeMounts names no volume of extraVolumes: add the volume or correct the name"
// +kubebuilder:validation:XValidation:rule="!has(self.bootstrap) || !has(self.bootstrap.firstUser) || !has(self.passwordLogin) || self.passwordLogin",message="bootstrap.firstUser signs in with a password: set passwordLogin to true, or remove firstUser"
// +kubebuilder:validation:XValidation:rule="!has(self.database) || (self.database.?caSecretRef.?name.orValue(\"\") == \"\" && !(self.database.?sslMode.orValue(\"\") in ['verify-ca', 'verify-full'])) || ((!has(self.extraVolumes) || self.extraVolumes.all(v, v.name != 'database-ca')) && (!has(self.extraVolumeMounts) || self.extraVolumeMounts.all(m, m.mountPath != '/etc/terdut-database-ca')))",message="the certificate authority of the database is the volume database-ca at /etc/terdut-database-ca: use another name in extraVolumes and another path in extraVolumeMounts"
type TerdutServerSpec struct {
	// external is a terdut-server that is installed elsewhere. Teams and everything on
	// them work as on any other server.
	// +optional
	External *ServerExternal `json:"external,omitempty"`
	// image of terdut-server.
	// +optional
	Image *ServerImage `json:"image,omitempty"`
	// replicas of the Deployment; 1 when not set, 0 stops the server. terdut-server is
	// not tested with more than one.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=10
	Replicas *int32 `json:"replicas,omitempty"`

	ServerPod `json:",inline"`

	// takeOver set to Helm adopts the Deployment, Service and HTTPRoute of a Helm release that
	// have the name of this TerdutServer. When not set, such objects are a NameConflict.
	// It may be removed after the adoption.
	// +optional
	TakeOver TakeOver `json:"takeOver,omitempty"`
	// networking says how the server is reached.
	// +optional
	// +kubebuilder:default={}
	Networking ServerNetworking `json:"networking,omitempty"`
	// database is an existing PostgreSQL database. Required unless external is set.
	// +optional
	Database ServerDatabase `json:"database,omitzero"`
	// sweeper resolves and archives old alerts.
	// +optional
	Sweeper *ServerSweeper `json:"sweeper,omitempty"`
	// deadman is the server's own dead man's switch.
	// +optional
	Deadman *ServerDeadman `json:"deadman,omitempty"`
	// notify says where pages are sent.
	// +optional
	Notify *ServerNotify `json:"notify,omitempty"`
	// oidc is single sign-on.
	// +optional
	OIDC *ServerOIDC `json:"oidc,omitempty"`
	// passwordLogin allows people to sign in with a password. Default true.
	// +optional
	// +kubebuilder:default=true
	PasswordLogin *bool `json:"passwordLogin,omitempty"`
	// bootstrap is for the first start of the server.
	// +optional
	Bootstrap *ServerBootstrap `json:"bootstrap,omitempty"`
	// credentials configures API keys: the operator's, and those of teams.
	// +optional
	Credentials *ServerCredentials `json:"credentials,omitempty"`
	// allowedTeams says which other namespaces may have TerdutTeams on this server.
	// The server's own namespace always may.
	// +optional
	// +kubebuilder:default={}
	AllowedTeams AllowedTeams `json:"allowedTeams,omitempty"`
}

// TakeOver names the tool whose objects the operator adopts.
//
// +kubebuilder:validation:Enum=Helm
type TakeOver string

// TakeOverHelm adopts the objects of a Helm release.
const TakeOverHelm TakeOver = "Helm"

// ServerExternal is a terdut-server that the operator does not deploy. The operator never
// bootstraps it: anyone who knows the URL of a new server could become its administrator.
//
// +kubebuilder:validation:XValidation:rule="self.url.matches('^https://[^/?#@]+(/[^?#@]*)?$') || self.url.matches('^http://[a-z0-9]([-a-z0-9]*[a-z0-9])?[.][a-z0-9]([-a-z0-9]*[a-z0-9])?[.]svc([.][-a-z0-9.]+)?(:[0-9]+)?(/[^?#@]*)?$')",fieldPath=".url",message="url must be https://host[:port][/prefix], or http:// to a Service such as http://terdut.oncall.svc:8080, without user, query and fragment"
type ServerExternal struct {
	// url of the server: https, or http to a Service of this cluster by its name
	// <service>.<namespace>.svc.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	URL string `json:"url"`
	// caSecretRef is the certificate authority of the server's certificate; the
	// system's when not set. Its key is "ca.crt" when empty.
	// +optional
	CASecretRef *SecretKeyRef `json:"caSecretRef,omitempty"`
	// adminKeySecretRef is an API key of an administrator. Its key is "key" when empty.
	AdminKeySecretRef SecretKeyRef `json:"adminKeySecretRef"`
}

// ServerNetworking says how the server is reached.
//
// +kubebuilder:validation:XValidation:rule="!has(self.gatewayListener) || self.gatewayListener == \"\" || (has(self.hostname) && self.hostname != \"\")",message="gatewayListener needs hostname, which is what the Gateway routes: set both"
type ServerNetworking struct {
	// hostname under which people reach the server. The server uses it in links. Empty:
	// reachable in the cluster only.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule="self.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$')",message="hostname is a name in lower case without https://, port and path, such as terdut.example.com"
	Hostname string `json:"hostname,omitempty"`
	// servicePort is the port of the Service and of the container. Default 8080.
	// +optional
	// +kubebuilder:default=8080
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	ServicePort int32 `json:"servicePort,omitempty"`
	// gatewayListener is the listener that routes hostname to the server: the name of a
	// listener of the operator's default Gateway, such as https, or <namespace>/<gateway>,
	// or <namespace>/<gateway>/<listener>. The HTTPRoute is created after the server is
	// bootstrapped, because an empty server makes its first caller administrator. Empty:
	// no HTTPRoute.
	// +optional
	// +kubebuilder:validation:MaxLength=571
	// +kubebuilder:validation:XValidation:rule="self == \"\" || self.matches('^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/[a-z0-9]([-a-z0-9.]*[a-z0-9])?(/[a-z0-9]([-a-z0-9.]*[a-z0-9])?)?$') || self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')",message="gatewayListener is <listener>, <namespace>/<gateway> or <namespace>/<gateway>/<listener>, such as https or gateways/public/https"
	GatewayListener string `json:"gatewayListener,omitempty"`
}

// ServerSweeper resolves and archives old alerts.
type ServerSweeper struct {
	// staleAfter is the time after which an alert that was not repeated is resolved. The
	// server's default when not set.
	// +optional
	StaleAfter Duration `json:"staleAfter,omitempty"`
	// archiveAfter is the time after which a resolved alert is archived. The server's
	// default when not set.
	// +optional
	ArchiveAfter Duration `json:"archiveAfter,omitempty"`
}

// ServerDeadman is the server's own dead man's switch.
type ServerDeadman struct {
	// matchers of the alert that must keep arriving: label=value pairs separated by
	// commas, such as alertname=Watchdog.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:XValidation:rule="self == \"\" || self.matches(r'^ *[a-zA-Z_][a-zA-Z0-9_]* *=( *\"([^\"\\\\]|\\\\.)*\" *|[^=~,\"\\x27][^,]*)?(, *[a-zA-Z_][a-zA-Z0-9_]* *=( *\"([^\"\\\\]|\\\\.)*\" *|[^=~,\"\\x27][^,]*)?)*$') || (oldSelf.hasValue() && oldSelf.value() == self)",optionalOldSelf=true,message="matchers are label=value pairs separated by commas, without braces, =~ and !=, such as alertname=Watchdog,cluster=prod"
	// +kubebuilder:validation:XValidation:rule="!self.matches(r'^([^\"]*,)? *(alertname=[^ ,\"]+ +[a-zA-Z0-9_]+|[^\"]*[^ ,\"] +alertname)=') || oldSelf.hasValue() && oldSelf.value() == self",optionalOldSelf=true,message="a comma is missing between two pairs, as in alertname=Watchdog,cluster=prod"
	Matchers string `json:"matchers,omitempty"`
	// timeout is the time without a matching alert after which an incident opens.
	// +optional
	Timeout Duration `json:"timeout,omitempty"`
	// severity of that incident, such as critical.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-zA-Z0-9_-]*$`
	Severity string `json:"severity,omitempty"`
}

// ServerNotify says where pages are sent. The rules of ntfyURL stand here for the same
// reason as those of the DSN.
//
// +kubebuilder:validation:XValidation:rule="!has(self.ntfyURL) || !self.ntfyURL.matches('^[^/]*//[^/?#]*@')",fieldPath=".ntfyURL",message="ntfyURL is visible to everybody and must not contain a user or password: put an access token into a Secret and name that in tokenSecretRef"
// +kubebuilder:validation:XValidation:rule="!has(self.ntfyURL) || self.ntfyURL == \"\" || (isURL(self.ntfyURL) && url(self.ntfyURL).getScheme() in ['http', 'https'] && url(self.ntfyURL).getHostname() != \"\")",fieldPath=".ntfyURL",message="ntfyURL must be an http or https URL, such as https://ntfy.example.com"
type ServerNotify struct {
	// ntfyURL is the base URL of the ntfy server.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	NtfyURL string `json:"ntfyURL,omitempty"`
	// fallbackTopic is the ntfy topic, such as oncall-fallback, that is paged when nobody else can be reached.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:Pattern=`^[-_A-Za-z0-9]*$`
	FallbackTopic string `json:"fallbackTopic,omitempty"`
	// repeatEvery is the time between two pages for one open incident.
	// +optional
	RepeatEvery Duration `json:"repeatEvery,omitempty"`
	// tokenSecretRef is the access token for the ntfy server. Its key is "token" when
	// empty.
	// +optional
	TokenSecretRef *SecretKeyRef `json:"tokenSecretRef,omitempty"`
}

// ServerOIDC is single sign-on.
//
// +kubebuilder:validation:XValidation:rule="!self.enabled || (has(self.issuer) && self.issuer != \"\" && has(self.clientID) && self.clientID != \"\" && has(self.clientSecretRef) && has(self.clientSecretRef.name) && self.clientSecretRef.name != \"\")",message="oidc.enabled needs issuer, clientID and clientSecretRef: set all three, or enabled: false"
type ServerOIDC struct {
	// enabled turns single sign-on on. Default false.
	// +optional
	// +kubebuilder:default=false
	Enabled bool `json:"enabled"`
	// issuer is the URL of the identity provider.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:XValidation:rule="self == \"\" || (isURL(self) && url(self).getScheme() in ['http', 'https'] && url(self).getHostname() != \"\")",message="issuer must be an http or https URL, such as https://sso.example.com"
	Issuer string `json:"issuer,omitempty"`
	// clientID of the server at the identity provider.
	// +optional
	// +kubebuilder:validation:MaxLength=255
	ClientID string `json:"clientID,omitempty"`
	// clientSecretRef is the client's secret. Its key is "client-secret" when empty.
	// +optional
	ClientSecretRef *SecretKeyRef `json:"clientSecretRef,omitempty"`
	// name on the sign-in button. Default SSO.
	// +optional
	// +kubebuilder:default=SSO
	// +kubebuilder:validation:MaxLength=100
	Name string `json:"name,omitempty"`
	// scopes to request, separated by spaces. Default "openid profile email".
	// +optional
	// +kubebuilder:default="openid profile email"
	// +kubebuilder:validation:MaxLength=255
	Scopes string `json:"scopes,omitempty"`
	// allowedGroups may sign in, such as engineering. Empty: everybody may.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=200
	// +kubebuilder:validation:items:Pattern=`^[^,]+$`
	AllowedGroups []string `json:"allowedGroups,omitempty"`
	// adminGroup is the group of the administrators of the server.
	// +optional
	// +kubebuilder:validation:MaxLength=200
	AdminGroup string `json:"adminGroup,omitempty"`
	// sessionMaxAge is how long a session lasts. Default 12h.
	// +optional
	// +kubebuilder:default="12h"
	SessionMaxAge Duration `json:"sessionMaxAge,omitempty"`
}

// ServerBootstrap is for the first start of the server.
type ServerBootstrap struct {
	// adminKeySecretRef is an API key of an administrator, for a server that has users
	// already, such as one with an existing database. Its key is "key" when empty.
	// +optional
	AdminKeySecretRef *SecretKeyRef `json:"adminKeySecretRef,omitempty"`
	// firstUser is created after each bootstrap of an empty server, so that somebody can sign in. Name and
	// password are in the Secret <server>-first-user. A server that has other users
	// already is left alone.
	// +optional
	FirstUser *FirstUser `json:"firstUser,omitempty"`
}

// FirstUser is a person.
type FirstUser struct {
	// username to sign in with.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=200
	Username string `json:"username"`
	// email of the person.
	// +kubebuilder:validation:MinLength=3
	// +kubebuilder:validation:MaxLength=254
	// +kubebuilder:validation:XValidation:rule="self.matches('^[^@ ]+@[^@ ]+$')",message="email must be an address such as alice@example.com"
	Email string `json:"email"`
}

// AllowedTeams says which other namespaces may have TerdutTeams on this server.
type AllowedTeams struct {
	// namespaces whose TerdutTeams may refer to this server.
	// +optional
	// +kubebuilder:default={from: None}
	Namespaces AllowedNamespaces `json:"namespaces,omitempty"`
	// adopt permits namespaces to take over existing teams of the server that no
	// TerdutTeam has, with everything on them. The server's own namespace needs no entry.
	// +optional
	// +listType=map
	// +listMapKey=namespace
	// +kubebuilder:validation:MaxItems=100
	Adopt []AdoptionGrant `json:"adopt,omitempty"`
}

// AdoptionGrant permits one namespace to take over existing teams.
type AdoptionGrant struct {
	// namespace of the TerdutTeams, such as payments.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Namespace string `json:"namespace"`
	// names of the teams. Empty: every team that no TerdutTeam has.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=200
	Names []string `json:"names,omitempty"`
}

// FromNamespaces selects namespaces.
//
// +kubebuilder:validation:Enum=None;Same;All;Selector
type FromNamespaces string

const (
	// FromNone is no other namespace.
	FromNone FromNamespaces = "None"
	// FromSame is no other namespace, too.
	FromSame FromNamespaces = "Same"
	// FromAll is every namespace.
	FromAll FromNamespaces = "All"
	// FromSelector is the namespaces with certain labels.
	FromSelector FromNamespaces = "Selector"
)

// AllowedNamespaces selects namespaces.
//
// +kubebuilder:validation:XValidation:rule="has(self.selector) == (has(self.from) && self.from == 'Selector')",message="selector is required with from: Selector and has no meaning otherwise: set both or neither"
type AllowedNamespaces struct {
	// from is None (default), Same (no other namespace either), All or Selector. With
	// Selector, anyone who may label Namespaces decides; the label
	// kubernetes.io/metadata.name cannot be changed.
	// +optional
	// +kubebuilder:default=None
	From FromNamespaces `json:"from,omitempty"`
	// selector for the labels of Namespaces.
	// +optional
	Selector *metav1.LabelSelector `json:"selector,omitempty"`
}

// TerdutServerStatus is the observed state of a TerdutServer.
type TerdutServerStatus struct {
	// conditions are Ready, DatabaseReady, Available and Bootstrapped; RouteReady with a
	// gatewayListener; Reconciling, Stalled, Paused and Degraded only while they are True.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// observedGeneration is the last generation that was applied; -1 before the first.
	// +optional
	// +kubebuilder:default=-1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// reconciled is the last value of the annotation terdut.ryuvia.com/reconcile that
	// was handled.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Reconciled string `json:"reconciled,omitempty"`
	// serviceName is the Service of the server.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	ServiceName string `json:"serviceName,omitempty"`
	// operatorCredentialsSecretRef is the Secret with the operator's API key.
	// +optional
	OperatorCredentialsSecretRef *LocalRef `json:"operatorCredentialsSecretRef,omitempty"`
	// url is the address of the server for people.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	URL string `json:"url,omitempty"`
	// image that the server's pods run.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Image string `json:"image,omitempty"`
	// attachedTeams is the number of TerdutTeams that have a team on this server.
	// +optional
	AttachedTeams int32 `json:"attachedTeams"`
	// database describes the password of the database.
	// +optional
	Database *ServerDatabaseStatus `json:"database,omitempty"`
	// credentials describes the operator's key and its copies.
	// +optional
	Credentials *ServerCredentialsStatus `json:"credentials,omitempty"`
	// capabilities are the optional parts of the server's API that the operator has tried.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=16
	Capabilities []ServerCapability `json:"capabilities,omitempty"`
	// children are the objects that were created for this server.
	//
	// Deprecated: only version 0.1 wrote it.
	// +optional
	// +listType=map
	// +listMapKey=kind
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=32
	Children []ChildRecord `json:"children,omitempty"`
}

// TerdutServerList is a list of TerdutServers.
//
// +kubebuilder:object:root=true
type TerdutServerList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []TerdutServer `json:"items"`
}
