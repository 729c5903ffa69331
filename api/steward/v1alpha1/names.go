package v1alpha1

const (
	// Domain is the prefix of the finalizer, and of all labels and annotations.
	Domain = "platform.steward.sh"

	// LabelApplication, LabelTeam, LabelOwner and LabelTier stand on everything that an
	// Application makes. Characters that a label cannot have are replaced by "_".
	LabelApplication = Domain + "/application"
	LabelTeam        = Domain + "/team"
	LabelOwner       = Domain + "/owner"
	LabelTier        = Domain + "/tier"

	// AnnotationDeletionPolicy stands on a database or queue: what happens to it when its
	// block or its Application goes.
	AnnotationDeletionPolicy = Domain + "/deletion-policy"
	// AnnotationRetained stands on a database or queue that was kept, with the time. An
	// Application of the same name takes it back.
	AnnotationRetained = Domain + "/retained"
	// AnnotationSecretsHash stands on the pods. It changes with any value that they read
	// from a Secret or ConfigMap, which restarts them.
	AnnotationSecretsHash = Domain + "/secrets-hash"
	// AnnotationFilesHash is the same for the files of the spec.
	AnnotationFilesHash = Domain + "/files-hash"
	// AnnotationDefaults stands on pods, databases and queues: the number of the defaults that
	// they were rendered with. An upgrade of the operator does not change it.
	AnnotationDefaults = Domain + "/defaults"
)

// DatabaseName is the CloudNativePG Cluster of an Application.
func DatabaseName(app string) string { return app + "-db" }

// QueueName is the RabbitmqCluster of an Application.
func QueueName(app string) string { return app + "-queue" }

// CacheName is the Deployment, Service and Secret of the cache of an Application.
func CacheName(app string) string { return app + "-cache" }
