package faults

import (
	"errors"
	"fmt"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

const theOwnSecret = "Secret platform/shop"

// putSecret applies a Secret with data.
func putSecret(name, data string) step {
	return apply("{apiVersion: v1, kind: Secret, metadata: {name: %s, namespace: platform}, data: {%s}}", name, data)
}

func (r *run) secretsHash() string {
	return get[appsv1.Deployment](r, "platform/shop").Spec.Template.Annotations[steward.AnnotationSecretsHash]
}

// secrets play Secrets that are late, deleted or changed.
func secrets() []scenario {
	const (
		token      = "TOKEN: Y2FuYXJ5LTE="
		ownKey     = "SECRET_KEY: Y2FuYXJ5LTI="
		fromVault  = `workload: {image: "example.com/shop:1", generate: [{name: SECRET_KEY}], envFrom: [{secretRef: {name: vault}}]}`
		migrating  = ", migration: {args: [migrate]}"
		isOptional = `{..envFrom[?(@.secretRef.name=="shop")].secretRef.optional}`
	)
	remember := checks(func(r *run) error {
		r.kept["hash"] = r.secretsHash()
		return nil
	})
	unchanged := checks(func(r *run) error {
		if r.secretsHash() != r.kept["hash"] {
			return errors.New("the pods have restarted with other values")
		}
		return nil
	})
	waits := says(theShop, "WorkloadReady", "False SecretNotFound")
	changed := says(theShop, "WorkloadReady", "False KeySourceChanged")
	accept := followAdvice(`accept-keys=(\S+)`, "metadata: {annotations: {platform.steward.sh/accept-keys: %q}}")
	withData := application("shop", web+", database: {}"+migrating)
	empty := steps{apply(namespaces)}
	filled := empty.and(withData, putSecret("shop", token), remember)
	return []scenario{
		{name: "own-secret-deleted", before: filled, steps: steps{
			shows(thePods, isOptional, "false"), remove(theOwnSecret), waits, unchanged,
			release("2"), waits, absent(theOwnSecret), created(theMigration, 0), unchanged,
			putSecret("shop", token), ready(theShop), unchanged,
		}},
		{name: "own-secret-given-up", before: filled.and(remove(theOwnSecret)), steps: steps{
			putSecret("shop", ""), ready(theShop), shows(thePods, isOptional, "true"), remove(theOwnSecret), ready(theShop),
		}},
		{name: "own-secret-later-than-kept-data", before: filled.and(remove(theShop, theOwnSecret)), steps: steps{
			withData, says(theShop, "Ready", "False SecretNotFound"), absent(theOwnSecret, thePods, theMigration),
			putSecret("shop", token), ready(theShop),
		}},
		{name: "own-secret-created-once", before: empty, steps: steps{
			together(withData, release("fails")), shows(theOwnSecret, `{.metadata.annotations.sealedsecrets\.bitnami\.com/managed}`, "true"),
			remove(theOwnSecret), absent(theOwnSecret), release("2"), ready(theShop), absent(theOwnSecret),
		}},
		{name: "own-secret-required", before: empty, steps: steps{
			application("shop", strings.ReplaceAll(fromVault, "vault", "shop")+migrating),
			waits, absent(theOwnSecret, theKey, thePods, theMigration), putSecret("shop", ownKey), ready(theShop), absent(theKey),
		}},
		{name: "key-in-a-late-secret", before: empty, steps: steps{
			application("shop", fromVault), waits, absent(theKey), putSecret("vault", ownKey), ready(theShop), absent(theKey),
		}},
		{name: "key-leaves-its-source", before: empty.and(putSecret("vault", ownKey), application("shop", fromVault), remember), steps: steps{
			putSecret("vault", token), keyIsLost, unchanged, together(putKeyBack, accept), ready(theShop),
		}},
		{name: "key-overridden", before: empty.and(application("shop", withKey+", "+withVolume), remember), steps: steps{
			putSecret("shop", ownKey), changed, unchanged, accept, ready(theShop), patch(theShop, "metadata: {annotations: null}"), ready(theShop),
			putSecret("shop", token), changed, putSecret("shop", ownKey), ready(theShop),
		}},
		{name: "key-overridden-while-held", before: empty.and(application("shop", withKey+migrating), release("fails"), remember), steps: steps{
			putSecret("shop", ownKey), changed, unchanged,
		}},
	}
}

// isPolled checks that the Application is reconciled again within a minute, although nothing that is watched changes.
var isPolled = checks(func(r *run) error {
	result, err := r.operator.reconcile(world.ID{Kind: "Application", NamespacedName: key("platform/shop")})
	if err == nil && (result.RequeueAfter == 0 || result.RequeueAfter > time.Minute) {
		return fmt.Errorf("the next reconcile is after %s", result.RequeueAfter)
	}
	return err
})

// conflicts play an Application whose name a running service has.
func conflicts() []scenario {
	start := steps{together(apply(namespaces), apply(legacy, "platform"))}
	deploy := application("shop", web+", "+withProcesses)
	return []scenario{
		{name: "conflict-holds-all-processes", before: start, steps: steps{
			deploy, says(theShop, "Ready", "False NameConflict"), absent(theMailer, theCronJob), remove(thePods), ready(theShop), allRun("1"),
		}},
		{name: "conflict-is-polled", before: start.and(deploy, isPolled), steps: steps{remove(thePods), ready(theShop)}},
	}
}
