package defaults

// HashesWholeSecrets reports whether the hash annotation of a pod template covers entire Secrets, instead of only the
// keys that the pods use.
func (d Set) HashesWholeSecrets() bool { return d == unnumbered }

// RestrictsPods reports whether pods automatically use the restricted security profile in a namespace that enforces it.
func (d Set) RestrictsPods() bool { return d >= RestrictedPods }

// HasPreStop reports whether pods with ports have a preStop hook, which keeps them serving for a few seconds after
// termination begins.
func (d Set) HasPreStop() bool { return d >= RestrictedPods }

// RequestsMemoryLimit reports whether a container's memory request defaults to its memory limit.
func (d Set) RequestsMemoryLimit() bool { return d >= RestrictedPods }

// ExtendsCredentials reports whether a variable in env may refer to the injected credential of the same name, as in
// REDIS_URL=$(REDIS_URL)/1.
func (d Set) ExtendsCredentials() bool { return d >= RestrictedPods }

// ComposesQueueURL reports whether AMQP_URL is built from the user, password, host and port instead of copied from the
// queue's Secret. All AMQP clients interpret the composed URL in the same way.
func (d Set) ComposesQueueURL() bool { return d >= RestrictedPods }

// TunesDatabase reports whether the operator sets shared_buffers on a database, and has CloudNativePG update the
// primary with a switchover.
func (d Set) TunesDatabase() bool { return d >= RestrictedPods }

// HasQueueBudget reports whether a queue with several instances has a PodDisruptionBudget.
func (d Set) HasQueueBudget() bool { return d >= RestrictedPods }

// LeavesLostNode reports whether the pod of a cache without storage has short tolerations for node failures, so that it
// is replaced soon after its node is lost.
func (d Set) LeavesLostNode() bool { return d >= SafeFailover }

// RequiresFilledSecret reports whether the Secret named after the Application becomes a required envFrom source,
// instead of an optional one, once it contains values.
func (d Set) RequiresFilledSecret() bool { return d >= SafeFailover }

// HasSentinelVariables reports whether pods receive environment variables with the Redis Sentinel address of a highly
// available cache.
func (d Set) HasSentinelVariables() bool { return d >= SafeFailover }

// RecordsKeySources reports whether the annotation that records where each generated key came from is set on the
// objects that store data, in addition to the Deployment.
func (d Set) RecordsKeySources() bool { return d >= SafeFailover }

// PullsMovingTags reports whether imagePullPolicy is explicitly set to Always for an image that has the tag "latest" or
// no tag.
func (d Set) PullsMovingTags() bool { return d >= SafeFailover }

// SpreadsPods reports whether the pods of processes, databases and queues are spread over nodes and zones.
func (d Set) SpreadsPods() bool { return d >= SafeFailover }

// SetsAffinityAndLocale reports whether the operator sets the affinity and the locale of a database, instead of leaving
// them to CloudNativePG's defaults.
func (d Set) SetsAffinityAndLocale() bool { return d >= SafeFailover }

// HasShortShutdown reports whether a database that is shutting down waits only briefly for open connections to close.
func (d Set) HasShortShutdown() bool { return d >= SafeFailover }

// HasDurableFailover reports whether a database with standbys is configured so that a failover cannot lose an
// acknowledged commit.
func (d Set) HasDurableFailover() bool { return d >= SafeFailover }

// WaitsForPolicies reports whether the pods of Jobs wait until NetworkPolicies allow their connections, even if the
// Application does not set spec.network.
func (d Set) WaitsForPolicies() bool { return d >= SafeFailover }
