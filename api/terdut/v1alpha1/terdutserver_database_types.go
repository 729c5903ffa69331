package v1alpha1

import "encoding/json"

// ServerDatabase names an existing PostgreSQL database.
//
// The rules of the DSN stand here and not on the field: the API server repeats the
// value of a field that its own rule refuses, and it may have a password in it.
//
// +kubebuilder:validation:XValidation:rule="[has(self.dsn) && self.dsn != \"\", has(self.postgresClusterRef), has(self.cnpgClusterRef)].exists_one(x, x) || (oldSelf.hasValue() && oldSelf.value() == self)",optionalOldSelf=true,message="set exactly one of dsn, cnpgClusterRef and postgresClusterRef"
// +kubebuilder:validation:XValidation:rule="!has(self.passwordSecretRef) || !has(self.passwordSecretRef.name) || self.passwordSecretRef.name == \"\" || !(has(self.postgresClusterRef) || has(self.cnpgClusterRef))",message="with cnpgClusterRef or postgresClusterRef the operator finds the password itself: remove passwordSecretRef"
// +kubebuilder:validation:XValidation:rule="!has(self.dsn) || !self.dsn.matches('^[^/]*//([^/?#]*:[^/?#]*@|[^/?#]*[/?#].*@)')",fieldPath=".dsn",message="dsn is visible to everybody and must not contain a password: put it into a Secret and name that in passwordSecretRef (write an @ after the host as %40)"
// +kubebuilder:validation:XValidation:rule="!has(self.dsn) || self.dsn == \"\" || self.dsn.matches('^postgres(ql)?://([^/?#]*@)?([-A-Za-z0-9._]+|\\\\[[0-9A-Fa-f:.]+\\\\])(:([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5]))?(,([-A-Za-z0-9._]+|\\\\[[0-9A-Fa-f:.]+\\\\])(:([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5]))?)*([/?#].*)?$') || (oldSelf.hasValue() && has(oldSelf.value().dsn) && oldSelf.value().dsn == self.dsn)",optionalOldSelf=true,fieldPath=".dsn",message="dsn must be a URL such as postgres://user@host:5432/database?sslmode=require"
// +kubebuilder:validation:XValidation:rule="!has(self.dsn) || (self.dsn.matches('^[^?]*([?]([A-Za-z0-9_.]+=([^&;#%]|%[0-9A-Fa-f]{2})*(&[A-Za-z0-9_.]+=([^&;#%]|%[0-9A-Fa-f]{2})*)*)?)?$') && !self.dsn.matches('(?i)[?&](password|passfile|sslpassword|host|hostaddr|service|servicefile)='))",fieldPath=".dsn",message="the query of dsn has name=value pairs joined by &, and none of password, passfile, sslpassword, host, hostaddr, service and servicefile: put the host into the URL and the password into passwordSecretRef"
// +kubebuilder:validation:XValidation:rule="!has(self.sslMode) || has(self.postgresClusterRef) || has(self.cnpgClusterRef) || !has(self.dsn) || self.dsn == \"\"",message="sslMode is for cnpgClusterRef and postgresClusterRef: write sslmode into the query of dsn, and remove sslMode"
// +kubebuilder:validation:XValidation:rule="!(has(self.caSecretRef) && has(self.caSecretRef.name) && self.caSecretRef.name != \"\") || !has(self.dsn) || !self.dsn.matches('(?i)[?&]sslrootcert=')",message="caSecretRef sets sslrootcert, which dsn has already: remove one of the two"
// +kubebuilder:validation:XValidation:rule="!(has(self.caSecretRef) && has(self.caSecretRef.name) && self.caSecretRef.name != \"\") || (has(self.dsn) && self.dsn != \"\" ? self.dsn.matches('[?&]sslmode=(require|verify-ca|verify-full)(&|#|$)') : !has(self.sslMode) || self.sslMode in ['require', 'verify-ca', 'verify-full'])",message="caSecretRef has no effect with this SSL mode: use verify-full, verify-ca or require, in sslMode or as sslmode in the query of dsn, or remove caSecretRef"
// +kubebuilder:validation:XValidation:rule="!has(self.postgresClusterRef) || !has(self.sslMode) || !(self.sslMode in ['verify-ca', 'verify-full']) || (has(self.caSecretRef) && has(self.caSecretRef.name) && self.caSecretRef.name != \"\")",message="with postgresClusterRef, sslMode verify-ca and verify-full need the certificate authority: name its Secret in caSecretRef"
type ServerDatabase struct {
	// dsn of the database, without password, such as
	// postgres://terdut@db:5432/terdut?sslmode=require. Several hosts are separated by
	// commas.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	DSN string `json:"dsn,omitempty"`
	// passwordSecretRef is the password of the DSN's user. Its key is "password" when
	// empty.
	// +optional
	PasswordSecretRef *SecretKeyRef `json:"passwordSecretRef,omitempty"`
	// postgresClusterRef names a postgresql.acid.zalan.do object in the server's
	// namespace. Host, user, database and password are read from it.
	// +optional
	PostgresClusterRef *DatabaseClusterRef `json:"postgresClusterRef,omitempty"`
	// cnpgClusterRef names a Cluster of CloudNativePG in the server's namespace. Host,
	// user, database and password are read from it.
	// +optional
	CNPGClusterRef *DatabaseClusterRef `json:"cnpgClusterRef,omitempty"`
	// sslMode of the connection to cnpgClusterRef or postgresClusterRef; require when
	// not set. A dsn has it in its query.
	// +optional
	// +kubebuilder:validation:Enum=disable;allow;prefer;require;verify-ca;verify-full
	SSLMode string `json:"sslMode,omitempty"`
	// caSecretRef is the certificate authority of the database's certificate. Its key is
	// "ca.crt" when empty. With cnpgClusterRef and sslMode verify-ca or verify-full, the
	// default is the authority of that Cluster.
	// +optional
	CASecretRef *SecretKeyRef `json:"caSecretRef,omitempty"`
	// restartOnRotation restarts the pods when the database's password changes; true when
	// not set. With false, the change is a Warning Event and you restart them.
	// +optional
	RestartOnRotation bool `json:"restartOnRotation,omitempty"`
	// NoRestartOnRotation is an explicit restartOnRotation: false, which the bool above
	// cannot tell from a field that is not set. RestartOnRotation takes precedence.
	NoRestartOnRotation bool `json:"-"`
}

// RestartsOnRotation reports whether a new password restarts the pods.
func (d ServerDatabase) RestartsOnRotation() bool {
	return d.RestartOnRotation || !d.NoRestartOnRotation
}

// MarshalJSON writes NoRestartOnRotation as restartOnRotation: false.
func (d ServerDatabase) MarshalJSON() ([]byte, error) {
	type plain ServerDatabase
	if d.RestartsOnRotation() {
		return json.Marshal(plain(d))
	}
	return json.Marshal(struct {
		plain
		Restart bool `json:"restartOnRotation"`
	}{plain: plain(d)})
}

// UnmarshalJSON reads restartOnRotation: false as NoRestartOnRotation.
func (d *ServerDatabase) UnmarshalJSON(data []byte) error {
	type plain ServerDatabase
	decoded := struct {
		*plain
		Restart *bool `json:"restartOnRotation"`
	}{plain: (*plain)(d)}
	if err := json.Unmarshal(data, &decoded); err != nil {
		return err
	}
	if restart := decoded.Restart; restart != nil {
		d.RestartOnRotation, d.NoRestartOnRotation = *restart, !*restart
	}
	return nil
}

// DatabaseClusterRef names a database in a cluster of CloudNativePG or of the Zalando
// postgres-operator.
type DatabaseClusterRef struct {
	// name of the Cluster or postgresql object, such as terdut-db.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$`
	Name string `json:"name"`
	// database is the name of the database. With CloudNativePG, it defaults to the database in spec.bootstrap. With Zalando,
	// it defaults to the database that the server already uses on that cluster, and otherwise to the only one that is declared.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Database string `json:"database,omitempty"`
	// user of the database; its owner when empty.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	User string `json:"user,omitempty"`
}

// ServerDatabaseStatus describes the database's password, without its value.
type ServerDatabaseStatus struct {
	// passwordSecretRef is where the pods read the password from.
	PasswordSecretRef SecretKeyRef `json:"passwordSecretRef"`
	// passwordHMAC is a salted hash that changes with the password.
	// +kubebuilder:validation:MaxLength=128
	PasswordHMAC string `json:"passwordHMAC"`
	// outdatedPods started before the last change of the password and need a restart, as
	// <pod>/<restarts>. Only with restartOnRotation: false.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=280
	OutdatedPods []string `json:"outdatedPods,omitempty"`
}
