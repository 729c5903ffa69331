package faults

import (
	"slices"
)

// scenario is a named sequence of user actions and assertions.
type scenario struct {
	name string
	// before contains the steps that set up the scenario. No faults are injected into them.
	before steps
	steps  steps
	// allowOrphans permits the scenario to leave objects on the server that no custom resource has recorded.
	allowOrphans bool
}

// allScenarios returns the scenarios of all lists. Add each new list here.
func allScenarios() []scenario {
	return slices.Concat(
		serverScenarios(), serverDatabaseScenarios(), bootstrapScenarios(), keyScenarios(), keySettingScenarios(),
		revocationScenarios(), teamScenarios(), credentialModeScenarios(), allowedTeamsScenarios(), editScenarios(),
		namingScenarios(), ownershipScenarios(), teamRefScenarios(), teamRenameScenarios(), pagingScenarios(),
		restoreScenarios(), detourScenarios(), deletionScenarios(), orphanScenarios(), applicationScenarios(),
		coexistenceScenarios(), restartScenarios(), replicaScenarios(), dataServiceScenarios(),
		sharedServiceScenarios(), isolationScenarios(), routeScenarios(), migrationScenarios(),
		migrationAttemptScenarios(), revertScenarios(), migrationRetryScenarios(), rolloutScenarios(),
		rollbackScenarios(), processScenarios(), scheduledJobScenarios(), thirdPartyScenarios(), volumeScenarios(),
		dataLossScenarios(), sandboxScenarios(), namespaceCopyScenarios(), dataChangeScenarios(),
		backupRequestScenarios(), failoverScenarios(), fullDiskScenarios(), lastWALScenarios(), cutoverScenarios(),
		incidentScenarios(), drillScenarios(), providerScenarios(), secretScenarios(), mountScenarios(),
		prunedTeamScenarios(), silentLevelScenarios(), serverRolloutScenarios(), prunedSandboxScenarios(),
		heldReleaseScenarios(), nameConflictScenarios(), adoptionScenarios(), imageUpdateScenarios(), firstImageScenarios(),
		restoreCheckScenarios(), importScenarios(),
	)
}
