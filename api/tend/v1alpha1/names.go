package v1alpha1

const (
	// Domain is the prefix of the tend module's finalizer, labels and annotations.
	Domain = "tendtech.io"

	// LabelApp, LabelOwner and LabelEnvironment are set on the namespace of a sandbox. Characters that are not valid in
	// a label value are replaced with "_".
	LabelApp         = Domain + "/app"
	LabelOwner       = Domain + "/owner"
	LabelEnvironment = Domain + "/env"
	// LabelGeneratedBy is set to GeneratedBy on every object that the operator creates for an App. A network policy in
	// a sandbox that lacks this label was not created by the operator.
	LabelGeneratedBy = Domain + "/generated-by"
	GeneratedBy      = "tend-operator"

	// AnnotationApp on the namespace of a sandbox identifies the App that the namespace belongs to, as <name>/<UID>.
	AnnotationApp = Domain + "/app-ref"
	// AnnotationOwner on the namespace of a sandbox contains the owner's full username, which LabelOwner cannot always
	// represent.
	AnnotationOwner = Domain + "/owner"
	// AnnotationDomain on the namespace of a sandbox contains the domain that its routes must use for their hostnames.
	AnnotationDomain = Domain + "/domain"
	// AnnotationResume on an App ends a suspension. An empty value resumes a sandbox that was suspended for its cost,
	// provided that it is within its budget again. A date as the value waives both the budget and the expiry until that
	// date.
	AnnotationResume = Domain + "/resume"
	// AnnotationStopped marks a workload that the operator stopped for the suspension of a sandbox. Its value is the
	// number of replicas to restore when the sandbox resumes, or 0 for a kind without a replicas field.
	AnnotationStopped = Domain + "/stopped"
	// AnnotationHold on an App lets the platform team suspend the sandbox. Its value explains why, and an empty value
	// has no effect. An admission policy in the Helm chart prevents the owner from changing it.
	AnnotationHold = Domain + "/hold"

	// These annotations on an App describe its latest build.
	AnnotationImage       = Domain + "/sandbox-image"
	AnnotationAttestation = Domain + "/attestation-digest"
	AnnotationPromptHash  = Domain + "/prompt-hash"
	AnnotationModel       = Domain + "/model"
	AnnotationBuiltAt     = Domain + "/built-at"

	// DataConfigMap is the name of the ConfigMap in a sandbox that contains the address of the data gateway in
	// DATA_URL, and the App's data scopes in DATA_SCOPE.
	DataConfigMap = "tend-sandbox-data"
)

// NamespaceName returns the name of the sandbox namespace for an App.
func NamespaceName(app string) string { return "tend-app-" + app }
