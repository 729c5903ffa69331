package defaults

// HashesWholeSecrets reports whether the hash in a pod template covers whole Secrets, and not only the keys in use.
func (d Set) HashesWholeSecrets() bool { return d == release02 }

// RestrictsPods reports whether pods meet the restricted profile in a namespace that enforces it.
func (d Set) RestrictsPods() bool { return d >= Release03 }

// HasPreStop reports whether pods with ports go on serving for a moment when they terminate.
func (d Set) HasPreStop() bool { return d >= Release03 }

// RequestsMemoryLimit reports whether the default memory request is the limit.
func (d Set) RequestsMemoryLimit() bool { return d >= Release03 }

// ExtendsCredentials reports whether a variable may extend the credential of its name, as in REDIS_URL=$(REDIS_URL)/1.
func (d Set) ExtendsCredentials() bool { return d >= Release03 }

// ComposesQueueURL reports whether AMQP_URL is composed from its parts, in a form that all clients read alike.
func (d Set) ComposesQueueURL() bool { return d >= Release03 }

// TunesDatabase reports whether a database sets shared_buffers, and updates its primary by a switchover.
func (d Set) TunesDatabase() bool { return d >= Release03 }

// HasQueueBudget reports whether a queue with several instances has a disruption budget.
func (d Set) HasQueueBudget() bool { return d >= Release03 }

// LeavesLostNode reports whether a cache without storage leaves a lost node early.
func (d Set) LeavesLostNode() bool { return d >= Release04 }

// RequiresFilledSecret reports whether pods require the Application's Secret once it has values.
func (d Set) RequiresFilledSecret() bool { return d >= Release04 }

// HasSentinelVariables reports whether pods get the address of the Sentinels of a highly available cache.
func (d Set) HasSentinelVariables() bool { return d >= Release04 }

// RecordsKeySources reports whether the sources of generated keys are recorded on the data too.
func (d Set) RecordsKeySources() bool { return d >= Release04 }

// PullsMovingTags reports whether an image with a tag that moves has an explicit pull policy.
func (d Set) PullsMovingTags() bool { return d >= Release04 }

// SpreadsPods reports whether processes, databases and queues are spread over nodes and zones.
func (d Set) SpreadsPods() bool { return d >= Release04 }

// SetsAffinityAndLocale reports whether we, and not CloudNativePG, have chosen these two for a database.
func (d Set) SetsAffinityAndLocale() bool { return d >= Release04 }

// HasShortShutdown reports whether a database that stops waits only briefly for open connections.
func (d Set) HasShortShutdown() bool { return d >= Release04 }

// HasDurableFailover reports whether a database with standbys acknowledges no commit that a failover could lose.
func (d Set) HasDurableFailover() bool { return d >= Release04 }

// WaitsForPolicies reports whether jobs wait for NetworkPolicies even without spec.network.
func (d Set) WaitsForPolicies() bool { return d >= Release04 }
