package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/api/shared"
)

// TerdutServer is an installation of terdut-server, the on-call server. It covers the Deployment, the Service, the
// database connection and the operator's API key, and defines which namespaces may create teams on the server.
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
// +kubebuilder:validation:XValidation:rule="size(self.metadata.name) <= 50 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')",message="metadata.name is used as the name of a Service, so it must begin with a letter, end with a letter or digit, and contain at most 50 lower case letters, digits and '-'"
type TerdutServer struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state of the server.
	Spec TerdutServerSpec `json:"spec"`
	// status is the state of the server as last observed by the operator.
	// +optional
	// +kubebuilder:default={}
	Status TerdutServerStatus `json:"status,omitempty"`
}

// TerdutServerSpec is the desired state of a TerdutServer.
//
// +kubebuilder:validation:XValidation:rule="has(self.external) || has(self.database) || (oldSelf.hasValue() && !has(oldSelf.value().external) && oldSelf.value().?database.?dsn.orValue(\"\") == \"\" && !oldSelf.value().?database.?postgresClusterRef.hasValue() && !oldSelf.value().?database.?cnpgClusterRef.hasValue())",optionalOldSelf=true,message="database is required: set its dsn, cnpgClusterRef or postgresClusterRef. To use a server that is installed elsewhere, set external instead"
// +kubebuilder:validation:XValidation:rule="!has(self.external) || (!has(self.image) && !has(self.database) && !has(self.replicas))",message="image, database and replicas cannot be combined with external, which selects a server that is installed elsewhere. Remove these fields, or remove external"
// +kubebuilder:validation:XValidation:rule="!has(self.external) || !has(self.bootstrap)",message="the operator never bootstraps an external server. Move bootstrap.adminKeySecretRef to external.adminKeySecretRef, and remove bootstrap"
// +kubebuilder:validation:XValidation:rule="!has(self.external) || !(has(self.resources) || has(self.imagePullSecrets) || has(self.nodeSelector) || has(self.tolerations) || has(self.affinity) || has(self.topologySpreadConstraints) || has(self.priorityClassName) || has(self.podLabels) || has(self.podAnnotations) || has(self.extraEnv) || has(self.extraVolumes) || has(self.extraVolumeMounts) || has(self.podSecurityContext) || has(self.containerSecurityContext) || has(self.args) || has(self.takeOver) || (has(self.networking) && has(self.networking.gatewayListener) && self.networking.gatewayListener != \"\"))",message="pod settings, takeOver and networking.gatewayListener cannot be combined with external, which selects a server that is installed elsewhere. Remove these fields, or remove external"
// +kubebuilder:validation:XValidation:rule="!has(self.extraVolumeMounts) || self.extraVolumeMounts.all(m, has(self.extraVolumes) && self.extraVolumes.exists(v, v.name == m.name))",message="an entry in extraVolumeMounts refers to a volume that is not in extraVolumes. Add the volume, or correct the name"
// +kubebuilder:validation:XValidation:rule="!has(self.bootstrap) || !has(self.bootstrap.firstUser) || !has(self.passwordLogin) || self.passwordLogin",message="bootstrap.firstUser requires password login. Set passwordLogin to true, or remove bootstrap.firstUser"
// +kubebuilder:validation:XValidation:rule="!has(self.database) || (self.database.?caSecretRef.?name.orValue(\"\") == \"\" && !(self.database.?sslMode.orValue(\"\") in ['verify-ca', 'verify-full'])) || ((!has(self.extraVolumes) || self.extraVolumes.all(v, v.name != 'database-ca')) && (!has(self.extraVolumeMounts) || self.extraVolumeMounts.all(m, m.mountPath != '/etc/terdut-database-ca')))",message="the volume name database-ca and the path /etc/terdut-database-ca are reserved for the database's CA certificate. Use another name in extraVolumes and another path in extraVolumeMounts"
type TerdutServerSpec struct {
	// external connects the operator to a terdut-server that is installed elsewhere, instead of deploying one. Teams,
	// escalation rules, dead man's switches and alert sources work the same way as on any other server.
	// +optional
	External *ServerExternal `json:"external,omitempty"`
	// image selects the container image of terdut-server.
	// +optional
	Image *ServerImage `json:"image,omitempty"`
	// replicas is the desired number of server pods. Setting it to 0 stops the server. terdut-server has not been
	// tested with more than one pod. Defaults to 1.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=10
	Replicas *int32 `json:"replicas,omitempty"`

	ServerPod `json:",inline"`

	// takeOver set to Helm adopts the Deployment, Service and HTTPRoute of an existing Helm release if they have
	// the same name as this TerdutServer. If it is not set, the operator reports a NameConflict for such objects. You
	// can remove the field after the adoption.
	// +optional
	TakeOver TakeOver `json:"takeOver,omitempty"`
	// networking configures the hostname, port and route through which the server is reached.
	// +optional
	// +kubebuilder:default={}
	Networking ServerNetworking `json:"networking,omitempty"`
	// database is the existing PostgreSQL database that the server uses. It is required unless external is set.
	// +optional
	Database ServerDatabase `json:"database,omitzero"`
	// sweeper configures when the server resolves stale alerts and archives old ones.
	// +optional
	Sweeper *ServerSweeper `json:"sweeper,omitempty"`
	// deadman configures the server's own dead man's switch, which opens an incident when an expected alert stops
	// arriving.
	// +optional
	Deadman *ServerDeadman `json:"deadman,omitempty"`
	// notify configures the ntfy server through which pages are sent.
	// +optional
	Notify *ServerNotify `json:"notify,omitempty"`
	// oidc configures single sign-on with OpenID Connect.
	// +optional
	OIDC *ServerOIDC `json:"oidc,omitempty"`
	// passwordLogin allows users to sign in with a password. Defaults to true.
	// +optional
	// +kubebuilder:default=true
	PasswordLogin *bool `json:"passwordLogin,omitempty"`
	// bootstrap configures the initial setup of the server: how the operator gets its first API key, and which user is
	// created first.
	// +optional
	Bootstrap *ServerBootstrap `json:"bootstrap,omitempty"`
	// credentials configures the rotation of the operator's API key, and which API keys teams receive.
	// +optional
	Credentials *ServerCredentials `json:"credentials,omitempty"`
	// allowedTeams defines which other namespaces may create TerdutTeams on this server. The server's own namespace is
	// always allowed. By default, no other namespace is.
	// +optional
	// +kubebuilder:default={}
	AllowedTeams AllowedTeams `json:"allowedTeams,omitempty"`
}

// TakeOver names the deployment tool whose existing objects the operator adopts.
//
// +kubebuilder:validation:Enum=Helm
type TakeOver string

// TakeOverHelm adopts the objects of a Helm release.
const TakeOverHelm TakeOver = "Helm"

// ServerExternal describes a terdut-server that the operator does not deploy. The operator never bootstraps an external
// server. The first caller of a new server becomes its administrator, so anyone who knew the URL could take control of
// it.
//
// +kubebuilder:validation:XValidation:rule="self.url.matches('^https://[^/?#@]+(/[^?#@]*)?$') || self.url.matches('^http://[a-z0-9]([-a-z0-9]*[a-z0-9])?[.][a-z0-9]([-a-z0-9]*[a-z0-9])?[.]svc([.][-a-z0-9.]+)?(:[0-9]+)?(/[^?#@]*)?$')",fieldPath=".url",message="url must have the form https://host[:port][/prefix], and must not contain a user, query or fragment. Plain HTTP is only allowed for a Service in this cluster, such as http://terdut.oncall.svc:8080"
type ServerExternal struct {
	// url is the base URL of the server, which must use https unless the host is a Service in this cluster, named as
	// <service>.<namespace>.svc.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	URL string `json:"url"`
	// caSecretRef selects the Secret that contains the CA certificate for verifying the server's certificate. The key
	// defaults to "ca.crt". If the field is not set, the system's CA certificates are used.
	// +optional
	CASecretRef *SecretKeyRef `json:"caSecretRef,omitempty"`
	// adminKeySecretRef selects the Secret that contains an administrator's API key for the server. The key within the
	// Secret defaults to "key".
	AdminKeySecretRef SecretKeyRef `json:"adminKeySecretRef"`
}

// ServerNetworking configures the hostname, port and route through which a terdut-server is reached.
//
// +kubebuilder:validation:XValidation:rule="!has(self.gatewayListener) || self.gatewayListener == \"\" || (has(self.hostname) && self.hostname != \"\")",message="gatewayListener requires hostname, because the Gateway routes requests by hostname. Set both fields"
type ServerNetworking struct {
	// hostname is the public hostname of the server, which the server also uses in links. If it is empty, the server is
	// only reachable from inside the cluster.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule="self.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$')",message="hostname must be a lower case DNS name without https://, a port or a path, such as terdut.example.com"
	Hostname string `json:"hostname,omitempty"`
	// servicePort is the port of both the Service and the container. Defaults to 8080.
	// +optional
	// +kubebuilder:default=8080
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	ServicePort int32 `json:"servicePort,omitempty"`
	// gatewayListener is the Gateway listener that routes hostname to the server. Use the name of a listener on the
	// operator's default Gateway, such as https, or the form <namespace>/<gateway> or <namespace>/<gateway>/<listener>.
	// If it is empty, no HTTPRoute is created. The operator creates the HTTPRoute only after it has bootstrapped the
	// server, because the first caller of an empty server becomes its administrator.
	// +optional
	// +kubebuilder:validation:MaxLength=571
	// +kubebuilder:validation:XValidation:rule="self == \"\" || self.matches('^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/[a-z0-9]([-a-z0-9.]*[a-z0-9])?(/[a-z0-9]([-a-z0-9.]*[a-z0-9])?)?$') || self.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')",message="gatewayListener must have the form <listener>, <namespace>/<gateway> or <namespace>/<gateway>/<listener>, such as https or gateways/public/https"
	GatewayListener string `json:"gatewayListener,omitempty"`
}

// ServerSweeper configures when terdut-server resolves stale alerts and archives old ones.
type ServerSweeper struct {
	// staleAfter is how long the server waits for an alert to be sent again before it considers the alert resolved. If
	// it is not set, the server's own default applies.
	// +optional
	StaleAfter Duration `json:"staleAfter,omitempty"`
	// archiveAfter is how long the server waits before it archives a resolved alert. If it is not set, the server's own
	// default applies.
	// +optional
	ArchiveAfter Duration `json:"archiveAfter,omitempty"`
}

// ServerDeadman configures the server's own dead man's switch, which opens an incident when an expected alert stops
// arriving.
type ServerDeadman struct {
	// matchers selects the alert that is expected to keep arriving. It consists of comma-separated label=value pairs,
	// such as alertname=Watchdog.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:XValidation:rule="self == \"\" || self.matches(r'^ *[a-zA-Z_][a-zA-Z0-9_]* *=( *\"([^\"\\\\]|\\\\.)*\" *|[^=~,\"\\x27][^,]*)?(, *[a-zA-Z_][a-zA-Z0-9_]* *=( *\"([^\"\\\\]|\\\\.)*\" *|[^=~,\"\\x27][^,]*)?)*$') || (oldSelf.hasValue() && oldSelf.value() == self)",optionalOldSelf=true,message="matchers must consist of comma-separated label=value pairs, such as alertname=Watchdog,cluster=prod. Braces, =~ and != are not supported"
	// +kubebuilder:validation:XValidation:rule="!self.matches(r'^([^\"]*,)? *(alertname=[^ ,\"]+ +[a-zA-Z0-9_]+|[^\"]*[^ ,\"] +alertname)=') || oldSelf.hasValue() && oldSelf.value() == self",optionalOldSelf=true,message="a comma is missing between two label=value pairs. Separate them as in alertname=Watchdog,cluster=prod"
	// +kubebuilder:validation:XValidation:rule="!self.matches(r'(^|,) *[a-zA-Z0-9_]+ *= *\"([^\"\\\\]|\\\\.)*,') || oldSelf.hasValue() && oldSelf.value() == self",optionalOldSelf=true,message="a value must not contain a comma, because the switch would never fire. Match a different label"
	// +kubebuilder:validation:XValidation:rule="size(self) == 0 || self.matches(r'(^|[,{ ])alertname *!?= *(\"[^\"]|[^ ,\"])') || oldSelf.hasValue() && oldSelf.value() == self",optionalOldSelf=true,message="alertname is required, because otherwise any alert could count as a heartbeat and page nobody. Add it, as in alertname=Watchdog,cluster=prod"
	Matchers string `json:"matchers,omitempty"`
	// timeout is how long the server waits for a matching alert before it opens an incident.
	// +optional
	Timeout Duration `json:"timeout,omitempty"`
	// severity is the severity of the incident that the dead man's switch opens, such as critical.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-zA-Z0-9_-]*$`
	Severity string `json:"severity,omitempty"`
}

// ServerNotify configures the ntfy server through which terdut-server sends pages.
//
// The validation rules for ntfyURL are declared on this type rather than on the field. When a rule on a field fails,
// the API server includes the field's value in the error, and a rejected URL may contain a password.
//
// +kubebuilder:validation:XValidation:rule="!has(self.ntfyURL) || !self.ntfyURL.matches('^[^/]*//[^/?#]*@')",fieldPath=".ntfyURL",message="ntfyURL must not contain a user or password, because anyone who can read this resource can see the URL. Store an access token in a Secret, and refer to it in tokenSecretRef"
// +kubebuilder:validation:XValidation:rule="!has(self.ntfyURL) || self.ntfyURL == \"\" || (isURL(self.ntfyURL) && url(self.ntfyURL).getScheme() in ['http', 'https'] && url(self.ntfyURL).getHostname() != \"\")",fieldPath=".ntfyURL",message="ntfyURL must be an http or https URL, such as https://ntfy.example.com"
type ServerNotify struct {
	// ntfyURL is the base URL of the ntfy server that delivers pages. Without it, a server that the operator deploys
	// cannot page anyone, unless you configure ntfy through extraEnv or args.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	NtfyURL string `json:"ntfyURL,omitempty"`
	// fallbackTopic is the ntfy topic that is paged when nobody else can be reached. Choose a long, random name of your
	// own, such as pages-7fq2xk9vd4mw, because anyone who can guess it may be able to read the pages.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:Pattern=`^[-_A-Za-z0-9]*$`
	FallbackTopic string `json:"fallbackTopic,omitempty"`
	// repeatEvery is the interval between repeated pages for an open incident. If it is not set, the server's own
	// default applies.
	// +optional
	RepeatEvery Duration `json:"repeatEvery,omitempty"`
	// tokenSecretRef selects the Secret that contains the access token for the ntfy server. The key defaults to
	// "token".
	// +optional
	TokenSecretRef *SecretKeyRef `json:"tokenSecretRef,omitempty"`
}

// ServerOIDC configures single sign-on with OpenID Connect.
//
// +kubebuilder:validation:XValidation:rule="!self.enabled || (has(self.issuer) && self.issuer != \"\" && has(self.clientID) && self.clientID != \"\" && has(self.clientSecretRef) && has(self.clientSecretRef.name) && self.clientSecretRef.name != \"\")",message="oidc.enabled requires issuer, clientID and clientSecretRef. Set all three fields, or set enabled to false"
type ServerOIDC struct {
	// enabled turns on single sign-on. It requires issuer, clientID and clientSecretRef. Defaults to false.
	// +optional
	// +kubebuilder:default=false
	Enabled bool `json:"enabled"`
	// issuer is the issuer URL of the identity provider.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:XValidation:rule="self == \"\" || (isURL(self) && url(self).getScheme() in ['http', 'https'] && url(self).getHostname() != \"\")",message="issuer must be an http or https URL, such as https://sso.example.com"
	Issuer string `json:"issuer,omitempty"`
	// clientID is the server's client ID at the identity provider.
	// +optional
	// +kubebuilder:validation:MaxLength=255
	ClientID string `json:"clientID,omitempty"`
	// clientSecretRef selects the Secret that contains the OIDC client secret. The key defaults to "client-secret".
	// +optional
	ClientSecretRef *SecretKeyRef `json:"clientSecretRef,omitempty"`
	// name is the name that is shown on the sign-in button. Defaults to SSO.
	// +optional
	// +kubebuilder:default=SSO
	// +kubebuilder:validation:MaxLength=100
	Name string `json:"name,omitempty"`
	// scopes lists the OIDC scopes to request, separated by spaces. Defaults to "openid profile email".
	// +optional
	// +kubebuilder:default="openid profile email"
	// +kubebuilder:validation:MaxLength=255
	Scopes string `json:"scopes,omitempty"`
	// allowedGroups lists the groups whose members may sign in, such as engineering. If it is empty, everyone may sign
	// in.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=200
	// +kubebuilder:validation:items:Pattern=`^[^,]+$`
	AllowedGroups []string `json:"allowedGroups,omitempty"`
	// adminGroup is the identity provider group whose members are administrators of the server.
	// +optional
	// +kubebuilder:validation:MaxLength=200
	AdminGroup string `json:"adminGroup,omitempty"`
	// sessionMaxAge is how long a session lasts. Defaults to 12h.
	// +optional
	// +kubebuilder:default="12h"
	SessionMaxAge Duration `json:"sessionMaxAge,omitempty"`
}

// ServerBootstrap configures the initial setup of a terdut-server.
type ServerBootstrap struct {
	// adminKeySecretRef selects the Secret that contains an administrator's API key. Set it if the server already has
	// users, for example because it uses an existing database. The key within the Secret defaults to "key".
	// +optional
	AdminKeySecretRef *SecretKeyRef `json:"adminKeySecretRef,omitempty"`
	// firstUser is a user that the operator creates whenever it has bootstrapped an empty server, so that someone can
	// sign in. The username and password are stored in the Secret <server>-first-user. The user is not created if the
	// server already has other users.
	// +optional
	FirstUser *FirstUser `json:"firstUser,omitempty"`
}

// FirstUser describes the first user account to create on a new terdut-server.
type FirstUser struct {
	// username is the name that the user signs in with.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=200
	Username string `json:"username"`
	// email is the user's email address.
	// +kubebuilder:validation:MinLength=3
	// +kubebuilder:validation:MaxLength=254
	// +kubebuilder:validation:XValidation:rule="self.matches('^[^@ ]+@[^@ ]+$')",message="email must be an address such as alice@example.com"
	Email string `json:"email"`
}

// AllowedTeams defines which other namespaces may create TerdutTeams on a server.
type AllowedTeams struct {
	// namespaces selects the other namespaces whose TerdutTeams may refer to this server.
	// +optional
	// +kubebuilder:default={from: None}
	Namespaces AllowedNamespaces `json:"namespaces,omitempty"`
	// adopt permits namespaces to take over existing teams on the server that no TerdutTeam manages. The namespace then
	// controls everything in those teams. The server's own namespace does not need an entry.
	// +optional
	// +listType=map
	// +listMapKey=namespace
	// +kubebuilder:validation:MaxItems=100
	Adopt []AdoptionGrant `json:"adopt,omitempty"`
}

// AdoptionGrant permits one namespace to take over existing teams on the server.
type AdoptionGrant struct {
	// namespace is the namespace whose TerdutTeams may adopt teams, such as payments.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Namespace string `json:"namespace"`
	// names lists the teams that the namespace may adopt. If it is empty, the namespace may adopt any team that no
	// TerdutTeam manages.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=200
	Names []string `json:"names,omitempty"`
}

// FromNamespaces determines which namespaces, in addition to its own, may use a TerdutServer.
//
// +kubebuilder:validation:Enum=None;Same;All;Selector
type FromNamespaces string

const (
	// FromNone allows only the server's own namespace.
	FromNone FromNamespaces = "None"
	// FromSame allows only the server's own namespace, and is equivalent to FromNone.
	FromSame FromNamespaces = "Same"
	// FromAll allows every namespace.
	FromAll FromNamespaces = "All"
	// FromSelector allows the namespaces that match a label selector.
	FromSelector FromNamespaces = "Selector"
)

// AllowedNamespaces selects the namespaces that may use a TerdutServer.
//
// +kubebuilder:validation:XValidation:rule="has(self.selector) == (has(self.from) && self.from == 'Selector')",message="selector is required if from is Selector, and must not be set otherwise"
type AllowedNamespaces struct {
	// from determines which other namespaces are allowed. None, the default, and Same both allow only the server's own
	// namespace. All allows every namespace, and Selector allows those that match selector. With Selector, anyone who
	// can label a Namespace can grant it access, unless you select by the immutable label kubernetes.io/metadata.name.
	// +optional
	// +kubebuilder:default=None
	From FromNamespaces `json:"from,omitempty"`
	// selector selects the allowed Namespaces by their labels. It is required if from is Selector, and must not be set
	// otherwise.
	// +optional
	Selector *metav1.LabelSelector `json:"selector,omitempty"`
}

// TerdutServerStatus is the observed state of a TerdutServer.
type TerdutServerStatus struct {
	// conditions contains Ready, DatabaseReady, Available and Bootstrapped. RouteReady is present if gatewayListener is
	// set. Reconciling, Stalled, Paused and Degraded are present only while they are True.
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
	// reconciled is the last value of the terdut.ryuvia.com/reconcile annotation that the operator has handled.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Reconciled string `json:"reconciled,omitempty"`
	// serviceName is the name of the server's Service. It is empty for an external server.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	ServiceName string `json:"serviceName,omitempty"`
	// operatorCredentialsSecretRef refers to the Secret that contains the operator's API key for this server.
	// +optional
	OperatorCredentialsSecretRef *LocalRef `json:"operatorCredentialsSecretRef,omitempty"`
	// url is the address at which users reach the server.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	URL string `json:"url,omitempty"`
	// image is the container image in the server's Deployment. It is empty for an external server.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Image string `json:"image,omitempty"`
	// attachedTeams is the number of TerdutTeams that have a team on this server.
	// +optional
	AttachedTeams int32 `json:"attachedTeams"`
	// database describes where the database password is stored, and which pods still use an old password.
	// +optional
	Database *ServerDatabaseStatus `json:"database,omitempty"`
	// credentials describes the operator's API key and its copies in the namespaces of teams.
	// +optional
	Credentials *ServerCredentialsStatus `json:"credentials,omitempty"`
	// capabilities lists the optional API features that the operator has checked, and whether the server supports them.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=16
	Capabilities []ServerCapability `json:"capabilities,omitempty"`
	// children lists the Kubernetes objects that the operator created for this server.
	//
	// Deprecated: only operator version 0.1 wrote it.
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
	// Items contains the TerdutServers.
	Items []TerdutServer `json:"items"`
}
