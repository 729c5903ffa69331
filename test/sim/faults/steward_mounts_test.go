package faults

import (
	"fmt"
	"slices"
	"time"
)

const mediaClaim = "PersistentVolumeClaim platform/media"

// applyClaim applies a ReadWriteOnce PersistentVolumeClaim with additional metadata, as a team or another controller would.
func applyClaim(name, metadata string) step {
	return apply("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s, namespace: platform, %s}, "+
		"spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}", name, metadata)
}

func applyConfigMap(name, content string) step {
	return apply("{apiVersion: v1, kind: ConfigMap, metadata: {name: %s, namespace: platform}, %s}", name, content)
}

// setMounts replaces the mounts of the Application.
func setMounts(list string) step {
	return patch(shopApplication, "spec: {workload: {mounts: ["+list+"]}}")
}

// changeAndExpectRestart applies a change, and checks whether it restarts the workload's pods. It detects a restart by
// the hash of the Secret and ConfigMap values in the pod template.
func changeAndExpectRestart(want bool, change step) steps {
	remember := assertion(func(r *run) error {
		r.saved["hash"] = r.secretsHash()
		return nil
	})
	compare := assertion(func(r *run) error {
		if got := r.secretsHash() != r.saved["hash"]; got != want {
			return fmt.Errorf("the pods restarted: %t, want %t", got, want)
		}
		return nil
	})
	return steps{remember, change, runFor(time.Minute), compare}
}

// mountScenarios returns the scenarios for spec.workload.mounts.
func mountScenarios() []scenario {
	const (
		mediaMount     = "{path: /media, claim: media}"
		keyMount       = "{path: /key.pem, secret: tls, subPath: key}"
		storeMount     = "mounts: [{path: /secrets, secretProviderClass: vault}]"
		claimNamesPath = "{..claimName}"
	)
	applyWithSecretStore := func(fields string) step {
		return applyApplication("shop",
			`workload: {image: "example.com/shop:1", `+storeMount+", "+fields+"}, migration: {args: [migrate]}")
	}
	empty := steps{apply(namespacesYAML)}
	withKey := givenReleasedShop().and(
		applySecret("tls", "key: Y2FuYXJ5LTE=, other: Y2FuYXJ5LTE="), setMounts(keyMount),
	)
	withClaim := givenReleasedShop().and(applyClaim("media", ""), setMounts(mediaMount))
	return []scenario{
		{
			name:   "mounted-key-changes",
			before: withKey,
			steps: slices.Concat(
				changeAndExpectRestart(false, applySecret("tls", "key: Y2FuYXJ5LTE=, other: Y2FuYXJ5LTI=")),
				changeAndExpectRestart(true, applySecret("tls", "key: Y2FuYXJ5LTI=, other: Y2FuYXJ5LTI=")),
				changeAndExpectRestart(false, applySecret("tls", "other: Y2FuYXJ5LTI=")),
				steps{expectCondition(shopApplication, "WorkloadReady", "False SecretKeyMissing")},
			),
		},
		{
			name:   "mounted-key-changes-in-a-held-release",
			before: withKey.and(together(release("fails"), setMounts(""))),
			steps: slices.Concat(
				changeAndExpectRestart(false, applySecret("tls", "key: Y2FuYXJ5LTE=, other: Y2FuYXJ5LTI=")),
				changeAndExpectRestart(true, applySecret("tls", "key: Y2FuYXJ5LTI=, other: Y2FuYXJ5LTI=")),
				steps{expectImageTag("1"), expectField(shopDeployment, "{..items[*].key}", "key")},
				// If a fault delays the restart, the Deployment records that delay until the release is no longer held.
				changeAndExpectRestart(false, together(release("1"), setMounts(keyMount))),
				steps{expectReady(shopApplication)},
			),
		},
		// A change to a ConfigMap's binaryData restarts the pods only if the entry is mounted, because binaryData never
		// becomes an environment variable.
		{
			name:   "binary-entry-changes",
			before: givenReleasedShop().and(applyConfigMap("trust", "binaryData: {store: YQ==}")),
			steps: slices.Concat(
				steps{patch(shopApplication, "spec: {workload: {envFrom: [{configMapRef: {name: trust}}]}}")},
				changeAndExpectRestart(false, applyConfigMap("trust", "binaryData: {store: Yg==}")),
				steps{setMounts("{path: /trust.jks, configMap: trust, subPath: store}"), expectReady(shopApplication)},
				changeAndExpectRestart(true, applyConfigMap("trust", "binaryData: {store: Yw==}")),
			),
		},
		{name: "missing-claim-holds-a-release", before: givenReleasedShop(), steps: steps{
			together(release("2"), setMounts(mediaMount)),
			expectCondition(shopApplication, "Ready", "False ClaimMissing"), expectPolling(), expectImageTag("1"),
			applyClaim("media", ""), runFor(time.Minute), expectReady(shopApplication), expectImageTag("2"),
			forEach(shopProcesses, func(object string) step { return expectField(object, claimNamesPath, "media") }),
		}},
		{
			name:   "terminating-claim-holds-a-release",
			before: givenReleasedShop().and(applyClaim("media", "finalizers: [example.com/in-use]")),
			steps: steps{
				deleteByAccident(mediaClaim), setMounts(mediaMount),
				expectCondition(shopApplication, "Ready", "False ClaimMissing"),
				expectMessage("Ready", "is being deleted"),
				expectField(shopDeployment, claimNamesPath, ""),
			},
		},
		{
			name:   "missing-claim-rejects-a-rollback",
			before: withClaim.and(together(release("2"), setMounts("")), deleteByAccident(mediaClaim)),
			steps: steps{
				rollBack(2), expectCondition(shopApplication, "Ready", "False RollbackRefused"),
				expectMessage("Ready", "PersistentVolumeClaim media"), expectPolling(), expectImageTag("2"),
				applyClaim("media", ""), runFor(time.Minute), expectImageTag("1"),
				expectField(shopDeployment, claimNamesPath, "media"),
			},
		},
		{
			name: "claims-with-data-are-not-mounted",
			before: givenReleasedShop().and(
				applyClaim("pg-1", "labels: {cnpg.io/cluster: pg}"), applyApplication("blog", webSpec+", "+volumeSpec),
			),
			steps: steps{
				setMounts("{path: /a, claim: pg-1}"), expectCondition(shopApplication, "Ready", "False Invalid"),
				expectMessage("Ready", "belongs to Cluster pg"),
				setMounts("{path: /a, claim: blog-data}"), expectMessage("Ready", "belongs to Application blog"),
				expectField(shopDeployment, claimNamesPath, ""),
			},
		},
		{
			name:   "own-volume-is-not-mounted-twice",
			before: empty.and(applyApplication("shop", webSpec+", "+volumeSpec)),
			steps: steps{
				setMounts("{path: /a, claim: shop-data}"), expectMessage("Ready", "belongs to Application shop"),
			},
		},
		{name: "mounted-claim-outlives-the-application", before: withClaim, steps: steps{
			remove(shopApplication), expectAbsent(shopApplication),
			expectField(mediaClaim, "{.metadata.annotations}{.metadata.labels}{..deletionTimestamp}", ""),
		}},
		{
			name:   "synced-secret-is-not-awaited",
			before: empty,
			steps: slices.Concat(
				steps{
					applyWithSecretStore("generate: [{name: SECRET_KEY}], envFrom: [{secretRef: {name: synced}}]"),
					expectReady(shopApplication),
				},
				changeAndExpectRestart(true, applySecret("synced", "TOKEN: Y2FuYXJ5LTE=")),
				steps{
					release("2"),
					remove("Secret platform/synced"),
					rollBack(1), expectCondition(shopApplication, "Ready", "False RolledBack"),
				},
			),
		},
		// A Secret that the Secrets Store CSI driver syncs is deleted with the last ReplicaSet that used it. The driver
		// recreates it only when a new pod starts.
		{name: "own-secret-is-synced", before: empty, steps: steps{
			applyWithSecretStore("envFrom: [{secretRef: {name: shop}}]"), expectReady(shopApplication),
			expectAbsent(shopSecret),
			applySecret("shop", "token: Y2FuYXJ5LTE="), remove(shopSecret), release("2"), expectReady(shopApplication),
			expectAbsent(shopSecret),
		}},
		{name: "credentials-are-awaited-despite-a-secret-store", before: empty, steps: steps{
			applyApplication("shop",
				`workload: {image: "example.com/shop:1", `+storeMount+"}, database: {secretRef: {name: hosted}}"),
			expectCondition(shopApplication, "Ready", "False SecretNotFound"), expectAbsent(shopDeployment),
		}},
	}
}
