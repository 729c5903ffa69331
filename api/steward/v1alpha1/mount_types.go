package v1alpha1

// Mount makes a Secret, a ConfigMap, an existing PersistentVolumeClaim or the content of an external secret store
// available at a path in the container. Exactly one of these four sources must be set.
//
// +kubebuilder:validation:XValidation:rule="[has(self.secret), has(self.configMap), has(self.claim), has(self.secretProviderClass)].exists_one(isSet, isSet)",message="a mount must set exactly one of secret, configMap, claim and secretProviderClass"
// +kubebuilder:validation:XValidation:rule="!has(self.writable) || !self.writable || has(self.claim)",message="only a claim can be writable. Remove writable, or use scratch for temporary files"
// +kubebuilder:validation:XValidation:rule="!has(self.subPath) || !has(self.secretProviderClass)",message="subPath cannot be used with secretProviderClass. Remove subPath, and mount the whole directory"
// +kubebuilder:validation:XValidation:rule="!has(self.subPath) || !has(self.claim) || !self.subPath.matches('^/|(^|/)[.][.](/|$)')",message="subPath must be a relative path within the claim, without '..', such as uploads/eu"
// +kubebuilder:validation:XValidation:rule="!has(self.subPath) || !(has(self.secret) || has(self.configMap)) || self.subPath.matches('^[-._a-zA-Z0-9]{1,253}$') && self.subPath != '.' && !self.subPath.startsWith('..')",message="subPath must be a key of the Secret or ConfigMap, such as tls.key"
// +kubebuilder:validation:XValidation:rule="!has(self.mode) || has(self.secret) || has(self.configMap)",message="mode applies only to the files of a Secret or ConfigMap. Remove mode"
type Mount struct {
	// path is where the source appears in the container, such as /etc/shop.
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:Pattern=`^/[^:]+$`
	Path string `json:"path"`
	// secret is the name of a Secret, such as shop-tls. Each key becomes a file in the directory at path, unless
	// subPath selects one key. The pods restart when a mounted key changes.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$`
	Secret string `json:"secret,omitempty"`
	// configMap is the name of a ConfigMap, such as shop-config. Each key becomes a file in the directory at path,
	// unless subPath selects one key. The pods restart when a mounted key changes.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$`
	ConfigMap string `json:"configMap,omitempty"`
	// claim is the name of an existing PersistentVolumeClaim, such as media. It must not belong to an Application or a
	// database. The operator never changes, deletes or backs up this claim.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$`
	Claim string `json:"claim,omitempty"`
	// secretProviderClass is the name of a SecretProviderClass of the Secrets Store CSI driver, such as shop. The
	// driver may create Secrets once a pod mounts the class, so the operator does not wait for the Secrets in env and
	// envFrom. A change of the mounted files does not restart the pods.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$`
	SecretProviderClass string `json:"secretProviderClass,omitempty"`
	// subPath mounts only a part of the source, such as tls.key. For a Secret or ConfigMap, it is a key, which appears
	// as a file at path. For a claim, it is a directory or file on the volume. By default, the whole source is mounted.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	SubPath string `json:"subPath,omitempty"`
	// writable allows the containers to write to a claim. Defaults to false. The other sources are always read-only.
	// +optional
	Writable bool `json:"writable,omitempty"`
	// mode sets the permissions of the files from a Secret or ConfigMap, as four octal digits in quotes, such as
	// "0755". With fsGroup or spec.volume, that group can always read the files. Defaults to "0644".
	// +optional
	// +kubebuilder:validation:MaxLength=4
	// +kubebuilder:validation:Pattern=`^0[0-7]{3}$`
	Mode string `json:"mode,omitempty"`
}
