package faults

import (
	"errors"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

func (r *run) secretsHash() string {
	return get[appsv1.Deployment](r, "platform/shop").Spec.Template.Annotations[steward.AnnotationSecretsHash]
}

// removeChildrenExceptSecrets simulates a garbage collector that has not yet reached the Secrets of an Application.
func removeChildrenExceptSecrets() step {
	return action(func(r *run) error {
		for _, o := range r.world.Objects() {
			owner := metav1.GetControllerOf(o)
			if owner == nil || owner.Kind != "Application" || o.GetKind() == "Secret" {
				continue
			}
			if err := r.user.Delete(ctx, o.DeepCopy()); err != nil {
				return err
			}
		}
		return nil
	})
}

// secretScenarios cover Secrets that are created late, deleted or changed.
func secretScenarios() []scenario {
	const (
		token        = "TOKEN: Y2FuYXJ5LTE="
		ownKey       = "SECRET_KEY: Y2FuYXJ5LTI="
		fromVault    = `workload: {image: "example.com/shop:1", generate: [{name: SECRET_KEY}], envFrom: [{secretRef: {name: vault}}]}`
		migrating    = ", migration: {args: [migrate]}"
		optionalPath = `{..envFrom[?(@.secretRef.name=="shop")].secretRef.optional}`
	)
	saveHash := assertion(func(r *run) error {
		r.saved["hash"] = r.secretsHash()
		return nil
	})
	expectNoRestart := assertion(func(r *run) error {
		if r.secretsHash() != r.saved["hash"] {
			return errors.New("the pods have restarted with other values")
		}
		return nil
	})
	expectSecretNotFound := expectCondition(shopApplication, "WorkloadReady", "False SecretNotFound")
	expectKeySourceChanged := expectCondition(shopApplication, "WorkloadReady", "False KeySourceChanged")
	expectLastSource := func(secret string) step {
		return expectField(shopDeployment, "{.spec.template.spec.containers[0].envFrom[-1].secretRef.name}", secret)
	}
	acceptKeys := followAdvice(`accept-keys=(\S+)`, "metadata: {annotations: {platform.steward.sh/accept-keys: %q}}")
	applyWithDatabase := applyApplication("shop", webSpec+", database: {}"+migrating)
	applyWithCache := applyApplication("shop", webSpec+", cache: {}")
	empty := steps{apply(namespacesYAML)}
	filled := empty.and(applyWithDatabase, applySecret("shop", token), saveHash)
	return []scenario{
		{name: "own-secret-deleted", before: filled, steps: steps{
			expectField(shopDeployment, optionalPath, "false"),
			remove(shopSecret), expectSecretNotFound, expectNoRestart,
			release("2"), expectSecretNotFound, expectAbsent(shopSecret), expectCreations(migrationJob, 0),
			expectNoRestart,
			applySecret("shop", token), expectReady(shopApplication), expectNoRestart,
		}},
		{name: "own-secret-given-up", before: filled.and(remove(shopSecret)), steps: steps{
			applySecret("shop", ""), expectReady(shopApplication), expectField(shopDeployment, optionalPath, "true"),
			remove(shopSecret), expectReady(shopApplication),
		}},
		{name: "own-secret-later-than-kept-data", before: filled.and(remove(shopApplication, shopSecret)), steps: steps{
			applyWithDatabase, expectCondition(shopApplication, "Ready", "False SecretNotFound"),
			expectAbsent(shopSecret, shopDeployment, migrationJob),
			applySecret("shop", token), expectReady(shopApplication),
		}},
		// The Application is created again before the garbage collector has deleted the password of its first cache.
		{
			name: "secret-of-a-deleted-application",
			before: empty.and(applyWithCache, together(
				remove(shopApplication), reconcileOnce(), removeChildrenExceptSecrets(),
				applyWithCache, reconcileOnce(),
				expectMessage("WorkloadReady", "written the credentials"), expectAbsent(shopDeployment),
			)),
			steps: steps{expectReady(shopApplication)},
		},
		{name: "own-secret-created-once", before: empty, steps: steps{
			together(applyWithDatabase, release("fails")),
			expectField(shopSecret, `{.metadata.annotations.sealedsecrets\.bitnami\.com/managed}`, "true"),
			remove(shopSecret), expectAbsent(shopSecret),
			release("2"), expectReady(shopApplication), expectAbsent(shopSecret),
		}},
		{name: "own-secret-required", before: empty, steps: steps{
			applyApplication("shop", strings.ReplaceAll(fromVault, "vault", "shop")+migrating), expectSecretNotFound,
			expectAbsent(shopSecret, generatedKeySecret, shopDeployment, migrationJob),
			applySecret("shop", ownKey), expectReady(shopApplication), expectAbsent(generatedKeySecret),
		}},
		{name: "key-in-a-late-secret", before: empty, steps: steps{
			applyApplication("shop", fromVault), expectSecretNotFound, expectAbsent(generatedKeySecret),
			applySecret("vault", ownKey), expectReady(shopApplication), expectAbsent(generatedKeySecret),
		}},
		{
			name:   "key-leaves-its-source",
			before: empty.and(applySecret("vault", ownKey), applyApplication("shop", fromVault), saveHash),
			steps: steps{
				applySecret("vault", token), expectKeyLost(), expectNoRestart,
				together(restoreGeneratedKey(), acceptKeys), expectReady(shopApplication),
			},
		},
		{
			name:   "key-overridden",
			before: empty.and(applyApplication("shop", generatedKeySpec+", "+volumeSpec), saveHash),
			steps: steps{
				applySecret("shop", ownKey), expectKeySourceChanged, expectNoRestart, expectLastSource("shop.secret-key"),
				acceptKeys, expectReady(shopApplication),
				patch(shopApplication, "metadata: {annotations: null}"), expectReady(shopApplication),
				applySecret("shop", token), expectKeySourceChanged,
				applySecret("shop", ownKey), expectReady(shopApplication),
			},
		},
		{
			name:   "key-overridden-and-rolled-back",
			before: empty.and(applyApplication("shop", generatedKeySpec), release("2"), applySecret("shop", ownKey), acceptKeys),
			steps:  steps{rollBack(1), expectRolledBack(), expectLastSource("shop")},
		},
		{
			name:   "key-overridden-while-held",
			before: empty.and(applyApplication("shop", generatedKeySpec+migrating), release("fails"), saveHash),
			steps: steps{
				applySecret("shop", ownKey), expectKeySourceChanged, expectNoRestart,
			},
		},
	}
}

// nameConflictScenarios cover a new Application that has the same name as an existing Deployment.
func nameConflictScenarios() []scenario {
	start := steps{together(apply(namespacesYAML), apply(legacyDeploymentYAML, "platform"))}
	deploy := applyApplication("shop", webSpec+", "+processesSpec)
	applyForeignClaim := apply("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: shop-data, namespace: platform}}")
	return []scenario{
		{name: "conflict-holds-all-processes", before: start, steps: steps{
			deploy, expectCondition(shopApplication, "Ready", "False NameConflict"),
			expectAbsent(workerDeployment, tidyCronJob),
			remove(shopDeployment), expectReady(shopApplication), expectImageTag("1"),
		}},
		{name: "conflict-keeps-data", before: steps{apply(namespacesYAML), applyForeignClaim}, steps: steps{
			applyApplication("shop", webSpec+", "+volumeSpec), expectCondition(shopApplication, "VolumeReady", "False NameConflict"),
			expectMessage("VolumeReady", "so keep it"), expectMessageWithout("VolumeReady", "Delete"),
		}},
		{name: "conflict-is-polled", before: start.and(deploy, expectPolling()), steps: steps{
			remove(shopDeployment), expectReady(shopApplication),
		}},
	}
}
