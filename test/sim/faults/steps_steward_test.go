package faults

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// givenReleasedShop deploys the shop Application with the image tag 1. It has a database, a migration, a worker and a
// scheduled job.
func givenReleasedShop() steps {
	return steps{
		apply(namespacesYAML),
		applyApplication("shop",
			webSpec+", tier: development, database: {deletionPolicy: Delete}, migration: {args: [migrate]}, "+processesSpec),
	}
}

// givenShopWithSettings deploys the shop Application with the image tag 1. It has a migration, a worker and a scheduled
// job, and reads its environment from the settings ConfigMap.
func givenShopWithSettings() steps {
	const workload = "workload: {image: 'example.com/shop:1', envFrom: [{configMapRef: {name: settings}}]}"
	return steps{
		apply(namespacesYAML), applySettings("old"),
		applyApplication("shop", workload+", migration: {args: [migrate]}, "+processesSpec),
	}
}

// applyApplication applies an Application in the platform namespace. The spec parameter lists its spec fields in YAML
// flow style, without the outer braces.
func applyApplication(name, spec string) step {
	return apply("{apiVersion: platform.steward.sh/v1alpha1, kind: Application, metadata: {name: %s, "+
		"namespace: platform}, spec: {team: a, owner: b, %s}}", name, spec)
}

// release changes the image tag of the shop Application. Some tags simulate failures; see runJob and runDeployment.
func release(tag string) step {
	return patch(shopApplication, "spec: {workload: {image: 'example.com/shop:"+tag+"'}}")
}

func suspendShop() step { return patch(shopApplication, "spec: {suspended: true}") }

func resumeShop() step { return patch(shopApplication, "spec: {suspended: false}") }

func setVariable(value string) step {
	return patch(shopApplication, "spec: {workload: {env: [{name: A, value: "+value+"}]}}")
}

// rollBack requests a rollback to a revision, like kubectl terdut rollback --to.
func rollBack(to int64) step {
	return action(func(r *run) error {
		current := get[steward.Application](r, "platform/shop").Status.Revision
		request := revision.Rollback{From: revision.Key{Number: current.Wanted, ID: current.ID}, To: to}
		return annotate(shopApplication, steward.AnnotationRollback, request.String()).do(r)
	})
}

func expectRolledBack() step {
	return expectCondition(shopApplication, "Stalled", "True RolledBack")
}

func expectRolloutFailed() step {
	return expectCondition(shopApplication, "Stalled", "True RolloutFailed")
}

func expectRollbackRefused() step {
	return expectCondition(shopApplication, "Stalled", "True RollbackRefused")
}

func requestRetry() step {
	return annotate(shopApplication, steward.Domain+"/reconcile", "again")
}

func cancelRollback() step {
	return patch(shopApplication, "metadata: {annotations: {"+steward.AnnotationRollback+": null}}")
}

// applySecret applies a Secret in the platform namespace. The values in data must be base64-encoded.
func applySecret(name, data string) step {
	return apply("{apiVersion: v1, kind: Secret, metadata: {name: %s, namespace: platform}, data: {%s}}", name, data)
}

func applySettings(mode string) step {
	return apply("{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: platform}, data: {MODE: %s}}",
		mode)
}

// completeMigration makes the pod of a running migration exit with code 0, and marks its Job as complete.
func completeMigration() step {
	return together(
		patch(migrationPod, "status: "+succeededPodStatus), finishMigrationJob("Complete", "CompletionsReached"),
	)
}

func finishMigrationJob(condition, reason string) step {
	return patch(migrationJob,
		fmt.Sprintf("status: {conditions: [{type: %s, status: 'True', reason: %s}]}", condition, reason))
}

// freezeStatus disables the fake CloudNativePG controller for a Cluster, so that later steps can write the Cluster's
// status.
func freezeStatus(cluster string) step { return annotate(cluster, cnpg.AnnotationLoop, "disabled") }

// deleteByAccident simulates a user who deletes an object that holds data. The deletion does not count as a violation
// of checkDataDeletion.
func deleteByAccident(object string) step {
	allow := func(is bool) step { return action(func(r *run) error { r.deletable[object] = is; return nil }) }
	return together(allow(true), remove(object), allow(false))
}

// markDisposable exempts a database from checkDataDeletion, because it is a temporary copy or a failed restore.
func markDisposable(object string) step {
	return action(func(r *run) error {
		r.disposable[object] = true
		return nil
	})
}

// followAdvice simulates a user who follows the advice in the shop Application's Stalled message. It extracts the
// pattern's first group from the message, inserts it into format, and applies the result as a patch.
func followAdvice(pattern, format string) step {
	return action(func(r *run) error {
		match := regexp.MustCompile(pattern).FindStringSubmatch(shopMessage(r, "Stalled"))
		if match == nil {
			return fmt.Errorf("%q does not match %s", shopMessage(r, "Stalled"), pattern)
		}
		return patch(shopApplication, fmt.Sprintf(format, match[1])).do(r)
	})
}

func confirmEmptyStart() step {
	return followAdvice(`start-empty=(\S+)`,
		"metadata: {annotations: {platform.steward.sh/start-empty: %q}}")
}

func applySuggestedRestore() step {
	return followAdvice(`spec.database.restore: (\{.*\})`, "spec: {database: {restore: %s}}")
}

func expectKeyLost() step {
	return together(
		expectCondition(shopApplication, "Stalled", "True KeyLost"), expectAbsent(generatedKeySecret),
	)
}

func restoreGeneratedKey() step {
	return apply("{apiVersion: v1, kind: Secret, metadata: {name: shop.secret-key, " +
		"namespace: platform}, data: {SECRET_KEY: Y2FuYXJ5LTE=}}")
}

// shopMessage returns the message of one of the shop Application's conditions, or "" if the condition is missing.
func shopMessage(r *run, condition string) string {
	return ptr.Deref(meta.FindStatusCondition(get[steward.Application](r, "platform/shop").Status.Conditions,
		condition), metav1.Condition{}).Message
}

// expectMessage checks that the message of the shop Application's condition contains the text.
func expectMessage(condition, text string) step {
	return assertion(func(r *run) error {
		if got := shopMessage(r, condition); !strings.Contains(got, text) {
			return fmt.Errorf("the message of %s is %q, want it to contain %q", condition, got, text)
		}
		return nil
	})
}

// expectMessageWithout checks that the message of the shop Application's condition does not contain the text.
func expectMessageWithout(condition, text string) step {
	return assertion(func(r *run) error {
		if got := shopMessage(r, condition); strings.Contains(got, text) {
			return fmt.Errorf("the message of %s is %q, want it not to contain %q", condition, got, text)
		}
		return nil
	})
}

// expectMessageCount checks how many times the text occurs in the message of the shop Application's condition.
func expectMessageCount(condition, text string, want int) step {
	return assertion(func(r *run) error {
		c := meta.FindStatusCondition(get[steward.Application](r, "platform/shop").Status.Conditions, condition)
		if c == nil || strings.Count(c.Message, text) != want {
			return fmt.Errorf("the message of %s does not contain %q %d times: %v", condition, text, want, c)
		}
		return nil
	})
}

// expectImageTag checks that the shop's workload, worker and scheduled job all use the given image tag.
func expectImageTag(tag string) step {
	return forEach(shopProcesses, func(object string) step {
		return expectField(object, "{..containers[0].image}", "example.com/shop:"+tag)
	})
}

// expectRevisions checks status.revision of the shop Application: the wanted and running revision numbers, the tag of
// the running image, and the numbers of new and old pods.
func expectRevisions(wanted, running int, tag string, newPods, oldPods int) step {
	return together(
		expectField(shopApplication, "{.status.revision.wanted}", fmt.Sprint(wanted)),
		expectField(shopApplication, "{.status.revision.running}", fmt.Sprint(running)),
		expectField(shopApplication, "{.status.revision.image}", "example.com/shop:"+tag),
		expectField(shopApplication, "{.status.revision.newPods}", fmt.Sprint(newPods)),
		expectField(shopApplication, "{.status.revision.oldPods}", fmt.Sprint(oldPods)),
	)
}

// expectFiles checks the sorted contents of all ConfigMaps that the operator has created for spec.workload.files.
func expectFiles(want ...string) step {
	return assertion(func(r *run) error {
		var got []string
		for _, o := range r.world.Objects() {
			if strings.HasPrefix(o.GetName(), "shop-files") {
				got = slices.AppendSeq(got, maps.Values(as[corev1.ConfigMap](o).Data))
			}
		}
		if slices.Sort(got); !slices.Equal(got, want) {
			return fmt.Errorf("the files are %q, want %q", got, want)
		}
		return nil
	})
}

// expectRetained checks that an object has the annotation that marks retained data.
func expectRetained(object string) step {
	s := withObject(object, func(_ *run, o *unstructured.Unstructured) error {
		if o.GetAnnotations()[steward.AnnotationRetained] == "" {
			return fmt.Errorf("%s is not marked as retained", object)
		}
		return nil
	})
	return assertion(s.do)
}

// expectPolling checks that the controller requeues the shop Application within a minute, so that it notices changes to
// objects that it does not watch.
func expectPolling() step {
	return assertion(func(r *run) error {
		result, err := r.operator.reconcile(world.ID{Kind: "Application", NamespacedName: parseName("platform/shop")})
		if err == nil && (result.RequeueAfter == 0 || result.RequeueAfter > time.Minute) {
			return fmt.Errorf("RequeueAfter is %s, want a requeue within a minute", result.RequeueAfter)
		}
		return err
	})
}

// saveTemplate saves the workload's pod template for a later comparison.
func saveTemplate() step {
	return assertion(func(r *run) error {
		r.saved["template"] = get[appsv1.Deployment](r, "platform/shop").Spec.Template
		return nil
	})
}

// expectTemplateUnchanged checks that the workload's pod template equals the one that saveTemplate saved.
func expectTemplateUnchanged() step {
	return assertion(func(r *run) error {
		if got := get[appsv1.Deployment](r, "platform/shop").Spec.Template; !equality.Semantic.DeepEqual(got,
			r.saved["template"]) {
			return fmt.Errorf("the pod template is %+v, want %+v", got, r.saved["template"])
		}
		return nil
	})
}

// expectTemplateChanged checks that the workload's pod template differs from the one that saveTemplate saved, which
// means that the pods restart.
func expectTemplateChanged() step {
	return assertion(func(r *run) error {
		if expectTemplateUnchanged().do(r) == nil {
			return errors.New("the pods have not restarted")
		}
		return nil
	})
}
