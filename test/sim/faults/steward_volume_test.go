package faults

// volumeScenarios cover PersistentVolumeClaims, generated keys, and caches with persistent storage.
func volumeScenarios() []scenario {
	const cacheClaim, redisFailover = "PersistentVolumeClaim platform/shop-cache", "RedisFailover platform/shop-cache"
	deploy := applyApplication("shop", generatedKeySpec+", cache: {storage: 1Gi}, "+volumeSpec)
	start := steps{apply(namespacesYAML), deploy}
	expectClaimsRetained := forEach([]string{volumeClaim, cacheClaim}, expectRetained)
	return []scenario{
		{name: "volume-kept", before: start[:1], steps: steps{
			deploy, expectReady(shopApplication),
			remove(shopApplication), expectClaimsRetained,
			deploy, expectReady(shopApplication), expectCreations(generatedKeySecret, 1),
			expectCreations(volumeClaim, 1),
			patch(shopApplication, "spec: {volume: null, cache: {storage: null}, workload: {generate: null}}"),
			expectClaimsRetained, expectReady(shopApplication),
		}},
		{name: "volume-deleted", before: start, steps: steps{
			patch(shopApplication, "spec: {volume: {deletionPolicy: Delete}, cache: {deletionPolicy: Delete}}"),
			remove(shopApplication), expectAbsent(shopApplication, volumeClaim, cacheClaim),
		}},
		{name: "volume-only-grows", before: start, steps: steps{
			patch(shopApplication, "spec: {volume: {storage: 5Gi}}"),
			patch(shopApplication, "spec: {volume: {storage: 1Gi}}"),
			expectField(volumeClaim, "{.spec.resources.requests.storage}", "5Gi"),
			expectMessage("VolumeReady", "stays at 5Gi"), expectNoEvent("Drift"),
		}},
		{
			name: "volume-name-taken",
			before: start[:1].and(apply("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: shop-data, " +
				"namespace: platform}}")),
			steps: steps{
				deploy, expectCondition(shopApplication, "Ready", "False NameConflict"), expectAbsent(shopDeployment),
			},
		},
		{name: "volume-lost", before: start, steps: steps{
			together(deleteByAccident(volumeClaim), remove("Pod platform/shop")),
			expectCondition(shopApplication, "Stalled", "True DataLost"), expectAbsent(volumeClaim),
			confirmEmptyStart(), expectReady(shopApplication),
		}},
		{name: "generated-key-lost", before: start, steps: steps{
			deleteByAccident(generatedKeySecret), expectKeyLost(),
			remove(shopApplication),
			deploy, expectKeyLost(), expectAbsent(shopDeployment),
			restoreGeneratedKey(), expectReady(shopApplication),
			patch(shopApplication, "spec: {workload: {generate: [{name: SECRET_KEY}, {name: NEW_KEY}]}}"),
			expectReady(shopApplication), expectCreations("Secret platform/shop.new-key", 1),
		}},
		{name: "cache-failover", before: start[:1], steps: steps{
			applyApplication("shop", webSpec+", cache: {highAvailability: true, storage: 1Gi}"),
			expectReady(shopApplication),
			patch("Pod platform/shop-cache-0", "metadata: {labels: {redisfailovers-role: slave}}"),
			expectCondition(shopApplication, "Ready", "False NotReady"),
			remove("Secret platform/shop-cache"), expectReady(shopApplication), expectCreations(redisFailover, 2),
			suspendShop(), expectSuspended(shopApplication),
			expectAbsent(redisFailover),
			resumeShop(), expectReady(shopApplication),
			patch(shopApplication, "spec: {cache: null}"), expectAbsent(redisFailover),
			expectRetained("PersistentVolumeClaim platform/data-rfr-shop-cache-2"),
		}},
	}
}
