package faults

import (
	"fmt"
	"slices"
	"time"
)

const theMedia = "PersistentVolumeClaim platform/media"

// putClaim applies a ReadWriteOnce PersistentVolumeClaim with additional metadata, as a team or another controller would.
func putClaim(name, metadata string) step {
	return apply("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s, namespace: platform, %s}, "+
		"spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}", name, metadata)
}

func putConfigMap(name, content string) step {
	return apply("{apiVersion: v1, kind: ConfigMap, metadata: {name: %s, namespace: platform}, %s}", name, content)
}

// mount replaces the mounts of the Application.
func mount(list string) step { return patch(theShop, "spec: {workload: {mounts: ["+list+"]}}") }

// restartsPods checks whether a step changes the hash of the Secret and ConfigMap values in the workload's pod template.
func restartsPods(want bool, change step) steps {
	remember := checks(func(r *run) error {
		r.kept["hash"] = r.secretsHash()
		return nil
	})
	compare := checks(func(r *run) error {
		if got := r.secretsHash() != r.kept["hash"]; got != want {
			return fmt.Errorf("the pods restart: %t, want %t", got, want)
		}
		return nil
	})
	return steps{remember, change, passes(time.Minute), compare}
}

// mounts returns the scenarios for spec.workload.mounts.
func mounts() []scenario {
	const (
		mediaMount = "{path: /media, claim: media}"
		keyMount   = "{path: /key.pem, secret: tls, subPath: key}"
		storeMount = "mounts: [{path: /secrets, secretProviderClass: vault}]"
		claimNames = "{..claimName}"
	)
	withStore := func(fields string) step {
		return application("shop", `workload: {image: "example.com/shop:1", `+storeMount+", "+fields+"}, migration: {args: [migrate]}")
	}
	empty := steps{apply(namespaces)}
	withKey := released().and(putSecret("tls", "key: Y2FuYXJ5LTE=, other: Y2FuYXJ5LTE="), mount(keyMount))
	withClaim := released().and(putClaim("media", ""), mount(mediaMount))
	return []scenario{
		{name: "mounted-key-changes", before: withKey, steps: slices.Concat(
			restartsPods(false, putSecret("tls", "key: Y2FuYXJ5LTE=, other: Y2FuYXJ5LTI=")),
			restartsPods(true, putSecret("tls", "key: Y2FuYXJ5LTI=, other: Y2FuYXJ5LTI=")),
			restartsPods(false, putSecret("tls", "other: Y2FuYXJ5LTI=")),
			steps{says(theShop, "WorkloadReady", "False SecretKeyMissing")},
		)},
		{name: "mounted-key-changes-in-a-held-release", before: withKey.and(together(release("fails"), mount(""))), steps: slices.Concat(
			restartsPods(false, putSecret("tls", "key: Y2FuYXJ5LTE=, other: Y2FuYXJ5LTI=")),
			restartsPods(true, putSecret("tls", "key: Y2FuYXJ5LTI=, other: Y2FuYXJ5LTI=")),
			steps{allRun("1"), shows(thePods, "{..items[*].key}", "key")},
		)},
		// Binary entries count only if they are mounted, because they never become environment variables.
		{name: "binary-entry-changes", before: released().and(putConfigMap("trust", "binaryData: {store: YQ==}")), steps: slices.Concat(
			steps{patch(theShop, "spec: {workload: {envFrom: [{configMapRef: {name: trust}}]}}")},
			restartsPods(false, putConfigMap("trust", "binaryData: {store: Yg==}")),
			steps{mount("{path: /trust.jks, configMap: trust, subPath: store}"), ready(theShop)},
			restartsPods(true, putConfigMap("trust", "binaryData: {store: Yw==}")),
		)},
		{name: "missing-claim-holds-a-release", before: released(), steps: steps{
			together(release("2"), mount(mediaMount)), says(theShop, "Ready", "False ClaimMissing"), isPolled, allRun("1"),
			putClaim("media", ""), passes(time.Minute), ready(theShop), allRun("2"),
			each(theProcesses, func(object string) step { return shows(object, claimNames, "media") }),
		}},
		{name: "terminating-claim-holds-a-release", before: released().and(putClaim("media", "finalizers: [example.com/in-use]")), steps: steps{
			lose(theMedia), mount(mediaMount), says(theShop, "Ready", "False ClaimMissing"), mentions("Ready", "is being deleted"),
			shows(thePods, claimNames, ""),
		}},
		{name: "missing-claim-rejects-a-rollback", before: withClaim.and(together(release("2"), mount("")), lose(theMedia)), steps: steps{
			rollBack(2), says(theShop, "Ready", "False RollbackRefused"), mentions("Ready", "PersistentVolumeClaim media"), isPolled,
			allRun("2"), putClaim("media", ""), passes(time.Minute), allRun("1"), shows(thePods, claimNames, "media"),
		}},
		{name: "claims-with-data-are-not-mounted", before: released().and(
			putClaim("pg-1", "labels: {cnpg.io/cluster: pg}"), application("blog", web+", "+withVolume),
		), steps: steps{
			mount("{path: /a, claim: pg-1}"), says(theShop, "Ready", "False Invalid"), mentions("Ready", "belongs to Cluster pg"),
			mount("{path: /a, claim: blog-data}"), mentions("Ready", "belongs to Application blog"), shows(thePods, claimNames, ""),
		}},
		{name: "own-volume-is-not-mounted-twice", before: empty.and(application("shop", web+", "+withVolume)), steps: steps{
			mount("{path: /a, claim: shop-data}"), mentions("Ready", "belongs to Application shop"),
		}},
		{name: "mounted-claim-outlives-the-application", before: withClaim, steps: steps{
			remove(theShop), absent(theShop), shows(theMedia, "{.metadata.annotations}{.metadata.labels}{..deletionTimestamp}", ""),
		}},
		{name: "synced-secret-is-not-awaited", before: empty, steps: slices.Concat(
			steps{withStore("generate: [{name: SECRET_KEY}], envFrom: [{secretRef: {name: synced}}]"), ready(theShop)},
			restartsPods(true, putSecret("synced", "TOKEN: Y2FuYXJ5LTE=")),
			steps{release("2"), remove("Secret platform/synced"), rollBack(1), says(theShop, "Ready", "False RolledBack")},
		)},
		// The driver's Secret disappears with the last ReplicaSet that used it, and only a new pod brings it back.
		{name: "own-secret-is-synced", before: empty, steps: steps{
			withStore("envFrom: [{secretRef: {name: shop}}]"), ready(theShop), absent(theOwnSecret),
			putSecret("shop", "token: Y2FuYXJ5LTE="), remove(theOwnSecret), release("2"), ready(theShop), absent(theOwnSecret),
		}},
		{name: "credentials-are-awaited-despite-a-secret-store", before: empty, steps: steps{
			application("shop", `workload: {image: "example.com/shop:1", `+storeMount+"}, database: {secretRef: {name: hosted}}"),
			says(theShop, "Ready", "False SecretNotFound"), absent(thePods),
		}},
	}
}
