package render

// HashesWholeSecrets reports whether the hash in a pod template covers whole Secrets, and not only the keys in use.
func (d defaults) HashesWholeSecrets() bool { return d == defaults02 }

// RestrictsPods reports whether pods meet the restricted profile in a namespace that enforces it.
func (d defaults) RestrictsPods() bool { return d >= Defaults03 }

// HasPreStop reports whether pods with ports go on serving for a moment when they terminate.
func (d defaults) HasPreStop() bool { return d >= Defaults03 }

// RequestsMemoryLimit reports whether the default memory request is the limit.
func (d defaults) RequestsMemoryLimit() bool { return d >= Defaults03 }

// ExtendsCredentials reports whether a variable may extend the credential of its name, as in REDIS_URL=$(REDIS_URL)/1.
func (d defaults) ExtendsCredentials() bool { return d >= Defaults03 }

// ComposesQueueURL reports whether AMQP_URL is composed from its parts, in a form that all clients read alike.
func (d defaults) ComposesQueueURL() bool { return d >= Defaults03 }

// TunesDatabase reports whether a database sets shared_buffers, and updates its primary by a switchover.
func (d defaults) TunesDatabase() bool { return d >= Defaults03 }

// HasQueueBudget reports whether a queue with several instances has a disruption budget.
func (d defaults) HasQueueBudget() bool { return d >= Defaults03 }

// LeavesLostNode reports whether a cache without storage leaves a lost node early.
func (d defaults) LeavesLostNode() bool { return d >= Defaults04 }

// RequiresFilledSecret reports whether pods require the Application's Secret once it has values.
func (d defaults) RequiresFilledSecret() bool { return d >= Defaults04 }

// HasSentinelVariables reports whether pods get the address of the Sentinels of a highly available cache.
func (d defaults) HasSentinelVariables() bool { return d >= Defaults04 }

// RecordsKeySources reports whether the sources of generated keys are recorded on the data too.
func (d defaults) RecordsKeySources() bool { return d >= Defaults04 }

// PullsMovingTags reports whether an image with a tag that moves has an explicit pull policy.
func (d defaults) PullsMovingTags() bool { return d >= Defaults04 }

// SpreadsPods reports whether processes, databases and queues are spread over nodes and zones.
func (d defaults) SpreadsPods() bool { return d >= Defaults04 }

// SetsAffinityAndLocale reports whether we, and not CloudNativePG, have chosen these two for a database.
func (d defaults) SetsAffinityAndLocale() bool { return d >= Defaults04 }

// HasShortShutdown reports whether a database that stops waits only briefly for open connections.
func (d defaults) HasShortShutdown() bool { return d >= Defaults04 }

// HasDurableFailover reports whether a database with standbys acknowledges no commit that a failover could lose.
func (d defaults) HasDurableFailover() bool { return d >= Defaults04 }

// WaitsForPolicies reports whether jobs wait for NetworkPolicies even without spec.network.
func (d defaults) WaitsForPolicies() bool { return d >= Defaults04 }
