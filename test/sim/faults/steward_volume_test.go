package faults

// volumes play claims, generated keys, and the caches that keep jobs.
func volumes() []scenario {
	const cacheClaim, failover = "PersistentVolumeClaim platform/shop-cache", "RedisFailover platform/shop-cache"
	deploy := application("shop", withKey+", cache: {storage: 1Gi}, "+withVolume)
	start, kept := steps{apply(namespaces), deploy}, each([]string{theVolume, cacheClaim}, isKept)
	return []scenario{
		{name: "volume-kept", before: start[:1], steps: steps{
			deploy, ready(theShop), remove(theShop), kept, deploy, ready(theShop), created(theKey, 1), created(theVolume, 1),
			patch(theShop, "spec: {volume: null, cache: {storage: null}, workload: {generate: null}}"), kept, ready(theShop),
		}, found: []string{"lagging-cache @ K8S patch Application platform/shop #3"}},
		{name: "volume-deleted", before: start, steps: steps{
			patch(theShop, "spec: {volume: {deletionPolicy: Delete}, cache: {deletionPolicy: Delete}}"), remove(theShop), absent(theShop, theVolume, cacheClaim),
		}},
		{name: "volume-only-grows", before: start, steps: steps{
			patch(theShop, "spec: {volume: {storage: 5Gi}}"), patch(theShop, "spec: {volume: {storage: 1Gi}}"),
			shows(theVolume, "{.spec.resources.requests.storage}", "5Gi"), mentions("VolumeReady", "stays at 5Gi"), noEvent("Drift"),
		}},
		{name: "volume-name-taken", before: start[:1].and(apply("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: shop-data, namespace: platform}}")), steps: steps{
			deploy, says(theShop, "Ready", "False NameConflict"), absent(thePods),
		}},
		{name: "volume-lost", before: start, steps: steps{
			together(lose(theVolume), remove("Pod platform/shop")),
			says(theShop, "Stalled", "True DataLost"), absent(theVolume), startEmpty, ready(theShop),
		}},
		{name: "generated-key-lost", before: start, steps: steps{
			lose(theKey), keyIsLost, remove(theShop), deploy, keyIsLost, absent(thePods), putKeyBack, ready(theShop),
			patch(theShop, "spec: {workload: {generate: [{name: SECRET_KEY}, {name: NEW_KEY}]}}"), ready(theShop), created("Secret platform/shop.new-key", 1),
		}},
		{name: "cache-failover", before: start[:1], steps: steps{
			application("shop", web+", cache: {highAvailability: true, storage: 1Gi}"), ready(theShop),
			patch("Pod platform/shop-cache-0", "metadata: {labels: {redisfailovers-role: slave}}"), says(theShop, "Ready", "False NotReady"),
			remove("Secret platform/shop-cache"), ready(theShop), created(failover, 2),
			patch(theShop, "spec: {suspended: true}"), isSuspended(theShop), absent(failover), patch(theShop, "spec: {suspended: false}"), ready(theShop),
			patch(theShop, "spec: {cache: null}"), absent(failover), isKept("PersistentVolumeClaim platform/data-rfr-shop-cache-2"),
		}, found: []string{"old-cache @ K8S patch PersistentVolumeClaim platform/data-rfr-shop-cache-0 #1"}},
	}
}
